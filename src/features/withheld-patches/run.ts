// A run that leaves a patch to a person is incomplete: it closes no issue, and waits for a review.
import { codePathsOf } from "../../core/brief/brief.ts";
import { isAmendment } from "../../core/pull-request/state.ts";
import { isOffLimits } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { diffsByFile, isInWorkflows } from "./model.ts";

/** Whether this is a workflow that the run's token cannot push. */
export const isWithheld = ({ started }: Run, path: string): boolean =>
  isInWorkflows(path) && !started.pushesWorkflows;

/** Whether a change of the file can only be handed over as a patch. */
export const isLeftToPerson = (run: Run, path: string): boolean =>
  isOffLimits(path) || isWithheld(run, path);

/** The unit's patches. A file that its plan names, and that no agent has edited, is only a path. */
function withheldOf(run: Run, i: number): readonly string[] {
  const [state, unit] = [run.units[i], run.plan.units[i]];
  const won = winnerOf(state);
  if (!won || !unit) return state?.child?.view?.withheld ?? [];
  const diffs = diffsByFile(won.withheld ?? "");
  const unwritten = (isAmendment(run, i) ? [] : codePathsOf(unit)).filter(
    (path) => isLeftToPerson(run, path) && diffs.every(([head]) => !head.includes(`/${path}`)),
  );
  return [...diffs.map(([, diff]) => diff), ...unwritten];
}

/** One for each file: of one unit, or of all units and child runs. */
export const withheldIn = (run: Run, unit?: number): readonly string[] => [
  ...new Set(
    run.units.flatMap(({ omission }, i) =>
      omission || i !== (unit ?? i) ? [] : withheldOf(run, i),
    ),
  ),
];

export const isIncomplete = (run: Run, unit?: number): boolean => withheldIn(run, unit).length > 0;

/** Why a person has to approve the unit. A child run's units bring their own reasons. */
export const incompleteReasons = (run: Run, unit: number): readonly string[] =>
  winnerOf(run.units[unit]) && isIncomplete(run, unit)
    ? ["a part of the change is left for you to make"]
    : [];
