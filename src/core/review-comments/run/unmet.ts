// Which requests an attempt has left unmet, although it ended with a result.
import type { MessageWords } from "../../messages/model/message.ts";
import { isRequest } from "../model/conversation.ts";
import { markOn, wordingIn, type Remark } from "../prompts.ts";
import type { RemarkRound, RoundOutcome } from "./remarks.ts";

const withdrawal = /^\W*(?:never ?mind|forget (?:it|that)|leave it|i withdraw|withdrawn?)\b/iu;

/**
 * Without a change, no agent's word meets a request: a person has to take it back.
 * @param rounds those that the attempt has answered.
 */
export function unmetIn(
  rounds: readonly RemarkRound[],
  { kind, notes }: RoundOutcome,
  messages: readonly (MessageWords & { readonly key: string })[] = [],
): readonly Remark[] {
  const all = rounds.flatMap((round) => round.remarks.map((remark) => ({ remark, round })));
  const isTakenBack = (remark: Remark, at: number): boolean =>
    markOn(remark, notes) === "TAKEN BACK" ||
    all.slice(at + 1).some((later) => takesBack(later.remark, remark));
  const first = all.findIndex(({ remark }, at) => isTakenBack(remark, at));
  return all.flatMap(({ remark, round }, at) => {
    if (isTakenBack(remark, at)) return [];
    if (markOn(remark, notes) === "NOT DONE") return remark;
    const mayTakeBack = first >= 0 && at > first && !round.wasUnmet;
    const isReworded = Object.values(wordingIn(notes, remark)).some(Boolean);
    if (kind !== "unchanged" || mayTakeBack || isReworded) return [];
    // A demand from before the pull request is often in the patch already.
    const message = messages.find(({ key, source }) => key === remark.key && source !== "review");
    const asks = message ? message.on === round.pull : remark.commandOn || isRequest(remark);
    return asks || round.wasUnmet || !(remark.key in notes) ? remark : [];
  });
}

const takesBack = ({ summary, text, answers = [] }: Remark, earlier: Remark): boolean =>
  withdrawal.test(summary ?? text) ||
  (earlier.answers?.every((one) =>
    answers.some(({ decision, answer }) => decision === one.decision && answer === decision),
  ) ??
    false);
