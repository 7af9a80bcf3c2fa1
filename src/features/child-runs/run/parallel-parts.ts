// The transitions of a unit that a child run implements, which counts as elected once the child is
// done, and the rules for which parts may work at the same time.
import { stackOf } from "../../../core/assembly-line/stack.ts";
import { awaitedBy } from "../../../core/assembly-line/waiting.ts";
import { isChild, ownsPath, pathsOf, type Plan, type Unit } from "../../../core/brief/brief.ts";
import {
  ancestorsOf,
  areIndependent,
  isDeclared,
  pathsOverlap,
} from "../../../core/brief/unit-graph.ts";
import type { Sha } from "../../../core/kernel.ts";
import type { EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import { giveUpChild } from "../../../core/run/unit/child.ts";
import { electedPhase, type UnitState } from "../../../core/run/unit/state.ts";
import { partsAtWork } from "../../backlog/run/parts.ts";
import type { ChildView, Grant, ParentRun } from "./event.ts";

/** The child's issue exists, and its share of the budget is set aside. */
export function recordChildIssue(
  state: UnitState,
  { issue, at, text, project }: EventOf<"childNamed">,
  grant: Grant,
): UnitState {
  if (state.phase.kind !== "child" || state.child !== null) return state;
  const none = { run: null, base: null, view: null, told: null, reds: 0, spent: false };
  return {
    ...state,
    child: {
      issue,
      grant,
      seenAt: at,
      ...none,
      ...(text && { text }),
      ...(project && { project }),
    },
  };
}

export function recordChildStart(
  state: UnitState,
  { run, base, at }: EventOf<"childStarted">,
): UnitState {
  if (state.phase.kind !== "child" || state.child === null || state.child.run) return state;
  return { ...state, child: { ...state.child, run, base, seenAt: at } };
}

/**
 * Records a poll of the child.
 * @param checks whether units are verified in the sandbox. If so, the child's units were too.
 */
export function recordChildView(
  state: UnitState,
  event: EventOf<"childSeen">,
  checks: boolean,
): UnitState {
  const { child } = state;
  if (state.phase.kind !== "child" || child === null || child.base === null) return state;
  const { view, at, delivered = [], grant = child.grant } = event;
  const outbox = child.outbox?.filter(({ key }) => !delivered.includes(key));
  // An omitted part is polled until its child run has been told so.
  const isUntold = state.omission && !event.knowsOmission;
  const seenAt = outbox?.length || isUntold ? 0 : at;
  // A crash may have come between the order to stop and its record.
  const told = child.told ?? (view.isStoppedWithParent ? "stopped" : null);
  const base = view.result?.base ?? child.base;
  const seen = { view, seenAt, told, grant, base, ...(outbox && { outbox }) };
  const after = { ...state, child: { ...child, ...seen } };
  if (state.omission && view.standing === "done") return giveUpChild(after, state.omission.because);
  if (view.standing === "failed") {
    return giveUpChild(after, `its child run in #${child.issue} is over: ${view.because}`);
  }
  const { head, pull } = view;
  if (view.standing !== "done" || head === null || pull === null) return after;
  const verifiedOnto = checks ? base : null;
  const push = { head, onto: base, at };
  const described = { pull, branch: head, describedAttempt: state.attempt };
  return { ...after, ...described, phase: { ...electedPhase(null), verifiedOnto, push } };
}

export function recordChildOrder(state: UnitState, { order }: EventOf<"childTold">): UnitState {
  if (state.child === null || state.child.told === "failed") return state;
  return { ...state, child: { ...state.child, told: order === "retried" ? null : order } };
}

/** Forgets a dropped pull request once it is closed. */
export function forgetDroppedPull(state: UnitState, { pull }: EventOf<"childClosed">): UnitState {
  const dropped = state.dropped.filter((one) => one.pull !== pull);
  return dropped.length === state.dropped.length ? state : { ...state, dropped };
}

/** Whether the status comment would show anything new. */
export const hasChildNews = (before: ChildView | null, after: ChildView): boolean =>
  before?.standing !== after.standing ||
  (after.standing !== "working" && before.because !== after.because) ||
  before.hold?.because !== after.hold?.because ||
  before.ahead?.isParked !== after.ahead?.isParked ||
  before.merged !== after.merged ||
  before.units !== after.units ||
  before.progress.merged !== after.progress.merged ||
  before.progress.units !== after.progress.units ||
  JSON.stringify(before.needs) !== JSON.stringify(after.needs);

// Which parts work at the same time, and which files each may write so that they cannot conflict.

/** About what one election asks for at once. */
const samplesPerPart = 4;

const widthOf = ({ started }: Run): number =>
  started.parent?.width ?? Math.ceil(started.config.limits.samplesInFlightMax / samplesPerPart);

/** The parts that part `i` must wait for before it becomes a child run; none if it may start. */
export function partsAhead(run: Run, i: number): readonly number[] {
  if (run.started.backlog) {
    if (stackOf(run, i)) return [];
    // Those that are built on this issue wait for it, also when it has to be corrected.
    const others = partsAtWork(run).filter((j) => j !== i && !awaitedBy(run, j).includes(i));
    return others.filter((j) => j < i || run.units[j]?.child);
  }
  const ahead = run.active.filter((j) => {
    const [planned, state] = [run.plan.units[j], run.units[j]];
    if (j === i || !planned || !state || !isChild(planned)) return false;
    if (state.phase.kind === "child") return state.child !== null || j < i;
    return state.phase.kind === "elected";
  });
  // A part that waits for an answer or a review leaves its place to the next one.
  const working = ahead.filter((j) => {
    const view = run.units[j]?.child?.view;
    return !view || view.standing === "working" || view.shortfall !== undefined;
  });
  if (working.length >= widthOf(run)) return working;
  return ahead.filter((j) => {
    const [own, other] = [run.plan.units[i], run.plan.units[j]];
    return !own || !other || !areIndependent(own, other);
  });
}

/** Units that neither wait for this one nor are waited for. */
function unitsBeside(plan: Plan, unit: number): readonly Unit[] {
  const ancestors = ancestorsOf(plan) ?? [];
  return plan.units.filter(
    (_, j) => j !== unit && !ancestors[unit]?.has(j) && !ancestors[j]?.has(unit),
  );
}

/**
 * The commit on which part `i` starts: the head without the latest merges of independent parts. The
 * part then reads and tests the same files whether it started beside them or had to wait.
 */
export function childBaseOf({ plan, units, branch }: Run, i: number, head: Sha): Sha {
  const part = plan.units[i];
  if (!part || part.issue || units[i]?.attempt !== 1 || branch.foreign.length > 0) return head;
  const peers = unitsBeside(plan, i).filter((other) => areIndependent(part, other));
  const merges = peers.flatMap((peer) => {
    const state = units[plan.units.indexOf(peer)];
    const isOwnWork = state?.child && !state.child.view?.manual && !state.manual;
    return isOwnWork && state.phase.kind === "merged" ? [state.phase.commit] : [];
  });
  if (!merges.includes(head)) return head;
  return branch.heads.find((one) => !merges.includes(one)) ?? head;
}

/** What the child run of part `i` may write, and how many parts of its own may work at once. */
export function partScopeOf(run: Run, i: number): Pick<ParentRun, "owns" | "taken" | "width"> {
  const { plan, started } = run;
  const [part, others] = [plan.units[i], unitsBeside(plan, i)];
  const peers = others.filter((other) => part && areIndependent(part, other)).length;
  const owns = part && peers > 0 ? pathsOf(part) : started.parent?.owns;
  const taken = [...new Set([...(started.parent?.taken ?? []), ...others.flatMap(pathsOf)])];
  return {
    ...(owns && { owns }),
    taken: taken.filter((path) => !owns || pathsOverlap(owns, [path])),
    width: Math.max(1, Math.floor(widthOf(run) / (peers + 1))),
  };
}

/** Whether the path belongs to work outside this run or, given a unit, to a part beside it. */
export function belongsToOthers(
  { started: { parent }, plan, units }: Run,
  path: string,
  i?: number,
) {
  if (parent && ownsPath(parent.taken, path)) return true;
  if (parent?.owns && !ownsPath(parent.owns, path)) return true;
  const unit = i === undefined ? undefined : plan.units[i];
  if (i === undefined || !unit || pathsOf(unit).includes(path)) return false;
  return plan.units.some(
    (part, j) =>
      isDeclared(part) &&
      units[j]?.phase.kind !== "merged" &&
      ownsPath(pathsOf(part), path) &&
      unitsBeside(plan, i).includes(part),
  );
}

/** The issues of the nearest parts that part `i` needs, directly or through ordinary units. */
export function issuesBefore({ plan, units }: Run, i: number): readonly number[] {
  const ids = new Set(plan.units[i]?.needs);
  const issues: number[] = [];
  for (const id of ids) {
    const at = plan.units.findIndex((one) => one.id === id);
    const issue = units[at]?.child?.issue;
    if (issue !== undefined) issues.push(issue);
    else for (const need of plan.units[at]?.needs ?? []) ids.add(need);
  }
  return issues;
}
