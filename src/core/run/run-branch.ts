// How events about the run branch change the run. Stored events call that branch `line`.
import { handleRedFinalCi, mayAmend } from "../../features/final-pull-request/run/amendments.ts";
import { missedOnBranch } from "../../features/measurements/run/run-branch.ts";
import { awaitsCi, awaitsStart, readingOf } from "../ci/ci-passed-or-failed.ts";
import { shortSha } from "../kernel.ts";
import { unitAt } from "../pull-request/approve-button.ts";
import { acceptPushToFinal } from "../pull-request/final-transitions.ts";
import { markFinalReady, pollFinalNow } from "../pull-request/ready-for-review.ts";
import { recordUnitMerge } from "../pull-request/unit-transitions.ts";
import { blockRun, finalWithoutGate } from "./approve-stop-retry.ts";
import type { EventOf } from "./event.ts";
import { withSilentCi } from "./poll-and-status-intervals.ts";
import { withBranchHead, withForeignHead, type Run } from "./state.ts";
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
  if (head !== null && (run.review || run.amendments)) return acceptPushToFinal(run, head, at);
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

const remedyText = ({ started, single }: Run): string =>
  single || started.config.merge.into === "base"
    ? "create it again, then `/quorum retry`"
    : "`/quorum retry` creates it again";

/**
 * GitHub closes a pull request whose base is deleted. Forgetting its number makes the unit look for
 * it and reopen it once the base is back.
 */
const withoutPulls = (run: Run): Run =>
  run.active.reduce((after, i) => withUnit(after, i, (s) => ({ ...s, pull: null })), run);

/** If CI on the run branch failed or did not report in time, the run is amended or blocked. */
export function recordBranchPoll(run: Run, event: EventOf<"lineLooked">): Run {
  const { at, head, ci, because } = event;
  const before = run.branchCi?.head === head ? run.branchCi : null;
  const since = before && !awaitsStart(before) ? before.since : at;
  const branchCi = { at, since, head, ...readingOf(event) };
  // The gate is posted again when it has to ask for an approval, or to stop asking.
  const isOutdated = Boolean(before?.unapproved) !== Boolean(event.unapproved);
  const final = isOutdated ? finalWithoutGate(run) : run.final;
  const seen = { ...withSilentCi(run, event), branchCi, final };
  const place = `the run branch at ${shortSha(head)}`;
  if (run.started.follows && (head !== run.branch.head || run.phase.kind === "units")) return run;
  if (ci === "red" && mayAmend(run)) return handleRedFinalCi(seen, because, event.failed ?? []);
  if (ci === "red") return blockRun(seen, `CI is red on ${place}: ${because}`);
  if (awaitsCi(event) && at - since > run.started.config.limits.ciMinutes * 60_000) {
    return blockRun(seen, `CI did not report on ${place} in time: ${because}`);
  }
  return before?.ci === ci && before.because === because ? seen : markStatusStale(seen);
}

/**
 * Blocks the run if the finished branch misses a threshold. An older or repeated measurement is
 * ignored, so that a waiver stays valid.
 */
export function recordBranchMeasurement(run: Run, { head, found }: EventOf<"lineMeasured">): Run {
  if (head !== run.branch.head || head === run.branchMeasured?.head) return run;
  const after = markStatusStale({ ...run, branchMeasured: { head, found, passedBy: null } });
  const missed = missedOnBranch(after);
  if (missed.length === 0 || run.phase.kind !== "closing") return after;
  const place = `the run branch at ${shortSha(head)}`;
  return blockRun(after, `a threshold is missed on ${place}: ${missed.join("; ")}`);
}

export function markFinalOpened(run: Run, { pull, draft, gated }: EventOf<"finalOpened">): Run {
  if (run.final?.merged) return run;
  const after = markStatusStale({ ...run, final: { pull, draft, ...(gated && { gated }) } });
  return draft ? after : markFinalReady(after);
}
