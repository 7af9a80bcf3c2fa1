// Child runs as their parent sees them. A part that is too large for the plan gets its own run and
// a share of the budget. Its one pull request passes the parent's gate like a unit's.
import { unblocked } from "../../../core/run/raise.ts";
import { partsAhead } from "./ownership.ts";
import { limitOf, measures, shareOf, toppedUp } from "./budget.ts";
import { assert, unreachable, type Instant } from "../../../core/kernel.ts";
import { digest } from "../../../core/digest.ts";
import { isChild } from "../../../core/brief/plan.ts";
import type { Timed } from "../../../core/run/action.ts";
import { budgetOf } from "./limits.ts";
import type { ChildEvent } from "../model.ts";
import type { Event } from "../../../core/run/event.ts";
import { runBranch, runId, unitBranch, type RunId } from "../../../core/run/names.ts";
import { addInterrupted, type Sum } from "../../../core/run/spend.ts";
import type { Run } from "../../../core/run/state.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import { withUnitRevised, usesSandbox, revised, withUnit } from "../../../core/run/unit/plan.ts";
import * as child from "./unit.ts";

const events = ["childNamed", "childStarted", "childSeen", "childTold", "childClosed"] as const;

export const isAboutChild = (event: Event): event is ChildEvent =>
  events.some((kind) => kind === event.kind);

/** The run after a fact about a child; one about another attempt changes nothing. */
export function aboutChild(run: Run, event: ChildEvent): Run {
  const before = run.units[event.unit];
  if (event.kind === "childClosed") {
    return withUnitRevised(run, event.unit, (state) => child.closed(state, event));
  }
  if (before?.attempt !== event.attempt) return run;
  const next = withUnit(run, event.unit, (state) => moved(run, state, event));
  if (next === run) return run;
  const promised = event.kind === "childSeen" && event.promised;
  const after = promised ? toppedUp(next, event.unit, promised) : next;
  const now = after.units[event.unit];
  const told = event.kind !== "childSeen" || child.isNews(before.child?.view ?? null, event.view);
  const counted: Run = { ...after, spend: spent(after, before, now) };
  // What a finished child did not spend may be what the run's own calls waited for.
  return measures
    .filter((one) => now?.child?.concurrent && counted.spend.granted[one] < run.spend.granted[one])
    .reduce((all, one) => unblocked(all, limitOf[one]), told ? revised(counted) : counted);
}

function moved(
  run: Run,
  state: UnitState,
  event: Exclude<ChildEvent, { readonly kind: "childClosed" }>,
): UnitState {
  switch (event.kind) {
    case "childNamed":
      return child.named(
        state,
        event,
        shareOf(run, event.concurrent ? event.unit : null, event.promised),
      );
    case "childStarted":
      return child.started(state, event);
    case "childSeen":
      return child.seen(state, event, usesSandbox(run));
    case "childTold":
      return child.told(state, event);
    default:
      return unreachable(event);
  }
}

const nothing: Sum = { microUsd: 0, tokens: 0 };

/** A child that is in progress holds its grant; one that is over holds what it took. */
function holdOf(state: UnitState | undefined): Sum {
  if (!state?.child) return nothing;
  const { grant, view } = state.child;
  if (state.phase.kind === "child") return { ...grant, tokens: grant.tokens ?? 0 };
  return view ?? nothing;
}

function spent(run: Run, before: UnitState, after: UnitState | undefined): Run["spend"] {
  const { spend } = run;
  const plus = (sum: Sum, from: Sum, to: Sum): Sum => ({
    microUsd: sum.microUsd + to.microUsd - from.microUsd,
    tokens: sum.tokens + to.tokens - from.tokens,
  });
  const granted = plus(spend.granted, holdOf(before), holdOf(after));
  const [was, is] = [before.child?.view ?? nothing, after?.child?.view ?? nothing];
  // What was set aside for calls to come is the child's now.
  const reserved = Math.min(
    spend.reserved,
    Math.max(spend.spent, budgetOf(run).runUsd * 1e6 - granted.microUsd),
  );
  const interruptedInChildren = addInterrupted(
    spend.interruptedInChildren,
    after?.child?.view?.interrupted,
    before.child?.view?.interrupted,
  );
  const children = plus(spend.children, was, is);
  return { ...spend, reserved, granted, children, interruptedInChildren };
}

/** What should be running for a unit that a child run works. */
export function childActions(run: Run, unit: number, state: UnitState): Timed[] {
  const { child: known, attempt } = state;
  if (known?.run) return [[{ kind: "pollChild", unit, attempt }, pollAt(run, known.seenAt)]];
  if (run.branch.head === null || run.branch.lost) return [];
  if (known !== null) return [[{ kind: "startChild", unit, attempt }, 0]];
  return partsAhead(run, unit).length === 0 ? [[{ kind: "openChild", unit, attempt }, 0]] : [];
}

const pollAt = (run: Run, seenAt: Instant): Instant => seenAt + run.started.pace.lookMs;

/** Pull requests that earlier child runs left, and that nothing can come of any more. */
export const childClosings = (run: Run): Timed[] =>
  run.plan.units.flatMap((planned, unit) => {
    // A later child run may have brought the unit to its end: what the first one left is there yet.
    const dropped = isChild(planned) || planned.duty ? (run.units[unit]?.dropped ?? []) : [];
    return dropped.map(({ attempt, pull }): Timed => {
      return [{ kind: "closeChild", unit, attempt, pull }, 0];
    });
  });

/** What children are told when their parent is stopped, continues, or is over. */
export function childOrders(run: Run): Timed[] {
  const { kind } = run.phase;
  const wanted = kind === "stopped" || kind === "failed" ? kind : null;
  return run.active.flatMap((unit): Timed[] => {
    const state = run.units[unit];
    if (state?.phase.kind !== "child" || state.child === null) return [];
    if (state.child.told === wanted || state.child.told === "failed") return [];
    return [[{ kind: "tellChild", unit, attempt: state.attempt, order: wanted ?? "retried" }, 0]];
  });
}

/** What is in a child's run branch must have been elected, or a person approves it. */
export const childFlags = (state: UnitState | undefined): readonly string[] =>
  state?.child?.view?.touched === true ? ["somebody else pushed to the child run's branch"] : [];

/** The issues of all child runs, those of their own children included. */
export const childIssues = (run: Run): readonly number[] =>
  run.units.flatMap(({ child: one }) =>
    one === null ? [] : [one.issue, ...(one.view?.issues ?? [])],
  );

/** The branch that a unit's pull request comes from: its own, its child run's, or the run's. */
export function branchOf(run: Run, i: number): string {
  const planned = run.plan.units[i];
  assert(planned !== undefined, `unit ${i} is not in the plan`);
  if (run.single) return runBranch(run.started.run);
  const work = run.units[i]?.child?.run ?? null;
  return work === null ? unitBranch(run.started.run, planned) : runBranch(work);
}

/** The id of the child run of a unit's attempt: the same whoever asks, and however often. */
export function childRunId(run: Run, unit: number, attempt: number): RunId {
  const issue = run.units[unit]?.child?.issue;
  const { repository, run: id } = run.started;
  assert(issue !== undefined && repository !== null, `unit ${unit} has no issue of its own`);
  return runId(repository, issue, digest(`${id}/${unit}/${attempt}`).slice(0, 8));
}
