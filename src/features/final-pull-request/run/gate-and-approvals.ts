// What the gate says of the final pull request's head after it became ready, and which approvals it
// lacks.
import type { Run } from "../../../core/run/state.ts";
import { weaknessOfUnit } from "../../../core/run/unit/gate-and-weak-evidence.ts";
import { hasPendingDemand, lateDemandsOf } from "../../messages/run/state.ts";
import { lacksProverReport } from "../../proofs/run.ts";
import { hasReceipts } from "../../review-comments/run/remarks.ts";
import { isAmendment } from "./begin.ts";
import { isCiRunning } from "./updates-from-base.ts";

/**
 * - failed: CI or the sandbox failed, or the base branch does not merge
 * - waiting: for the sandbox, CI or a change that a person asked for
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
  if (hasPendingDemand(run)) return phase.kind === "stopped" ? "unjudged" : "waiting";
  if (isVerified && ci?.ci === "green") return "passed";
  if (phase.kind === "stopped") return "unjudged";
  if (ci?.unapproved) return "unapproved";
  return !isVerified || isCiRunning(run) ? "waiting" : "unjudged";
}

/** Whether the gate with which the pull request became ready still holds. */
export function isFirstGate(run: Run): boolean {
  const { review, branch, started } = run;
  if (review?.gate !== null || review.first !== branch.head || lacksProverReport(run)) return false;
  if (lateDemandsOf(run).length > 0 || hasReceipts(run, run.final?.pull)) return false;
  // Approvals come and go, so from the first poll on, the gate follows them.
  const countsApprovals = !!started.config.merge.approvals || hasUnreviewedFix(run);
  if (countsApprovals && review.base) return false;
  return finalStandingOf(run) !== "failed";
}

/** The gate that is to be posted, as `head:standing`; null where the posted one holds. */
export function gateDue(run: Run): string | null {
  const { review, branch, branchCi } = run;
  if (!review || isFirstGate(run)) return null;
  const gate = `${branch.head ?? ""}:${finalStandingOf(run)}`;
  // After a retry, the posted gate stays until CI has been read again.
  const isUnread = branchCi === null && review.gate?.startsWith(`${branch.head ?? ""}:`);
  return gate === review.gate || (isUnread && !run.problem && !hasPendingDemand(run)) ? null : gate;
}
