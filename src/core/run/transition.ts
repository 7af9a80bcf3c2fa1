// How a feature says what its events do to a run.
import type { Event, EventOf } from "./event.ts";
import type { Run } from "./state.ts";
import { withUnitAndStatus } from "./unit/plan.ts";
import type { TransitionContext, UnitState } from "./unit/state.ts";

export interface Transition<E> {
  /** Total and pure. An event that no longer fits returns the run as it is. */
  readonly apply: (run: Run, event: E) => Run;
  readonly settles: Settles<E>;
  /** It is applied even if the run has failed. */
  readonly countsAfterFailure?: true;
}

/**
 * Whether an event completes the action with this key or makes it obsolete, so that its failures
 * are forgotten. Null if it settles none.
 */
export type Settles<E> = ((key: string, event: E) => boolean) | null;

/** A row for each kind of these events. */
export type Transitions<E extends Event> = { readonly [K in E["kind"]]: Transition<EventOf<K>> };

/** Applies a transition to the unit that the event names. A change makes the status stale. */
export function onUnit<E extends { readonly unit: number }>(
  move: (state: UnitState, event: E, context: TransitionContext) => UnitState,
) {
  return (run: Run, event: E): Run =>
    withUnitAndStatus(run, event.unit, (state, context) => move(state, event, context));
}
