// When work begins ahead of its turn, and how much of it may be under way.
import { dependentsOf } from "../brief/unit-graph.ts";
import type { TimedAction } from "../run/action.ts";
import { totalOf } from "../run/child-runs.ts";
import type { EventOf } from "../run/event.ts";
import { totalSpendOf } from "../run/spend.ts";
import type { Run } from "../run/state.ts";
import { markStatusStale, startUnit, withUnit } from "../run/unit/plan.ts";
import type { UnitState } from "../run/unit/state.ts";
import type { Foundation } from "./events.ts";
import { foundationOn, hasWorkOf, stackAfter } from "./foundation.ts";
import { awaitsForwardMerge } from "./merge-forward.ts";
import { mayWorkAhead } from "./stack.ts";
import { awaitsMilestone, isParked, needsOf } from "./waiting.ts";

/** A solver takes about a quarter of the time until the merge, so the next one need not wait. */
export const underWayMax = 4;

/** For the same reason, work costs about so many times what it has cost when it is solved. */
const costPerSolution = 4;

const isDiscarded = ({ rebriefed, skipped, child, attempt, spend }: UnitState): boolean =>
  child
    ? attempt > 1 || skipped !== undefined || child.view?.isRebriefed === true
    : rebriefed || (skipped !== undefined && spend.tokens > 0);

/** How many units may be under way on top of each other. Recently discarded work halves that. */
function lineLengthAt({ units }: Run, j: number): number {
  const recent = units.slice(Math.max(0, j + 1 - underWayMax), j + 1);
  return Math.max(1, underWayMax >> recent.filter(isDiscarded).length);
}

/** Whether the budget can finish all that is under way and one unit more, as far as is known. */
function coversAnother(run: Run, underWay: readonly number[]): boolean {
  return (["microUsd", "tokens"] as const).every((measure) => {
    const costOf = (state?: UnitState) => (state?.child?.view ?? state?.spend)?.[measure] ?? 0;
    const finished = run.units.filter(({ phase, skipped }) => phase.kind === "merged" && !skipped);
    const paid = underWay.map((k) => costOf(run.units[k]));
    const sum = (costs: readonly number[]) => costs.reduce((a, b) => a + b, 0);
    const usual = finished[0] ? sum(finished.map(costOf)) / finished.length : 0;
    const expected = Math.max(usual, costPerSolution * Math.min(...paid));
    const needed = sum([...paid, 0].map((cost) => Math.max(0, expected - cost)));
    return needed <= totalOf(run, measure) - totalSpendOf(run.spend)[measure];
  });
}

/** Whether a further unit may begin on this foundation. */
export function hasRoomOn(run: Run, { units }: Foundation): boolean {
  const underWay = units.filter((k) => run.units[k]?.phase.kind !== "merged");
  const isInDoubt = (k: number): boolean => {
    const { phase, skipped, omission } = run.units[k] ?? {};
    return phase?.kind === "blocked" || phase?.kind === "briefing" || !!(skipped ?? omission);
  };
  return (
    run.phase.kind === "units" &&
    !run.branch.lost &&
    !units.some(isInDoubt) &&
    // A review takes days, so issues that have won their vote meanwhile leave room for others.
    underWay.filter((k) => !awaitsMilestone(run) || !isParked(run, k)).length <
      lineLengthAt(run, units[0] ?? 0) &&
    coversAnother(run, underWay)
  );
}

/** Whether unit `i` has not begun, and the foundation has all that it needs. */
export const mayBeginOn = (run: Run, on: Foundation, i: number): boolean =>
  run.units[i]?.phase.kind === "waiting" && needsOf(run, i).every((k) => hasWorkOf(run, on, k));

/** Begins the units that need unit `j`. The issues of a backlog begin at a poll of their child. */
export function beginningsOn(run: Run, j: number): TimedAction[] {
  const waiting = (dependentsOf(run.plan)[j] ?? []).filter(
    (i) => run.units[i]?.phase.kind === "waiting" && mayWorkAhead(run.plan.units[i]),
  );
  const stack = waiting.length > 0 && !awaitsForwardMerge(run, j) && stackAfter(run, j);
  const on = stack && foundationOn(run, j, stack);
  if (!on || !hasRoomOn(run, on)) return [];
  return waiting
    .filter((unit) => mayBeginOn(run, on, unit))
    .map((unit) => [{ kind: "beginAhead", unit, on }, 0]);
}

export function beginUnitAhead(
  run: Run,
  { unit, on }: Pick<EventOf<"begunAhead">, "unit" | "on">,
): Run {
  const state = run.units[unit];
  if (state?.phase.kind !== "waiting" || state.omission) return run;
  const noted = withUnit(run, unit, () => ({ ...state, ahead: { ...on, attempt: state.attempt } }));
  return markStatusStale(startUnit(noted, unit, on.head));
}

/** The run goes on from its parent's branch as that is now. */
export function takeTurn(run: Run, { at, head }: EventOf<"turnCame">): Run {
  const { ahead, started, phase } = run;
  if (!ahead || ahead.hasTurn) return run;
  // Agents at work keep their code. After a question, new ones begin, and get the run branch.
  const stack = phase.kind === "blocked" && phase.question ? null : ahead.stack;
  return markStatusStale({
    ...run,
    started: { ...started, base: { ...started.base, head } },
    // The branch of a later milestone is opened just before, and reads may lag behind that.
    branch: { ...run.branch, openedAt: at },
    ahead: { stack, hasTurn: true },
  });
}
