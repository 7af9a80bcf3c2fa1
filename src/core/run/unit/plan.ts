// Units inside the run: opening the plan, moving one unit, and releasing those that waited for it.
import { mayWorkAhead, stackOf } from "../../assembly-line/stack.ts";
import { forgetLateChanges } from "../../../features/backlog/run/late-changes.ts";
import type { Plan } from "../../brief/brief.ts";
import { dependentsOf } from "../../brief/unit-graph.ts";
import { emptyCount, type Count } from "../../election/outcome.ts";
import type { Sha } from "../../kernel.ts";
import { markFinalReady } from "../../pull-request/ready-for-review.ts";
import {
  hasBecomeReady,
  isFinalMerged,
  isFinalOffered,
  isSingle,
} from "../../pull-request/state.ts";
import { keepBestResult } from "../best-result.ts";
import { hasMergedWork, type Run } from "../state.ts";
import { beginUnitWork, unitAtStart } from "./attempts.ts";
import type { TransitionContext, UnitState } from "./state.ts";
import { unitContext } from "./terms.ts";

/** The run with a plan. @param known states of its first units; the others wait. */
export function withUnitPlan(run: Run, plan: Plan, known: readonly UnitState[] = []): Run {
  const { attemptsMax } = run.started.config.limits;
  const merged = new Set(
    plan.units.flatMap(({ id }, i) => (known[i]?.phase.kind === "merged" ? [id] : [])),
  );
  const states = plan.units.map((one, i): UnitState => {
    const state = known[i] ?? unitAtStart(one, attemptsMax);
    if (state.phase.kind !== "waiting") return state;
    const missing = one.needs.filter((id) => !merged.has(id)).length;
    return { ...state, phase: { kind: "waiting", missing } };
  });
  return { ...run, plan, units: states };
}

/** Starts every waiting unit whose needs are merged, once the run branch exists. */
export function startReadyUnits(run: Run): Run {
  if (run.phase.kind !== "units") return run;
  const target = run.branch.head;
  if (target === null) return run;
  let after = run;
  run.units.forEach((state, i) => {
    if (state.phase.kind === "waiting" && state.phase.missing === 0 && !takesTurns(run, i))
      after = startUnit(after, i, target);
  });
  return after;
}

/** `advanceBacklog` starts the issues of a backlog, one after another. */
const takesTurns = ({ plan }: Run, i: number): boolean =>
  (plan.units[i]?.issue ?? plan.units[i]?.newIssue) !== undefined;

/** Makes a waiting unit active, with its first election on `target`. */
export function startUnit(run: Run, i: number, target: Sha): Run {
  const waiting = run.units[i];
  if (!waiting) return run;
  // The only unit of an issue that has begun ahead goes on with the code that its brief is about.
  const stack = isSingle(run) && mayWorkAhead(run.plan.units[i]) && stackOf(run, null);
  const ahead = stack && { stack, head: target, units: [], attempt: waiting.attempt };
  const state = ahead ? { ...waiting, ahead } : waiting;
  const onto = state.ahead?.stack.onto ?? target;
  const units = run.units.with(i, beginUnitWork(state, unitContext(run, i), onto));
  const active = [...run.active, i].sort((a, b) => a - b);
  return { ...run, units, active };
}

type UnitMove = (state: UnitState, context: TransitionContext) => UnitState;

/** Applies a transition to one unit, and marks the status as stale if that changed anything. */
export function withUnitAndStatus(run: Run, i: number, move: UnitMove): Run {
  const after = withUnit(run, i, move);
  return after === run ? run : markStatusStale(after);
}

/**
 * Applies a transition to one unit without making an update of the status due.
 * @param count of the election that the transition ends.
 */
export function withUnit(run: Run, i: number, move: UnitMove, count: Count = emptyCount): Run {
  const state = run.units[i];
  if (!state) return run;
  const context = unitContext(run, i);
  const after = move(state, context);
  if (after === state) return run;
  return { ...run, units: run.units.with(i, keepBestResult(state, after, context, count)) };
}

/** A unit is merged: its dependents wait for one less; the last one closes the run. */
export function releaseDependents(run: Run, i: number, target: Sha): Run {
  let after: Run = {
    ...run,
    merged: run.merged + 1,
    active: run.active.filter((a) => a !== i),
  };
  for (const j of dependentsOf(run.plan)[i] ?? []) {
    const state = after.units[j];
    if (state?.phase.kind !== "waiting") continue;
    const missing = state.phase.missing - 1;
    const waiting: UnitState = { ...state, phase: { kind: "waiting", missing } };
    after = { ...after, units: after.units.with(j, waiting) };
    if (missing === 0 && !takesTurns(run, j)) after = startUnit(after, j, target);
  }
  return after.merged < after.units.length || after.phase.kind !== "units"
    ? after
    : finishUnitsPhase(after);
}

/** All units are merged: the run is done, unless it has yet to propose its branch. */
export function finishUnitsPhase(run: Run): Run {
  if (run.started.backlog && (!hasMergedWork(run) || isFinalMerged(run))) {
    return markStatusStale({ ...run, phase: { kind: "done" } });
  }
  if (isSingle(run) || hasBecomeReady(run)) return markStatusStale(markFinalReady(run));
  const done = run.started.config.merge.into === "base";
  // A backlog is compared again, because it may have changed since it was offered.
  return markStatusStale({
    ...(isFinalOffered(run) ? forgetLateChanges(run) : run),
    phase: { kind: done ? "done" : "closing" },
  });
}

/** Raises the revision, which makes an update of the status comment due. */
export const markStatusStale = (run: Run): Run => ({
  ...run,
  status: { ...run.status, revision: run.status.revision + 1 },
});

/** The unit ends without a change. */
export function skipUnit(run: Run, i: number, because: string): Run {
  const { head } = run.branch;
  if (head === null) return run;
  const after = withUnitAndStatus(run, i, ({ pull, ...state }) => ({
    ...state,
    skipped: because,
    pull: null,
    dropped: pull === null ? [] : [{ attempt: state.attempt, pull, because }],
    phase: { kind: "merged", won: null, proof: null, measured: null, head, commit: head },
  }));
  return releaseDependents(after, i, head);
}
