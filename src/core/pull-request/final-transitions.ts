// How events about the final pull request change a run that follows it. Four fields say where it
// stands:
// - `final.stage` is what people were given: a `draft`, then perhaps an `offered` part of a halted
//   backlog, then the `proposed` whole, and at last `merged`.
// - `final.ready` exists once it is proposed, and holds the verified head, the updates from the
//   base branch and the approvals. Before that, `withReadyFinal` does nothing.
// - `final.polled` says when it was read, and whether it is closed. `at: 0` asks for a poll now.
// - `run.phase` is what Quorum does: `closing` while it prepares the proposal, then `review`. A
//   stop or a block keeps that phase in `resume`, and takes back neither `stage` nor `ready`.
import {
  clearProblem,
  haltForProblem,
  handleRedFinalCi,
  mayAmend,
  settleAmendment,
  startAmendment,
  withdrawAmendments,
  type AmendmentRequest,
} from "../final-pull-request/run/amendments.ts";
import { fixesCi, isCiLate, updateAt } from "../final-pull-request/run/updates-from-base.ts";
import { inspectMerge } from "../../features/inspections/run/clean-merges.ts";
import {
  awaitsStart,
  hasUnreadFailure,
  readingOf,
  type CiReading,
} from "../ci/ci-passed-or-failed.ts";
import { ownUnitFilesMax } from "../config/settings.ts";
import { shortSha, type Instant, type Sha } from "../kernel.ts";
import { continueRun } from "../run/approve-stop-retry.ts";
import { blockRun } from "../run/block.ts";
import type { Event, EventOf } from "../run/event.ts";
import { withSilentCi } from "../run/poll-and-status-intervals.ts";
import { isOver, withBranchHead, withCiHistory, withForeignHead, type Run } from "../run/state.ts";
import { markStatusStale, withUnit } from "../run/unit/plan.ts";
import type { Conflict, FinalPullEvent, FinalReading } from "./events.ts";
import { markFinalReady, pollFinalNow, resetFinalAttempts } from "./ready-for-review.ts";
import { finalStandingOf } from "./record.ts";
import {
  amendedMergeOf,
  baseReadingOf,
  finalCiOf,
  finalNumberOf,
  isFinalClosed,
  isFinalMerged,
  isFinalOffered,
  plannedUnitCount,
  withFinal,
  withReadyFinal,
  type BaseMerge,
  type Reviews,
} from "./state.ts";
import { markUnitMerged } from "./unit-transitions.ts";

type Kind = FinalPullEvent["kind"];
type Transition<K extends Kind> = (run: Run, event: EventOf<K>) => Run;

const transitions: { readonly [K in Kind]: Transition<K> } = {
  finalPolled: applyPoll,
  finalVerified: applyVerification,
  finalPushed: applyPush,
  updateRefused: giveUpUpdate,
  finalGatePosted: (run, { gate, described }) => withReadyFinal(run, { gate, described }),
  finalReopened(run, { at, pull }) {
    const after = withFinal(run, { number: pull, polled: { at: 0, since: at } });
    return markStatusStale(withReadyFinal(after, { wroteAt: at }));
  },
};

export const isFinalPullEvent = (event: Event): event is FinalPullEvent =>
  Object.hasOwn(transitions, event.kind);

export const applyFinalPullEvent = (run: Run, event: FinalPullEvent): Run =>
  isOver(run) ? run : (transitions[event.kind] as Transition<Kind>)(run, event);

export function markFinalOpened(run: Run, event: EventOf<"finalOpened">): Run {
  const { pull, draft, gate: draftGate } = event;
  if (isFinalMerged(run)) return run;
  const stage = event.isOffer ? "offered" : draft ? "draft" : "proposed";
  const reopened = isFinalClosed(run) && { polled: { at: 0, since: event.at } };
  const after = markStatusStale(withFinal(run, { number: pull, stage, draftGate, ...reopened }));
  return draft ? after : markFinalReady(after);
}

/** If CI on the draft failed or did not report in time, the run is amended or blocked. */
export function recordBranchPoll(run: Run, event: EventOf<"branchPolled">): Run {
  const { at, head, ci, because, approvedBy, approvedAt, changesRequestedBy } = event;
  const seen = withCi(run, head, event, at, { approvedBy, approvedAt, changesRequestedBy });
  // An offer's gate shows its CI. That neither amends nor blocks a run that has issues left.
  if (isFinalOffered(run) && run.phase.kind !== "closing") return seen;
  if (run.started.follows && (head !== run.branch.head || run.phase.kind === "units")) return run;
  const place = `the run branch at ${shortSha(head)}`;
  if (ci === "red" && mayAmend(run)) return handleRedFinalCi(seen, because, event.failed);
  if (ci === "red") return blockRun(seen, `CI is red on ${place}: ${because}`);
  if (isCiLate(seen)) return blockRun(seen, `CI did not report on ${place} in time: ${because}`);
  const before = finalCiOf(run);
  return before?.ci === ci && before.because === because ? seen : markStatusStale(seen);
}

function applyPoll(run: Run, { at, pull, state, from, found }: EventOf<"finalPolled">): Run {
  if (state === "merged") return finishMergedRun(run, pull);
  const { phase } = run;
  const polled = { at, since: run.final.polled?.since ?? at };
  // Before it is ready, a closed pull request is left to the actions that open it.
  const isDeclined = state === "closed" && isFinalOffered(run) && phase.kind !== "closing";
  if (isDeclined) return markStatusStale(withFinal(run, { polled: { ...polled, isClosed: true } }));
  if (!run.final.ready) return withFinal(run, { polled });
  if (state === "closed") {
    const closed = withFinal(run, { polled: { ...polled, isClosed: true } });
    if (isFinalClosed(run) || phase.kind === "done" || phase.kind === "failed") return closed;
    if (phase.kind === "stopped") return markStatusStale(closed);
    const resume = phase.kind === "blocked" ? phase.resume : phase;
    const cause = `#${pull} was closed without a merge`;
    const stopped = { kind: "stopped", by: "", cause, closedPull: pull, resume } as const;
    return markStatusStale({ ...closed, phase: stopped });
  }
  const isReopened = phase.kind === "stopped" && phase.closedPull === pull;
  const open = isReopened
    ? continueRun(
        markStatusStale(withFinal({ ...run, phase: phase.resume }, { polled: { at, since: at } })),
      )
    : withFinal(run, { polled });
  return found && from === run.branch.head ? applyReading(open, found, at) : open;
}

/** Ends the run. Units that are still in progress are no longer needed. */
function finishMergedRun(run: Run, pull: number): Run {
  if (isFinalOffered(run) && run.merged < plannedUnitCount(run)) {
    // `advanceBacklog` ends the remaining issues first.
    const merged = withFinal(run, { stage: "merged" });
    return markStatusStale({ ...merged, phase: { kind: "units" }, retries: new Map() });
  }
  const before = withdrawAmendments(run, `#${pull} was merged first`);
  const units = before.units.map((state) => {
    const { phase, branch: head, pushedWon: won = null } = state;
    if (phase.kind === "merged" || head === null) return state;
    const ended = { kind: "merged", won, proof: null, measured: null, head, commit: head } as const;
    return { ...state, phase: ended };
  });
  const merged = withFinal(before, { number: pull, stage: "merged" });
  const all = { units, merged: units.length, active: [] };
  return markStatusStale({ ...merged, ...all, phase: { kind: "done" } });
}

function applyReading(before: Run, found: FinalReading, at: Instant): Run {
  const { head, base, approvedBy, approvedAt, changesRequestedBy } = found;
  const moved = head === before.branch.head ? before : acceptPushToFinal(before, head, at);
  const known = moved.final.ready?.base;
  const wasBehind = known && known.head === head && known.common !== known.base;
  const movedAt = known?.base === base.base ? known.movedAt : at;
  const reading = { ...base, movedAt, since: wasBehind ? known.since : at };
  const requests = (changesRequestedBy.length > 0 || moved.final.ready?.changesRequestedBy) && {
    changesRequestedBy,
  };
  const compared = withReadyFinal(moved, { base: reading, approvedBy, approvedAt, ...requests });
  const read = found.ci ? withCi(compared, head, found.ci, at) : compared;
  const shown = shownInStatus(before);
  const isNews = shownInStatus(read).some((part, i) => part !== shown[i]);
  const run = isNews ? markStatusStale(read) : read;
  if (run.phase.kind === "review" && found.ci?.ci === "red") {
    return handleRedFinalCi(run, found.ci.because, found.ci.failed);
  }
  if (updateAt(run) > at) return run;
  return withReadyFinal(run, {
    update: { base: base.base, common: base.common, isVerified: false },
  });
}

/**
 * The parts of a reading that the status comment shows; a change in one has the comment edited.
 * When a report begins to show another part, add it here. They are compared with `!==`.
 */
function shownInStatus(run: Run): readonly unknown[] {
  const [base, { ci }] = [baseReadingOf(run), run.final];
  return [
    finalStandingOf(run),
    base?.stack,
    base?.isEmpty,
    base?.queue?.refusal,
    base?.blocksMerge ?? false,
    base?.commits.length ?? 0,
    ci?.excused && ci.because,
    ci?.left,
    ci?.unapproved?.length,
  ];
}

function withCi(run: Run, head: Sha, ci: CiReading, at: Instant, reviews?: Reviews): Run {
  const last = run.final.ci?.head === head ? run.final.ci : null;
  // The time that CI may take begins when a person has let it start, or has run it again.
  const since = last?.ci === "pending" && !awaitsStart(last) ? last.since : at;
  const reading = { at, since, head, ...readingOf(ci), ...reviews };
  const noted = withFinal(withSilentCi(run, ci), { ci: reading });
  // What passed on the units no longer speaks for a head whose own check has failed.
  const hasFailed = ci.excused ?? hasUnreadFailure(ci);
  const after = hasFailed ? withCiHistory(noted, { needsFinalCi: true }) : noted;
  const isFixed = run.final.problem?.kind === "ci" && ci.ci === "green";
  return isFixed ? clearProblem(after, "CI passed when it ran again") : after;
}

/** Approvals and an update in progress are for one head, so any push ends them, whoever made it. */
const resetByPush = { update: null, approvedBy: [] } as const;

/** Somebody else's commits are kept: they are verified, and later work builds on them. */
export function acceptPushToFinal(run: Run, head: Sha, at: Instant): Run {
  if (head === run.branch.head) return run;
  const branch = withForeignHead(run.branch, head);
  const moved = withFinal({ ...run, branch }, { polled: { at: 0, since: at } });
  const after = clearProblem(withReadyFinal(moved, resetByPush), "a person pushed");
  return markStatusStale(resetFinalAttempts(after));
}

/** A person's push has added nothing of theirs. With the same files, the verdict holds. */
export function acceptSameChange(before: Run, head: Sha, at: Instant, hasSameFiles: boolean): Run {
  const { problem, ready } = before.final;
  const holds = hasSameFiles && ready?.verified.head === before.branch.head;
  const moved = withFinal(
    { ...before, branch: withBranchHead(before.branch, head) },
    { polled: { at: 0, since: at }, problem: problem && { ...problem, head } },
  );
  const verified = holds && { verified: { ...ready.verified, head } };
  const run = withReadyFinal(moved, { ...resetByPush, ...verified });
  const stays = hasSameFiles && problem?.kind !== "ci";
  return markStatusStale(stays ? run : clearProblem(run, "a person pushed"));
}

/** Quorum has pushed an amendment's commit or, where `unit` is null, an update from the base. */
function applyPush(before: Run, { at, head, unit }: EventOf<"finalPushed">): Run {
  if (head === before.branch.head && unit !== null) {
    const cleared = withFinal(before, { problem: undefined, ci: null, unchangedAt: head });
    return pollFinalNow(markStatusStale(withdrawAmendments(cleared, "no change was needed")), at);
  }
  const { ready } = before.final;
  const merge = unit === null ? ready?.update : amendedMergeOf(before);
  // A merge of the base is verified as a whole. An amendment is only compared with the head before
  // it, which may be a person's and failing, so it counts as verified only if that head did.
  const known = ready?.verified;
  const isVerified = !!merge || !known || (known.head === before.branch.head && !known.doubt);
  const verified = isVerified ? { head } : known;
  const [by = [], approved] = [ready?.approvedBy, before.branch.head];
  const voided = by.length > 0 && approved && { voided: { by, head: approved } };
  const moved = { ...before, branch: withBranchHead(before.branch, head) };
  const counted = merge ? countUpdate(moved, at, merge.base) : moved;
  const pushed = withReadyFinal(counted, { ...resetByPush, verified, ...voided, wroteAt: at });
  const run = markStatusStale(
    withFinal(pushed, { problem: undefined, ...(ready && { polled: { at: 0, since: at } }) }),
  );
  if (unit === null || run.units[unit]?.phase.kind !== "elected") return run;
  const ended = withUnit(run, unit, (state) =>
    markUnitMerged(state, { head, commit: head }, before.branch.head ?? undefined),
  );
  return settleAmendment(ended, unit, head);
}

/** Records an update that was pushed or given up, which delays the next one (see `updateAt`). */
function countUpdate(run: Run, at: Instant, base: Sha): Run {
  const times = (run.final.ready?.pastUpdates?.times ?? 0) + 1;
  return withReadyFinal(run, { pastUpdates: { times, at, base } });
}

// What follows from verifying an update, or a person's push.

type VerifiedEvent = EventOf<"finalVerified">;

/** A result for another head, or one that arrives while the run is halted, is dropped. */
function applyVerification(run: Run, event: VerifiedEvent): Run {
  const { phase, branch } = run;
  const { ready } = run.final;
  const { at, head, base, verdict, because, related } = event;
  if (!ready || phase.kind !== "review" || head !== branch.head) return run;
  const { update } = ready;
  if (update === null) {
    if (ready.verified.head === head) return run;
    if (verdict === "failed") {
      const cause = `the sandbox fails on #${finalNumberOf(run) ?? ""} at ${shortSha(head)}`;
      return haltForProblem(run, { kind: "sandbox", because: `${cause}: ${because}` });
    }
    const verified = { head, ...(verdict === "inconclusive" && { doubt: because }) };
    return markStatusStale(withReadyFinal(run, { verified }));
  }
  if (update.base !== base) return run;
  const merges = { base, common: update.common };
  const inspecting = related && inspectMerge(run, merges, { of: "merge", head, related });
  if (inspecting) return inspecting;
  if (verdict === "passed") return withReadyFinal(run, { update: { ...merges, isVerified: true } });
  const ended = withReadyFinal(run, { update: null });
  // This head of the base is not tried again. If its own tests are broken, a fix will move it soon.
  if (verdict === "inconclusive") return countUpdate(ended, at, base);
  return handleFailedUpdate(ended, merges, event);
}

/** A person is asked only for an update without which the pull request cannot be merged. */
function giveUpUpdate(run: Run, { at, head, base }: EventOf<"updateRefused">): Run {
  const { branch, started } = run;
  const { ready } = run.final;
  if (!ready || head !== branch.head) return run;
  const ended = withReadyFinal(run, { update: null });
  if (ready.update && !ready.base?.blocksMerge && !fixesCi(run))
    return countUpdate(ended, at, base);
  const because =
    `#${finalNumberOf(run) ?? ""} needs ${started.base.branch} merged into it, ` +
    "but GitHub does not let Quorum push the workflow files that changed there";
  return haltForProblem(ended, { kind: "base", because });
}

function handleFailedUpdate(
  run: Run,
  merges: BaseMerge,
  { because, conflicts = [], isOfConvention }: VerifiedEvent,
): Run {
  const [pull, base] = [`#${finalNumberOf(run) ?? ""}`, run.started.base.branch];
  const files = conflicts.map(({ path }) => path);
  const failure = isOfConvention ? "a convention is broken" : "the sandbox fails";
  const cause =
    files.length > 0
      ? `${pull} conflicts with ${base} in ${files.slice(0, 20).join(", ")}`
      : `${failure} on ${pull} once ${base} is merged into it: ${because}`;
  const problem = { kind: "base", because: cause } as const;
  const log = run.started.conventions?.changelog;
  const named = isOfConvention && log?.kind === "unreleased" && { files: [log.path] };
  if (files.length === 0)
    return startAmendment(run, { ...requestToAdapt(base, cause), ...named, problem, merges });
  if (!isForAgents(run, conflicts)) return haltForProblem(run, problem);
  const feedback = requestToResolve(base, `${cause}\n${because}`);
  return startAmendment(run, { ...feedback, files, conflicts: files, problem, merges });
}

/** An election needs code to write, and no more files than a unit may change. */
const isForAgents = ({ started }: Run, conflicts: readonly Conflict[]): boolean =>
  conflicts.every(({ by }) => by !== "person") &&
  conflicts.some(({ by }) => by === "code") &&
  conflicts.length <= ownUnitFilesMax(started.config);

const requestToAdapt = (base: string, evidence: string): AmendmentRequest => ({
  title: `Merge ${base} and adapt to it`,
  asks:
    "The change for the issue is made, and newer work of others was merged with it. Together " +
    "they fail a check. Make both work, and change nothing else.",
  evidence,
});

const requestToResolve = (base: string, evidence: string): AmendmentRequest => ({
  title: `Merge ${base} and resolve the conflicts`,
  asks:
    "The change for the issue was merged with newer work of others. Where both changed the same " +
    "lines, only the newer work was kept. Make the change for the issue there again, so that " +
    "both work, and change nothing else.",
  evidence,
});
