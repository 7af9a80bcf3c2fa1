// Retries of failed actions. A success resets the count, so only consecutive failures block a run.
import type { Instant } from "../kernel.ts";
import {
  actions,
  isActionOfUnit,
  isDeliveryKey,
  keyOf,
  observeKey,
  sampleKey,
  type Action,
} from "./action.ts";
import { isLongWait, type Hold } from "../prompts/call-waits.ts";
import { blockRun } from "./block.ts";
import type { CoreEvent, Event, EventOf } from "./event.ts";
import { modelCountOf } from "./sample-origin.ts";
import { isOver, liveChildren, withModels, type Retry, type Run } from "./state.ts";
import type { Settles } from "./transition.ts";
import { haltUnit } from "./unit/attempts.ts";
import { markStatusStale, withUnitAndStatus } from "./unit/plan.ts";

export const retriesMax = 10;

/** The key under which the loss of access to the repository is recorded as a failure. */
export const accessKey = "access";

/** The key under which a bug outside any action is recorded. The state may then be wrong. */
export const journalKey = "its journal";

/** Whether such a bug is on record, so that the state may lack an event that the journal has. */
export const mayStateBeWrong = (run: Run): boolean => run.retries.has(journalKey);

/** The bug for which no gate may pass; undefined if there is none. */
export const whyGatesAreHeld = ({ retries }: Run): string | undefined =>
  retries.size === 0 ? undefined : retries.values().find((one) => one.holdsGates)?.because;

/** The run after an action failed; it waits for a person after ten in a row, or at once. */
export function recordActionFailure(run: Run, event: EventOf<"actionFailed">): Run {
  const known = run.retries.get(event.key);
  const times = event.followsProgress ? 1 : (known?.times ?? 0) + 1;
  const model = (known?.model ?? 0) + (event.model === undefined ? 0 : 1);
  const retries = new Map(run.retries);
  const { at: when, because, outcome, retryAfterMs, budget, isBug, holdsGates } = event;
  const modelsDown = event.lasting ? modelsDownAfter(run, event.model) : null;
  // Where another model answers in its place, the question is asked again at once.
  const lasting =
    event.lasting &&
    event.unit === undefined &&
    modelsDown === null &&
    !mustRetryAnyway(run, times);
  const failure = { times, model, at: when, because, outcome, retryAfterMs, lasting };
  const retry = { ...failure, ...(isBug && { isBug }), ...(holdsGates && { holdsGates }) };
  // A draft that cannot be delivered must not hide why the run halted, or halt one that resumed.
  // So nobody is asked for a retry, and one stray refusal must not be final.
  if (isDeliveryKey(event.key)) {
    retries.set(event.key, { ...retry, lasting: isBug ? lasting : times >= retriesMax });
    return markStatusStale({ ...run, retries });
  }
  retries.set(event.key, { ...retry, ...(budget && { budget }) });
  const unknownMerge = event.key.startsWith("merge/") && outcome === "unknown";
  const mergesHeldUntil = unknownMerge ? when + run.started.pace.quietMs : run.mergesHeldUntil;
  const after = { ...run, retries, mergesHeldUntil };
  if (event.lasting && event.unit !== undefined) {
    return withUnitAndStatus(after, event.unit, (s) => haltUnit(s, because, budget));
  }
  if (modelsDown !== null) return markStatusStale(withModels(after, { down: modelsDown }));
  // A request that was under way when access was lost is refused too, in words that hide the cause.
  const isExplained = run.phase.kind === "blocked" && run.retries.has(accessKey);
  if (lasting && isExplained && event.key !== accessKey) return after;
  if (lasting) return isBug ? blockForBug(after, because) : blockRun(after, because, budget);
  // A pull request may wait for weeks, and outlasts an outage without a person.
  if (event.key === "pollFinal") return after;
  // A check has no other progress to show, and may have to wait for tomorrow's budget.
  if (event.key === "checkPull" && times === 1) return markStatusStale(after);
  if (isLongWait(event) && run.models.waits && times === 1) return markStatusStale(after);
  if (times < retriesMax) return times === 1 ? after : markStatusStale(after);
  return blockRun(after, `gave up after ${times} tries: ${because}`, budget);
}

function blockForBug(before: Run, cause: string): Run {
  const run = blockRun(before, cause);
  return run.phase.kind === "blocked" ? { ...run, phase: { ...run.phase, isBug: true } } : run;
}

/** An answer or a late result may lift a block, but such a run must go on asking for its retry. */
export function keepBlockedForBug(run: Run): Run {
  const bug = whyGatesAreHeld(run);
  return bug === undefined || run.phase.kind === "blocked" ? run : blockForBug(run, bug);
}

/** Whether a failure is a model's, after which no model would be asked again for this action. */
export function leavesNoModel(
  run: Run,
  key: string,
  { model, lasting }: { readonly model: number | null; readonly lasting: boolean },
): boolean {
  if (model === null) return false;
  if (lasting) return modelsDownAfter(run, model) === null;
  return (run.retries.get(key)?.times ?? 0) + 1 >= retriesMax;
}

/**
 * Nobody can send `/quorum retry` to a check that has ended, so it retries even lasting failures a
 * few times. Otherwise one stray refusal by GitHub would lose its result.
 */
const mustRetryAnyway = (run: Run, times: number): boolean =>
  run.started.check !== undefined && isOver(run) && times <= 5;

/** The models that are out from now on; null when none would be left, or it is no model's fault. */
function modelsDownAfter(
  { models: { down }, started }: Run,
  model: number | undefined,
): readonly number[] | null {
  if (model === undefined) return null;
  const out = down.includes(model) ? down : [...down, model];
  return out.length < modelCountOf(started) ? out : null;
}

/** Forgets the failures of the actions that this event completes or makes obsolete. */
export function clearSettledRetries(run: Run, event: Event, isSettled: Settles<Event>): Run {
  if (run.retries.size === 0 || !isSettled) return run;
  const retries = new Map([...run.retries].filter(([key]) => !isSettled(key, event)));
  return retries.size === run.retries.size ? run : { ...run, retries };
}

export const settledBy = ({ kind }: CoreEvent) => settles[kind] as Settles<Event>;

/** The compiler asks for the row of a new event, which would otherwise leave a failure standing. */
const settles: { readonly [K in CoreEvent["kind"]]: Settles<EventOf<K>> } = {
  answered: (key, event) => key === sampleKey(event, event.sample),
  earlySolutionWritten: (key, { attempt, n }) =>
    key === sampleKey({ unit: null, attempt }, { role: "code", round: 0, n }),
  observed: (key, event) => key === observeKey(event, event.observation.of),
  verified: (key, event) => key === keyOf({ ...event, kind: "verify" }),
  begunAhead: null,
  mergedForward: (key, event) => key === keyOf({ ...event, kind: "mergeForward" }),
  turnCame: null,
  baseTrialStarted: null,
  baseTested: (key) => key === "testBase",
  commitsOrdered: (key, event) => key.startsWith(`edit/${event.unit}/`),
  described: (key, event) => key.startsWith(`describe/${event.unit ?? "final"}/`),
  pushed: (key, { unit }) => key.startsWith(`push/${unit}/`) || key.startsWith(`edit/${unit}/`),
  opened: (key, event) => key === `open/${event.unit}`,
  pullPolled: (key, event) => key.startsWith(`pollPull/${event.unit}/`),
  gatePosted: (key, event) => key.startsWith(`postGate/${event.unit}/`),
  merged: isActionOfUnit,
  displaced: isActionOfUnit,
  mergeDeferred: (key, event) => key.startsWith(`merge/${event.unit}/`),
  mergeResumed: (key, event) =>
    key === `dequeue/${event.unit}` || key.startsWith(`merge/${event.unit}/`),
  remarksRead: (key, event) =>
    key === keyOf({ ...event, kind: "acknowledgeRemarks" }) ||
    key === keyOf({ ...event, kind: "readRemarks" }),
  remarksAcknowledged: (key) => key.startsWith("acknowledgeRemarks/"),
  remarkAnswered: (key, event) =>
    key.startsWith("acknowledgeRemarks/") || key === keyOf({ ...event, kind: "answerRemark" }),
  messageRead: (key, event) => key === keyOf({ ...event, kind: "readMessage" }),
  messageAnswered: (key, event) => key === keyOf({ ...event, kind: "answerMessage" }),
  branchOpened: (key) => key === "openBranch",
  branchPolled: null,
  branchMoved: (key) => key.startsWith("merge/"),
  finalOpened: (key) => key.startsWith("openFinal/"),
  finalPolled: (key) => key === "pollFinal",
  finalVerified: (key) => key.startsWith("verifyFinal/"),
  pullsClosed: (key) => key === "closePulls",
  branchesDeleted: (key) => key === "deleteBranches",
  resultPushed: isDeliveryKey,
  resultProposed: isDeliveryKey,
  resultWithdrawn: isDeliveryKey,
  finalPushed: (key) => key === "pushFinal",
  updateRefused: (key) => key === "pushFinal",
  finalGatePosted: (key) => key === "gateFinal",
  finalReopened: (key) => key === "reopenFinal",
  published: (key) => key === "publish",
  resumed: null,
  modelsReplaced: null,
  reserved: null,
  called: null,
  callWaited: null,
  testRunStarted: null,
  timeLimitMet: null,
  chosen: null,
  decided: null,
  restored: (key, event) => event.settles !== undefined && key.startsWith(event.settles),
  formatRaised: null,
  approved: null,
  rejected: null,
  planEdited: null,
  contractEdited: null,
  issueEdited: null,
  stopped: null,
  retried: null,
  budgetRaised: null,
  commandRefused: null,
  baseRenamed: null,
  reviewsSeen: null,
  requestsEnded: null,
  fixRequested: null,
  messageHeard: null,
  actionFailed: null,
  failed: null,
  started: null,
};

const retryFirstMs = 1000;
const retryMaxMs = 300_000;
/** No webhook tells of the upgrade that fixes a bug. */
const retryAfterBugMs = 15 * 60_000;

/** The instant before which an action must wait, because of a failure or a restart. */
export function heldUntil(run: Run, action: Action, key: string): Instant {
  const { quietMs } = run.started.pace;
  const writes = actions[action.kind].access === "write";
  const restarted = run.resumedAt !== null && writes ? run.resumedAt + quietMs : 0;
  const held = action.kind === "merge" ? Math.max(restarted, run.mergesHeldUntil) : restarted;
  const retry = run.retries.size > 0 ? run.retries.get(key) : undefined;
  return retry ? Math.max(held, retryAt(retry, quietMs)) : held;
}

/**
 * When a failed action is tried again. The wait doubles from 1 s to 5 min, and is at least what the
 * server asked for, and the quiet time if the outcome is unknown. Infinity for a lasting outside
 * failure, which waits until the run is woken.
 */
export function retryAt(retry: Retry, quietMs: number): Instant {
  if (retry.lasting) return retry.isBug ? retry.at + retryAfterBugMs : Infinity;
  const backoff = Math.min(retryMaxMs, retryFirstMs * 2 ** (retry.times - 1));
  const quiet = retry.outcome === "unknown" ? quietMs : 0;
  return retry.at + Math.max(backoff, quiet, retry.retryAfterMs ?? 0);
}

/** The longest wait that the run or a child run is in; undefined for none. */
export const holdOf = (run: Run): Hold | undefined =>
  [
    ...[...run.retries.values()]
      .filter(isLongWait)
      .map(({ because, at, retryAfterMs }) => ({ because, until: at + (retryAfterMs ?? 0) })),
    ...liveChildren(run).flatMap(([, { view }]) => view?.hold ?? []),
  ]
    .filter(({ until }) => until > run.at)
    .toSorted((a, b) => b.until - a.until)[0];
