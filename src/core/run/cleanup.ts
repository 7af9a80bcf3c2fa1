// What a run leaves on GitHub: open pull requests when its issue is closed, and merged branches.
import { mustDequeue } from "../pull-request/deferred-merge.ts";
import { mayBeMerged } from "../pull-request/next.ts";
import { markFinalClosed, pollFinalNow } from "../pull-request/ready-for-review.ts";
import { finalNumberOf, isFinalMerged } from "../pull-request/state.ts";
import type { TimedAction } from "./action.ts";
import { childOrders } from "./child-runs.ts";
import type { EventOf } from "./event.ts";
import type { ClosingPulls, Run } from "./state.ts";
import { markStatusStale, withUnit } from "./unit/plan.ts";

/** The pull requests that are open as far as the run knows. */
export function openPullsOf(run: Run): readonly number[] {
  const { active, units, delivery: draft } = run;
  const ofUnits = active.flatMap((i) => units[i]?.pull ?? []);
  const ofRun = [
    isFinalMerged(run) ? null : finalNumberOf(run),
    draft?.standing === "open" ? draft.pull : null,
  ];
  return [...ofUnits, ...ofRun.flatMap((pull) => pull ?? [])];
}

export function leftoverActions(run: Run): TimedAction[] {
  if (mustClosePulls(run)) return [[{ kind: "closePulls" }, 0]];
  return mustDeleteBranches(run) ? [[{ kind: "deleteBranches" }, 0]] : [];
}

function mustClosePulls(run: Run): boolean {
  const { phase, active, units } = run;
  if (phase.kind !== "stopped" || !phase.closing) return false;
  // A merge closes the issue too, so that is ruled out first. Leaving the merge queue and stopping
  // child runs also come before the closing.
  const isQueued = active.some((i) => units[i]?.pull && mustDequeue(run, i, units[i]));
  return !mayBeMerged(run) && !isQueued && childOrders(run).length === 0 && !hasClosedPulls(run);
}

/** A pull request that was being opened during the stop is known only later. */
export function hasClosedPulls(run: Run): boolean {
  const seen = run.phase.kind === "stopped" && run.phase.closing?.seen;
  return !!seen && openPullsOf(run).every((pull) => seen.includes(pull));
}

/** A child run's branches are merged only when those of the top run are. */
function mustDeleteBranches(run: Run): boolean {
  const { started, phase, merged, branchesDeleted } = run;
  if (!started.rules?.base.deletesMerged || started.parent || branchesDeleted) return false;
  const isInBase = finalNumberOf(run) ? isFinalMerged(run) : started.config.merge.into === "base";
  return phase.kind === "done" && merged > 0 && isInBase;
}

/** A retry proposes the closed pull requests again, which reopens them. */
export function markPullsClosed(before: Run, { at, seen, closed }: EventOf<"pullsClosed">): Run {
  const isClosed = (pull: number | null | undefined): boolean => !!pull && closed.includes(pull);
  const run = before.active
    .filter((i) => isClosed(before.units[i]?.pull))
    .reduce((after, i) => withUnit(after, i, (state) => ({ ...state, pull: null })), before);
  const { phase, delivery: draft } = run;
  const join = (earlier: ClosingPulls): ClosingPulls => ({
    seen: [...new Set([...(earlier.seen ?? []), ...seen])],
    closed: [...new Set([...earlier.closed, ...closed])],
  });
  const noted = phase.kind === "stopped" &&
    phase.closing && { ...phase, closing: join(phase.closing) };
  const shut = draft &&
    isClosed(draft.pull) && { delivery: { ...draft, standing: "closed" as const } };
  const after = markStatusStale({ ...run, ...shut, phase: noted || phase });
  if (isClosed(finalNumberOf(run))) return markFinalClosed(after, at);
  return closed.length < seen.length ? pollFinalNow(after, at) : after;
}
