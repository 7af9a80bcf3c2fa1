// The actions that are due for one unit, and the buttons that its gate offers.
import { childActions } from "../../../features/child-runs/run/parent.ts";
import { hasUncheckedContract } from "../../../features/contracts/run/record.ts";
import { isUnprepared, mayPrepare } from "../../../features/new-packages/run.ts";
import { hasProvers } from "../../../features/proofs/run.ts";
import { awaitsRound } from "../../../features/review-comments/run/remarks.ts";
import type { Election } from "../../election/election.ts";
import type { Instant, Sha } from "../../kernel.ts";
import { deferralOf, mustDequeue, recheckAt } from "../../pull-request/deferred-merge.ts";
import { conclusionOf } from "../../pull-request/gate.ts";
import {
  isMisdescribed,
  mayOpenPull,
  nextToMerge,
} from "../../pull-request/merge-order-and-drafts.ts";
import { isUnitUnmeasured, verdictOf } from "../../pull-request/record.ts";
import { amendedMergeOf, isAmendment, isFinalClosed, isSingle } from "../../pull-request/state.ts";
import type { TimedAction } from "../action.ts";
import { awaitsEarlySolution } from "../early-solutions.ts";
import type { ElectionRef, ElectionResult } from "../event.ts";
import { nextPollAt } from "../poll-and-status-intervals.ts";
import { isOver, type Run } from "../state.ts";
import { countBrief, countElection } from "./count.ts";
import { isParked } from "./solve-ahead-of-review.ts";
import { electionPhaseOf, type ElectedPhase, type UnitState } from "./state.ts";
import { usesSandbox } from "./terms.ts";

const inconclusivePauseMs = 5000;

export function unitActions(run: Run, i: number): TimedAction[] {
  const state = run.units[i];
  if (state?.pull && mustDequeue(run, i, state)) {
    return [[{ kind: "dequeue", unit: i, pull: state.pull }, 0]];
  }
  const result = resultOfUnit(run, i);
  if (result) return [[{ kind: "decide", ...result }, 0]];
  const isLast = isSingle(run) || state?.saysFixes;
  if (state && isLast && run.phase.kind === "stopped") return pollWhenWoken(i, state);
  // Child runs keep working while their parent is blocked.
  const isFollowed = state?.phase.kind === "child" && state.child?.run;
  if (isFollowed && run.phase.kind === "blocked") return childActions(run, i, state);
  if (!state || run.phase.kind !== "units" || isParked(run, i)) return [];
  const { phase } = state;
  if (state.takeover && (phase.kind === "voting" || phase.kind === "elected")) {
    const { head: onto, lost } = run.branch;
    return onto && !lost ? [[{ kind: "takeOver", unit: i, attempt: state.attempt, onto }, 0]] : [];
  }
  if (phase.kind === "voting") return votingActions(run, i, state);
  if (phase.kind === "child") return childActions(run, i, state);
  if (phase.kind === "briefing") {
    return briefActions(run, phase.election, { unit: i, attempt: state.attempt, onto: phase.onto });
  }
  if (phase.kind !== "elected" || run.branch.head === null || run.branch.lost) return [];
  const actionsOf = isAmendment(run, i) ? amendmentActions : electedActions;
  return actionsOf(run, i, state, phase, run.branch.head);
}

/** The last answers may arrive while the run or the unit is halted. They still end the election. */
function resultOfUnit(run: Run, unit: number): ElectionResult | null {
  const state = run.units[unit];
  const phase = electionPhaseOf(state);
  if (!state || !phase || isOver(run)) return null;
  const ref = { unit, attempt: state.attempt };
  const counted = countElection(run, unit);
  if (counted) {
    const { outcome, count } = counted;
    return outcome.kind === "open" ? null : { ...ref, of: "code", outcome, count };
  }
  const outcome = countBrief(run, phase.election);
  return outcome.kind === "open" ? null : { ...ref, of: "brief", outcome };
}

/** A merge by hand closes the issue, which stops the run; the merge's own webhook then ends it. */
function pollWhenWoken(i: number, { phase, pull }: UnitState): TimedAction[] {
  if (phase.kind !== "elected" || phase.push === null || pull === null) return [];
  return [[{ kind: "pollPull", unit: i, head: phase.push.head }, Infinity]];
}

export function briefActions(
  run: Run,
  election: Election,
  ref: ElectionRef & { readonly onto: Sha },
): TimedAction[] {
  const result = countBrief(run, election);
  if (result.kind !== "open") return [];
  return result.tasks.map((task) => [{ kind: "sample", ...ref, task }, 0]);
}

function votingActions(run: Run, i: number, state: UnitState): TimedAction[] {
  const { phase, attempt } = state;
  if (phase.kind !== "voting") return [];
  if (isUnprepared(run, i)) {
    const { head: onto, lost } = run.branch;
    const isDue = onto !== null && !lost && mayPrepare(run, i);
    return isDue ? [[{ kind: "prepareFiles", unit: i, attempt, onto }, 0]] : [];
  }
  const result = countElection(run, i)?.outcome;
  if (result?.kind !== "open") return [];
  const ref = { unit: i, attempt, onto: phase.onto };
  return [
    ...result.tasks
      .filter((task) => !awaitsEarlySolution(run, task))
      .map((task): TimedAction => [{ kind: "sample", ...ref, task }, 0]),
    ...result.observing.map((observing): TimedAction => [
      { kind: "observe", ...ref, observing },
      0,
    ]),
  ];
}

const reverifyAt = (state: UnitState): Instant =>
  state.inconclusive ? state.inconclusive.at + inconclusivePauseMs * state.inconclusive.times : 0;

/** An amendment has no pull request of its own: the gate judges the final one afterwards. */
function amendmentActions(
  run: Run,
  unit: number,
  state: UnitState,
  phase: ElectedPhase,
  head: Sha,
): TimedAction[] {
  if (usesSandbox(run) && phase.verifiedOnto !== head) {
    return [[{ kind: "verify", unit, attempt: state.attempt, onto: head }, reverifyAt(state)]];
  }
  if (isFinalClosed(run)) return [];
  return [[{ kind: "pushFinal", head, merge: amendedMergeOf(run) ?? null, unit }, 0]];
}

function electedActions(
  run: Run,
  i: number,
  state: UnitState,
  phase: ElectedPhase,
  target: Sha,
): TimedAction[] {
  const { push } = phase;
  const { attempt } = state;
  const deferred = deferralOf(state);
  // The merge queue tests a pull request with what was merged before it.
  const stale = push !== null && push.onto !== target && !deferred?.queued;
  const rebuilding = stale && (nextToMerge(run) === i || phase.verifiedOnto === target);
  if (push === null || rebuilding) {
    if (push === null && !mayOpenPull(run, i)) return [];
    if (usesSandbox(run) && phase.verifiedOnto !== target) {
      return [[{ kind: "verify", unit: i, attempt, onto: target }, reverifyAt(state)]];
    }
    if (isUnitUnmeasured(run, i, target))
      return [[{ kind: "measure", unit: i, attempt, onto: target }, 0]];
    return [[{ kind: "push", unit: i, attempt, onto: target }, 0]];
  }
  // The work of a child run arrives pushed, without a report on the whole of it.
  const lacksReport = hasProvers(run.started) && phase.proof === null;
  if (!stale && (lacksReport || (usesSandbox(run) && hasUncheckedContract(run, i)))) {
    return [[{ kind: "verify", unit: i, attempt, onto: target }, reverifyAt(state)]];
  }
  if (state.pull === null || state.describedAttempt !== attempt || isMisdescribed(run, i)) {
    return [[{ kind: "open", unit: i, head: push.head }, 0]];
  }
  const list: TimedAction[] = [];
  if (!stale && isUnitUnmeasured(run, i, target)) {
    list.push([{ kind: "measure", unit: i, attempt, onto: target }, 0]);
  }
  const verdict = verdictOf(run, i);
  const conclusion = conclusionOf(verdict);
  if (conclusion !== "pending" && state.gatePosted !== `${push.head}:${conclusion}`) {
    list.push([{ kind: "postGate", unit: i, head: push.head, conclusion }, 0]);
  }
  if (verdict.kind === "open" && isSingle(run)) return list;
  if (verdict.kind === "open" && verdict.pass && !deferred && nextToMerge(run) === i) {
    // The gate's check comes first, because a rule may require it.
    return list.length > 0 ? list : [[{ kind: "merge", unit: i, pass: verdict.pass }, 0]];
  }
  const usual = phase.status ? nextPollAt(run, phase.status, push.at) : 0;
  const from = Math.min(usual, recheckAt(run, state));
  return [...list, [{ kind: "pollPull", unit: i, head: push.head }, from]];
}

/**
 * A blocked unit's gate fails. In a stopped run, a gate that has not passed is cancelled. One that
 * has passed waits again when a person asks for a change.
 */
export function haltedGateActions(run: Run, unit: number): TimedAction[] {
  const state = run.units[unit];
  if (!state || state.pull === null || state.branch === null) return [];
  const { branch: head, gatePosted, phase } = state;
  const shows = (conclusion: string): boolean => gatePosted === `${head}:${conclusion}`;
  if (
    run.phase.kind === "stopped" &&
    (shows("action_required") || shows("failure") || shows("pending"))
  ) {
    return [[{ kind: "postGate", unit, head, conclusion: "cancelled" }, 0]];
  }
  if (run.phase.kind === "units" && shows("success") && awaitsRound(run, state.pull)) {
    const isUndecided =
      phase.kind === "elected" && conclusionOf(verdictOf(run, unit)) === "pending";
    if (phase.kind === "voting" || isUndecided)
      return [[{ kind: "postGate", unit, head, conclusion: "pending" }, 0]];
  }
  const isDue = run.phase.kind === "units" && phase.kind === "blocked" && !shows("failure");
  return isDue ? [[{ kind: "postGate", unit, head, conclusion: "failure" }, 0]] : [];
}
