// The actions that are due for one unit until it is elected.
import { awaitsForwardMerge } from "../../assembly-line/merge-forward.ts";
import { childActions } from "../../../features/child-runs/run/parent.ts";
import { dueBeforeElection } from "../../../features/tables/due-actions.ts";
import type { Election } from "../../election/election.ts";
import type { Sha } from "../../kernel.ts";
import { mustDequeue } from "../../pull-request/deferred-merge.ts";
import { pollOfBlocked, pollWhenWoken, pullRequestActions } from "../../pull-request/next.ts";
import { type Action, type TimedAction } from "../action.ts";
import { awaitsEarlySolution } from "../early-solutions.ts";
import type { ElectionRef, ElectionResult } from "../event.ts";
import { isOver, type Run } from "../state.ts";
import { countBrief, countElection } from "./count.ts";
import { isAhead, isParked } from "../../assembly-line/waiting.ts";
import { electionPhaseOf, type UnitState } from "./state.ts";

export function unitActions(run: Run, i: number): TimedAction[] {
  const state = run.units[i];
  if (state?.pull && mustDequeue(run, i, state)) {
    return [[{ kind: "dequeue", unit: i, pull: state.pull }, 0]];
  }
  const result = resultOfUnit(run, i);
  if (result) return [[{ kind: "decide", ...result }, 0]];
  if (state && run.phase.kind === "stopped") return pollWhenWoken(i, state);
  // Child runs keep working while their parent is blocked.
  const isFollowed = state?.phase.kind === "child" && state.child?.run;
  if (isFollowed && run.phase.kind === "blocked") return childActions(run, i, state);
  if (!state || run.phase.kind !== "units") return [];
  const { phase } = state;
  if (phase.kind === "child") return childActions(run, i, state);
  if (isParked(run, i)) return [];
  if (phase.kind === "elected" && isAhead(run, i))
    return [[{ kind: "edit", unit: i, attempt: state.attempt, onto: null }, 0]];
  if (state.takeover && (phase.kind === "voting" || phase.kind === "elected")) {
    const { head: onto, lost } = run.branch;
    return onto && !lost ? [[{ kind: "takeOver", unit: i, attempt: state.attempt, onto }, 0]] : [];
  }
  if (phase.kind === "voting") return votingActions(run, i, state);
  if (phase.kind === "blocked") return pollOfBlocked(run, i, state);
  if (phase.kind === "briefing") {
    return briefActions(run, phase.election, { unit: i, attempt: state.attempt, onto: phase.onto });
  }
  return pullRequestActions(run, i);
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
  for (const actionsOf of dueBeforeElection) {
    const due = actionsOf(run, i);
    if (due) return due;
  }
  if (awaitsForwardMerge(run, i)) {
    const samples = phase.election.samples.length;
    return [[{ kind: "mergeForward", unit: i, attempt, samples }, 0]];
  }
  const result = countElection(run, i)?.outcome;
  if (result?.kind !== "open") return [];
  const ref = { unit: i, attempt, onto: phase.onto };
  const tasks = result.tasks.filter((task) => !awaitsEarlySolution(run, task));
  const actions = [
    ...tasks.map((task): Action => ({ kind: "sample", ...ref, task })),
    ...result.observing.map((observing): Action => ({ kind: "observe", ...ref, observing })),
  ];
  return actions.map((action) => [action, 0]);
}
