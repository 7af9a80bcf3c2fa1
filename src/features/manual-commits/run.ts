// The transitions of a unit after people pushed to its branch; no election replaces their changes.
import {
  blockedPhase,
  electedPhase,
  type TransitionContext,
  type UnitState,
} from "../../core/run/unit/state.ts";
import type { ManualCommit, ManualCommitsRead } from "./model.ts";

/** Whether the unit's work, or that of its child run, includes changes by people. */
export const hasManualCommits = ({ manual, child }: UnitState): boolean =>
  manual !== undefined || child?.view?.manual !== undefined;

/** The commits by people in a unit, those of its child run included. */
export function manualCommits({ manual, child }: UnitState): readonly ManualCommit[] {
  const all = [...(child?.view?.manual ?? []), ...(manual?.commits ?? [])];
  return [...new Map(all.map((one) => [one.sha, one])).values()];
}

/** Blocks the unit; after a retry, its branch is read before anything else is done. */
export function blockUntilBranchRead(state: UnitState, cause: string): UnitState {
  const won = state.phase.kind === "elected" ? state.phase.won : null;
  return { ...state, takeover: { won }, phase: blockedPhase(cause) };
}

/** A blocked unit's branch is not watched, so a retry reads it before any model is called. */
export function requestBranchRead(state: UnitState): UnitState {
  if (state.takeover) return state;
  if (state.manual) return { ...state, takeover: { won: null } };
  if (!state.pushedWon || state.branch === null) return state;
  return { ...state, takeover: { won: null, ifMoved: true } };
}

/** The unit is verified and described again; without its branch, the retry starts afresh. */
export function adoptManualCommits(
  state: UnitState,
  { attempt, head, manual }: ManualCommitsRead,
  { answersRequest }: TransitionContext,
): UnitState {
  const { takeover, manual: _before, pushedWon, ...rest } = state;
  const { kind } = state.phase;
  if (!takeover || attempt !== state.attempt || kind === "blocked" || kind === "merged")
    return state;
  if (head === null) return { ...rest, branch: null, pull: null };
  // An earlier winner does not answer a request, so that attempt goes on where no code has changed.
  const isAsked = answersRequest && kind === "voting" && !manual;
  if (isAsked || (takeover.ifMoved && head === state.branch)) {
    return { ...rest, ...(pushedWon && { pushedWon }), branch: head };
  }
  // People built on the winner that was pushed, which need not be the latest one.
  const pushed = pushedWon ?? takeover.won;
  const won = manual ? pushed : (takeover.won ?? pushed);
  const { failed: _replaced, ...kept } = rest;
  return {
    ...kept,
    ...(manual && { manual }),
    ...(pushed && { pushedWon: pushed }),
    branch: head,
    describedAttempt: 0,
    phase: electedPhase(won),
  };
}
