// When the base branch is merged into the final pull request: at once, paced, or never.
import { awaitsCi, type CiExcuse } from "../../ci/ci-passed-or-failed.ts";
import type { Instant } from "../../kernel.ts";
import { finalCiOf } from "../../pull-request/state.ts";
import type { Run } from "../../run/state.ts";

/** With GitHub's pace: the base is still for 1 minute, or has been moving for 10. */
const [settlePolls, burstPolls] = [0.5, 5];
/** With GitHub's pace: the time between two updates doubles from 1 hour to 1 day. */
const [gapPolls, gapLooksMax] = [30, 720];

/** When to merge the base branch in next; Infinity if no update is wanted. */
export function updateAt(run: Run): Instant {
  const [{ started }, { ready }] = [run, run.final];
  if (!ready?.base || !isUpdateWanted(run)) return Infinity;
  const { base, pastUpdates } = ready;
  const settled = settledAt(run);
  if (base.blocksMerge || pastUpdates === null || fixesCi(run)) return settled;
  const looks = Math.min(gapPolls * 2 ** (pastUpdates.times - 1), gapLooksMax);
  return Math.max(settled, pastUpdates.at + looks * started.pace.pollMs);
}

/** Whether the base branch is being merged in, or soon will be. */
export const isUpdating = (run: Run): boolean => !!run.final.ready?.update || isUpdateWanted(run);

/** When a burst of pushes to the base branch counts as over. */
export function settledAt({ final: { ready }, started: { pace } }: Run): Instant {
  if (!ready?.base) return Infinity;
  const { movedAt, since } = ready.base;
  return Math.ceil(Math.min(movedAt + settlePolls * pace.pollMs, since + burstPolls * pace.pollMs));
}

function isUpdateWanted(run: Run): boolean {
  const { started, phase, branch } = run;
  const { ready } = run.final;
  if (!ready?.base || phase.kind !== "review" || ready.update) return false;
  const { base, pastUpdates, verified, first, approvedBy } = ready;
  const setting = started.config.pulls?.update ?? "always";
  if (setting === "never" || started.rules?.own.linearHistory) return false;
  // A stack must stay linear, and the base of an upper member is work that nobody has approved.
  if (base.stack) return false;
  // GitHub refuses a push to what is queued, and tests it with the newest base anyway.
  if (base.queue?.isQueued) return false;
  // Only a rebase removes such a commit.
  if (base.stray) return false;
  if (base.head !== branch.head || verified.head !== branch.head) return false;
  if (base.common === base.base || base.common === base.head) return false;
  if (pastUpdates?.base === base.base) return false;
  if (fixesCi(run)) return true;
  // On a busy base, CI would never get to its end.
  if (branch.head !== first && isCiRunning(run) && !excuseOf(run)) return false;
  if (base.blocksMerge || base.collides) return true;
  return approvedBy.length === 0 && (setting === "always" || base.overlaps);
}

/** Whether CI has yet to report on the head, and still has time to. */
export function isCiRunning(run: Run): boolean {
  const ci = finalCiOf(run);
  return ci === null || (ci.ci === "pending" && !ci.unapproved && !isCiLate(run));
}

export function isCiLate(run: Run): boolean {
  const ci = finalCiOf(run);
  return !!ci && awaitsCi(ci) && ci.at > ciDeadlineOf(run);
}

/** Until when CI may report on the head. */
export const ciDeadlineOf = (run: Run): Instant =>
  (finalCiOf(run)?.since ?? Infinity) + run.started.config.limits.ciMinutes * 60_000;

/** Why the checks that failed on the head are not its fault, if they are not. */
export const excuseOf = (run: Run): CiExcuse | undefined => finalCiOf(run)?.excused;

/** Whether the base branch has a fix for the checks that fail, so that an update brings it in. */
export const fixesCi = (run: Run): boolean => excuseOf(run)?.fixedAt !== undefined;
