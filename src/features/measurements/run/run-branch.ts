// Measurements on the finished run branch, where a later unit may have undone an earlier result.
import type { Sha } from "../../../core/kernel.ts";
import { isSingle } from "../../../core/pull-request/state.ts";
import { withMeasurement, type Run } from "../../../core/run/state.ts";
import { markStatusStale } from "../../../core/run/unit/plan.ts";
import { isNoWorse, reachesBar, readingText, type MeasureReading } from "../model.ts";
import {
  asksPeople,
  barOf,
  plannedMeasurementOf,
  readingsOf,
  type PlannedMeasurement,
} from "./unit.ts";

/** What is measured before the final pull request. A child run leaves this to its parent. */
export function branchMeasures(run: Run): readonly PlannedMeasurement[] {
  if (!asksPeople(run) || isSingle(run) || run.started.config.merge.into !== "line") return [];
  const served = run.requirements.filter(({ id }) => (run.serving.get(id) ?? []).length > 0);
  return served.flatMap((r) => plannedMeasurementOf(run, r) ?? []);
}

/** Whether the run branch is still to be measured at this head. */
export const isBranchUnmeasured = (run: Run, head: Sha): boolean =>
  run.branch.measured?.head !== head && branchMeasures(run).length > 0;

/**
 * Describes each threshold that the run branch misses. A miss that was waived for a unit counts
 * only if it became worse; none counts after a waiver for the branch.
 */
export function missedOnBranch(run: Run): readonly string[] {
  const seen = run.branch.measured;
  if (seen === null || seen.passedBy !== null) return [];
  return branchMeasures(run).flatMap(({ requirement, measure }) => {
    const found = seen.found.find((one) => one.requirement === requirement);
    const now = found ?? { requirement, value: null, because: "it was not measured" };
    if (reachesBar(now.value, measure)) return [];
    const text = `${barOf(requirement, measure)}: ${readingText(now)}`;
    const before = earlierReading(run, requirement);
    if (before === null) return [text];
    const held = reachesBar(before.value, measure);
    if (!held && isNoWorse(now.value, before.value, measure)) return [];
    const was = `${before.value ?? before.because} when ${before.unit} was merged`;
    return [`${text} (${was}${held ? "" : ", which a person waived"})`];
  });
}

/** What was read with the unit that completed the requirement, and that unit's id. */
function earlierReading(run: Run, requirement: string): (MeasureReading & { unit: string }) | null {
  const readings = (run.serving.get(requirement) ?? []).flatMap((i) =>
    readingsOf(run.units[i])
      .filter((one) => one.requirement === requirement)
      .map((one) => ({ ...one, unit: run.plan.units[i]?.id ?? "" })),
  );
  return readings.at(-1) ?? null;
}

/** Whether the run is blocked because the finished run branch misses a threshold. */
export const awaitsWaiver = (run: Run): boolean =>
  run.phase.kind === "blocked" &&
  run.phase.resume.kind === "closing" &&
  missedOnBranch(run).length > 0;

/** A person waives the missed thresholds, and the run continues. */
export function waiveThresholds(run: Run, by: string): Run {
  const [{ phase }, seen] = [run, run.branch.measured];
  if (!awaitsWaiver(run) || phase.kind !== "blocked" || seen === null) return run;
  const waived = withMeasurement(run, { ...seen, passedBy: by });
  return markStatusStale({ ...waived, phase: phase.resume, retries: new Map() });
}
