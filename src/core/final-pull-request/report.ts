// What people read about the final pull request: the run's headline, its requests to a person, and
// the list of amendments.
import { shortSha, type Sha } from "../kernel.ts";
import { finalDoubtsOf } from "../pull-request/doubts.ts";
import type { FinalPullEvent } from "../pull-request/events.ts";
import { needsApproval } from "../pull-request/gate.ts";
import {
  finalStandingOf,
  pullRequestOf,
  pushedAmendments,
  strayProblemOf,
  verdictOf,
} from "../pull-request/record.ts";
import { withoutJobHint } from "../pull-request/report.ts";
import {
  baseReadingOf,
  botReviewOf,
  finalCiOf,
  finalNumberOf,
  hasBecomeReady,
  isFinalClosed,
  isFinalMerged,
  isSingle,
  plannedUnitCount,
  problemOf,
  voidedApprovalsOf,
} from "../pull-request/state.ts";
import { problemRemedy } from "../report/blocked.ts";
import { code, mentionOf, plainIn, prose, titledList } from "../report/markdown.ts";
import { many } from "../report/numbers.ts";
import { approvalRequest } from "../report/workflow-token-notes.ts";
import type { Run } from "../run/state.ts";
import { winnerOf } from "../run/unit/state.ts";
import { creditsOf } from "../conventions/run.ts";
import { finalExcuseAsks } from "../../features/red-ci/report.ts";
import { unmetAsk } from "../review-comments/report.ts";
import { unmetRounds } from "../review-comments/run/remarks.ts";
import { isUpdating } from "./run/updates-from-base.ts";

const pullOf = (run: Run): string => `#${finalNumberOf(run) ?? ""}`;

/** The headline of the phase `review`. */
export function finalHeadline(run: Run) {
  const pull = `pull request ${pullOf(run)}`;
  const working = (doing: string) => ({ state: "working", doing }) as const;
  const halted = (why: string) =>
    ({ state: "needs a person", doing: `on ${pull}, ${why}` }) as const;
  if (isFinalClosed(run)) return working(`reopening ${pull}`);
  const obstacle = misfitOf(run) ?? finalExcuseAsks(run)[0];
  if (obstacle) return halted(obstacle.because);
  const isWaiting = finalStandingOf(run) === "waiting";
  if (!isWaiting && unmetRounds(run, finalNumberOf(run))[0])
    return halted("a requested change is not made");
  if (baseReadingOf(run)?.blocksMerge && isUpdating(run))
    return working(`merging ${run.started.base.branch} into ${pull}`);
  if (isWaiting) return working(`${pull} is waiting for ${awaitedCheckOf(run)}`);
  const state = finalCiOf(run)?.unapproved ? "needs a person" : "ready for review";
  return { state, doing: `${pull} is waiting for your review` } as const;
}

/** Why it should not be merged into the base branch as that is now; null if nothing is wrong. */
function misfitOf(run: Run): { because: string; ask: string } | null {
  const [own, base] = [code(run.branch.name, 120), code(run.started.base.branch, 120)];
  const [because, pull] = [strayProblemOf(run), pullOf(run)];
  const rebase = `Rebase ${own} onto ${base} with only its own commits`;
  if (because) return { because, ask: `${rebase}, or approve ${pull} as it is.` };
  const { head, isEmpty, queue } = baseReadingOf(run) ?? {};
  if (queue?.refusal && head === run.branch.head) {
    const again = `If that was chance, add ${pull} to the queue again.`;
    const ask = `${again} Otherwise comment \`/quorum fix\` there; agents see what failed.`;
    return { because: `the merge queue has removed it: ${queue.refusal}`, ask };
  }
  const ask = `Close ${pull}, and the issue too if ${base} has the change already.`;
  return isEmpty && head === run.branch.head
    ? { because: "no change is left to merge", ask }
    : null;
}

/** The progress to show while the final pull request is open, when no unit counts as merged yet. */
export function finalProgress(run: Run): string | null {
  if (!hasBecomeReady(run) || isFinalMerged(run)) return null;
  return `${many(plannedUnitCount(run), "unit")} in ${pullOf(run)}`;
}

function awaitedCheckOf(run: Run): string {
  const { awaits, isVerified } = pullRequestOf(run, "final");
  return awaits ?? (isVerified ? (finalCiOf(run)?.left ?? "CI") : "the sandbox");
}

const opposedText =
  "A review requests changes, so the gate waits until its author approves or it is dismissed.";

export function finalAsks(
  run: Run,
): readonly { because?: string; ask: string; heldPull?: number }[] {
  if (finalHeadline(run).state === "working") return [];
  const misfit = misfitOf(run);
  if (misfit) return [{ ask: misfit.ask }];
  if (finalExcuseAsks(run).length > 0) return finalExcuseAsks(run);
  const [unmet] = unmetRounds(run, finalNumberOf(run));
  if (unmet) return [{ because: "The reply to the request says why.", ask: unmetAsk(run, unmet) }];
  const unapproved = finalCiOf(run)?.unapproved;
  const stack = baseReadingOf(run)?.stack;
  const because = [
    `The change is not in ${run.started.base.branch} yet.`,
    ...(stack ? ["Its pull request is in a stack, so Quorum does not keep it up to date."] : []),
    ...(stack === "upper" ? ["Merging it also merges the pull requests below it."] : []),
    ...(finalStandingOf(run) === "opposed" ? [opposedText + withoutJobHint(run)] : []),
  ].join(" ");
  const approval = finalDoubtsOf(run)[0]
    ? " Its gate lists doubts, which need an approving review first."
    : " Its gate needs approval of the latest commit first.";
  const first = verdictOf(run, "final").conditions.some(needsApproval) ? approval : "";
  return [
    ...(unapproved ? [approvalRequest(run, finalNumberOf(run) ?? null, unapproved)] : []),
    { because, ask: `Review and merge ${pullOf(run)}.${first}${threadsHint(run)}` },
  ];
}

/** Whether a thread is settled is for people to say, so Quorum resolves none. */
function threadsHint(run: Run): string {
  const remarks = run.remarks?.rounds.flatMap((one) => one.remarks) ?? [];
  const hasThreads = botReviewOf(run) !== undefined || remarks.some(({ thread }) => thread);
  return run.started.rules?.base.conversations && hasThreads
    ? " A branch rule blocks the merge until you have resolved its review threads."
    : "";
}

/** Tells those whose approval no longer counts, if the gate needs another. */
export function voidedApprovalNotice(run: Run): string | null {
  const voided = voidedApprovalsOf(run);
  if (!voided || finalStandingOf(run) !== "unreviewed") return null;
  const by = voided.by.map(mentionOf).join(", ");
  return (
    `Quorum has pushed since ${by} approved ${shortSha(voided.head)}. ` +
    "The gate needs approval of the latest commit."
  );
}

/** The run of the next milestone gets the commands on the issue, and keeps a new run out. */
const closedMilestoneAsk = (run: Run): string =>
  `Comment \`/quorum retry\` on ${pullOf(run)} to resume. To start over, comment ` +
  `\`/quorum stop\` on #${run.started.issue.number}, which stops the next milestone, ` +
  "and then `/quorum run`.";

/** What to do about a run that is halted for its pull request; null for any other cause. */
export function haltAsk(run: Run): string | null {
  const [{ phase }, problem] = [run, problemOf(run)];
  if (phase.kind === "stopped" && phase.closing?.closed.length) {
    const pulls = phase.closing.closed.map((pull) => `#${pull}`).join(", ");
    const closed = run.started.followsUp ? "Closed" : "Closed with the issue";
    return (
      `${closed}: ${pulls}. The branches are kept. ` +
      "Comment `/quorum retry` to resume, or `/quorum run` to start a new run."
    );
  }
  if (phase.kind === "stopped" && isFinalClosed(run)) {
    if (run.features.milestones) return closedMilestoneAsk(run);
    const resume = phase.by === "" ? `Reopen ${pullOf(run)} or comment` : "Comment";
    return `${resume} \`/quorum retry\` to resume, or comment \`/quorum run\` to start a new run.`;
  }
  if (phase.kind !== "blocked" || !problem || !phase.isForProblem) return null;
  const fix = problemRemedy(run, problem.kind);
  return hasBecomeReady(run)
    ? `${fix}; Quorum then continues by itself. \`/quorum retry\` tries again as it is.`
    : `${fix}, then comment \`/quorum retry\`.`;
}

/** Says which work the branch has lost, although the rest of the description tells of it. */
export function missingWorkNote(run: Run): readonly string[] {
  const names = run.units.flatMap(({ isMissing, pull }, i) => {
    const issue = isSingle(run) ? run.started.issue.number : run.plan.units[i]?.issue;
    return isMissing ? `${issue ? "for" : "of"} #${issue ?? pull}` : [];
  });
  const note =
    `**Check this first:** This branch no longer has the work ${names.join(", ")}. ` +
    "Bring it back, or start a new run for it after the merge.";
  return names.length > 0 ? [note] : [];
}

const amendmentText = (run: Run, i: number): string =>
  prose(winnerOf(run.units[i])?.summary ?? run.plan.units[i]?.title ?? "", 400);

/** Whether the branch was set back to a head from before this commit. */
function isDropped({ branch: { heads } }: Run, commit: Sha): boolean {
  const later = heads.slice(0, Math.max(0, heads.indexOf(commit)));
  return later.some((head) => heads.lastIndexOf(head) > heads.lastIndexOf(commit));
}

const droppedNote = " (**removed by a force-push**; the text above may still describe it)";

/** A list of the amendments that were pushed; none without. */
export function amendmentList(run: Run): readonly string[] {
  const nameOf = (commit: Sha) => shortSha(commit) + (isDropped(run, commit) ? droppedNote : "");
  const lines = pushedAmendments(run).map(
    ({ unit, commit }) => `- ${nameOf(commit)}: ${amendmentText(run, unit)}`,
  );
  return titledList("**Changes since it was opened**", lines.slice(-20), Infinity);
}

export const updateMessage = (run: Run): string =>
  `Merge branch '${plainIn(run, run.started.base.branch, 100)}' into ${run.branch.name}\n\n` +
  [`Quorum-Run: ${run.started.run}`, ...creditsOf(run)].join("\n");

/** The line for a terminal or a workflow job's log; null where there is nothing to tell. */
export function finalEventLine(event: FinalPullEvent, run: Run): string | null {
  const pull = `pull request ${pullOf(run)}`;
  switch (event.kind) {
    case "finalPolled":
      return event.state === "open" ? null : `${pull} is ${event.state}`;
    case "finalVerified":
      return `${pull} with ${shortSha(event.base)}: verification ${event.verdict}`;
    case "finalPushed":
      return `${pull} is at ${shortSha(event.head)}`;
    case "updateRefused":
      return `${pull} was not updated: GitHub refused the changed workflow files`;
    case "finalGatePosted":
      return null;
    case "finalReopened":
      return `${pull} reopened`;
  }
}
