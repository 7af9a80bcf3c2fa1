// What the gate says of the final pull request's head after it became ready, and which approvals it
// lacks.
import { childDoubts, doubtsOfUnit } from "../../../core/pull-request/record.ts";
import { finalCiOf, finalNumberOf, isAmendment } from "../../../core/pull-request/state.ts";
import type { Doubts } from "../../../core/red-flags/doubts.ts";
import type { Run } from "../../../core/run/state.ts";
import { gathersDoubts } from "../../../core/run/unit/terms.ts";
import { hasPendingDemand, lateDemandsOf } from "../../messages/run/state.ts";
import { lacksProverReport } from "../../proofs/run.ts";
import { hasReceipts } from "../../review-comments/run/remarks.ts";
import { isCiRunning } from "./updates-from-base.ts";

/**
 * - failed: CI or the sandbox failed, or the base branch does not merge
 * - waiting: for the sandbox, CI or a change that a person asked for
 * - unapproved: CI waits for a person to let it start
 * - unjudged: the run is stopped, or CI did not report in time
 * - passed: by the sandbox and CI
 * - unreviewed: one of the last two, but without the approvals that settings or doubts require
 * - opposed: likewise, but a review still requests changes
 */
type Standing =
  "failed" | "waiting" | "unapproved" | "unjudged" | "passed" | "unreviewed" | "opposed";

export function finalStandingOf(run: Run): Standing {
  const standing = standingByChecks(run);
  const allowsMerge = standing === "passed" || standing === "unjudged";
  if (allowsMerge && run.final.ready?.changesRequestedBy?.length) return "opposed";
  return allowsMerge && approvalsMissing(run) > 0 ? "unreviewed" : standing;
}

/** How many more people must approve the final pull request's head. */
export function approvalsMissing(run: Run): number {
  return Math.max(0, approvalsRequired(run) - (run.final.ready?.approvedBy.length ?? 0));
}

const approvalsRequired = (run: Run): number =>
  Math.max(run.started.config.merge.approvals ?? 0, gatheredDoubts(run).length > 0 ? 1 : 0);

/** The doubts about what is on the run branch that no earlier gate has put to a person. */
export const gatheredDoubts = (run: Run): readonly Doubts[] =>
  run.units.flatMap(({ phase, skipped, doubts, conflicts = [] }, i) => {
    if (phase.kind !== "merged" || skipped !== undefined) return [];
    if (!isAmendment(run, i))
      return gathersDoubts(run) ? childDoubts(run, i).concat(doubts ?? []) : [];
    const edited = phase.won && [...phase.won.code, ...phase.won.tests];
    const lost = conflicts
      .filter((path) => edited?.every((edit) => edit.path !== path))
      .map((path) => `the change to ${path} was lost in a merge`);
    return doubtsOfUnit(run, i, lost);
  });

function standingByChecks(run: Run): Standing {
  const { branch, phase } = run;
  const { ready, problem } = run.final;
  if (problem?.head === branch.head) return "failed";
  const isVerified = ready?.verified.head === branch.head;
  const ci = finalCiOf(run);
  if (ci?.ci === "red") return "failed";
  if (hasPendingDemand(run)) return phase.kind === "stopped" ? "unjudged" : "waiting";
  if (isVerified && ci?.ci === "green") return "passed";
  if (phase.kind === "stopped") return "unjudged";
  if (ci?.unapproved) return "unapproved";
  return !isVerified || isCiRunning(run) ? "waiting" : "unjudged";
}

/** Whether the gate with which the pull request became ready still holds. */
export function isFirstGate(run: Run): boolean {
  const [{ branch }, { ready }] = [run, run.final];
  if (ready?.gate !== null || ready.first !== branch.head || lacksProverReport(run)) return false;
  if (lateDemandsOf(run).length > 0 || hasReceipts(run, finalNumberOf(run))) return false;
  if (ready.changesRequestedBy) return false;
  // Approvals come and go, so from the first poll on, the gate follows them.
  if (approvalsRequired(run) > 0 && ready.base) return false;
  return finalStandingOf(run) !== "failed";
}

/** The gate that is to be posted, as `head:standing`; null where the posted one holds. */
export function gateDue(run: Run): string | null {
  const [{ branch }, { ready, ci }] = [run, run.final];
  if (!ready || isFirstGate(run)) return null;
  const gate = `${branch.head ?? ""}:${finalStandingOf(run)}`;
  // After a retry, the posted gate stays until CI has been read again.
  const isUnread = ci === null && ready.gate?.startsWith(`${branch.head ?? ""}:`);
  return gate === ready.gate || (isUnread && !run.final.problem && !hasPendingDemand(run))
    ? null
    : gate;
}
