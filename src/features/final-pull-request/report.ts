// What people read about the final pull request: the run's headline, its requests to a person, the
// check run `quorum/gate`, and the list of amendments.
import { shortSha } from "../../core/kernel.ts";
import { gatheredDoubts } from "../../core/pull-request/doubts.ts";
import type { FinalPullEvent } from "../../core/pull-request/events.ts";
import { finalStandingOf } from "../../core/pull-request/record.ts";
import {
  finalCiOf,
  finalNumberOf,
  isAmendment,
  isFinalClosed,
  isFinalMerged,
  plannedUnitCount,
  problemOf,
} from "../../core/pull-request/state.ts";
import { problemRemedy } from "../../core/report/blocked.ts";
import { doubtsMarkdown } from "../../core/report/doubts.ts";
import { code, flat, neutral, plainIn, prose } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import {
  approvalAsk,
  approvalRequest,
  unstartedNote,
} from "../../core/report/workflow-token-notes.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { creditsOf } from "../conventions/run.ts";
import type { Feature } from "../feature.ts";
import { hasPendingDemand } from "../messages/run/state.ts";
import { hasProvers, hasUngatedUnit, lacksProverReport } from "../proofs/run.ts";
import { finalExcuseAsks } from "../red-ci/report.ts";
import { approvalsMissing, isFirstGate } from "./run/gate-and-approvals.ts";

const pullOf = ({ final }: Run): string => `#${final.number ?? ""}`;

const unapprovedCiOf = (run: Run) => finalCiOf(run)?.unapproved;

/** The headline of the phase `review`. */
export function finalHeadline(run: Run) {
  const pull = `pull request ${pullOf(run)}`;
  if (isFinalClosed(run)) return { state: "working", doing: `reopening ${pull}` } as const;
  const [excuse] = finalExcuseAsks(run);
  if (excuse) return { state: "needs a person", doing: `on ${pull}, ${excuse.because}` } as const;
  if (!isFirstGate(run) && finalStandingOf(run) === "waiting") {
    return {
      state: "working",
      doing: `${pull} has changed; waiting for ${awaitedCheckOf(run)}`,
    } as const;
  }
  const state = unapprovedCiOf(run) ? "needs a person" : "ready for review";
  return { state, doing: `${pull} is waiting for your review` } as const;
}

/** The progress to show while the final pull request is open, when no unit counts as merged yet. */
export function finalProgress(run: Run): string | null {
  if (!run.final.ready || isFinalMerged(run)) return null;
  return `${many(plannedUnitCount(run), "unit")} in ${pullOf(run)}`;
}

function awaitedCheckOf(run: Run): string {
  if (hasPendingDemand(run)) return "a requested change";
  return run.final.ready?.verified.head === run.branch.head ? "CI" : "the sandbox";
}

/** An older workflow gets no job for a dismissal, and none gets one for a bot's review. */
const opposedText = ({ started }: Run): string =>
  "A review requests changes, so the gate waits until its author approves or it is dismissed." +
  (started.workflowToken ? " If that starts no job, comment `/quorum status`." : "");

export function finalAsks(
  run: Run,
): readonly { because?: string; ask: string; heldPull?: number }[] {
  if (finalHeadline(run).state === "working") return [];
  if (finalExcuseAsks(run).length > 0) return finalExcuseAsks(run);
  const unapproved = unapprovedCiOf(run);
  const stack = run.final.ready?.base?.stack;
  const because = [
    `The change is not in ${run.started.base.branch} yet.`,
    ...(stack ? ["Its pull request is in a stack, so Quorum does not keep it up to date."] : []),
    ...(stack === "upper" ? ["Merging it also merges the pull requests below it."] : []),
    ...(finalStandingOf(run) === "opposed" ? [opposedText(run)] : []),
  ].join(" ");
  const hasDoubts = approvalsMissing(run) > 0 && gatheredDoubts(run).length > 0;
  const first = hasDoubts ? " Its gate lists doubts, which need an approving review first." : "";
  return [
    ...(unapproved ? [approvalRequest(run, finalNumberOf(run) ?? null, unapproved)] : []),
    { because, ask: `Review and merge ${pullOf(run)}.${first}` },
  ];
}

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
    const resume = phase.by === "" ? `Reopen ${pullOf(run)} or comment` : "Comment";
    return `${resume} \`/quorum retry\` to resume, or comment \`/quorum run\` to start a new run.`;
  }
  if (phase.kind !== "blocked" || !problem || !phase.isForProblem) return null;
  const fix = problemRemedy(run, problem.kind);
  return run.final.ready
    ? `${fix}; Quorum then continues by itself. \`/quorum retry\` tries again as it is.`
    : `${fix}, then comment \`/quorum retry\`.`;
}

/** Ends a gate that still waits on an earlier commit. */
export const replacedGate = {
  status: "completed",
  conclusion: "cancelled",
  title: "A later commit has replaced this one",
  summary: "The pull request's newest commit has the current gate.",
} as const;

/** The gate once the pull request is ready: for a newer head, or one that has failed since. */
export function readyFinalGate(run: Run) {
  const status = "completed";
  const unapproved = unapprovedCiOf(run);
  const standing = finalStandingOf(run);
  if (standing === "unreviewed") return unreviewedGate(run);
  if (standing === "opposed") {
    const summary = [opposedText(run), ...doubtsMarkdown(gatheredDoubts(run))].join("\n\n");
    const title = "Waiting: a review requests changes";
    return { status, conclusion: "action_required", title, summary } as const;
  }
  if (standing === "failed") {
    const because = run.final.problem?.because ?? `CI is red: ${run.final.ci?.because ?? ""}`;
    const summary = `${neutral(because, 2000)}\n\nComment \`/quorum why\` to see what comes next.`;
    return { status, conclusion: "failure", title: flat(because, 60), summary } as const;
  }
  if (standing === "waiting" || standing === "unapproved") {
    const title = `Waiting: ${awaitedCheckOf(run)}`;
    const summary = unapproved
      ? approvalAsk(run, finalNumberOf(run) ?? null, unapproved)
      : "Comment `/quorum why` to see what the run is waiting for.";
    // A workflow token's check joins CI's check suite, which stays open while the check runs.
    return run.started.workflowToken || unapproved
      ? ({ status, conclusion: "action_required", title, summary } as const)
      : ({ status: "in_progress", conclusion: null, title, summary } as const);
  }
  const doubt = standing === "unjudged" ? unjudgedText(run) : doubtOf(run);
  const summary = [standing === "passed" && passedText(run), doubt].filter(Boolean).join(" ");
  if (doubt === null) {
    return {
      status,
      conclusion: "success",
      title: "Passed: this commit is verified",
      summary,
    } as const;
  }
  if (hasProvers(run.started) && run.final.ready?.verified.head !== run.branch.head) {
    const title = "No report of the prover on this commit";
    return { status, conclusion: "action_required", title, summary } as const;
  }
  const title = "Not fully verified";
  return {
    status,
    conclusion: "neutral",
    title,
    summary: `${summary} Rely on your review.`,
  } as const;
}

const unjudgedText = ({ phase }: Run): string =>
  phase.kind === "stopped"
    ? "The run is stopped, so Quorum did not verify this commit."
    : "CI did not report on this commit in time.";

function doubtOf(run: Run): string | null {
  const doubt = run.final.ready?.verified.doubt;
  return doubt ? `The sandbox could not judge it: ${neutral(doubt, 500)}.` : unverifiedPart(run);
}

function passedText(run: Run): string {
  const [{ started }, { ready, ci }] = [run, run.final];
  const base = ready?.base ? ` at ${shortSha(ready.base.common)}` : "";
  return [
    `This commit has ${code(started.base.branch, 120)}${base}.`,
    ...(usesSandbox(run) && !ready?.verified.doubt ? ["It passed in the sandbox."] : []),
    ...(hasProvers(started) ? ["The prover accepted it."] : []),
    ...(started.ciRoute === "none" ? [] : [`CI: ${neutral(ci?.because ?? "", 500)}.`]),
  ].join(" ");
}

const amendmentText = (run: Run, i: number): string =>
  prose(winnerOf(run.units[i])?.summary ?? run.plan.units[i]?.title ?? "", 400);

/** A list of the amendments that were pushed; none without. */
function amendmentList(run: Run): readonly string[] {
  const lines = run.units.flatMap(({ phase, skipped }, i) =>
    isAmendment(run, i) && phase.kind === "merged" && !skipped
      ? [`- ${shortSha(phase.commit)}: ${amendmentText(run, i)}`]
      : [],
  );
  return lines.length === 0
    ? []
    : [["**Changes since it was opened**", ...lines.slice(-20)].join("\n")];
}

export const updateMessage = (run: Run): string =>
  `Merge branch '${plainIn(run, run.started.base.branch, 100)}' into ${run.branch.name}\n\n` +
  [`Quorum-Run: ${run.started.run}`, ...creditsOf(run)].join("\n");

/** The line for a terminal or a workflow job's log; null where there is nothing to tell. */
export function finalEventLine(event: FinalPullEvent, run: Run): string | null {
  const pull = `pull request ${pullOf(run)}`;
  switch (event.kind) {
    case "finalLooked":
      return event.state === "open" ? null : `${pull} is ${event.state}`;
    case "finalVerified":
      return `${pull} with ${shortSha(event.base)}: verification ${event.verdict}`;
    case "finalPushed":
      return `${pull} is at ${shortSha(event.head)}`;
    case "updateRefused":
      return `${pull} was not updated: GitHub refused the changed workflow files`;
    case "finalGated":
      return null;
    case "finalReopened":
      return `${pull} reopened`;
  }
}

// The first gate, which is posted before the pull request is ready.

const wholeCi = "CI on the whole change";

/** Success only if the gate passed every unit, and nothing else was put on the run branch. */
export function finalGate(run: Run, draft: boolean) {
  if (draft && run.phase.kind === "units")
    return { ...unreviewedGate(run), title: "Waiting: the remaining units, then a review" };
  if (draft) return waitingGate(run, wholeCi);
  if (run.started.parent)
    return waitingGate(run, `the gate of the run in #${run.started.parent.issue}`);
  if (lacksProverReport(run)) return waitingGate(run, "the prover's report on this commit");
  if (hasPendingDemand(run)) return waitingGate(run, awaitedCheckOf(run));
  if (approvalsMissing(run) > 0) return unreviewedGate(run);
  const status = "completed";
  const unverified = unverifiedPart(run);
  if (unverified !== null) {
    const summary = `${unverified} Rely on CI and your review.`;
    return { status, conclusion: "neutral", title: "Not fully verified", summary } as const;
  }
  const units = many(run.units.filter((one) => !one.skipped).length, "unit");
  const waiver = run.branch.measured?.passedBy;
  const summary =
    `${units} passed the gate, each on top of the ones before it. This commit has them all.` +
    (waiver ? ` ${neutral(waiver, 40)} waived a threshold that it misses.` : "") +
    unstartedNote(run)
      .map((note) => `\n\n${note}`)
      .join("");
  return { status, conclusion: "success", title: `Passed: ${units} verified`, summary } as const;
}

function unreviewedGate(run: Run) {
  const missing = many(approvalsMissing(run), "more approving review");
  const doubts = doubtsMarkdown(gatheredDoubts(run));
  const who = run.started.config.merge.approvals ? "`merge.approvals`" : "The gate";
  const demand = `${who} requires ${missing} of this commit, by people with write access.`;
  return {
    status: "completed",
    conclusion: "action_required",
    title: `Waiting: ${missing}`,
    summary: [demand, ...doubts].join("\n\n"),
  } as const;
}

export function waitingGate(run: Run, what: string) {
  const [{ started }, read] = [run, finalCiOf(run)];
  // GitHub always holds CI that a workflow's token triggered, so the gate asks for approval at
  // once.
  const isHeld = read ? !!read.unapproved : !!started.workflowToken && what === wholeCi;
  const words = {
    title: `Waiting: ${what}`,
    summary: isHeld
      ? approvalAsk(run, null, [{ name: "CI", url: null }])
      : "Comment `/quorum why` on the issue to see what the run is waiting for.",
  };
  // A workflow token's check joins CI's check suite, which stays open while the check runs.
  return started.workflowToken || isHeld
    ? ({ status: "completed", conclusion: "action_required", ...words } as const)
    : ({ status: "in_progress", conclusion: null, ...words } as const);
}

/** Why the gate cannot vouch for the whole run branch; null if it can. */
function unverifiedPart(run: Run): string | null {
  if (run.branch.foreign.length > 0) return "Somebody else pushed to the run branch.";
  return hasUngatedUnit(run) ? "A unit was merged before the gate had passed it." : null;
}

export const finalPullRequestFeature: Feature = { pullRequestLines: amendmentList };
