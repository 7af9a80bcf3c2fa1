// With `merge.into: base` there is no final pull request, so the last unit's closes the issue.
import type { Run } from "../state.ts";
import { closingUnits } from "../../../features/whole-program/run/units.ts";

/** Whether the unit's merge ends the run. Runs without `baseChoice` never say `Fixes` there. */
export const completes = (run: Run, i: number): boolean =>
  run.started.config.merge.into === "base" &&
  run.started.baseChoice !== undefined &&
  run.active.includes(i) &&
  run.merged === run.units.length - 1 &&
  closingUnits(run).length === 0;

/** The unit became the last one, or is no longer, since its pull request was described. */
export const isMisdescribed = (run: Run, i: number): boolean =>
  (run.units[i]?.saysFixes ?? false) !== completes(run, i);

/** The open pull request whose merge makes GitHub close the issue; null if there is none. */
export const completingPull = (run: Run): number | null =>
  run.active.flatMap((i) => (run.units[i]?.saysFixes ? (run.units[i].pull ?? []) : []))[0] ?? null;
