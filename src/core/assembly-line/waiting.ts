// How long work that has begun ahead waits for its turn.
import { awaitsEditor } from "../editor/run/series.ts";
import { emptyElection } from "../election/election.ts";
import { isSingle } from "../pull-request/state.ts";
import type { Event } from "../run/event.ts";
import type { Run } from "../run/state.ts";
import { withUnit } from "../run/unit/plan.ts";
import type { UnitState } from "../run/unit/state.ts";
import { mayWorkAhead } from "./stack.ts";

export const needsOf = ({ plan: { units } }: Run, i: number): readonly number[] =>
  (units[i]?.needs ?? []).map((id) => units.findIndex((one) => one.id === id));

/** The unmerged units that a unit which began ahead waits for, the nearest first. */
export function awaitedBy(run: Run, i: number): readonly number[] {
  const state = run.units[i];
  // A new brief can add a need later. A pushed unit goes on, because others queue behind it.
  if (!state?.ahead || state.branch !== null) return [];
  const before = new Set([...state.ahead.units, ...needsOf(run, i)]);
  return [...before].filter((j) => run.units[j]?.phase.kind !== "merged");
}

/** Whether a child run builds on an issue that is not merged yet. */
export const awaitsTurn = ({ ahead }: Run): boolean => ahead !== undefined && !ahead.hasTurn;

/** Whether a backlog builds on a milestone that people have not merged yet. */
export const awaitsMilestone = (run: Run): boolean =>
  run.started.milestone !== undefined && awaitsTurn(run);

/** Whether a unit's work rests on code that is not on the run branch yet. */
export const isAhead = (run: Run, i: number): boolean =>
  awaitsTurn(run) || awaitedBy(run, i).length > 0;

/** Whether a unit has done what it can before its turn. */
export function isParked(run: Run, i: number): boolean {
  const state = run.units[i];
  return state !== undefined && !hasWorkAhead(run, state) && isAhead(run, i);
}

function hasWorkAhead(run: Run, state: UnitState): boolean {
  const { phase, attempt, ahead, child } = state;
  if (attempt !== ahead?.attempt) return false;
  if (phase.kind === "elected") return awaitsEditor(run, state, null);
  return phase.kind === "child" ? !child?.view?.ahead?.isParked : phase.kind === "voting";
}

/** The same for a child run as a whole. One that is blocked waits for a person instead. */
export function isRunParked(run: Run): boolean {
  if (!awaitsTurn(run)) return false;
  if (awaitsMilestone(run))
    return run.phase.kind === "units" && run.active.every((i) => isParked(run, i));
  if (run.phase.kind === "briefing") return !run.ahead?.stack;
  if (run.phase.kind !== "units") return false;
  if (run.branch.head === null) return !isSingle(run) || !mayWorkAhead(run.plan.units[0]);
  return run.units[0]?.phase.kind !== "blocked" && isParked(run, 0);
}

/** `u2` or `#12`: what a parked unit waits for. Null if it is not parked, or is blocked too. */
export function parkedBehind(run: Run, i: number): string | null {
  if (run.units[i]?.phase.kind === "blocked" || !isParked(run, i)) return null;
  const { id, issue } = run.plan.units[awaitedBy(run, i)[0] ?? -1] ?? {};
  const number = id ? issue : run.started.milestone?.follows;
  return number ? `#${number}` : (id ?? "the issues before it");
}

/** An election that was opened while its unit was parked starts afresh on the run branch's head. */
export function unparkUnits(run: Run, event: Event, before: Run): Run {
  const onto = run.branch.head;
  if (onto === null || (run.merged === before.merged && event.kind !== "turnCame")) return run;
  const moved = (state: UnitState): UnitState =>
    state.phase.kind === "voting" || state.phase.kind === "briefing"
      ? { ...state, phase: { ...state.phase, onto, election: emptyElection } }
      : state;
  return run.active
    .filter((i) => isParked(before, i) && !isParked(run, i))
    .reduce((after, i) => withUnit(after, i, moved), run);
}
