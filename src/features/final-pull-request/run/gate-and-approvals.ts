// What the gate says of the final pull request's head after it became ready, and which approvals it
// lacks.
import { gatheredDoubts } from "../../../core/pull-request/doubts.ts";
import { finalStandingOf } from "../../../core/pull-request/record.ts";
import { finalNumberOf } from "../../../core/pull-request/state.ts";
import type { Run } from "../../../core/run/state.ts";
import { hasPendingDemand, lateDemandsOf } from "../../messages/run/state.ts";
import { lacksProverReport } from "../../proofs/run.ts";
import { hasReceipts } from "../../review-comments/run/remarks.ts";

/** How many more people must approve the final pull request's head. */
export function approvalsMissing(run: Run): number {
  return Math.max(0, approvalsRequired(run) - (run.final.ready?.approvedBy.length ?? 0));
}

const approvalsRequired = (run: Run): number =>
  Math.max(run.started.config.merge.approvals ?? 0, gatheredDoubts(run).length > 0 ? 1 : 0);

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
