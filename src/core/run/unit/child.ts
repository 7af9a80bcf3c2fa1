// The transitions of a unit whose child run has failed.
import { blockedPhase, electedPhase, type TransitionContext, type UnitState } from "./state.ts";

/** The child run produced nothing that can be merged; only a person's retry starts another. */
export function giveUpChild(state: UnitState, cause: string): UnitState {
  const child = state.child && { ...state.child, spent: true };
  const pull = state.pull ?? state.child?.view?.pull ?? null;
  const known = pull === null || state.dropped.some((one) => one.pull === pull);
  const more = known ? [] : [{ attempt: state.attempt, pull, because: cause }];
  return { ...blockPart(state, cause), child, dropped: [...state.dropped, ...more] };
}

/** The child's finished work has failed. An issue of a backlog goes to its corrector. */
export function repairChild(
  state: UnitState,
  cause: string,
  context: TransitionContext,
): UnitState {
  const run = context.unit.issue === undefined ? null : state.child?.run;
  if (!run) return giveUpChild(state, cause);
  const blocked = { ...giveUpChild(state, cause), repairs: { run, cause } };
  return state.attempt < state.attemptsMax ? retryChild(blocked) : blocked;
}

/**
 * The first red CI may be CI's own fault and only blocks the unit. The second gives the child up.
 */
export function handleRedChildCi(state: UnitState, cause: string): UnitState {
  if (state.child === null || state.child.reds > 0) return giveUpChild(state, cause);
  return { ...blockPart(state, cause), child: { ...state.child, reds: 1 } };
}

const blockPart = (state: UnitState, cause: string): UnitState => ({
  ...state,
  phase: blockedPhase(cause),
});

/** Starts another child run if the last one was given up. Otherwise its work is built again. */
export function retryChild(state: UnitState): UnitState {
  if (state.phase.kind !== "blocked") return state;
  if (state.child !== null && !state.child.spent) return { ...state, phase: electedPhase(null) };
  const fresh = { attempt: state.attempt + 1, child: null, branch: null, pull: null };
  const { takeover: _ofOldBranch, ...rest } = state;
  return { ...rest, ...fresh, phase: { kind: "child" } };
}
