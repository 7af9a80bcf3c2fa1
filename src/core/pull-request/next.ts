// The actions that are due for the final pull request from when it is ready until it is merged, and
// when it is polled.
import { gateDue } from "../../features/final-pull-request/run/gate-and-approvals.ts";
import {
  isCiRunning,
  settledAt,
  updateAt,
} from "../../features/final-pull-request/run/updates-from-base.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { TimedAction } from "../run/action.ts";
import { nextPollAt } from "../run/poll-and-status-intervals.ts";
import type { Run } from "../run/state.ts";
import { watchedPull } from "./ready-for-review.ts";

/** With GitHub's pace, the wait for a lost webhook doubles from 16 minutes to 6 hours. */
const [looksMin, looksMax] = [8, 180];

export function finalPullActions(run: Run): TimedAction[] {
  const { review, phase, branch, watch } = run;
  const pull = watchedPull(run);
  if (pull === null) return [];
  const poll: TimedAction = [{ kind: "pollFinal", pull }, pollAt(run)];
  const { head } = branch;
  if (!review || head === null) return [poll];
  if (watch?.isClosed) {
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
const awaitsFirstPoll = ({ started, phase, watch, review, retries }: Run): boolean =>
  started.workflowToken !== undefined &&
  phase.kind === "review" &&
  watch?.at === 0 &&
  watch.since === review?.wroteAt &&
  !retries.has("pollFinal");

function updateActions({ review }: Run, head: Sha): TimedAction[] {
  if (review?.update) {
    const { base, common, isVerified } = review.update;
    const merge = { base, common };
    return isVerified
      ? [[{ kind: "pushFinal", head, merge, unit: null }, 0]]
      : [[{ kind: "verifyFinal", head, merge }, 0]];
  }
  if (review?.base?.head !== head || review.verified.head === head) return [];
  const { common } = review.base;
  return [[{ kind: "verifyFinal", head, merge: { base: common, common } }, 0]];
}

function pollAt(run: Run): Instant {
  const { watch, branchCi: ci, started, phase, branch } = run;
  const { lookMs } = started.pace;
  if (!watch) return run.at + looksMax * lookMs;
  if (watch.at === 0) return 0;
  if (watch.isClosed) return Infinity;
  const waitMs = Math.min(Math.max(watch.at - watch.since, looksMin * lookMs), looksMax * lookMs);
  const isRunning = phase.kind === "review" && ci?.head === branch.head && isCiRunning(run);
  const forCi = isRunning ? nextPollAt(run, ci, ci.since) : Infinity;
  // A poll may read only the state and leave CI unread. The next must not be due at once then.
  const soonest = watch.at + Math.ceil(lookMs / 8);
  return Math.max(soonest, Math.min(watch.at + waitMs, forCi, updateAt(run)));
}

/** Whether a poll is due soon and will find something that no webhook announces. */
export function awaitsPoll(run: Run): boolean {
  const { phase, branchCi, branch } = run;
  if (phase.kind !== "review") return false;
  const isConfirming = branchCi?.head === branch.head && branchCi?.confirmAt !== undefined;
  return isConfirming || (updateAt(run) < Infinity && updateAt(run) === settledAt(run));
}

/**
 * A merge closes the issue, which stops the run. So a stop is not reported before a poll has shown
 * whether the pull request was merged.
 */
export const mayBeMerged = (run: Run): boolean =>
  run.phase.kind === "stopped" &&
  run.watch?.at === 0 &&
  watchedPull(run) !== null &&
  !run.retries.has("pollFinal");
