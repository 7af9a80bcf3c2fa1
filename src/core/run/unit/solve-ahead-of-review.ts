// Units that are solved ahead, while a unit that they need waits for a review.
import { isChild, type Unit } from "../../brief/brief.ts";
import { ancestorsOf, dependentsOf } from "../../brief/unit-graph.ts";
import { emptyElection } from "../../election/election.ts";
import { deferralOf } from "../../pull-request/deferred-merge.ts";
import { needsApproval } from "../../pull-request/gate.ts";
import { verdictOf } from "../../pull-request/record.ts";
import { combineEdits } from "../../red-flags/test-and-protected-paths.ts";
import type { Event } from "../event.ts";
import type { Run } from "../state.ts";
import { markStatusStale, startUnit, withUnit } from "./plan.ts";
import type { AheadBase, UnitState } from "./state.ts";

// Working ahead. Only the election runs ahead: such a unit is verified and pushed once all that it
// needs is merged, like any other.

/** The unmerged unit that a unit which began ahead waits for; null for any other unit. */
function awaitedBy(run: Run, i: number): number | null {
  const state = run.units[i];
  // A new brief can add a need later. A pushed unit goes on, because others queue behind it.
  if (!state?.ahead || state.branch !== null) return null;
  return needsOf(run, i).find((j) => run.units[j]?.phase.kind !== "merged") ?? null;
}

/** Whether a unit's work rests on code that is not on the run branch yet. */
export const isAhead = (run: Run, i: number): boolean => awaitedBy(run, i) !== null;

/** Whether a unit has done what it can ahead of the merges that it needs. */
export function isParked(run: Run, i: number): boolean {
  const state = run.units[i];
  return state !== undefined && !isVotingAhead(state) && isAhead(run, i);
}

/** The unit whose merge a parked one waits for; null if it is not parked, or is blocked too. */
export const parkedBehind = (run: Run, i: number): number | null =>
  run.units[i]?.phase.kind !== "blocked" && isParked(run, i) ? awaitedBy(run, i) : null;

const isVotingAhead = ({ phase, attempt, ahead }: UnitState): boolean =>
  phase.kind === "voting" && attempt === ahead?.attempt;

const needsOf = ({ plan: { units } }: Run, i: number): readonly number[] =>
  (units[i]?.needs ?? []).map((id) => units.findIndex((one) => one.id === id));

/** Begins and continues the units that an event allows to. */
export function withUnitsAhead(run: Run, event: Event, before: Run): Run {
  if (run === before) return run;
  const after = run.merged > before.merged ? unparkUnits(before, run) : run;
  const unit = "unit" in event ? event.unit : null;
  return typeof unit === "number" && run.phase.kind === "units" ? beginUnitsOn(after, unit) : after;
}

/** An election that was opened while its unit was parked starts afresh on the run branch's head. */
function unparkUnits(before: Run, run: Run): Run {
  const onto = run.branch.head;
  const free = run.active.filter((i) => isParked(before, i) && !isParked(run, i));
  const moved = (state: UnitState): UnitState =>
    onto !== null && (state.phase.kind === "voting" || state.phase.kind === "briefing")
      ? { ...state, phase: { ...state.phase, onto, election: emptyElection } }
      : state;
  return free.reduce((after, i) => withUnit(after, i, moved), run);
}

/** Begins the waiting units whose needs are all contained in the code of unit `j`. */
function beginUnitsOn(run: Run, j: number): Run {
  const waiting = (dependentsOf(run.plan)[j] ?? []).filter(
    (i) => run.units[i]?.phase.kind === "waiting" && mayBegin(run.plan.units[i]),
  );
  const base = waiting.length === 0 ? null : baseAfter(run, j);
  if (base === null) return run;
  const holds = (k: number): boolean =>
    k === j ||
    (base.branchHead === run.branch.head && run.units[k]?.phase.kind === "merged") ||
    ancestorsOf(run.plan)?.[j]?.has(k) === true;
  return waiting
    .filter((i) => needsOf(run, i).every(holds))
    .reduce((after, i) => {
      const noted = withUnit(after, i, (one) => ({
        ...one,
        ahead: { ...base, attempt: one.attempt },
      }));
      return markStatusStale(startUnit(noted, i, base.onto));
    }, run);
}

/** Packages, child runs and checks of the whole program start from the run branch itself. */
const mayBegin = (unit: Unit | undefined): boolean =>
  unit !== undefined && !isChild(unit) && !unit.packages?.length && !unit.duty;

/** The code with the winner of unit `j`, if all that keeps it from its merge is a review. */
function baseAfter(run: Run, j: number): Omit<AheadBase, "attempt"> | null {
  const state = run.units[j];
  if (state?.phase.kind !== "elected" || state.phase.won === null) return null;
  const { won, push } = state.phase;
  if (state.ahead?.attempt === state.attempt && isParked(run, j)) {
    return { ...state.ahead, winners: [...state.ahead.winners, combineEdits(won.code, won.tests)] };
  }
  if (push === null || !awaitsReview(run, j, state)) return null;
  return { onto: push.head, branchHead: push.onto, winners: [] };
}

function awaitsReview(run: Run, j: number, state: UnitState): boolean {
  // A unit that is behind the run branch is rebuilt only after its review, so `current` is ignored.
  const open = verdictOf(run, j).conditions.filter(
    (one) => one.state !== "holds" && one.kind !== "current",
  );
  if (open.length === 0) return deferralOf(state)?.queued === false;
  return open.every(needsApproval);
}
