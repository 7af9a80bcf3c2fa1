// A run that halts delivers what has no pull request yet as a draft, on a branch of its own. No
// unit is ever on that branch, so the gate cannot pass it and Quorum cannot merge it.
import { heldPushOf } from "../held-pushes/run.ts";
import { awaitsCi } from "../ci/ci-passed-or-failed.ts";
import { digest, memoizeWeakly, type Sha } from "../kernel.ts";
import { offersFinishedParts } from "../pull-request/offer.ts";
import { finalNumberOf, isFinalProposed } from "../pull-request/state.ts";
import { actions, isDeliveryKey, keyOf, type Action, type TimedAction } from "./action.ts";
import { bestEarlyAnswer, bestEarlySolution, bestResultOf } from "./best-result.ts";
import { isStarved } from "./child-runs.ts";
import type { DeliveredPart, DeliveryEvent, EarlySolution, Event } from "./event.ts";
import { mayStateBeWrong } from "./failed-action-retries.ts";
import type { BestResult } from "./result-evidence.ts";
import { hasMergedWork, type Delivery, type Run } from "./state.ts";
import { countElection } from "./unit/count.ts";
import { unitActions } from "./unit/next.ts";
import { markStatusStale } from "./unit/plan.ts";
import { awaitsTurn, isAhead } from "../assembly-line/waiting.ts";
import type { UnitState } from "./unit/state.ts";
import { unitContext, usesSandbox } from "./unit/terms.ts";

/** What a draft is to hold. */
export interface Deliverable {
  /** Differs whenever the draft has to be written again. */
  readonly key: string;
  /** The number of merged units that no pull request brings to the base branch yet. */
  readonly merged: number;
  readonly results: readonly (BestResult & { readonly unit: number | null })[];
}

/** A pull request that a person has closed counts too: they have seen that work. */
const isProposed = ({ phase, pull, describedAttempt, manual }: UnitState): boolean =>
  phase.kind === "merged" || pull !== null || describedAttempt > 0 || manual !== undefined;

/** Pushed code reaches CI, so the operator's rule holds for a draft too. */
export const isTestedEnough = (run: Run, { evidence }: BestResult): boolean =>
  run.started.pushUnverified !== false ||
  (usesSandbox(run) && evidence !== "refused" && evidence !== "untried");

const mayBePushed = (run: Run, result: Deliverable["results"][number]): boolean =>
  isTestedEnough(run, result) && !heldPushOf(run, result, result.unit);

/** The best results of the units that have no pull request, or else of the whole issue. */
function unproposedResults(run: Run): Deliverable["results"] {
  if (awaitsTurn(run)) return [];
  const whole = hasUnitResult(run) ? null : bestEarlySolution(run);
  return whole ? [{ ...whole, unit: null }] : resultsOfUnits(run);
}

const hasUnitResult = (run: Run): boolean =>
  run.units.some(isProposed) || resultsOfUnits(run).length > 0;

/** Whether a person is shown what the run has so far, though some units may still work. */
const showsResults = (run: Run): boolean =>
  isHalted(run) || run.active.some((i) => run.units[i]?.phase.kind === "blocked");

/** The results that the operator's rule or a red flag keeps off every branch. */
export const heldBackResults = (run: Run): Deliverable["results"] =>
  showsResults(run) ? unproposedResults(run).filter((one) => !mayBePushed(run, one)) : [];

/** The early answer that is the best that a halted run has, if no branch gets it. */
export function undeliveredEarlyAnswer(run: Run): EarlySolution | null {
  const best = showsResults(run) && !hasUnitResult(run) ? bestEarlyAnswer(run) : undefined;
  if (!best) return null;
  const isOnNoBranch =
    !best.solution || heldBackResults(run).length > 0 || deliveryFailureOf(run) !== null;
  return isOnNoBranch ? best : null;
}

const resultsOfUnits = (run: Run): Deliverable["results"] =>
  run.active.flatMap((unit) => {
    const state = run.units[unit];
    if (!state || isProposed(state) || isAhead(run, unit)) return [];
    const best = bestResultOf(state, unitContext(run, unit), countElection(run, unit)?.count);
    return best ? [{ ...best, unit }] : [];
  });

/** Null where there is nothing to deliver. Amendments belong to the final pull request. */
export const deliverableOf = memoizeWeakly((run: Run): Deliverable | null => {
  if (isFinalProposed(run) || run.phase.kind === "done") return null;
  const results = unproposedResults(run).filter((one) => mayBePushed(run, one));
  const isUnproposed =
    !finalNumberOf(run) && run.started.config.merge.into === "line" && !offersFinishedParts(run);
  const merged = isUnproposed && hasMergedWork(run) ? run.merged : 0;
  if (results.length + merged === 0) return null;
  const made = results.map(({ unit, key, evidence }) => [unit, key, evidence]);
  return { key: digest(JSON.stringify([run.merged, made])).slice(0, 12), merged, results };
});

/** Whether the run has ended, or waits for a person with nothing else to do. */
function isHalted(run: Run): boolean {
  const { phase, active, units, started } = run;
  if (phase.kind === "blocked") return true;
  // Whoever closes the issue wants no pull request for it.
  if (phase.kind === "stopped") return phase.closing === undefined;
  // Any other failure was asked for, or means that the run may write nothing more.
  if (phase.kind === "failed") return run.baseTests.kind === "unusable" && !started.parent;
  const isHeld = (i: number) => units[i]?.phase.kind === "blocked" || isStarved(run, units[i]);
  return phase.kind === "units" && active.some(isHeld) && !active.some((i) => isAtWork(run, i));
}

function isAtWork(run: Run, i: number): boolean {
  const { phase, child } = run.units[i] ?? {};
  if (phase?.kind === "child" && child?.view?.standing === "working") return true;
  if (phase?.kind === "elected" && phase.push && (!phase.status || awaitsCi(phase.status)))
    return true;
  return unitActions(run, i).some(([{ kind }]) => actions[kind].access !== "poll");
}

/** Whether the draft's work has gone on in other pull requests, or a parent has given it up. */
function isReplaced(run: Run, { merged, parts }: Delivery): boolean {
  const { phase, units, started } = run;
  if (phase.kind === "done" || isFinalProposed(run)) return true;
  if (phase.kind === "failed" && started.parent) return true;
  const hasPull = ({ unit }: DeliveredPart): boolean =>
    units.some((state, i) => (unit ?? i) === i && isProposed(state));
  return merged === 0 && parts.every(hasPull);
}

/**
 * A pushed draft is opened even if the run has resumed, because a request whose answer was lost may
 * have opened it already.
 */
function dueDeliveryAction(run: Run): Action | null {
  const { delivery: draft, phase } = run;
  if (draft?.standing === "left") return null;
  if (mayStateBeWrong(run)) return null;
  if (phase.kind === "stopped" && phase.closing) return null;
  if (draft?.standing === "pushed") return { kind: "proposeResult" };
  const wanted = isHalted(run) ? deliverableOf(run) : null;
  const isOpen = draft?.standing === "open";
  if (wanted && !(isOpen && draft.key === wanted.key))
    return { kind: "pushResult", contents: wanted.key };
  return isOpen && isReplaced(run, draft) ? { kind: "withdrawResult" } : null;
}

export function deliveryActions(run: Run): TimedAction[] {
  const action = dueDeliveryAction(run);
  return action ? [[action, 0]] : [];
}

/** Whether the draft is on its way. People are told of the halt once it is there, or has failed. */
export function isDelivering(run: Run): boolean {
  const action = dueDeliveryAction(run);
  return action !== null && action.kind !== "withdrawResult" && !run.retries.has(keyOf(action));
}

/** Why the draft could not be delivered; null if nothing has failed. */
export function deliveryFailureOf(run: Run): string | null {
  const action = dueDeliveryAction(run);
  if (action === null || action.kind === "withdrawResult") return null;
  return run.retries.get(keyOf(action))?.because ?? null;
}

/** A failure leaves elections open. Later rules must not choose another draft from them. */
const isFinal = (run: Run): boolean =>
  run.phase.kind === "failed" && isHalted(run) && ![...run.retries.keys()].some(isDeliveryKey);

/** The open draft, unless the run has got further since it was written. */
export const currentDeliveryOf = (run: Run): Delivery | null =>
  run.delivery?.standing === "open" &&
  (isFinal(run) || run.delivery.key === deliverableOf(run)?.key)
    ? run.delivery
    : null;

/** The commit that a draft is built on. */
export const draftBaseOf = ({ branch, started }: Run): Sha => branch.head ?? started.base.head;

export const isDeliveryEvent = (event: Event): event is DeliveryEvent =>
  ["resultPushed", "resultProposed", "resultWithdrawn"].includes(event.kind);

export function applyDeliveryEvent(run: Run, event: DeliveryEvent): Run {
  const { delivery: draft } = run;
  if (event.kind === "resultPushed") {
    const pushed = { ...event.draft, pull: draft?.pull ?? null, standing: "pushed" } as const;
    return { ...run, delivery: pushed };
  }
  if (!draft) return run;
  const change =
    event.kind === "resultProposed"
      ? ({ pull: event.pull, standing: "open" } as const)
      : ({ standing: event.isLeft ? "left" : "closed" } as const);
  return markStatusStale({ ...run, delivery: { ...draft, ...change } });
}
