// How events about the run branch change the run. Stored events call that branch `line`.
import { missedOnBranch } from "../../features/measurements/run/run-branch.ts";
import { shortSha } from "../kernel.ts";
import { unitAt } from "../pull-request/approve-button.ts";
import { acceptPushToFinal } from "../pull-request/final-transitions.ts";
import { pollFinalNow } from "../pull-request/ready-for-review.ts";
import { hasBecomeReady, isAmendment, isSingle } from "../pull-request/state.ts";
import { recordUnitMerge } from "../pull-request/unit-transitions.ts";
import { blockRun } from "./approve-stop-retry.ts";
import type { EventOf } from "./event.ts";
import { withBranchHead, withForeignHead, withMeasurement, type Run } from "./state.ts";
import { markStatusStale, startReadyUnits, withUnit } from "./unit/plan.ts";

export function markBranchOpened(run: Run, { at: openedAt, head }: EventOf<"lineOpened">): Run {
  const isElsewhere = run.branch.head !== null && run.branch.head !== head;
  const branch = (isElsewhere ? withForeignHead : withBranchHead)(run.branch, head);
  return startReadyUnits(markStatusStale({ ...run, branch: { ...branch, openedAt } }));
}

/** GitHub retargets the open pull requests itself. */
export function renameBaseBranch(run: Run, { at, to }: EventOf<"baseRenamed">): Run {
  const { started, branch } = run;
  const name = branch.name === started.base.branch ? to : branch.name;
  const base = { ...started.base, branch: to };
  const renamed = { ...run, started: { ...started, base }, branch: { ...branch, name } };
  return markStatusStale(pollFinalNow(renamed, at));
}

export function recordBranchMove(run: Run, { at, head, own }: EventOf<"lineMoved">): Run {
  if (own && head !== null)
    return markStatusStale({ ...run, branch: withBranchHead(run.branch, head) });
  if (head !== null && (hasBecomeReady(run) || isAmendment(run, run.units.length)))
    return acceptPushToFinal(run, head, at);
  if (head === null) {
    const lost = { ...run, branch: { ...run.branch, lost: true } };
    return blockRun(
      withoutPulls(lost),
      `the branch ${run.branch.name} is gone; ${remedyText(run)}`,
    );
  }
  if (head === run.branch.head) return run;
  // A fast-forward whose response was lost, or that another action saw first.
  const unit = unitAt(run, head);
  return unit === undefined
    ? markStatusStale({ ...run, branch: withForeignHead(run.branch, head) })
    : recordUnitMerge(run, { unit, head, commit: head, line: head });
}

const remedyText = (run: Run): string =>
  isSingle(run) || run.started.config.merge.into === "base"
    ? "create it again, then `/quorum retry`"
    : "`/quorum retry` creates it again";

/**
 * GitHub closes a pull request whose base is deleted. Forgetting its number makes the unit look for
 * it and reopen it once the base is back.
 */
const withoutPulls = (run: Run): Run =>
  run.active.reduce((after, i) => withUnit(after, i, (s) => ({ ...s, pull: null })), run);

/**
 * Blocks the run if the finished branch misses a threshold. An older or repeated measurement is
 * ignored, so that a waiver stays valid.
 */
export function recordBranchMeasurement(run: Run, { head, found }: EventOf<"lineMeasured">): Run {
  if (head !== run.branch.head || head === run.branch.measured?.head) return run;
  const after = markStatusStale(withMeasurement(run, { head, found, passedBy: null }));
  const missed = missedOnBranch(after);
  if (missed.length === 0 || run.phase.kind !== "closing") return after;
  const place = `the run branch at ${shortSha(head)}`;
  return blockRun(after, `a threshold is missed on ${place}: ${missed.join("; ")}`);
}
