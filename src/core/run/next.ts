// The actions that are due, computed from the run's state alone.
import { applicationActions } from "../../features/application/run.ts";
import { briefOfBacklog } from "../../features/backlog/run/parts.ts";
import { childOrders } from "./child-runs.ts";
import { briefToRepair } from "./repair.ts";
import { checkActions } from "../../features/check/run.ts";
import { childClosings } from "../../features/child-runs/run/parent.ts";
import { specOf } from "../../features/specification/state.ts";
import { briefToFollowUp } from "../decisions/run/follow-up.ts";
import { hasUnreadMessage } from "../messages/run/state.ts";
import { messageActions } from "../messages/run/transitions.ts";
import { fixedBaseActions, remedyActions } from "../../features/red-ci/run.ts";
import { findingActions } from "../../features/inspections/run/bot-findings.ts";
import { remarkActions } from "../review-comments/run/rounds.ts";
import { riskActions } from "../../features/risk/run.ts";
import { mustLoadSpec, readingActions } from "../../features/specification/run.ts";
import { haltedGateActions, mayBeMerged, pullRequestActions } from "../pull-request/next.ts";
import { keyOf, type DueAction, type TimedAction } from "./action.ts";
import { leftoverActions } from "./cleanup.ts";
import { briefToCorrect, correctedPullOf } from "./corrected-pull.ts";
import { deliveryActions, isDelivering } from "./delivery.ts";
import { earlySolutionActions } from "./early-solutions.ts";
import { heldUntil, journalKey } from "./failed-action-retries.ts";
import { actionsBeforeUpgrade } from "./format1/read.ts";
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
  if (run.retries.has(journalKey)) return place === "run" ? onlyStatus(run) : [];
  const usual =
    place === "run"
      ? runActions(run)
      : [...unitActions(run, place), ...haltedGateActions(run, place)];
  const timed = run.format1 ? actionsBeforeUpgrade(run, place, usual) : usual;
  return timed.map((one) => dueActionOf(run, one));
}

function dueActionOf(run: Run, [action, from]: TimedAction): DueAction {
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
  const untried = run.baseTests === "due" && run.branch.head === null;
  const unloaded = mustLoadSpec(run);
  if (unloaded) list.push([{ kind: "loadSpec" }, 0]);
  else if (untried && (["briefing", "approval"].includes(phase.kind) || opens))
    list.push([{ kind: "testBase" }, 0]);
  const mayAsk = !unloaded && (!untried || run.baseTrial !== undefined);
  if (phase.kind === "briefing") list.push(...briefingActions(run, mayAsk));
  if (started.repository === null) return list;
  if (mayAsk) list.push(...earlySolutionActions(run));
  list.push(...applicationActions(run));
  list.push(...childOrders(run), ...remedyActions(run), ...fixedBaseActions(run));
  list.push(...remarkActions(run), ...findingActions(run));
  list.push(...messageActions(run), ...riskActions(run));
  if (live || started.backlog) list.push(...childClosings(run));
  // Units begin with the branch, and must know what was written beside the approval.
  if (opens && !untried && !hasUnreadMessage(run))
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
  const corrected = correctedPullOf(run);
  const given =
    briefOfBacklog(run) ??
    briefToRepair(run) ??
    (corrected ? briefToCorrect(corrected, run) : briefToFollowUp(run));
  if (given && run.baseTests === "due") return [];
  const elected = given && ({ kind: "elected", brief: given, round: 0, index: 0 } as const);
  const outcome = elected ?? countBrief(run, election);
  if (outcome.kind !== "open") return [[{ kind: "decide", ...ref, of: "brief", outcome }, 0]];
  if (!mayAsk) return [];
  if (specOf(run)?.unread?.length) return readingActions(run);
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
