// Every pull request of a run as one record, which is all that the gate, the poll and the check run
// know of it.
import { isUnmerged } from "../decisions/run/listed.ts";
import { hasUnreadFailure } from "../ci/ci-passed-or-failed.ts";
import {
  breakFooterOf,
  conventionalTitleOf,
  creditsOf,
  describeChange,
} from "../conventions/run.ts";
import { ciDeadlineOf, isCiLate } from "../final-pull-request/run/updates-from-base.ts";
import { gateRules } from "../../features/tables/gate.ts";
import { hasPendingDemand, hasUnreadMessage, lateDemandsOf } from "../messages/run/state.ts";
import {
  awaitsRound,
  hasReceipts,
  isGathering,
  isUnmet,
  openRounds,
  unmetRounds,
} from "../review-comments/run/remarks.ts";
import { assert, digest, shortSha, type Sha } from "../kernel.ts";
import { runBranch, unitBranch } from "../run/names.ts";
import { hasProvers } from "../run/started.ts";
import type { Run } from "../run/state.ts";
import { electedPhaseOf } from "../run/unit/state.ts";
import { ciRouteOf, demandsCi, onlyProves, usesSandbox } from "../run/unit/terms.ts";
import { withoutShellSyntax } from "../text/sanitize.ts";
import { askedOfPeople, finalApprovalReasons } from "./doubts.ts";
import { evaluateGate, standingOf, type GateVerdict } from "./gate.ts";
import { offersFinishedParts } from "./offer.ts";
import type { Standing } from "./posted-gate.ts";
import { hasUngatedUnit, hasUngatedWork } from "./ready-for-review.ts";
import {
  baseReadingOf,
  finalCiOf,
  isAmendment,
  isSingle,
  plannedUnitCount,
  type PullPlace,
  type PullRequest,
} from "./state.ts";

/** @param pull its record, in which a caller may assume what has yet to happen. */
export function verdictOf(
  run: Run,
  place: PullPlace,
  pull = pullRequestOf(run, place),
): GateVerdict {
  const added = gateRules.flatMap(({ condition }) => condition?.(run, place, pull) ?? []);
  return evaluateGate(pull, added);
}

export const pullRequestOf = (run: Run, place: PullPlace): PullRequest =>
  place === "final" ? finalPullRequestOf(run) : unitPullRequestOf(run, place);

const requestedChange = "a requested change";

function unitPullRequestOf(run: Run, i: number): PullRequest {
  const { base, parent, config } = run.started;
  const state = run.units[i];
  const phase = electedPhaseOf(state);
  const { head = null, onto = null } = phase?.push ?? {};
  const status = phase?.status?.head === head ? phase.status : null;
  const number = state?.pull ?? null;
  const unread = hasUnreadMessage(run) ? "a comment to be read" : null;
  const entersBase = run.branch.name === base.branch && !parent;
  const doubt = entersBase ? silentCiDoubt(run, status?.silent) : null;
  return {
    number,
    branch: branchOf(run, i),
    target: run.branch.name,
    head,
    merge: onto && { onto, ...mergeCommitOf(run, i) },
    isBehind: onto !== run.branch.head,
    awaits: awaitsRound(run, number) ? requestedChange : unread,
    ...unmetField(run, number),
    sandbox: sandboxTermsOf(run),
    isVerified: onto !== null && phase?.verifiedOnto === onto,
    // Even CI that is not demanded counts while its failure is read, or its cause is corrected.
    needsCi: demandsCi(run) || hasUnreadFailure(status) || status?.reword !== undefined,
    ci: status,
    approvedBy: status?.approvedBy ?? [],
    changesRequestedBy: status?.changesRequestedBy ?? [],
    ...(doubt !== null && { doubt }),
    approvalsMin: entersBase ? (config.merge.approvals ?? 0) : 0,
    ...askedOfPeople(run, i),
  };
}

/** The branch that a unit's pull request comes from: its own, its child run's, or the run's. */
export function branchOf(run: Run, i: number): string {
  const planned = run.plan.units[i];
  assert(planned !== undefined, `unit ${i} is not in the plan`);
  if (isSingle(run)) return runBranch(run.started);
  const work = run.units[i]?.child?.run ?? null;
  return work === null
    ? unitBranch(run.started, planned)
    : runBranch({ ...run.started, run: work });
}

function unmetField(run: Run, pull: number | null) {
  const authors = unmetRounds(run, pull).flatMap(({ remarks }) => remarks.map(({ by }) => by));
  return authors[0] !== undefined && { unmetFor: [...new Set(authors)] };
}

function mergeCommitOf(run: Run, i: number) {
  const state = run.units[i];
  const planned = run.plan.units[i]?.title ?? "";
  const { pastesTitles = true } = run.started.conventions ?? {};
  const title = pastesTitles ? withoutShellSyntax(planned) : planned;
  const reworded = run.features.redCi?.rewordings.findLast(
    (one) => one.pull === state?.pull && one.title,
  );
  const footer = breakFooterOf(run, describeChange(run, i));
  return {
    title: reworded?.title ?? conventionalTitleOf(run, title, i) ?? title,
    // GitHub's message for a squash keeps the trailers of a person's commits.
    ...(run.started.conventions &&
      !state?.manual && { credits: [...footer, creditsOf(run).join("\n")].join("\n\n") }),
  };
}

function finalPullRequestOf(run: Run): PullRequest {
  const { number = null, ready, problem } = run.final;
  const [{ started, branch }, ci] = [run, finalCiOf(run)];
  const doubt = whyUnvouched(run);
  const fault = problem?.head === branch.head ? problem.because : strayProblemOf(run);
  const isAbandoned =
    ready !== undefined && run.phase.kind === "stopped" && !isGathering(run, number ?? 0);
  const lacksReport = hasProvers(started) && hasUngatedWork(run);
  const isLate = (ready !== undefined || offersFinishedParts(run)) && isCiLate(run);
  return {
    number,
    branch: runBranch(started),
    target: started.base.branch,
    head: branch.head,
    merge: null,
    isBehind: false,
    awaits: workBeforeFinal(run),
    ...unmetField(run, number ?? 0),
    ...(fault !== undefined && { problem: fault }),
    isAbandoned,
    givenUpAt: Math.min(
      (isAbandoned && ready.stoppedAt) || Infinity,
      isLate ? ciDeadlineOf(run) : Infinity,
    ),
    // Where the sandbox has not judged this head, the gate says why instead.
    sandbox: { ...sandboxTermsOf(run), ...(isSandboxSilent(run) && { checks: null }) },
    isVerified: ready ? ready.verified.head === branch.head : !lacksReport,
    ...(doubt !== null && { doubt }),
    // Even CI that is not demanded counts once it has failed.
    needsCi: started.ciRoute !== "none" || !!started.otherCi || (ci !== null && ci.ci !== "green"),
    restsOnUnits: restsOnUnits(run),
    ci,
    isCiLate: isLate,
    approvedBy: (ready ?? ci)?.approvedBy ?? [],
    approvedAt: (ready ?? ci)?.approvedAt,
    changesRequestedBy: (ready ?? run.final.ci)?.changesRequestedBy ?? [],
    // A child run's pull request is approved at its parent's gate.
    approvalsMin: started.parent ? 0 : (started.config.merge.approvals ?? 0),
    flags: started.parent ? [] : finalApprovalReasons(run),
    toAccept: [],
  };
}

export function strayProblemOf(run: Run): string | undefined {
  const { head, stray } = baseReadingOf(run) ?? {};
  if (!stray || head !== run.branch.head) return undefined;
  const [commit, base] = [shortSha(stray.commit), run.started.base.branch];
  return `it needs a rebase: it was built on ${commit}, which ${base} does not have`;
}

function workBeforeFinal(run: Run): string | null {
  const { parent } = run.started;
  if (run.merged < plannedUnitCount(run) && !offersFinishedParts(run)) return "the remaining units";
  if (parent) return `the gate of the run in #${parent.issue}`;
  const isRetried = run.active.some(
    (i) => run.units[i]?.phase.kind !== "blocked" && openRounds(run, i).some(isUnmet),
  );
  const isOnItsWay = run.remarks?.rounds.some((round) => isUnmerged(run, round));
  return hasPendingDemand(run) || isRetried || isOnItsWay ? requestedChange : null;
}

const isSandboxSilent = ({ final: { ready }, branch }: Run): boolean =>
  ready ? ready.verified.head === branch.head && !!ready.verified.doubt : branch.foreign.length > 0;

function whyUnvouched(run: Run): string | null {
  const doubt = run.final.ready?.verified.doubt;
  if (doubt) return `the sandbox could not judge it: ${doubt}`;
  if (run.branch.foreign.length > 0) return "somebody else pushed to the run branch";
  if (hasUngatedUnit(run)) return "a unit was merged before the gate had passed it";
  const ci = finalCiOf(run);
  const silent = ci?.ci === "green" ? ci.silent : restsOnUnits(run) ? run.ci.silent : [];
  return run.started.parent ? null : silentCiDoubt(run, silent);
}

/** Units go on without a system that stays silent, but the base branch needs its report. */
function silentCiDoubt({ started }: Run, silent: readonly string[] = []): string | null {
  const missing = silent.filter((name) => started.activeCi?.includes(name));
  return missing.length > 0 ? `${missing.join(", ")} has not reported` : null;
}

/** The amendments that have become a commit of the final pull request, oldest first. */
export const pushedAmendments = (run: Run): readonly { unit: number; commit: Sha }[] =>
  run.units.flatMap(({ phase, skipped }, unit) =>
    isAmendment(run, unit) && phase.kind === "merged" && !skipped
      ? { unit, commit: phase.commit }
      : [],
  );

/** An amendment has passed no gate, and no CI has seen it unless the draft has carried that. */
function restsOnUnits(run: Run): boolean {
  const isAmended = pushedAmendments(run).length > 0;
  const hasUnitCi = ciRouteOf(run) !== "final";
  if (run.ci.needsFinalCi || (isAmended && hasUnitCi)) return false;
  if (run.started.follows && hasUngatedWork(run)) return false;
  return run.final.ready ? keepsFirstGate(run) : hasUnitCi && run.merged >= plannedUnitCount(run);
}

/** Whether nothing has happened to the final pull request since it became ready. */
function keepsFirstGate(run: Run): boolean {
  const { number, ready } = run.final;
  if (ready?.gate !== null || ready.first !== run.branch.head) return false;
  if (lateDemandsOf(run).length > 0 || hasReceipts(run, number)) return false;
  if (run.features.backlog?.lateChanges.isAfterReady || unmetRounds(run, number)[0]) return false;
  // Approvals come and go, so from the first poll on, the gate follows them.
  const needsApproval =
    !!run.started.config.merge.approvals || finalApprovalReasons(run).length > 0;
  return !ready.changesRequestedBy && !(needsApproval && ready.base);
}

/**
 * Changes with what people have done that the ready pull request has to tell: their pushes, their
 * unmet requests and their changes to the backlog. Empty while there is none of these.
 */
export function digestOfChanges(run: Run): string {
  const {
    added = [],
    edited = [],
    calledOff = [],
    rivals,
  } = run.features.backlog?.lateChanges ?? {};
  const all = [
    run.branch.foreign.length > 0 ? (baseReadingOf(run)?.commits ?? []).map(({ sha }) => sha) : [],
    unmetRounds(run, run.final.number).flatMap(({ remarks }) => remarks.map(({ key }) => key)),
    added,
    edited,
    calledOff,
    ...(rivals ? [rivals] : []),
  ];
  const wasChanged =
    run.features.backlog?.lateChanges.isAfterReady || all.some((one) => one.length > 0);
  return wasChanged ? digest(JSON.stringify(all)).slice(0, 8) : "";
}

export const finalStandingOf = (run: Run): Standing => standingOf(verdictOf(run, "final"));

function sandboxTermsOf(run: Run): PullRequest["sandbox"] {
  const checks = onlyProves(run) ? null : checksOf(run);
  return { isUsed: usesSandbox(run), checks };
}

function checksOf({ baseTests: { findings } }: Run): string {
  if (findings?.test.isBuildOnly) return "the checks that need no tests";
  if (findings?.test.part) return "the new and the affected tests";
  return findings?.test.byExitCode ? "the test command" : "named tests";
}
