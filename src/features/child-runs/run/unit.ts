// The transitions of a unit that a child run implements. Once that is done, it counts as elected.
import type { Child, ChildEvent, ChildView, Grant } from "../model.ts";
import { electedPhase, blockedPhase, type UnitState } from "../../../core/run/unit/state.ts";

type Of<K extends ChildEvent["kind"]> = Extract<ChildEvent, { readonly kind: K }>;

/** Its issue is there, and money is set aside. */
export function named(
  state: UnitState,
  { issue, at, concurrent }: Of<"childNamed">,
  grant: Grant,
): UnitState {
  if (state.phase.kind !== "child" || state.child !== null) return state;
  const none = { run: null, base: null, view: null, told: null, reds: 0, spent: false };
  return {
    ...state,
    child: { issue, grant, seenAt: at, ...none, ...(concurrent && { concurrent }) },
  };
}

export function started(state: UnitState, { run, base, at }: Of<"childStarted">): UnitState {
  if (state.phase.kind !== "child" || state.child === null || state.child.run) return state;
  return { ...state, child: { ...state.child, run, base, seenAt: at } };
}

/** @param checks whether units are verified in the sandbox: then so was every one of the child. */
export function seen(state: UnitState, event: Of<"childSeen">, checks: boolean): UnitState {
  const { child } = state;
  if (state.phase.kind !== "child" || child === null || child.base === null) return state;
  const { view, at, delivered = [] } = event;
  const outbox = child.outbox?.filter(({ key }) => !delivered.includes(key));
  const seenAt = outbox?.length ? 0 : at;
  const after = { ...state, child: { ...child, view, seenAt, ...(outbox && { outbox }) } };
  if (view.standing === "failed") {
    return gaveUp(after, `its child run in #${child.issue} is over: ${view.because}`);
  }
  const { head, pull } = view;
  if (view.standing !== "done" || head === null || pull === null) return after;
  const verifiedOnto = checks ? child.base : null;
  const push = { head, onto: child.base, at };
  const described = { pull, branch: head, describedAttempt: state.attempt };
  return { ...after, ...described, phase: { ...electedPhase(null), verifiedOnto, push } };
}

export function told(state: UnitState, { order }: Of<"childTold">): UnitState {
  if (state.child === null || state.child.told === "failed") return state;
  return { ...state, child: { ...state.child, told: order === "retried" ? null : order } };
}

/** The child run produced nothing that can be merged; only a person's retry starts another. */
export function gaveUp(state: UnitState, cause: string): UnitState {
  const child: Child | null = state.child === null ? null : { ...state.child, spent: true };
  const pull = state.pull ?? state.child?.view?.pull ?? null;
  const known = pull === null || state.dropped.some((one) => one.pull === pull);
  const more = known ? [] : [{ attempt: state.attempt, pull, because: cause }];
  return { ...blocked(state, cause), child, dropped: [...state.dropped, ...more] };
}

/** A pull request that came to nothing is closed. */
export function closed(state: UnitState, { pull }: Of<"childClosed">): UnitState {
  const dropped = state.dropped.filter((one) => one.pull !== pull);
  return dropped.length === state.dropped.length ? state : { ...state, dropped };
}

/** CI is red on what it made: once it may be CI's fault, then it is given up. */
export function red(state: UnitState, cause: string): UnitState {
  if (state.child === null || state.child.reds > 0) return gaveUp(state, cause);
  return { ...blocked(state, cause), child: { ...state.child, reds: 1 } };
}

const blocked = (state: UnitState, cause: string): UnitState => ({
  ...state,
  phase: blockedPhase(cause),
});

/** Another child run where the last one came to nothing, else its work is built again. */
export function retried(state: UnitState): UnitState {
  if (state.phase.kind !== "blocked") return state;
  if (state.child !== null && !state.child.spent) return { ...state, phase: electedPhase(null) };
  const fresh = { attempt: state.attempt + 1, child: null, branch: null, pull: null };
  const { takeover: _ofOldBranch, ...rest } = state;
  return { ...rest, ...fresh, phase: { kind: "child" } };
}

/** Whether a person reads anything new in it. */
export const isNews = (before: ChildView | null, after: ChildView): boolean =>
  before?.standing !== after.standing ||
  (after.standing !== "working" && before.because !== after.because) ||
  before.merged !== after.merged ||
  before.units !== after.units ||
  before.progress?.merged !== after.progress?.merged ||
  before.progress?.units !== after.progress?.units ||
  JSON.stringify(before.needs) !== JSON.stringify(after.needs);

/** The child is about to get what it waited for, from a poll that is due now. */
export function continuing(child: Child): Child {
  if (child.view === null) return child;
  const { shortfall: _met, ...view } = child.view;
  return { ...child, seenAt: 0, view: { ...view, standing: "working", because: "resuming" } };
}
