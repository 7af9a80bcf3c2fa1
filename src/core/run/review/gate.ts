// What the gate says of the final pull request's head after it became ready.
import type { Run } from "../state.ts";
import { isCiRunning } from "./update.ts";

/**
 * - failed: CI or the sandbox failed, or the base branch does not merge
 * - waiting: for the sandbox or CI
 * - unapproved: CI waits for a person to let it start
 * - unjudged: the run is stopped, or CI did not report in time
 * - passed: by the sandbox and CI
 */
type Standing = "failed" | "waiting" | "unapproved" | "unjudged" | "passed";

export function standingOf(run: Run): Standing {
  const { review, branch, branchCi, problem, phase } = run;
  if (problem?.head === branch.head) return "failed";
  const isVerified = review?.verified.head === branch.head;
  const ci = branchCi?.head === branch.head ? branchCi : null;
  if (isVerified && ci?.ci === "green") return "passed";
  if (phase.kind === "stopped") return "unjudged";
  if (ci?.unapproved) return "unapproved";
  return !isVerified || isCiRunning(run) ? "waiting" : "unjudged";
}

/** Whether the gate with which the pull request became ready still holds. */
export const isFirstGate = (run: Run): boolean =>
  run.review?.gate === null && run.review.first === run.branch.head && standingOf(run) !== "failed";

/** The gate that is to be posted, as `head:standing`; null where the posted one holds. */
export function gateDue(run: Run): string | null {
  const { review, branch, branchCi } = run;
  if (!review || isFirstGate(run)) return null;
  const gate = `${branch.head ?? ""}:${standingOf(run)}`;
  // After a retry, CI is read before a result is taken back.
  const isUnread = branchCi === null && review.gate?.startsWith(`${branch.head ?? ""}:`);
  return gate === review.gate || (isUnread && !run.problem) ? null : gate;
}
