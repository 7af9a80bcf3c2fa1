// The actions that are due, computed from the run's state alone.
import { beginningsOn } from "../assembly-line/begin.ts";
import { isRunParked } from "../assembly-line/waiting.ts";
import { dueInRun, givenBriefs } from "../../features/tables/due-actions.ts";
import type { Brief } from "../brief/brief.ts";
import { baseTrialOf } from "./base-tests.ts";
import { checkActions } from "../../features/check/run.ts";
import { hasUnreadMessage } from "../messages/run/state.ts";
import { mustLoadSpec, readingActions } from "../../features/specification/run.ts";
import {
  haltedGateActions,
  mayBeMerged,
  postsGate,
  pullRequestActions,
} from "../pull-request/next.ts";
import { keyOf, type DueAction, type TimedAction } from "./action.ts";
import { leftoverActions } from "./cleanup.ts";
import { deliveryActions, isDelivering } from "./delivery.ts";
import { earlySolutionActions } from "./early-solutions.ts";
import { heldUntil, mayStateBeWrong, whyGatesAreHeld } from "./failed-action-retries.ts";
import { statusDueAt, statusRefreshAt } from "./poll-and-status-intervals.ts";
import type { Run } from "./state.ts";
import { countBrief } from "./unit/count.ts";
import { briefActions, unitActions } from "./unit/next.ts";

/** A part of the run whose actions can be asked for alone: the run itself, or one unit. */
export type RunPlace = "run" | number;

/** All actions of all places, each with its time. */
export function allDueActions(run: Run): readonly DueAction[] {
  return [...dueActionsIn(run, "run"), ...run.active.flatMap((i) => dueActionsIn(run, i))];
}

/** The actions of one place. */
export function dueActionsIn(run: Run, place: RunPlace): readonly DueAction[] {
  if (mayStateBeWrong(run)) return place === "run" ? onlyStatus(run) : [];
  const timed =
    place === "run"
      ? runActions(run)
      : [...unitActions(run, place), ...haltedGateActions(run, place), ...beginningsOn(run, place)];
  const due = timed.map((one) => dueActionOf(run, one));
  return whyGatesAreHeld(run) === undefined ? due : due.filter((one) => !postsGate(one));
}

export function dueActionOf(run: Run, [action, from]: TimedAction): DueAction {
  const key = keyOf(action);
  return { action, key, due: Math.max(from, heldUntil(run, action, key)) };
}

/** A state that may be wrong decides nothing, but people must learn of it. */
function onlyStatus(run: Run): readonly DueAction[] {
  const isShown =
    run.status.published?.revision === run.status.revision || run.started.repository === null;
  return isShown ? [] : [dueActionOf(run, [{ kind: "publish", revision: run.status.revision }, 0])];
}

const mayPublish = (run: Run): boolean => !mayBeMerged(run) && !isDelivering(run);

/** The edit of the status comment that is due if work goes on so long without an event. */
export function statusRefreshOf(run: Run): DueAction | null {
  const from = statusRefreshAt(run);
  if (from === null || !mayPublish(run)) return null;
  return dueActionOf(run, [{ kind: "publish", revision: run.status.revision }, from]);
}

function runActions(run: Run): TimedAction[] {
  if (run.started.check) return checkActions(run);
  const list: TimedAction[] = [];
  const { phase, started } = run;
  const live = phase.kind === "units" || phase.kind === "closing";
  const opens = live && (run.branch.head === null || run.branch.lost);
  const untried = run.baseTests.kind === "due" && run.branch.head === null;
  const unloaded = mustLoadSpec(run);
  if (unloaded) list.push([{ kind: "loadSpec" }, 0]);
  else if (untried && (["briefing", "approval"].includes(phase.kind) || opens))
    list.push([{ kind: "testBase" }, 0]);
  const isParked = isRunParked(run);
  const mayAsk = !unloaded && !isParked && (!untried || baseTrialOf(run) !== undefined);
  if (phase.kind === "briefing") list.push(...briefingActions(run, mayAsk));
  if (started.repository === null) return list;
  if (mayAsk) list.push(...earlySolutionActions(run));
  for (const actionsOf of dueInRun) list.push(...actionsOf(run));
  // Units begin with the branch, and must know what was written beside the approval.
  if (opens && !untried && !isParked && !hasUnreadMessage(run))
    list.push([{ kind: "openBranch", at: run.branch.head ?? started.base.head }, 0]);
  list.push(...pullRequestActions(run, "final"), ...deliveryActions(run), ...leftoverActions(run));
  const dueAt = statusDueAt(run);
  if (dueAt !== null && mayPublish(run))
    list.push([{ kind: "publish", revision: run.status.revision }, dueAt]);
  return list;
}

function briefingActions(run: Run, mayAsk: boolean): TimedAction[] {
  const { attempt, election } = run.briefing;
  const ref = { unit: null, attempt };
  const given = givenBriefs.reduce<Brief | null>((found, of) => found ?? of(run), null);
  if (given && run.baseTests.kind === "due") return [];
  const elected = given && ({ kind: "elected", brief: given, round: 0, index: 0 } as const);
  const outcome = elected ?? countBrief(run, election);
  if (outcome.kind !== "open") return [[{ kind: "decide", ...ref, of: "brief", outcome }, 0]];
  if (!mayAsk) return [];
  const reading = readingActions(run);
  if (reading.length > 0) return reading;
  return briefActions(run, election, { ...ref, onto: run.branch.head ?? run.started.base.head });
}

/** The units that wait for a person, in the order of the plan. */
export function blockedUnits(
  run: Run,
): readonly { readonly unit: number; readonly cause: string }[] {
  return run.units.flatMap((state, unit) =>
    state.phase.kind === "blocked" ? [{ unit, cause: state.phase.cause }] : [],
  );
}
