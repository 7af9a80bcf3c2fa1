// What happens next to a pull request? Each has the same life: its commit is prepared, it is
// opened, and then it is polled and gated until it is merged. A unit's is rebuilt when its target
// moves, and Quorum merges it. The final one has its target merged in, and people merge it.
import { hasUncheckedContract } from "../../features/contracts/run/record.ts";
import { describeAction } from "../editor/run.ts";
import { awaitsEditor } from "../editor/run/series.ts";
import { isCiRunning, settledAt, updateAt } from "../final-pull-request/run/updates-from-base.ts";
import { heldPushOfUnit } from "../held-pushes/run.ts";
import { isBranchUnmeasured, measuredBarsOf } from "../../features/measurements/run.ts";
import { awaitsRound, unmetRounds } from "../review-comments/run/remarks.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { Action, TimedAction } from "../run/action.ts";
import { nextPollAt } from "../run/poll-and-status-intervals.ts";
import { hasProvers } from "../run/started.ts";
import { hasMergedWork, isOver, type Run } from "../run/state.ts";
import { withUnit } from "../run/unit/plan.ts";
import type { UnitState } from "../run/unit/state.ts";
import { ciRouteOf, usesSandbox } from "../run/unit/terms.ts";
import { deferralOf, recheckAt } from "./deferred-merge.ts";
import { gatheredDoubts } from "./doubts.ts";
import { conclusionOf, digestOfAsks, isHeldByFeature, standingOf } from "./gate.ts";
import { isMisdescribed, mayOpenPull, nextToMerge } from "./merge-order-and-drafts.ts";
import { offersFinishedParts } from "./offer.ts";
import { conclusionOn, isSameGate, type FinalGate } from "./posted-gate.ts";
import { watchedPull } from "./ready-for-review.ts";
import { digestOfChanges, finalStandingOf, pullRequestOf, verdictOf } from "./record.ts";
import {
  amendedMergeOf,
  finalCiOf,
  isAmendment,
  isFinalClosed,
  isFinalMerged,
  isFinalOffered,
  isSingle,
  withFinal,
  withReadyFinal,
  type PullPlace,
} from "./state.ts";

/** The editor writes beside the other steps. Only those that show its text wait for it. */
export function pullRequestActions(run: Run, place: PullPlace): TimedAction[] {
  const [actions, describe] = [lifeActions(run, place), describeAction(run, place)];
  if (!describe) return actions;
  // No editor comes to a stopped run, and an earlier pass must not outlast an unmet request.
  const holdsStopped = ({ standing }: FinalGate) =>
    run.phase.kind === "stopped" && standing === "opposed";
  const showsText = (action: Action): boolean =>
    action.kind === "openFinal"
      ? !action.draft || !run.final.number
      : action.kind === "open" || (action.kind === "gateFinal" && !holdsStopped(action.gate));
  const others = actions.filter(([action]) => !showsText(action));
  // A stopped run asks no model, so its new head waits for the retry.
  return run.phase.kind === "stopped" ? others : [...others, [describe, 0]];
}

function lifeActions(run: Run, place: PullPlace): TimedAction[] {
  const { first, beside } = place === "final" ? finalSteps(run) : unitSteps(run, place);
  if (first) return first;
  const gate = place === "final" ? finalGateActions(run) : unitGateActions(run, place);
  const merge = mergeActions(run, place);
  const steps = [...beside, ...gate];
  // The gate's check comes before the merge, because a rule may require it.
  if (merge) return steps.length > 0 ? steps : merge;
  return [...steps, ...pollActions(run, place)];
}

/** What its commit or its description needs: before anything else, or beside polls and gates. */
interface Steps {
  readonly first?: TimedAction[];
  readonly beside: TimedAction[];
}

const before = (action?: Action, from = 0): Steps => ({
  first: action ? [[action, from]] : [],
  beside: [],
});
const beside = (action?: Action): Steps => ({ beside: action ? [[action, 0]] : [] });

const inconclusivePauseMs = 5000;

function unitSteps(run: Run, unit: number): Steps {
  const [state, onto] = [run.units[unit], run.branch.head];
  if (state?.phase.kind !== "elected" || onto === null || run.branch.lost) return before();
  if (heldPushOfUnit(run, unit)) return before();
  const { attempt, inconclusive } = state;
  const { push, verifiedOnto, proof } = state.phase;
  const retryAt = inconclusive ? inconclusive.at + inconclusivePauseMs * inconclusive.times : 0;
  const verify = before({ kind: "verify", unit, attempt, onto }, retryAt);
  const isUnverified = usesSandbox(run) && verifiedOnto !== onto;
  // An amendment has no pull request of its own: the gate judges the final one afterwards.
  if (isAmendment(run, unit)) {
    if (isUnverified) return verify;
    const merge = amendedMergeOf(run) ?? null;
    return before(isFinalClosed(run) ? undefined : { kind: "pushFinal", head: onto, merge, unit });
  }
  const isUnmeasured = measuredBarsOf(run, unit, onto).some(({ holds }) => holds === null);
  const measure = isUnmeasured ? ({ kind: "measure", unit, attempt, onto } as const) : undefined;
  // The merge queue tests a pull request with what was merged before it.
  const isStale = push !== null && push.onto !== onto && !deferralOf(state)?.queued;
  if (push === null || (isStale && (nextToMerge(run) === unit || verifiedOnto === onto))) {
    if (push === null && !mayOpenPull(run, unit)) return before();
    if (!awaitsEditor(run, state, onto))
      return isUnverified ? verify : before(measure ?? { kind: "push", unit, attempt, onto });
    // Few winners fail their verification, so the editor does not wait for it. A measurement needs
    // an idle machine.
    const edit: TimedAction = [{ kind: "edit", unit, attempt, onto }, 0];
    if (isUnverified) return { ...verify, first: [...(verify.first ?? []), edit] };
    return before(measure ?? edit[0]);
  }
  // The work of a child run arrives pushed, without a report on the whole of it.
  const lacksReport = hasProvers(run.started) && proof === null;
  if (!isStale && (lacksReport || (usesSandbox(run) && hasUncheckedContract(run, unit))))
    return verify;
  if (state.pull === null || state.describedAttempt !== attempt || isMisdescribed(run, unit))
    return before({ kind: "open", unit, head: push.head });
  return beside(isStale ? undefined : measure);
}

function finalSteps(run: Run): Steps {
  const { phase, branch, final, started } = run;
  const { head } = branch;
  if (head === null) return beside();
  if (!final.ready) {
    const hasOwnBranch = !branch.lost && started.config.merge.into === "line";
    return beside(hasOwnBranch ? proposalStep(run, head) : undefined);
  }
  if (isFinalClosed(run) && (phase.kind === "review" || phase.kind === "units"))
    return before({ kind: "reopenFinal", head });
  return beside(phase.kind === "review" ? updateStep(run, head) : undefined);
}

/**
 * The final pull request is opened early to run CI for the units, or to offer the finished issues
 * of a halted backlog. Until it is ready, its gate is posted by opening it again.
 */
function proposalStep(run: Run, head: Sha): Action | undefined {
  const { phase, started, final } = run;
  const carriesCi = ciRouteOf(run) === "final";
  const draft = () =>
    final.number && !isFinalClosed(run) && showsStanding(run, head)
      ? undefined
      : ({ kind: "openFinal", draft: true, head } as const);
  if (offersFinishedParts(run)) return isFinalClosed(run) ? undefined : draft();
  if (phase.kind === "units") {
    // With a workflow's token, every merge would ask for an approval that nothing needs yet.
    const isEarly = carriesCi && !started.workflowToken && !final.number && hasMergedWork(run);
    const isGated = final.number && !final.amendments && !isFinalClosed(run) && needsEarlyGate(run);
    return isEarly || isGated ? draft() : undefined;
  }
  if (phase.kind !== "closing") return undefined;
  if (carriesCi && finalCiOf(run)?.ci !== "green") return draft();
  if (isFinalOffered(run) && !isDraftGated(run)) return draft();
  if (isBranchUnmeasured(run, head)) return { kind: "measureBranch", head };
  if (started.backlog && !run.features.backlog?.lateChanges) return { kind: "compareBacklog" };
  return { kind: "openFinal", draft: false, head };
}

/** A comment asks a person to let CI start, so a draft's waiting gate is not written again. */
function showsStanding(run: Run, head: Sha): boolean {
  const standing = finalStandingOf(run);
  const alike = standing === "unapproved" && !isFinalOffered(run) ? "waiting" : standing;
  return ([standing, alike] as const).some((one) =>
    isSameGate({ head, standing: one }, run.final.draftGate),
  );
}

/** Each merge gives the branch a head with a unit's passed gate, which must not mislead people. */
export const needsEarlyGate = (run: Run): boolean =>
  !isFinalMerged(run) && (isFinalOffered(run) || gatheredDoubts(run).length > 0);

/** A merge of the base branch is verified before it is pushed, and a person's push afterwards. */
function updateStep({ final: { ready } }: Run, head: Sha): Action | undefined {
  if (ready?.update) {
    const { isVerified, ...merge } = ready.update;
    return isVerified
      ? { kind: "pushFinal", head, merge, unit: null }
      : { kind: "verifyFinal", head, merge };
  }
  if (ready?.base?.head !== head || ready.verified.head === head) return undefined;
  const { common } = ready.base;
  return { kind: "verifyFinal", head, merge: { base: common, common } };
}

// The gate is posted whenever it says something new.

function unitGateActions(run: Run, unit: number): TimedAction[] {
  const pull = pullRequestOf(run, unit);
  const { number, head } = pull;
  if (number === null || head === null) return [];
  const [verdict, posted] = [verdictOf(run, unit, pull), run.units[unit]?.gatePosted];
  const conclusion = conclusionOf(verdict);
  const shown = conclusionOn(posted, head);
  if (conclusion === "pending" && shown !== "unknown") return [];
  // A gate may ask a person before CI has ended, and its text must follow what it asks.
  const asksAnew =
    conclusion === "action_required" && !!posted?.asks && posted.asks !== digestOfAsks(verdict);
  const isNews = conclusion !== shown || asksAnew;
  return isNews ? [[{ kind: "postGate", unit, head, conclusion }, 0]] : [];
}

function finalGateActions(run: Run): TimedAction[] {
  const { ready, ci } = run.final;
  if (!ready || isOver(run)) return [];
  const pull = pullRequestOf(run, "final");
  const { number, head } = pull;
  if (number === null || head === null) return [];
  const [verdict, changes] = [verdictOf(run, "final", pull), digestOfChanges(run)];
  const gate = { head, standing: standingOf(verdict), ...(changes !== "" && { changes }) };
  const isAsked = pull.awaits !== null || pull.unmetFor !== undefined;
  // People can reopen a closed pull request and merge it at once, so a request holds its gate too.
  if (isFinalClosed(run) && !isAsked) return [];
  // It got its first gate when it was opened. After a retry, a gate stays until CI is read again.
  const isUnread = ci === null && ready.gate?.head === head && !isAsked;
  const keepsFirstGate = pull.restsOnUnits && !isHeldByFeature(verdict);
  const stays = verdict.kind !== "shut" && (keepsFirstGate || isUnread);
  const isNews = !isSameGate(gate, ready.gate) && !stays && !awaitsFirstPoll(run);
  return isNews ? [[{ kind: "gateFinal", pull: number, gate }, 0]] : [];
}

export const postsGate = ({ action }: { readonly action: Action }): boolean =>
  ["openFinal", "gateFinal", "postGate"].includes(action.kind);

/**
 * After a crash or a lost answer, GitHub may show a gate that the journal does not know. It is
 * posted again even if the verdict returns to the recorded one.
 */
export function forgetUnsureGates(before: Run): Run {
  const places = [...before.active, "final" as const];
  return places
    .flatMap((place) => pullRequestActions(before, place))
    .reduce((run, [action]) => {
      if (action.kind === "openFinal") return withFinal(run, { draftGate: undefined });
      if (action.kind === "gateFinal")
        return withReadyFinal(run, { gate: { head: action.gate.head, standing: "unknown" } });
      if (action.kind !== "postGate") return run;
      return withUnit(run, action.unit, (state) => ({
        ...state,
        gatePosted: { head: action.head, conclusion: "unknown" },
      }));
    }, before);
}

/**
 * A workflow token's push starts no CI by itself. The poll that is due at once finds what a person
 * must approve, so the new commit's gate is written once, with that.
 */
const awaitsFirstPoll = ({ started, phase, final: { polled, ready }, retries }: Run): boolean =>
  started.workflowToken !== undefined &&
  phase.kind === "review" &&
  polled?.at === 0 &&
  polled.since === ready?.wroteAt &&
  !retries.has("pollFinal");

/**
 * A blocked unit's gate fails. In a stopped run, a gate that has not passed is cancelled. One that
 * may have passed waits again when a person asks for a change.
 */
export function haltedGateActions(run: Run, unit: number): TimedAction[] {
  const state = run.units[unit];
  if (!state || state.pull === null || state.branch === null) return [];
  const { branch: head, gatePosted, phase } = state;
  const shown = conclusionOn(gatePosted, head);
  const isOutdated = (shown === "success" || shown === "unknown") && awaitsRound(run, state.pull);
  const isOpen = shown === "action_required" || shown === "failure" || shown === "pending";
  if (run.phase.kind === "stopped" && (isOpen || isOutdated))
    return [[{ kind: "postGate", unit, head, conclusion: "cancelled" }, 0]];
  // A child run has passed the gate of its work itself.
  const mayHavePassed =
    shown === "success" || shown === "unknown" || (!!state.child && !gatePosted);
  const isAsked = awaitsRound(run, state.pull) || unmetRounds(run, state.pull).length > 0;
  if (run.phase.kind === "blocked" && mayHavePassed && isAsked)
    return [[{ kind: "postGate", unit, head, conclusion: "pending" }, 0]];
  if (run.phase.kind === "units" && isOutdated) {
    const isUndecided =
      phase.kind === "elected" && conclusionOf(verdictOf(run, unit)) === "pending";
    if (phase.kind === "voting" || isUndecided)
      return [[{ kind: "postGate", unit, head, conclusion: "pending" }, 0]];
  }
  const isDue = run.phase.kind === "units" && phase.kind === "blocked" && shown !== "failure";
  return isDue ? [[{ kind: "postGate", unit, head, conclusion: "failure" }, 0]] : [];
}

/** Null unless the wait for a unit's gate is over. People merge the only unit of a run. */
function mergeActions(run: Run, unit: PullPlace): TimedAction[] | null {
  if (unit === "final") return null;
  const [verdict, state] = [verdictOf(run, unit), run.units[unit]];
  if (verdict.kind !== "open" || !verdict.pass || !state) return null;
  if (isSingle(run)) return [];
  const hasTurn = !deferralOf(state) && nextToMerge(run) === unit;
  return hasTurn ? [[{ kind: "merge", unit, pass: verdict.pass }, 0]] : null;
}

// Polls. A webhook makes one due at once, so these times only matter where that is lost.

function pollActions(run: Run, unit: PullPlace): TimedAction[] {
  if (unit === "final") {
    const pull = watchedPull(run);
    return pull === null ? [] : [[{ kind: "pollFinal", pull }, finalPollAt(run)]];
  }
  const state = run.units[unit];
  if (state?.phase.kind !== "elected" || !state.phase.push) return [];
  const { push, status } = state.phase;
  const from = Math.min(status ? nextPollAt(run, status, push.at) : 0, recheckAt(run, state));
  return [[{ kind: "pollPull", unit, head: push.head }, from]];
}

/**
 * A stopped run still reads what a webhook announces: a review, which must hold the gate and the
 * merge after a retry, or the merge by hand that has closed the issue and so stopped the run.
 */
export function pollWhenWoken(i: number, { phase, pull }: UnitState): TimedAction[] {
  if (phase.kind !== "elected" || phase.push === null || pull === null) return [];
  return [[{ kind: "pollPull", unit: i, head: phase.push.head }, Infinity]];
}

/** With GitHub's pace, the wait for a lost webhook doubles from 16 minutes to 6 hours. */
const [pollsMin, pollsMax] = [8, 180];

function slowPollAt(run: Run, { at, since }: { at: Instant; since: Instant }): Instant {
  const { pollMs } = run.started.pace;
  return at + Math.min(Math.max(at - since, pollsMin * pollMs), pollsMax * pollMs);
}

/** A review may lift a unit's block: it asks for something else, or waives what has failed. */
export function pollOfBlocked(run: Run, unit: number, state: UnitState): TimedAction[] {
  const { phase, pull, branch: head } = state;
  if (phase.kind !== "blocked") return [];
  if (pull === null || head === null || watchedPull(run) === pull) return [];
  const from = phase.polled ? slowPollAt(run, phase.polled) : 0;
  return [[{ kind: "pollPull", unit, head }, unmetRounds(run, pull)[0] ? from : Infinity]];
}

function finalPollAt(run: Run): Instant {
  const [{ polled }, ci] = [run.final, finalCiOf(run)];
  const { pollMs } = run.started.pace;
  const isAwaited = isDraftGated(run) || (run.phase.kind === "review" && ci && isCiRunning(run));
  const forCi =
    !isAwaited || ci?.ci === "green" ? Infinity : ci ? nextPollAt(run, ci, ci.since) : 0;
  if (!polled) return Math.min(forCi, run.at + pollsMax * pollMs);
  if (polled.at === 0) return 0;
  if (polled.isClosed) return Infinity;
  // A poll may read only the state and leave CI unread. The next must not be due at once then.
  const soonest = polled.at + Math.ceil(pollMs / 8);
  return Math.max(soonest, Math.min(slowPollAt(run, polled), forCi, updateAt(run)));
}

/** Whether the final pull request is not ready yet, but has a gate that follows its CI. */
export const isDraftGated = (run: Run): boolean =>
  (run.phase.kind === "closing" || offersFinishedParts(run)) &&
  run.final.draftGate?.head === run.branch.head;

/** Whether a poll of it is due soon and will find something that no webhook announces. */
export function awaitsPoll(run: Run): boolean {
  if (run.phase.kind !== "review" && !isDraftGated(run)) return false;
  const isConfirming = finalCiOf(run)?.confirmAt !== undefined;
  return isConfirming || (updateAt(run) < Infinity && updateAt(run) === settledAt(run));
}

/**
 * A merge closes the issue, which stops the run. So a stop is not reported before a poll has shown
 * whether the pull request was merged.
 */
export const mayBeMerged = (run: Run): boolean =>
  run.phase.kind === "stopped" &&
  run.final.polled?.at === 0 &&
  watchedPull(run) !== null &&
  !run.retries.has("pollFinal");
