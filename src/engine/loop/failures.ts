// What becomes of an error in an action. An outside error is retried. A bug gets a second try, in
// which a step that the run can do without is left out. Any other step then halts the run.
import type { Instant } from "../../core/kernel.ts";
import { actions, keyOf, type Action } from "../../core/run/action.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import { journalKey } from "../../core/run/failed-action-retries.ts";
import type { Run } from "../../core/run/state.ts";
import { causeOf, type Log } from "../log.ts";
import { OutsideError } from "../ports.ts";
import { Aborted } from "./loaded-run.ts";

const hasMetBug = (run: Run, action: Action): boolean =>
  run.retries.get(keyOf(action))?.isBug === true;

export const bugText = (step: string, error: unknown): string =>
  `${step} met a bug in Quorum: ${causeOf(error).replace(/^A bug in Quorum: /u, "")}`;

/**
 * For `catch`, around work that the run can do without. A first bug is thrown again, so that it is
 * logged, counted and recorded, and the second becomes a value.
 */
export const ifBugRecurs =
  <T>(run: Run, action: Action, leaveOut: (because: string) => T, step?: string) =>
  (error: unknown): T => {
    const isBug = !(error instanceof OutsideError || error instanceof Aborted);
    if (!isBug || !hasMetBug(run, action)) throw error;
    return leaveOut(bugText(step ?? actions[action.kind].name, error));
  };

/**
 * Logs an error and turns it into an event.
 * @param action null for a bug in applying an event, or in finding the actions that are due.
 */
export function failureEvent(
  run: Run,
  action: Action | null,
  error: unknown,
  at: Instant,
  log: Log,
): EventOf<"actionFailed"> {
  const [id, key] = [run.started.run, action ? keyOf(action) : journalKey];
  if (action && error instanceof OutsideError) {
    log.warn({ run: id, key, because: error.message, outcome: error.outcome }, "an action failed");
    return outsideFailure(key, error, at);
  }
  const stack = error instanceof Error ? error.stack : "";
  log.error({ run: id, key, because: causeOf(error), stack }, "a bug");
  if (!action) return haltingFailure(bugText("Reading the run's journal", error), at);
  const [{ name, access }, lasting] = [actions[action.kind], hasMetBug(run, action)];
  const readsReviews = action.kind === "pollPull" || action.kind === "pollFinal";
  return {
    kind: "actionFailed",
    at,
    key,
    because: bugText(name, error),
    // The bug may have come after the request.
    outcome: access === "write" ? "unknown" : "none",
    retryAfterMs: null,
    lasting,
    isBug: true,
    ...(lasting && readsReviews && { holdsGates: true }),
  };
}

/** After a bug outside any action, the run may lack a request. It only says so until a retry. */
export const haltingFailure = (because: string, at: Instant): EventOf<"actionFailed"> => ({
  kind: "actionFailed",
  at,
  key: journalKey,
  because,
  outcome: "none",
  retryAfterMs: null,
  lasting: true,
  isBug: true,
  holdsGates: true,
});

function outsideFailure(key: string, error: OutsideError, at: Instant): EventOf<"actionFailed"> {
  const { message: because, outcome, retryAfterMs, lasting, model, unit, budget } = error;
  const event = { kind: "actionFailed", at, key, because, outcome, retryAfterMs, lasting } as const;
  return {
    ...event,
    ...(model === null ? {} : { model }),
    ...(unit === null ? {} : { unit }),
    ...(budget === null ? {} : { budget }),
    ...(error.followsProgress && { followsProgress: true }),
  };
}

/** All events are in the journal, so a bug in one is thrown only after the others are applied. */
export function applyAll(events: readonly Event[], apply: (event: Event) => void): void {
  const errors: unknown[] = [];
  for (const event of events) {
    try {
      apply(event);
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}
