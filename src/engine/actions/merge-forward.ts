// Moves an election that runs ahead to the newest code of the work before it.
import type { Stack } from "../../core/assembly-line/events.ts";
import { commitAlone, editsOf, stackAfter } from "../../core/assembly-line/foundation.ts";
import { stackOf } from "../../core/assembly-line/stack.ts";
import { awaitedBy } from "../../core/assembly-line/waiting.ts";
import type { Election } from "../../core/election/election.ts";
import { applyEdits } from "../../core/patch/apply.ts";
import type { Edit } from "../../core/patch/edit.ts";
import type { Run } from "../../core/run/state.ts";
import { electionPhaseOf } from "../../core/run/unit/state.ts";
import { stackAfterPart } from "../../features/backlog/run/line.ts";
import { partOf } from "../../features/backlog/run/parts.ts";
import type { ActionContext, Performer, Runs } from "./context.ts";
import { endJobsOfPatch } from "./election.ts";

export const mergeForward: Performer<"mergeForward"> = async (action, context) => {
  const { unit, attempt, samples } = action;
  const newest = newestBefore(unit, context);
  const isNew = newest && JSON.stringify(newest) !== JSON.stringify(stackOf(context.run, unit));
  const moved = isNew && (await fitsOn(newest, unit, context)) && { stack: newest };
  if (moved) endJobsOfPatch(unit, context);
  return [{ kind: "mergedForward", at: context.now(), unit, attempt, samples, ...moved }];
};

/** Null while the work before it has no patch, as during its correction. */
function newestBefore(unit: number, { run, runs }: ActionContext): Stack | null {
  const parent = run.ahead && run.started.parent && runs.read(run.started.parent.run);
  return parent ? newestIn(parent, partOf(parent, run), runs) : newestIn(run, unit, runs);
}

function newestIn(run: Run, i: number, runs: Runs): Stack | null {
  const [j] = awaitedBy(run, i);
  if (j === undefined) return run.branch.head && commitAlone(run.branch.head);
  // Unit `j` may be a need that was added later, or lack work that has overtaken it.
  const below = run.units[i]?.ahead?.units ?? [];
  const between = below.slice(0, below.indexOf(j));
  if (!below.includes(j) || between.some((k) => !run.units[k]?.skipped)) return null;
  const id = run.started.backlog && run.units[j]?.child?.run;
  return id ? stackAfterPart(run, j, runs.read(id)) : stackAfter(run, j);
}

async function fitsOn(stack: Stack, unit: number, { run, trees }: ActionContext) {
  const election = electionPhaseOf(run.units[unit])?.election;
  const tree = await trees.stacked(run, stack);
  for (const edits of election ? patchesIn(election) : []) {
    const isLossy = await trees.changedSinceDeletion(run, unit, edits, tree);
    if (isLossy || !applyEdits(tree, edits).ok) return false;
  }
  return true;
}

/** Later agents may be shown any of these. */
const patchesIn = ({ samples }: Election): readonly (readonly Edit[])[] =>
  samples.flatMap(({ answer }) => {
    if (answer.kind === "spoiled") return answer.tried ? [editsOf(answer.tried)] : [];
    return answer.kind === "code" || answer.kind === "tests" ? [editsOf(answer)] : [];
  });
