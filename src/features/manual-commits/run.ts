// The transition of a unit after people pushed to its branch; no election replaces their changes.
import type { ManualCommit } from "../../core/patch/manual-commit.ts";
import { isActionOfUnit } from "../../core/run/action.ts";
import { onUnit, type Transitions } from "../../core/run/transition.ts";
import { electedPhase, type TransitionContext, type UnitState } from "../../core/run/unit/state.ts";
import type { ManualCommitsRead } from "./events.ts";

/** The commits by people in a unit, those of its child run included. */
export function manualCommits({ manual, child }: UnitState): readonly ManualCommit[] {
  const all = [...(child?.view?.manual ?? []), ...(manual?.commits ?? [])];
  return [...new Map(all.map((one) => [one.sha, one])).values()];
}

/** The unit is verified and described again; without its branch, the retry starts afresh. */
function adoptManualCommits(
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

export const manualCommitTransitions: Transitions<ManualCommitsRead> = {
  manualCommitsRead: { apply: onUnit(adoptManualCommits), settles: isActionOfUnit },
};
