// How far a run is, counted over the units of all its descendants.
import { isChild } from "../../../core/brief/plan.ts";
import { expectedUnits } from "../../cost-estimate/run/forecast.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Progress } from "../model.ts";

/** A part without a brief is expected to split like the parts beside it that have one. */
export function progressOf(run: Run): Progress {
  const sum = { merged: 0, units: 0, unsplit: 0, microUsd: 0, tokens: 0 };
  const parts = { actual: 0, expected: 0, pending: 0 };
  run.plan.units.forEach((unit, i) => {
    const state = run.units[i];
    const [view, isMerged] = [state?.child?.view, state?.phase.kind === "merged"];
    const cost = isMerged ? (view ?? state?.spend) : view?.progress;
    sum.microUsd += cost?.microUsd ?? 0;
    sum.tokens += cost?.tokens ?? 0;
    const inner = isChild(unit) ? (view?.progress ?? view) : { merged: +isMerged, units: 1 };
    if (!inner || inner.units === 0) {
      parts.pending += expectedUnits(unit);
      sum.unsplit += 1;
      return;
    }
    sum.merged += inner.merged;
    sum.units += inner.units;
    sum.unsplit += view?.progress?.unsplit ?? 0;
    if (!isChild(unit)) return;
    parts.actual += inner.units;
    parts.expected += expectedUnits(unit);
  });
  const scale = parts.expected === 0 ? 1 : parts.actual / parts.expected;
  return { ...sum, units: sum.units + Math.ceil(parts.pending * scale) };
}
