// Which agents work on code that is on no branch.
import { isChild, type Unit } from "../brief/brief.ts";
import type { Run } from "../run/state.ts";
import type { Stack } from "./events.ts";

/** The code of a unit's election, or with null of the run's brief; null if it is on a branch. */
export function stackOf(run: Run, unit: number | null): Stack | null {
  if (unit === null) return (run.merged === 0 && run.ahead?.stack) || null;
  const { ahead, attempt } = run.units[unit] ?? {};
  return ahead && ahead.attempt === attempt ? ahead.stack : null;
}

/** New packages, child runs and refactorings need the run branch itself. */
export const mayWorkAhead = (unit: Unit | undefined): boolean =>
  unit !== undefined && !isChild(unit) && !unit.packages?.length && !unit.starter && !unit.duty;

/**
 * Tells whose code the agents of unit `i` find in their tree: that of merged units and, if it began
 * ahead, of those that it began on.
 */
export function builtOn({ units }: Run, i: number): (j: number) => boolean {
  return (j) => units[j]?.phase.kind === "merged" || units[i]?.ahead?.units.includes(j) === true;
}
