// Reads an answer as a ballot. Its red flags, length and form, know nothing of the right move.
import { z } from "zod";
import type { ClassId, TallyVote } from "../../../src/core/election/tally-and-margins.ts";
import type { Kept } from "./kept.ts";
import { answerText } from "./prompt.ts";
import { moved, type Answer, type Step } from "./step.ts";

const whole = z.number().int().min(0);
const form = z.object({
  move: z.tuple([whole, whole.max(2), whole.max(2)]),
  next: z.array(z.array(whole)).length(3),
});

function parseLists(move = "", next = ""): Answer | null {
  try {
    return form.safeParse({ move: JSON.parse(move), next: JSON.parse(next) }).data ?? null;
  } catch {
    return null;
  }
}

/** Strict, as in the paper: the answer ends with the two lines, and has every disk once. */
function parseStrictly(text: string, disks: number): Answer | null {
  const end = text.trim().split("\n").slice(-2).join("\n");
  const [, move, next] = /^move ?=([^\n]*)\nnext_state ?=([^\n]*)$/.exec(end) ?? [];
  const answer = parseLists(move, next);
  const all = answer?.next.flat().toSorted((a, b) => a - b) ?? [];
  return all.length === disks && all.every((disk, i) => disk === i + 1) ? answer : null;
}

export const parseClass = (answer: Answer): ClassId => answerText(answer) as ClassId;

/** Answers vote together when both the move and the next state agree. */
export function ballotOf({ text, finish }: Kept, { disks }: Step): TallyVote {
  if (finish === "length") return { kind: "spoiled", flags: ["length"] };
  const answer = finish === "stop" ? parseStrictly(text, disks) : null;
  return answer
    ? { kind: "valid", class: parseClass(answer) }
    : { kind: "spoiled", flags: ["form"] };
}

/** With a flag that the paper does not have: the move is legal and leads to the state given. */
export function checkedBallotOf(kept: Kept, step: Step): TallyVote {
  const answer = parseStrictly(kept.text, step.disks);
  const next = answer && moved(step.state, answer.move);
  const obeys = answer && next && parseClass({ ...answer, next }) === parseClass(answer);
  return obeys ? ballotOf(kept, step) : { kind: "spoiled", flags: ["rules"] };
}

/** Without red flags: whether the text has the right move and state, whatever else it has. */
export function isRightUnflagged({ text }: Kept, { right }: Step): boolean {
  const bare = (spaced: string): string => spaced.replace(/\s/g, "");
  return answerText(right)
    .split("\n")
    .every((line) => bare(text).includes(bare(line)));
}
