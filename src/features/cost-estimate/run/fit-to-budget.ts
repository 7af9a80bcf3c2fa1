// Fits a run's work to what is left of its budget.
import type { Run } from "../../../core/run/state.ts";
import { budgetOf } from "../../child-runs/run/budget.ts";

/**
 * What the run, or this unit of it, can still spend, in millionths of a dollar. A child run's own
 * budget does not count, because its parent adds to it.
 */
export function moneyLeftFor(run: Run, unit: number | null): number {
  const { runUsd, unitUsd } = budgetOf(run);
  const { spent, granted } = run.spend;
  const ofRun = run.started.parent ? Infinity : runUsd * 1e6 - spent - granted.microUsd;
  const state = unit === null ? undefined : run.units[unit];
  return state && unitUsd !== null ? Math.min(ofRun, unitUsd * 1e6 - state.spend.microUsd) : ofRun;
}
