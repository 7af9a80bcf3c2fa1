// What a run is expected to take, worked out once when its brief is elected: an estimate.
import { isChild } from "../brief/plan.ts";
import { at } from "../vector.ts";
import type { RunForecast } from "./spend.ts";
import type { Run } from "./state.ts";

/** Model calls of a unit before any run has ended. */
const assumed = { mean: 12, deviation: 6 };

/** A part is more than a unit; how much more, nobody knows before its own brief is there. */
export const unitsPerChild = 2;

/** Nine of ten normal values are at most this many deviations above their mean. */
const z90 = 1.2816;

/**
 * Model calls and cost of the units that are not merged yet. Until there is experience, a call
 * costs what those so far did. A child run counts as `unitsPerChild` units and a brief like this
 * run's. Deviations add up in full, because the units of a hard issue are hard together.
 */
export function forecastOf(run: Run): RunForecast {
  const { spend } = run;
  const { experience } = run.started;
  const left = run.plan.units.filter((_, i) => at(run.units, i)?.phase.kind !== "merged");
  const children = left.filter(isChild).length;
  const units = left.length - children;
  const size = units + children * unitsPerChild;
  const each = experience?.callsPerUnit ?? assumed;
  const mean = size * each.mean + children * run.briefing.election.samples.length;
  const p90 = Math.ceil(mean + z90 * size * each.deviation);
  const price = experience?.microUsdPerCall ?? spend.spent / Math.max(1, spend.calls);
  return {
    units,
    children,
    calls: { mean, p90 },
    microUsd: price > 0 ? { mean: mean * price, p90: Math.ceil(p90 * price) } : null,
    runs: experience?.runs ?? 0,
    before: { calls: spend.calls, microUsd: spend.spent },
  };
}
