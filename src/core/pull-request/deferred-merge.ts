// Merges that GitHub did not do at once: they wait for the branch's rules or in its merge queue.
import type { Instant } from "../kernel.ts";
import type { DeferralEvent } from "../run/event.ts";
import { isOwnBranch } from "../run/names.ts";
import type { Run } from "../run/state.ts";
import { withUnitAndStatus } from "../run/unit/plan.ts";
import type { UnitState } from "../run/unit/state.ts";
import { pullRequestOf, verdictOf } from "./record.ts";

export function recordDeferral(run: Run, event: DeferralEvent): Run {
  return withUnitAndStatus(run, event.unit, (state) => {
    const { deferred: _earlier, ...rest } = state;
    if (event.kind === "mergeResumed" || state.phase.kind === "merged") return rest;
    const { at, head, queued, because, isStacked } = event;
    return { ...rest, deferred: { at, head, queued, because, ...(isStacked && { isStacked }) } };
  });
}

/** Null unless it concerns the unit's current head. */
export function deferralOf({ phase, deferred }: UnitState) {
  return deferred && phase.kind === "elected" && phase.push?.head === deferred.head
    ? deferred
    : null;
}

/**
 * When a deferred merge is polled once more; Infinity after that poll. GitHub may only be working
 * out whether it can merge, and sends no event when it has.
 */
export function recheckAt({ started }: Run, state: UnitState): Instant {
  const deferred = deferralOf(state);
  if (!deferred || state.phase.kind !== "elected") return Infinity;
  const at = deferred.at + Math.ceil(started.pace.pollMs / 4);
  return (state.phase.status?.at ?? 0) < at ? at : Infinity;
}

/** The queue would merge what the gate no longer allows, or what a person has stopped. */
export function mustDequeue(run: Run, i: number, state: UnitState): boolean {
  const isHalted = run.phase.kind === "stopped" || run.phase.kind === "failed";
  if (!state.deferred?.queued) return isHalted && mayBeQueued(run, i);
  if (isHalted) return true;
  const verdict = verdictOf(run, i, { ...pullRequestOf(run, i), isBehind: false });
  return !deferralOf(state) || verdict.kind !== "open";
}

/** A merge that failed may have entered the queue before its response was lost. */
const mayBeQueued = ({ retries, branch }: Run, i: number): boolean =>
  !isOwnBranch(branch.name) && [...retries.keys()].some((key) => key.startsWith(`merge/${i}/`));
