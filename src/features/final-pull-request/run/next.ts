// The actions that are due for the final pull request from when it is ready until it is merged:
// polls, updates from the base branch, and its gate.
import { awaitsCi, type CiExcuse } from "../../../core/gate/checks.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { TimedAction } from "../../../core/run/action.ts";
import { nextPollAt } from "../../../core/run/schedule.ts";
import type { Run } from "../../../core/run/state.ts";
import { weaknessOfUnit } from "../../../core/run/unit/verdict.ts";
import { lacksProverReport } from "../../proofs/run.ts";
import { isAmendment, watchedPull } from "./begin.ts";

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
  const gate = gateDue(run);
  const gating: TimedAction[] = gate === null ? [] : [[{ kind: "gateFinal", pull, head, gate }, 0]];
  return [poll, ...gating, ...(phase.kind === "review" ? updateActions(run, head) : [])];
}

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

// When the base branch is merged into the final pull request. Every update runs CI again and may
// dismiss approvals, so only one that a merge depends on is made at once.

/** With GitHub's pace: the base is still for 1 minute, or has been moving for 10. */
const [settleLooks, burstLooks] = [0.5, 5];
/** With GitHub's pace: the time between two updates doubles from 1 hour to 1 day. */
const [gapLooks, gapLooksMax] = [30, 720];

/** When to merge the base branch in next; Infinity if no update is wanted. */
export function updateAt(run: Run): Instant {
  const { review, started } = run;
  if (!review?.base || !isUpdateWanted(run)) return Infinity;
  const { base, updates } = review;
  const settled = settledAt(run);
  if (base.blocksMerge || updates === null || fixesCi(run)) return settled;
  const looks = Math.min(gapLooks * 2 ** (updates.times - 1), gapLooksMax);
  return Math.max(settled, updates.at + looks * started.pace.lookMs);
}

/** When a burst of pushes to the base branch counts as over. */
function settledAt({ review, started: { pace } }: Run): Instant {
  if (!review?.base) return Infinity;
  const { movedAt, since } = review.base;
  return Math.ceil(Math.min(movedAt + settleLooks * pace.lookMs, since + burstLooks * pace.lookMs));
}

function isUpdateWanted(run: Run): boolean {
  const { review, started, phase, branch } = run;
  if (!review?.base || phase.kind !== "review" || review.update) return false;
  const { base, updates, verified, first, approvedBy } = review;
  const setting = started.config.pulls?.update ?? "always";
  if (setting === "never" || started.rules?.own.linearHistory) return false;
  if (base.head !== branch.head || verified.head !== branch.head) return false;
  if (base.common === base.base || base.common === base.head) return false;
  if (updates?.base === base.base) return false;
  if (fixesCi(run)) return true;
  // On a busy base, CI would never get to its end.
  if (branch.head !== first && isCiRunning(run) && !excuseOf(run)) return false;
  if (base.blocksMerge) return true;
  return approvedBy.length === 0 && (setting === "always" || base.overlaps);
}

/** Whether CI has yet to report on the head, and still has time to. */
export function isCiRunning({ branchCi: ci, branch, started }: Run): boolean {
  if (ci?.head !== branch.head) return true;
  const isLate = awaitsCi(ci) && ci.at - ci.since > started.config.limits.ciMinutes * 60_000;
  return ci.ci === "pending" && !ci.unapproved && !isLate;
}

/** Why the checks that failed on the head are not its fault, if they are not. */
export const excuseOf = ({ branchCi, branch }: Run): CiExcuse | undefined =>
  branchCi?.head === branch.head ? branchCi?.excused : undefined;

/** Whether the base branch has a fix for the checks that fail, so that an update brings it in. */
export const fixesCi = (run: Run): boolean => excuseOf(run)?.fixedAt !== undefined;

// What the gate says of the final pull request's head after it became ready.

/**
 * - failed: CI or the sandbox failed, or the base branch does not merge
 * - waiting: for the sandbox or CI
 * - unapproved: CI waits for a person to let it start
 * - unjudged: the run is stopped, or CI did not report in time
 * - passed: by the sandbox and CI
 * - unreviewed: one of the last two, but without the approvals that settings or red flags require
 */
type Standing = "failed" | "waiting" | "unapproved" | "unjudged" | "passed" | "unreviewed";

export function finalStandingOf(run: Run): Standing {
  const standing = standingByChecks(run);
  const allowsMerge = standing === "passed" || standing === "unjudged";
  return allowsMerge && approvalsMissing(run) > 0 ? "unreviewed" : standing;
}

/** How many more people must approve the final pull request's head. */
export function approvalsMissing(run: Run): number {
  const forFlags = hasUnreviewedFix(run) ? 1 : 0;
  const required = Math.max(run.started.config.merge.approvals ?? 0, forFlags);
  return Math.max(0, required - (run.review?.approvedBy.length ?? 0));
}

const hasUnreviewedFix = (run: Run): boolean =>
  amendmentFlags(run).length > 0 || amendmentWeakness(run) !== null;

/** Why the evidence for a pushed amendment is too weak, by the rule for units; null if none is. */
export function amendmentWeakness(run: Run): string | null {
  const [first = null] = run.units.flatMap(({ phase }, i) =>
    isAmendment(run, i) && phase.kind === "merged" ? (weaknessOfUnit(run, i) ?? []) : [],
  );
  return first;
}

/** The red flags of pushed amendments, which had no gate of their own to ask for a person. */
export function amendmentFlags(run: Run): readonly string[] {
  const flags = run.units.flatMap(({ phase, conflicts = [] }, i) => {
    if (!isAmendment(run, i) || phase.kind !== "merged" || !phase.won) return [];
    const edited = [...phase.won.code, ...phase.won.tests].map(({ path }): string => path);
    const lost = conflicts.filter((path) => !edited.includes(path));
    return [...phase.won.flags, ...lost.map((path) => `the change to ${path} was lost in a merge`)];
  });
  return [...new Set(flags)];
}

function standingByChecks(run: Run): Standing {
  const { review, branch, branchCi, problem, phase } = run;
  if (problem?.head === branch.head) return "failed";
  const isVerified = review?.verified.head === branch.head;
  const ci = branchCi?.head === branch.head ? branchCi : null;
  if (ci?.ci === "red") return "failed";
  if (isVerified && ci?.ci === "green") return "passed";
  if (phase.kind === "stopped") return "unjudged";
  if (ci?.unapproved) return "unapproved";
  return !isVerified || isCiRunning(run) ? "waiting" : "unjudged";
}

/** Whether the gate with which the pull request became ready still holds. */
export function isFirstGate(run: Run): boolean {
  const { review, branch, started } = run;
  if (review?.gate !== null || review.first !== branch.head || lacksProverReport(run)) return false;
  // Approvals come and go, so from the first poll on, the gate follows them.
  const countsApprovals = !!started.config.merge.approvals || hasUnreviewedFix(run);
  if (countsApprovals && review.base) return false;
  return finalStandingOf(run) !== "failed";
}

/** The gate that is to be posted, as `head:standing`; null where the posted one holds. */
function gateDue(run: Run): string | null {
  const { review, branch, branchCi } = run;
  if (!review || isFirstGate(run)) return null;
  const gate = `${branch.head ?? ""}:${finalStandingOf(run)}`;
  // After a retry, the posted gate stays until CI has been read again.
  const isUnread = branchCi === null && review.gate?.startsWith(`${branch.head ?? ""}:`);
  return gate === review.gate || (isUnread && !run.problem) ? null : gate;
}
