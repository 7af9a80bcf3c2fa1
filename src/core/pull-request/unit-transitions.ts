// The transitions of an elected unit: push, pull request, CI, gate and merge.
import { noteCommits } from "../editor/run/series.ts";
import { openRounds } from "../review-comments/run/remarks.ts";
import { isChild } from "../brief/brief.ts";
import {
  awaitsCi,
  awaitsStart,
  ciLogsOf,
  failedCheckText,
  readingOf,
} from "../ci/ci-passed-or-failed.ts";
import { shortSha } from "../kernel.ts";
import type { EventOf } from "../run/event.ts";
import { withSilentCi } from "../run/poll-and-status-intervals.ts";
import { withCiHistory, withMergeCommit, type Run } from "../run/state.ts";
import { blockKeepingWinner, evidenceMax, startNextAttempt } from "../run/unit/attempts.ts";
import { handleRedChildCi } from "../run/unit/child.ts";
import {
  markStatusStale,
  releaseDependents,
  withUnit,
  withUnitAndStatus,
} from "../run/unit/plan.ts";
import {
  blockedPhase,
  blockUntilBranchRead,
  electedPhaseOf,
  hasManualCommits,
  winnerOf,
  type TransitionContext,
  type UnitState,
} from "../run/unit/state.ts";
import { gathersDoubts } from "../run/unit/terms.ts";
import { defersDoubts, doubtsAfterMerge } from "./doubts.ts";
import { completesRun } from "./merge-order-and-drafts.ts";
import { pullRequestOf } from "./record.ts";
import { isSingle, withFinal } from "./state.ts";

/** The unit's commit is on its branch; for an earlier attempt only the branch is noted. */
export function recordUnitPush(before: UnitState, event: EventOf<"pushed">): UnitState {
  const [state, branch] = [noteCommits(before, event.onto), event.head];
  if (state.phase.kind !== "elected" || event.attempt !== state.attempt)
    return { ...state, branch };
  const isRepeated =
    before.branch === branch &&
    !before.manual &&
    before.describedAttempt > 0 &&
    ({ isRepeated: true } as const);
  const push = { head: event.head, onto: event.onto, at: event.at, ...isRepeated };
  const phase = { ...state.phase, push, status: null };
  // The branch is Quorum's again, so a request to read it is void.
  const { takeover: _skipped, ...rest } = state;
  return { ...rest, ...(phase.won && { pushedWon: phase.won }), branch, phase };
}

/** The unit's branch or pull request is not as Quorum left it, or its edits no longer apply. */
export function displaceUnit(
  state: UnitState,
  event: EventOf<"displaced">,
  context: TransitionContext,
): UnitState {
  if (event.attempt !== state.attempt) return state;
  if (state.phase.kind !== "elected" && state.phase.kind !== "voting") return state;
  if (event.because === "stale") return startNextAttempt(state, context, event.detail);
  const cause = `${event.because}: ${event.detail}`;
  const gone = event.because === "branch gone";
  const branch = gone ? null : (event.head ?? state.branch);
  const pull = gone || event.because === "pull closed" ? null : state.pull;
  const moved = event.because === "branch moved" || (!gone && branch !== state.branch);
  if (moved && event.isByBot) return { ...state, branch, takeover: { won: winnerOf(state) } };
  if (moved) return blockUntilBranchRead({ ...state, branch, pull }, cause);
  const won = winnerOf(state);
  const kept = won && { failed: { won, displacedBy: cause } };
  return { ...state, ...kept, branch, pull, phase: blockedPhase(cause) };
}

/**
 * A poll of the pull request: green or pending CI is noted; red CI on our head opens a new attempt.
 */
function applyPoll(
  state: UnitState,
  event: EventOf<"pullPolled">,
  context: TransitionContext,
): UnitState {
  const { phase } = state;
  if (phase.kind !== "elected" || phase.push?.head !== event.head) return state;
  if (event.ci === "red") {
    const tails = event.failed.map(failedCheckText);
    const cause = `CI was red on ${shortSha(event.head)}: ${tails.join(" · ")}`;
    const replaceable = isChild(context.unit) && !hasManualCommits(state);
    const isRepaired = context.unit.issue !== undefined;
    if (replaceable && !isRepaired) return handleRedChildCi(state, cause);
    const { ciLog: _earlier, ...rest } = state;
    const ciLog = ciLogsOf(event.failed);
    const ciEvidence = [...(state.ciEvidence ?? []), cause].slice(-evidenceMax);
    return startNextAttempt(
      { ...rest, ciEvidence, ...(ciLog !== "" && { ciLog }) },
      context,
      cause,
    );
  }
  const { at, head, because, changesRequestedBy, approvedBy } = event;
  const { isResumed, ...polled } = phase;
  const isRerun = (phase.status?.ci === "green" || isResumed) && event.ci === "pending";
  const since = isRerun || (phase.status && awaitsStart(phase.status)) ? at : phase.status?.since;
  if (awaitsCi(event) && at - (since ?? phase.push.at) > context.ciMs) {
    const cause = `CI did not report on ${shortSha(head)} in time: ${because}`;
    return { ...state, phase: { ...blockKeepingWinner(state, cause), isCiLate: true } };
  }
  const status = { at, head, ...readingOf(event), changesRequestedBy, approvedBy };
  return { ...state, phase: { ...polled, status: { ...status, ...(since && { since }) } } };
}

/** The pull request is there, and its body tells of the attempt during which it was written. */
export function markPullOpened(
  state: UnitState,
  { pull, saysFixes, attempt = state.attempt }: EventOf<"opened">,
): UnitState {
  const { saysFixes: _before, ...rest } = state;
  return { ...rest, pull, describedAttempt: attempt, ...(saysFixes && { saysFixes }) };
}

export function markUnitMerged(
  state: UnitState,
  event: Pick<EventOf<"merged">, "head" | "commit">,
  onto = electedPhaseOf(state)?.push?.onto,
): UnitState {
  if (state.phase.kind !== "elected") return state;
  const { proof, measured, push } = state.phase;
  // A merge that overtook a new attempt has the winner that was pushed before.
  const isOvertaken = push === null && state.phase.won?.examined && state.branch === event.head;
  const won = (isOvertaken && state.pushedWon) || state.phase.won;
  const { head, commit } = event;
  const { pushedWon: _merged, deferred: _over, ahead: _begun, ...rest } = state;
  return {
    ...rest,
    phase: { kind: "merged", won, proof, measured, head, commit, ...(onto && { onto }) },
  };
}

/** The status comment changes only if the CI result or the unit's phase did. */
export function recordPullPoll(run: Run, event: EventOf<"pullPolled">): Run {
  const phase = run.units[event.unit]?.phase;
  if (phase?.kind === "blocked") {
    const polled = { at: event.at, since: phase.polled?.since ?? event.at };
    return withUnit(run, event.unit, (state) => ({ ...state, phase: { ...phase, polled } }));
  }
  const failed = event.ci === "red" ? event.failed : run.ci.failed;
  const seen = withCiHistory(withSilentCi(run, event), { failed });
  const before = run.units[event.unit];
  const same =
    before?.phase.kind === "elected" &&
    before.phase.status?.ci === event.ci &&
    before.phase.status.because === event.because;
  const after = withUnit(seen, event.unit, (s, c) => applyPoll(s, event, c));
  const stays = after.units[event.unit]?.phase.kind === before?.phase.kind;
  return after === seen || (same && stays) ? after : markStatusStale(after);
}

/** An open gate makes a run of one unit ready: its commit is the run branch, and people merge. */
export function recordPostedGate(
  run: Run,
  { unit: i, head, conclusion, asks }: EventOf<"gatePosted">,
): Run {
  const gatePosted = { head, conclusion, ...(asks && { asks }) };
  const after = withUnit(run, i, (state) => ({ ...state, gatePosted }));
  const phase = run.units[i]?.phase;
  const passed = conclusion === "success" && phase?.kind === "elected" && phase.push?.head === head;
  if (!isSingle(run) || !passed) return after;
  const { status } = phase;
  const ci = run.started.follows && status ? { ...status, since: status.at } : run.final.ci;
  return finishUnit(withFinal(after, { ci }), i, { head, commit: head });
}

/** A poll that began before a newer merge reports an older head, which is ignored. */
export function recordUnitMerge(run: Run, event: Omit<EventOf<"merged">, "kind" | "at">): Run {
  if (run.units[event.unit]?.phase.kind !== "elected") {
    // The merge has overtaken a request, so the unit is as it was before that.
    const phase = openRounds(run, event.unit)[0]?.before.phase;
    return phase
      ? recordUnitMerge(
          withUnit(run, event.unit, (state) => ({ ...state, phase })),
          event,
        )
      : run;
  }
  const branch = withMergeCommit(run.branch, event.commit, event.targetHead);
  const after = finishUnit({ ...run, branch }, event.unit, event);
  // Its merge closes the issue, which may have stopped the run first.
  if (completesRun(run, event.unit)) return { ...after, phase: { kind: "done" } };
  if (!isSingle(run)) return after;
  const isFollowed = after.final.number && run.started.follows;
  return {
    ...(isFollowed ? withFinal(after, { stage: "merged" }) : after),
    phase: { kind: "done" },
  };
}

function finishUnit(run: Run, i: number, merge: Pick<EventOf<"merged">, "head" | "commit">): Run {
  const pull = isSingle(run) ? (run.units[i]?.pull ?? null) : null;
  const proposed = pull === null ? run : withFinal(run, { number: pull, stage: "proposed" });
  const merged = withUnitAndStatus(proposed, i, (s) => markUnitMerged(s, merge));
  // A unit that had to wait for its review may have been merged by hand without one.
  const { head, approvedBy } = pullRequestOf(run, i);
  const isAccepted = !defersDoubts(run, i) && head === merge.head && approvedBy.length > 0;
  const [doubts] = gathersDoubts(run) && !isAccepted ? doubtsAfterMerge(run, merged, i) : [];
  const after = doubts ? withUnit(merged, i, (s) => ({ ...s, doubts })) : merged;
  return releaseDependents(after, i, run.branch.head ?? merge.commit);
}
