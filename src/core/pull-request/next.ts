// The actions that are due for the final pull request from when it is ready until it is merged, and
// when it is polled.
import { gateDue } from "../../features/final-pull-request/run/gate-and-approvals.ts";
import {
  isCiRunning,
  settledAt,
  updateAt,
} from "../../features/final-pull-request/run/updates-from-base.ts";
import { isBranchUnmeasured } from "../../features/measurements/run/run-branch.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { TimedAction } from "../run/action.ts";
import { nextPollAt } from "../run/poll-and-status-intervals.ts";
import { hasMergedWork, type Run } from "../run/state.ts";
import { ciRouteOf } from "../run/unit/terms.ts";
import { gatheredDoubts } from "./doubts.ts";
import { watchedPull } from "./ready-for-review.ts";
import { finalCiOf, hasBecomeReady, isFinalClosed } from "./state.ts";

/** With GitHub's pace, the wait for a lost webhook doubles from 16 minutes to 6 hours. */
const [looksMin, looksMax] = [8, 180];

export function finalPullActions(run: Run): TimedAction[] {
  const { phase, branch } = run;
  const pull = watchedPull(run);
  if (pull === null) return [];
  const poll: TimedAction = [{ kind: "pollFinal", pull }, pollAt(run)];
  const { head } = branch;
  if (!hasBecomeReady(run) || head === null) return [poll];
  if (isFinalClosed(run)) {
    const isResumed = phase.kind === "review" || phase.kind === "units";
    return isResumed ? [[{ kind: "reopenFinal", head }, 0]] : [poll];
  }
  const gate = awaitsFirstPoll(run) ? null : gateDue(run);
  const gating: TimedAction[] = gate === null ? [] : [[{ kind: "gateFinal", pull, head, gate }, 0]];
  return [poll, ...gating, ...(phase.kind === "review" ? updateActions(run, head) : [])];
}

/**
 * A workflow token's push starts no CI by itself. The poll that is due at once finds what a person
 * must approve, so the new commit's gate is written once, with that.
 */
const awaitsFirstPoll = ({ started, phase, final: { polled, ready }, retries }: Run): boolean =>
  started.workflowToken !== undefined &&
  phase.kind === "review" &&
  polled?.at === 0 &&
  polled.since === ready?.wroteAt &&
  !retries.has("pollFinal");

function updateActions({ final: { ready } }: Run, head: Sha): TimedAction[] {
  if (ready?.update) {
    const { base, common, isVerified } = ready.update;
    const merge = { base, common };
    return isVerified
      ? [[{ kind: "pushFinal", head, merge, unit: null }, 0]]
      : [[{ kind: "verifyFinal", head, merge }, 0]];
  }
  if (ready?.base?.head !== head || ready.verified.head === head) return [];
  const { common } = ready.base;
  return [[{ kind: "verifyFinal", head, merge: { base: common, common } }, 0]];
}

function pollAt(run: Run): Instant {
  const { started, phase, branch } = run;
  const { polled, ci } = run.final;
  const { lookMs } = started.pace;
  if (!polled) return run.at + looksMax * lookMs;
  if (polled.at === 0) return 0;
  if (polled.isClosed) return Infinity;
  const waitMs = Math.min(Math.max(polled.at - polled.since, looksMin * lookMs), looksMax * lookMs);
  const isRunning = phase.kind === "review" && ci?.head === branch.head && isCiRunning(run);
  const forCi = isRunning ? nextPollAt(run, ci, ci.since) : Infinity;
  // A poll may read only the state and leave CI unread. The next must not be due at once then.
  const soonest = polled.at + Math.ceil(lookMs / 8);
  return Math.max(soonest, Math.min(polled.at + waitMs, forCi, updateAt(run)));
}

/** Whether a poll is due soon and will find something that no webhook announces. */
export function awaitsPoll(run: Run): boolean {
  if (run.phase.kind !== "review") return false;
  const isConfirming = finalCiOf(run)?.confirmAt !== undefined;
  return isConfirming || (updateAt(run) < Infinity && updateAt(run) === settledAt(run));
}

/**
 * A merge closes the issue, which stops the run. So a stop is not reported before a poll has shown
 * whether the pull request was merged.
 */
export const mayBeMerged = (run: Run): boolean =>
  run.phase.kind === "stopped" &&
  run.final.polled?.at === 0 &&
  watchedPull(run) !== null &&
  !run.retries.has("pollFinal");

/**
 * The early draft pull request, which gets CI where those of units start none, and the final one.
 */
export function branchActions(run: Run, head: Sha): TimedAction[] {
  const { phase, started, final } = run;
  const ci = finalCiOf(run);
  const carriesCi = ciRouteOf(run) === "line";
  if (phase.kind === "units") {
    // With a workflow's token, every merge would ask for an approval that nothing needs yet.
    const early = carriesCi && !started.workflowToken && !final.number && hasMergedWork(run);
    // Each merge gives the draft a head with a unit's passed gate, which must not cover doubts.
    const isUngated =
      final.number &&
      final.stage === "draft" &&
      !final.amendments &&
      final.gatedDraft !== head &&
      gatheredDoubts(run).length > 0;
    return early || isUngated ? [[{ kind: "openFinal", draft: true, head }, 0]] : [];
  }
  if (phase.kind !== "closing") return [];
  if (carriesCi) {
    if (!final.number) return [[{ kind: "openFinal", draft: true, head }, 0]];
    if (ci?.ci !== "green") {
      if (final.gatedDraft !== head) return [[{ kind: "openFinal", draft: true, head }, 0]];
      const from = ci ? nextPollAt(run, ci, ci.since) : 0;
      return [[{ kind: "pollBranch", head }, from]];
    }
  }
  if (isBranchUnmeasured(run, head)) return [[{ kind: "measureBranch", head }, 0]];
  if (started.backlog && !run.lateChanges) return [[{ kind: "compareBacklog" }, 0]];
  return [[{ kind: "openFinal", draft: false, head }, 0]];
}
