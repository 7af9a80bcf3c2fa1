// A run that leaves a patch to a person is incomplete: it closes no issue, and waits for a review.
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { diffsByFile } from "./model.ts";

/** Whether a change of the file cannot be pushed, and is handed over as a patch. */
export const isWithheld = (_run: Run, path: string): boolean =>
  /^\.github\/workflows\//iu.test(path);

/** A diff for each file: of one unit, or of all units and child runs. */
export function withheldIn(run: Run, unit?: number): readonly string[] {
  const diffs = run.units
    .filter((_, i) => i === (unit ?? i))
    .filter(({ omission }) => !omission)
    .flatMap((state) => winnerOf(state)?.withheld ?? state.child?.view?.withheld ?? []);
  return [...new Set(diffs.flatMap(diffsByFile).map(([, diff]) => diff))];
}

export const isIncomplete = (run: Run, unit?: number): boolean => withheldIn(run, unit).length > 0;

/** Why a person has to approve the unit. A child run's units bring their own reasons. */
export const incompleteReasons = (run: Run, unit: number): readonly string[] =>
  winnerOf(run.units[unit])?.withheld ? ["a part of the change is left for you to make"] : [];
