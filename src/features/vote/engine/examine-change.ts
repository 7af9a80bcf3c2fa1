// A check with a model, and the election that corrects what it found.
import { claimLine } from "../../../core/election/examination.ts";
import { blockingIn } from "../../../core/election/findings.ts";
import { no, ok } from "../../../core/kernel.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { checkChange } from "../../check/engine/check.ts";
import type { CheckedChange, CheckMeans } from "../../check/engine/context.ts";
import type { Judge } from "../../check/engine/observe.ts";
import type { CheckResult } from "../../check/model.ts";
import type { HeldVote } from "../model/result.ts";
import { limitationNote } from "../report/words.ts";
import { openAdmission } from "./admit.ts";
import { electAmong, fixOf } from "./election.ts";
import { judgeByVotes } from "./judge-change.ts";

type Found = Awaited<ReturnType<typeof judgeByVotes>>["found"];

/**
 * Throws OutsideError where the model or the sandbox fails. A failed fix costs no result.
 * @param onChecked hears the result before a fix is begun.
 */
export async function examineChange(
  change: CheckedChange,
  means: CheckMeans,
  mayFix = false,
  onChecked?: (result: CheckResult) => void,
): Promise<CheckResult & Pick<HeldVote, "commits">> {
  let found: Found = { objections: [], known: [] };
  const judge: Judge = async (context, known) => {
    const held = await judgeByVotes(context, known);
    found = held.found;
    return held.judged;
  };
  const { agent } = means;
  const result = await checkChange(change, means, agent ? judge : undefined);
  if (!mayFix || !agent) return result;
  onChecked?.(result);
  const fixer = { ...agent, call: (name: string) => agent.call(`fix: ${name}`) };
  const fixed =
    found.objections.length + result.brokenTests.length === 0
      ? no("no fault is confirmed")
      : await correct(change, { ...means, agent: fixer }, found).catch((error: unknown) => {
          if (error instanceof OutsideError) return no(error.message);
          throw error;
        });
  const more = fixed.ok ? fixed.value : { notes: [`No fix is offered: ${fixed.error}.`] };
  return { ...result, ...more, notes: [...result.notes, ...more.notes] };
}

async function correct(change: CheckedChange, means: CheckMeans, found: Found) {
  const entrant = { name: "the change", tree: change.head, isForeign: !change.trustsManifests };
  const admit = openAdmission(change, [entrant], means, false);
  const own = await admit(entrant);
  if (!("solution" in own)) return no(own.because);
  const elected = await electAmong({ versions: [own], admit, found });
  if (elected.kind === "blocked") return no(elected.cause);
  const [{ won }, offered] = [elected, fixOf(elected, found.objections)];
  if (!offered) return no(won.repaired ? "none won its vote" : "the examiner changed nothing");
  const { commits, ...fix } = offered;
  const left = blockingIn(won.examined);
  return ok({
    fix,
    commits,
    notes: [
      ...left.map((one) => `The fix leaves this: ${claimLine(one)}`),
      ...(won.limitations ?? []).map(limitationNote),
    ],
  });
}
