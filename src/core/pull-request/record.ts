// Every pull request of a run as one record, which is all that the gate, the poll and the check run
// know of it.
import { conventionalTitleOf, creditsOf } from "../../features/conventions/run.ts";
import { isCiRunning } from "../../features/final-pull-request/run/updates-from-base.ts";
import { linesToAccept, measuredBarsOf } from "../../features/measurements/run/unit.ts";
import { hasPendingDemand, hasUnreadMessage } from "../../features/messages/run/state.ts";
import { hasProvers, onlyProves } from "../../features/proofs/run.ts";
import { awaitsRound } from "../../features/review-comments/run/remarks.ts";
import type { Sha } from "../kernel.ts";
import { reasonsOf } from "../red-flags/doubts.ts";
import type { Run } from "../run/state.ts";
import { demandsCi, usesSandbox } from "../run/unit/terms.ts";
import { withoutShellSyntax } from "../text/sanitize.ts";
import { approvalReasons, defersDoubts, gatheredDoubts } from "./doubts.ts";
import { evaluateGate, standingOf, type GateVerdict, type Standing } from "./gate.ts";
import { finalCiOf, type PullPlace, type PullRequest } from "./state.ts";

export const verdictOf = (run: Run, place: PullPlace): GateVerdict =>
  evaluateGate(pullRequestOf(run, place));

export const pullRequestOf = (run: Run, place: PullPlace): PullRequest =>
  place === "final" ? finalPullRequestOf(run) : unitPullRequestOf(run, place);

function unitPullRequestOf(run: Run, i: number): PullRequest {
  const { base, parent, config } = run.started;
  const state = run.units[i];
  const phase = state?.phase.kind === "elected" ? state.phase : null;
  const { head = null, onto = null } = phase?.push ?? {};
  const status = phase?.status?.head === head ? phase.status : null;
  const number = state?.pull ?? null;
  const isDeferred = defersDoubts(run, i);
  return {
    number,
    head,
    merge: onto && { target: run.branch.name, onto, ...mergeCommitOf(run, i) },
    isBehind: onto !== run.branch.head,
    awaits: null,
    hasRemarks: awaitsRound(run, number) || hasUnreadMessage(run),
    sandbox: sandboxTermsOf(run),
    isVerified: onto !== null && phase?.verifiedOnto === onto,
    provers: (phase?.proof?.provers ?? []).map(({ tool }) => tool),
    needsCi: demandsCi(run),
    ci: status,
    approvedBy: status?.approvedBy ?? [],
    changesRequestedBy: status?.changesRequestedBy ?? [],
    approvalsMin: run.branch.name === base.branch && !parent ? (config.merge.approvals ?? 0) : 0,
    flags: isDeferred ? [] : approvalReasons(run, i),
    measures: measuredBarsOf(run, i, onto),
    toAccept: isDeferred ? [] : linesToAccept(run, i),
  };
}

function mergeCommitOf(run: Run, i: number) {
  const state = run.units[i];
  const planned = run.plan.units[i]?.title ?? "";
  const { pastesTitles = true } = run.started.conventions ?? {};
  const title = pastesTitles ? withoutShellSyntax(planned) : planned;
  const reworded = run.ci.rewordings.findLast((one) => one.pull === state?.pull && one.title);
  return {
    title: reworded?.title ?? conventionalTitleOf(run, title, i) ?? title,
    // GitHub's message for a squash keeps the trailers of a person's commits.
    ...(run.started.conventions && !state?.manual && { credits: creditsOf(run).join("\n") }),
  };
}

function finalPullRequestOf(run: Run): PullRequest {
  const { number = null, ready, problem } = run.final;
  const [{ head }, ci] = [run.branch, finalCiOf(run)];
  return {
    number,
    head,
    merge: null,
    isBehind: false,
    awaits: hasPendingDemand(run) ? "a requested change" : null,
    ...(problem?.head === head && { problem: problem.because }),
    isAbandoned: run.phase.kind === "stopped",
    sandbox: { isUsed: true, checks: "named tests", hasProvers: false },
    isVerified: ready?.verified.head === head,
    provers: [],
    needsCi: true,
    ci,
    isCiLate: ci?.ci === "pending" && !ci.unapproved && !isCiRunning(run),
    approvedBy: ready?.approvedBy ?? [],
    changesRequestedBy: ready?.changesRequestedBy ?? [],
    approvalsMin: run.started.config.merge.approvals ?? 0,
    flags: reasonsOf(gatheredDoubts(run)),
    measures: [],
    toAccept: [],
  };
}

export const finalStandingOf = (run: Run): Standing => standingOf(verdictOf(run, "final"));

function sandboxTermsOf(run: Run): PullRequest["sandbox"] {
  const checks = onlyProves(run) ? null : checksOf(run);
  return { isUsed: usesSandbox(run), checks, hasProvers: hasProvers(run.started) };
}

function checksOf({ findings }: Run): string {
  if (findings?.test.isBuildOnly) return "the checks that need no tests";
  if (findings?.test.part) return "the new and the affected tests";
  return findings?.test.byExitCode ? "the test command" : "named tests";
}

/** Whether a number of the unit is still to be measured on the tree built onto `onto`. */
export const isUnitUnmeasured = (run: Run, i: number, onto: Sha): boolean =>
  measuredBarsOf(run, i, onto).some(({ holds }) => holds === null);
