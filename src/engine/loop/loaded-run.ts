// A run that this process has loaded: its state, which of its actions are due, and how those in
// progress are aborted.
import type { Instant } from "../../core/kernel.ts";
import { pollWhenWoken, postsGate } from "../../core/pull-request/next.ts";
import type { Step } from "../../core/report/activity.ts";
import { isLongWait } from "../../core/prompts/call-waits.ts";
import { headlineOf } from "../../core/report/headline.ts";
import { actions, keyOf, laneOf, type Action, type DueAction } from "../../core/run/action.ts";
import { childOrders } from "../../core/run/child-runs.ts";
import type { Event } from "../../core/run/event.ts";
import { accessKey, retryAt } from "../../core/run/failed-action-retries.ts";
import type { RunId } from "../../core/run/names.ts";
import {
  allDueActions,
  blockedUnits,
  dueActionOf,
  dueActionsIn,
  type RunPlace,
} from "../../core/run/next.ts";
import { hasUnshownProgress } from "../../core/run/poll-and-status-intervals.ts";
import { isRoutine } from "../../core/run/snapshot.ts";
import type { SpendSum } from "../../core/run/spend.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import { childRunId } from "../../features/child-runs/run/parent.ts";
import { addSums, Headroom } from "../budget/reasoning-headroom.ts";
import type { Version } from "../ports.ts";
import type { Conversations } from "./conversations.ts";

export class LoadedRun {
  run: Run;
  version: Version;
  /** As in `FoldedRun`, until the format is raised. */
  raising: readonly Event[] | undefined;
  /** Present if the state lacks events of the journal, because `evolve` threw this at them. */
  lacks: { readonly error: unknown } | undefined;
  /** A bug after which not even the status comment can be written. No action starts any more. */
  stuckFor: string | undefined;
  /** Lanes of the actions in progress. */
  readonly inFlight = new Set<string>();
  /** The same actions, each with the step that its agent has reported last, as it was said. */
  readonly steps = new Map<Action, Step>();
  /** Aborts the model calls and sandbox jobs of the actions in progress. */
  work = new AbortController();
  readonly conversations: Conversations;
  /** The models whose output limit was raised, by index. */
  readonly raisedLimits = new Set<number>();
  /** What samples may take that are in flight or not yet folded. */
  promised: SpendSum = { microUsd: 0, tokens: 0 };
  /** The same for each unit that has samples in progress. */
  readonly promisedOf = new Map<number, SpendSum>();
  readonly headroom = new Headroom();
  /** Resolves once `resumed` and all reservations are durable; null until a call asks for it. */
  covered: Promise<void> | null = null;
  /** Facts that were noted and are not yet appended. */
  noted: Event[] = [];
  draining = false;
  /** Places whose actions must be asked for again. */
  readonly dirty = new Set<RunPlace>();
  allDirty = true;
  /** All polls are due now, and so are the actions that GitHub refused. */
  woken = false;
  /** The lanes that were busy then. A refusal that was already on its way is out of date. */
  readonly wokenLanes = new Set<string>();
  /** By key: when a poll was asked for. One that is running then is repeated. */
  readonly pollAt = new Map<string, Instant>();
  /** Heads and names of the checks that have passed, according to webhooks. */
  readonly passed = new Set<string>();
  /** When this process took it over. That is ahead of the state while `resumed` is only noted. */
  resumedAt: Instant;
  cancelTimer = (): void => {};
  timerAt = Infinity;

  constructor(run: Run, version: Version, conversations: Conversations) {
    this.run = run;
    this.version = version;
    this.resumedAt = run.resumedAt ?? -Infinity;
    this.conversations = conversations;
  }
}

/** Adds to what samples may take, of the run and of the unit that they are for. */
export function addPromised(loaded: LoadedRun, unit: number | null, more: SpendSum): void {
  loaded.promised = addSums(loaded.promised, more);
  if (unit === null) return;
  const sum = addSums(loaded.promisedOf.get(unit) ?? { microUsd: 0, tokens: 0 }, more);
  if (sum.microUsd === 0 && sum.tokens === 0) loaded.promisedOf.delete(unit);
  else loaded.promisedOf.set(unit, sum);
}

/** Makes all polls and all refused actions due at the next `takeDueActions`. */
export function markWoken(loaded: LoadedRun): void {
  loaded.woken = true;
  loaded.allDirty = true;
}

/**
 * A unit that only awaits its gate or its merge has no poll, although a restart or an outage can
 * hold those writes up for long.
 * @returns the poll that a webhook can ask for then.
 */
function pollBeforeMerge(
  { run, inFlight }: LoadedRun,
  place: RunPlace,
  due: readonly DueAction[],
): DueAction | undefined {
  const state = place !== "run" && run.units[place];
  const has = (kind: Action["kind"]) => due.some(({ action }) => action.kind === kind);
  const isWaiting = has("postGate") || (has("merge") && !inFlight.has("merge"));
  if (!state || !isWaiting || has("pollPull") || run.phase.kind !== "units") return undefined;
  return pollWhenWoken(place, state).map((one) => dueActionOf(run, one))[0];
}

/**
 * The polls that a webhook can ask for.
 * @param mayObject its news may speak against a merge.
 */
export function pollsIn(loaded: LoadedRun, place: RunPlace, mayObject = true) {
  const due = dueActionsIn(loaded.run, place);
  const poll = mayObject && pollBeforeMerge(loaded, place, due);
  return poll ? [poll] : due.filter(({ action }) => actions[action.kind].access === "poll");
}

/** The actions of a place. Such a poll comes before the merge, once it is asked for. */
function actionsIn(loaded: LoadedRun, place: RunPlace): readonly DueAction[] {
  const { run, pollAt, inFlight } = loaded;
  const due = dueActionsIn(run, place);
  const poll = pollBeforeMerge(loaded, place, due);
  if (!poll || !(pollAt.has(poll.key) || inFlight.has(poll.key))) return due;
  return [poll, ...due.filter(({ action }) => action.kind !== "merge")];
}

const allActionsOf = (loaded: LoadedRun): readonly DueAction[] =>
  ["run" as const, ...loaded.run.active].flatMap((place) => actionsIn(loaded, place));

/**
 * The actions that are due and not running, and when the next one will be. A requested poll is due
 * when it was asked for, but not before its retry. It uses up `woken`, `allDirty` and `dirty`.
 */
export function takeDueActions(loaded: LoadedRun, now: Instant) {
  const { run, woken } = loaded;
  const places: Iterable<RunPlace> = loaded.allDirty
    ? ["run" as const, ...run.active]
    : loaded.dirty;
  const ready: DueAction[] = [];
  let soonest = Infinity;
  for (const place of places) {
    for (const one of actionsIn(loaded, place)) {
      const { action, key, due } = one;
      const pollsNow =
        woken && actions[action.kind].access === "poll" && action.kind !== "pollChild";
      if (pollsNow) loaded.pollAt.set(key, now);
      const lane = laneOf(action, key);
      if (woken) loaded.wokenLanes.add(lane);
      if (loaded.inFlight.has(lane)) continue;
      const asked = askedAt(loaded, one);
      // An action without a due time starts only when the run is woken or retried.
      const called = loaded.wokenLanes.delete(lane) && due === Infinity;
      const at = called ? now : Math.min(asked, due);
      if (at <= now) ready.push(one);
      else soonest = Math.min(soonest, at);
    }
  }
  loaded.woken = false;
  loaded.allDirty = false;
  loaded.dirty.clear();
  return { ready, soonest };
}

export type FindLoaded = (id: RunId) => LoadedRun | undefined;

function askedAt({ run, pollAt }: LoadedRun, { key }: DueAction): Instant {
  const retry = run.retries.get(key);
  const at = pollAt.get(key) ?? Infinity;
  return retry ? Math.max(at, retryAt(retry, run.started.pace.quietMs)) : at;
}

/** Whether a poll is asked for, running or unrecorded. One that is refused for good is not. */
export function wantsPoll(loaded: LoadedRun): boolean {
  const { run, noted, woken, steps, pollAt } = loaded;
  if (loaded.stuckFor !== undefined) return false;
  const isWanted = ({ key }: DueAction) => pollAt.has(key) && !run.retries.get(key)?.lasting;
  const isPolling = [...steps.keys()].some(({ kind }) => actions[kind].access === "poll");
  return woken || isPolling || noted.length > 0 || allActionsOf(loaded).some(isWanted);
}

/** When the run has something to do that is not routine; Infinity for never. */
export function workAt(loaded: LoadedRun, now: Instant): Instant {
  const { run, inFlight, noted, pollAt, stuckFor } = loaded;
  if (inFlight.size > 0 || noted.length > 0) return now;
  if (stuckFor !== undefined) return Infinity;
  const times = allDueActions(run).map((one) => {
    if (!isRoutine(run, one, now)) return Math.min(one.due, askedAt(loaded, one));
    return run.retries.has(one.key) ? Infinity : (pollAt.get(one.key) ?? Infinity);
  });
  return Math.min(...times);
}

/**
 * Notes where an event may have made actions due, and releases the promised money that it spent.
 */
export function markDirty(loaded: LoadedRun, event: Event, before: Run): void {
  // A failed poll is still wanted.
  if (event.kind === "actionFailed" && isPoll(loaded, event.key)) loaded.pollAt.set(event.key, 0);
  if (hasUnshownProgress(loaded.run) && !hasUnshownProgress(before)) loaded.dirty.add("run");
  if (event.kind === "called") {
    const tokens = event.inputTokens + event.outputTokens;
    addPromised(loaded, event.unit, { microUsd: -event.microUsd, tokens: -tokens });
  } else if (event.kind === "answered" && loaded.run.status.revision === before.status.revision) {
    loaded.dirty.add(event.unit ?? "run");
  } else if (event.kind !== "testRunStarted") loaded.allDirty = true;
}

const isPoll = (loaded: LoadedRun, key: string): boolean =>
  ["run" as const, ...loaded.run.active].some((place) =>
    pollsIn(loaded, place).some((one) => one.key === key),
  );

/** After one of these, an issue of a backlog may have ended, or have a patch to build on. */
const backlogNews: readonly Event["kind"][] = [
  "gatePosted",
  "pullsClosed",
  "stopped",
  "answered",
  "mergedForward",
  "decided",
  "verified",
];

/** Whether a parent should see the change in its child now, and not only at its next poll. */
export function concernsParent(event: Event, before: Run, after: Run): boolean {
  if (event.kind === "actionFailed" && (event.budget || isLongWait(event))) return true;
  if (event.kind === "childSeen" && event.view.shortfall) return true;
  if (before.phase.kind !== after.phase.kind || before.merged !== after.merged) return true;
  const takesTurns = after.started.parent?.isBacklog;
  if (takesTurns && backlogNews.includes(event.kind)) return true;
  if (before.status.revision === after.status.revision) return false;
  if (takesTurns && headlineOf(before).state !== headlineOf(after).state) return true;
  const blocked = (run: Run) => blockedUnits(run).length;
  return event.kind === "childSeen" || blocked(before) !== blocked(after);
}

/**
 * A run's previous owner may have left writes under way. The event `resumed` therefore holds new
 * writes for a quiet time, and has the gates that are due posted again.
 * @param isAdopted no write is under way, but a gate may have been posted and not recorded.
 */
export function noteHandover(loaded: LoadedRun, at: Instant, isAdopted: boolean): void {
  if (isAdopted && !allDueActions(loaded.run).some(postsGate)) return;
  loaded.resumedAt = at;
  loaded.noted.push({ kind: "resumed", at });
}

/** A child may have changed while its parent was not loaded. */
export function requestChildPolls({ run, pollAt }: LoadedRun): void {
  for (const { action, key } of allDueActions(run))
    if (action.kind === "pollChild") pollAt.set(key, 0);
}

/** Makes the poll of this one child due. */
export function requestChildPoll(parent: LoadedRun, { started }: Run): void {
  const { active, units } = parent.run;
  const unit = active.find((i) => units[i]?.child?.issue === started.issue.number);
  if (unit === undefined) return;
  parent.pollAt.set(keyOf({ kind: "pollChild", unit, attempt: units[unit]?.attempt ?? 1 }), 0);
  parent.dirty.add(unit);
}

/**
 * Ends an action whose result nobody waits for. Its cost is recorded, but no failure, and it starts
 * again when it is due.
 */
export class Aborted extends Error {}

/** Aborts the run's queued and running model calls and sandbox jobs, but none that start later. */
export function abortWork(loaded: LoadedRun): void {
  loaded.work.abort(new Aborted());
  loaded.work = new AbortController();
}

/** Where the run is stopped, over or without access, aborts its work and its descendants'. */
export function abortIfStopped(loaded: LoadedRun, runs: ReadonlyMap<RunId, LoadedRun>): void {
  const { run } = loaded;
  if (run.phase.kind !== "stopped" && !isOver(run) && !run.retries.has(accessKey)) return;
  abortWork(loaded);
  for (const other of runs.values()) if (awaitsStop(other.run, runs)) abortWork(other);
}

/**
 * Whether an ancestor's stop has yet to reach this run. That takes a flush for each level, during
 * which its queued calls would take the places that the ancestor's calls have left.
 */
export function awaitsStop({ started }: Run, runs: ReadonlyMap<RunId, LoadedRun>): boolean {
  const parent = started.parent && runs.get(started.parent.run)?.run;
  if (!parent) return false;
  const stops = (action: Action): boolean =>
    action.kind === "tellChild" &&
    action.order !== "retried" &&
    childRunId(parent, action.unit, action.attempt) === started.run;
  if (childOrders(parent).some(([action]) => stops(action))) return true;
  return !started.parent?.isBacklog && awaitsStop(parent, runs);
}

/** Whether `formatRaised` has to be recorded before the run may do anything. */
export const mustRaiseFormat = ({ raising, run }: LoadedRun): boolean =>
  raising !== undefined && !isOver(run);
