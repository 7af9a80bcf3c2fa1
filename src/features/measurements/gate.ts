// The gate's condition for a unit that completes a requirement with a number to reach.
import type { FeatureCondition } from "../../core/pull-request/gate.ts";
import type { PullPlace, PullRequest } from "../../core/pull-request/state.ts";
import type { Run } from "../../core/run/state.ts";
import { measuredBarsOf, type MeasuredBar } from "./run.ts";

export function measuresCondition(run: Run, place: PullPlace, pull: PullRequest) {
  const bars = place === "final" ? [] : measuredBarsOf(run, place, pull.merge?.onto ?? null);
  return bars.length > 0 ? judgeBars(bars, pull) : null;
}

const describe = (bars: readonly MeasuredBar[]): string =>
  bars.map(({ bar, reading }) => `${bar}: ${reading}`).join("; ");

/** A missed threshold holds the unit until a person approves it. */
export function judgeBars(
  bars: readonly MeasuredBar[],
  { approvedBy }: PullRequest,
): FeatureCondition {
  const one = { kind: "waivable", name: "measured numbers" } as const;
  const open = bars.filter(({ holds }) => holds === null);
  if (open.length > 0) return { ...one, state: "waits", detail: describe(open) };
  const missed = bars.filter(({ holds }) => holds === false);
  if (missed.length === 0) return { ...one, state: "holds", detail: describe(bars) };
  return approvedBy.length > 0
    ? { ...one, state: "holds", detail: `${approvedBy.join(", ")} waived ${describe(missed)}` }
    : { ...one, state: "asks", detail: `a threshold is missed: ${describe(missed)}` };
}
