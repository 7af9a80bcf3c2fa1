// The only writer of a run's state: total and pure. An event that no longer fits changes nothing.
import { recordSearch } from "../../features/application/run.ts";
import type { BacklogEvent } from "../../features/backlog/run/event.ts";
import { blockRun } from "./block.ts";
import { beginRepair } from "./repair.ts";
import {
  advanceBacklog,
  applyBacklogEvent,
  isBacklogEvent,
} from "../../features/backlog/run/transitions.ts";
import type { BlockerEvent } from "../../features/blockers/events.ts";
import { applyBlockerEvent, isBlockerEvent } from "../../features/blockers/run.ts";
import { recordResult } from "../../features/check/run.ts";
import type { ChildEvent } from "../../features/child-runs/run/event.ts";
import { applyChildEvent, isChildEvent } from "../../features/child-runs/run/parent.ts";
import { withChildContracts } from "../../features/contracts/run/edits.ts";
import { recordRisk } from "../../features/risk/run.ts";
import { recordSetup } from "../../features/setup-agent/run.ts";
import { beginFollowUp } from "../decisions/run/follow-up.ts";
import { recordDescription, recordSeries } from "../editor/run.ts";
import { skipBlockedRefactorings } from "../../features/layout/run.ts";
import { adoptManualCommits } from "../../features/manual-commits/run.ts";
import {
  missedOnBranch,
  recordMeasurements,
  withBranchReadings,
} from "../../features/measurements/run.ts";
import type { MessageEvent } from "../messages/run/state.ts";
import { applyMessageEvent, isMessageEvent, queueDemands } from "../messages/run/transitions.ts";
import { recordPreparedFiles } from "../../features/new-packages/run.ts";
import { applyIssueEdit } from "../plan-edits/run/rejections-and-edits.ts";
import { withBriefTime } from "../plan-edits/run/what-approval-covers.ts";
import {
  inspectFindings,
  recordFindingReply,
} from "../../features/inspections/run/bot-findings.ts";
import { settleInspection } from "../../features/inspections/run/inspection.ts";
import {
  recordDiagnoses,
  recordRerun,
  recordRewording,
  withCiRemedies,
} from "../../features/red-ci/run.ts";
import type { RemarkEvent } from "../review-comments/run/remarks.ts";
import { applyRemarkEvent, isRemarkEvent } from "../review-comments/run/rounds.ts";
import { advanceRounds } from "../review-comments/run/request-states.ts";
import { recordLoadedSpec } from "../../features/specification/run.ts";
import { assert, definedFields, shortSha, unreachable } from "../kernel.ts";
import { unitAt } from "../pull-request/approve-button.ts";
import { recordDeferral } from "../pull-request/deferred-merge.ts";
import type { FinalPullEvent } from "../pull-request/events.ts";
import {
  acceptPushToFinal,
  acceptSameChange,
  applyFinalPullEvent,
  isFinalPullEvent,
  markFinalOpened,
  recordBranchPoll,
} from "../pull-request/final-transitions.ts";
import { forgetUnsureGates } from "../pull-request/next.ts";
import { pollFinalNow } from "../pull-request/ready-for-review.ts";
import { hasBecomeReady, isAmendment, isSingle } from "../pull-request/state.ts";
import {
  displaceUnit,
  markPullOpened,
  recordPostedGate,
  recordPullPoll,
  recordUnitMerge,
  recordUnitPush,
} from "../pull-request/unit-transitions.ts";
import { beginRun } from "./begin.ts";
import { markPullsClosed } from "./cleanup.ts";
import { applyCommandOnce, isCommand } from "./commands.ts";
import { applyDeliveryEvent, isDeliveryEvent } from "./delivery.ts";
import { recordEarlySolution } from "./early-solutions.ts";
import type { CommandEvent, DeliveryEvent, Event, EventOf } from "./event.ts";
import { clearSettledRetries, recordActionFailure } from "./failed-action-retries.ts";
import { isCurrent, type StoredEvent } from "./format1/event.ts";
import { applyFormatUpgrade, readStored } from "./format1/read.ts";
import { impliedOutcome, readFormat2 } from "./format2/read.ts";
import { replaceModels } from "./models.ts";
import { recordPublication } from "./poll-and-status-intervals.ts";
import {
  applyOutcome,
  recordCallWait,
  recordModelCall,
  recordObservation,
  recordSample,
  resumeSolvers,
} from "./samples.ts";
import { withBranchHead, withForeignHead, type Run } from "./state.ts";
import { clearMetLimit, recordBaseTest, recordBaseTrial } from "./test-commands.ts";
import { recordVerification } from "./unit/attempts.ts";
import { markStatusStale, startReadyUnits, withUnit, withUnitAndStatus } from "./unit/plan.ts";
import { withUnitsAhead } from "./unit/solve-ahead-of-review.ts";
import type { TransitionContext, UnitState } from "./unit/state.ts";

/**
 * The run after the event. The first event of a run is `started`; a second `started` is ignored.
 * Costs O(log units) for votes.
 */
export const evolve = (run: Run | null, event: StoredEvent): Run =>
  readStored(run, event, applyEvent);

/** The outcome that an event records or, in a journal of format 2, brings about. */
export function outcomeIn(before: Run, event: StoredEvent): EventOf<"decided"> | null {
  if (event.kind === "decided") return event;
  const mayImply = before.started.format === 2 && !before.format1 && isCurrent(event);
  return mayImply ? impliedOutcome(before, event, routeEvent(before, event)) : null;
}

function applyEvent(run: Run | null, event: Event): Run {
  if (run === null) {
    assert(event.kind === "started", `a run begins with started, not ${event.kind}`);
    if (event.repairs) return beginRepair(beginRun(event), event.repairs);
    return event.followsUp ? beginFollowUp(beginRun(event), event.followsUp) : beginRun(event);
  }
  if (run.phase.kind === "failed" && !countsAfterFailure(event)) return run;
  const noted = clearSettledRetries(withCiRemedies(run, event), event);
  const after = steps.reduce((state, apply) => apply(state, event, noted), noted);
  return after === run || after.at >= event.at ? after : { ...after, at: event.at };
}

/** What every event does, in this order. `before` is the run before the first step. */
const steps: readonly ((run: Run, event: Event, before: Run) => Run)[] = [
  (run, event) =>
    run.started.format === 2 ? readFormat2(run, event, routeEvent) : routeEvent(run, event),
  clearMetLimit,
  advanceBacklog,
  settleInspection,
  queueDemands,
  advanceRounds,
  skipBlockedRefactorings,
  (run, event, before) => withUnitsAhead(before, run, unitIn(event)),
  (run, { at }, before) => withBriefTime(before, run, at),
  (run, { at }, { branch }) =>
    run.branch.head === branch.head ? run : { ...run, branch: { ...run.branch, movedAt: at } },
];

const unitIn = (event: Event): number | null =>
  "unit" in event && typeof event.unit === "number" ? event.unit : null;

/** A failed run still delivers, updates its status, ends its child runs and leaves the queue. */
const countsAfterFailure = (event: Event): boolean =>
  ["published", "faltered", "mergeResumed", "messageAnswered"].includes(event.kind) ||
  isChildEvent(event) ||
  isDeliveryEvent(event);

function routeEvent(run: Run, event: Event): Run {
  if (isChildEvent(event)) return applyChildEvent(withChildContracts(run, event), event);
  if (isBacklogEvent(event)) return applyBacklogEvent(run, event);
  if (isBlockerEvent(event)) return applyBlockerEvent(run, event);
  if (isFinalPullEvent(event)) return applyFinalPullEvent(run, event);
  if (isRemarkEvent(event)) return applyRemarkEvent(run, event);
  if (isMessageEvent(event)) return applyMessageEvent(run, event);
  if (isDeliveryEvent(event)) return applyDeliveryEvent(run, event);
  if (isCommand(event)) return applyCommandOnce(run, event);
  if (!Object.hasOwn(transitions, event.kind)) return unreachable(event as never);
  return (transitions[event.kind] as Transition<OwnKind>)(run, event);
}

/** The kinds that belong to none of the groups above. */
type OwnKind = Exclude<
  Event["kind"],
  | (ChildEvent | BacklogEvent | BlockerEvent | FinalPullEvent)["kind"]
  | (RemarkEvent | MessageEvent | DeliveryEvent | CommandEvent)["kind"]
>;

type Transition<K extends OwnKind> = (run: Run, event: EventOf<K>) => Run;

const transitions: { readonly [K in OwnKind]: Transition<K> } = {
  started: (run) => run,
  formatRaised: (run) => run,
  called: recordModelCall,
  callWaited: recordCallWait,
  modelsReplaced: replaceModels,
  answered: recordSample,
  drafted: recordEarlySolution,
  issueEdited: applyIssueEdit,
  specLoaded: recordLoadedSpec,
  applicationSought: recordSearch,
  riskLearned: recordRisk,
  baseTrying: recordBaseTrial,
  rehearsed: (run, event) => recordBaseTest(recordSetup(run, event), event),
  tested: (run) => ({ ...run, spend: { ...run.spend, testRuns: run.spend.testRuns + 1 } }),
  timeLimitMet: (run, { limitMs }) => markStatusStale({ ...run, metLimitMs: limitMs }),
  decided: applyOutcome,
  upgraded: applyFormatUpgrade,
  resumed: (run, { at }) => forgetUnsureGates({ ...run, resumedAt: at }),
  reserved: (run, { microUsd }) => ({
    ...run,
    spend: { ...run.spend, reserved: run.spend.reserved + microUsd },
  }),
  faltered: (run, event) =>
    recordActionFailure(event.outcome === "unknown" ? forgetUnsureGates(run) : run, event),
  published: recordPublication,
  pullsClosed: markPullsClosed,
  branchesDeleted: (run) => ({ ...run, branchesDeleted: true }),
  checked: recordResult,
  failed: failRun,

  baseRenamed: renameBaseBranch,
  lineOpened: markBranchOpened,
  lineMoved: recordBranchMove,
  lineLooked: recordBranchPoll,
  lineMeasured: recordBranchMeasurement,
  finalOpened: markFinalOpened,

  solversResumed: resumeSolvers,
  observed: recordObservation,
  verified: onUnit(recordVerification),
  edited: (run, event) => withUnit(run, event.unit, (state) => recordSeries(state, event)),
  described: recordDescription,
  measured: onUnit(recordMeasurements),
  pushed: onUnit(recordUnitPush),
  displaced: onUnit(displaceUnit),
  takenOver: onUnit(adoptManualCommits),
  opened: onUnit(markPullOpened),
  looked: recordPullPoll,
  merged: recordUnitMerge,
  gatePosted: recordPostedGate,
  filesPrepared: recordPreparedFiles,
  checksRead: recordDiagnoses,
  findingsRead: inspectFindings,
  findingAnswered: recordFindingReply,
  pullReworded: recordRewording,
  jobsRerun: recordRerun,
  mergeDeferred: recordDeferral,
  mergeResumed: recordDeferral,
};

/** Applies a transition to the unit that the event names. A change makes the status stale. */
function onUnit<E extends { readonly unit: number }>(
  move: (state: UnitState, event: E, context: TransitionContext) => UnitState,
) {
  return (run: Run, event: E): Run =>
    withUnitAndStatus(run, event.unit, (state, context) => move(state, event, context));
}

function failRun(run: Run, { because, isReplaced, isBug }: EventOf<"failed">): Run {
  const phase = { kind: "failed", because, ...definedFields({ isReplaced, isBug }) } as const;
  return markStatusStale({ ...run, phase });
}

// How events about the run branch change the run. Stored events call that branch `line`.

function markBranchOpened(run: Run, { at: openedAt, head }: EventOf<"lineOpened">): Run {
  const isElsewhere = run.branch.head !== null && run.branch.head !== head;
  const branch = (isElsewhere ? withForeignHead : withBranchHead)(run.branch, head);
  return startReadyUnits(markStatusStale({ ...run, branch: { ...branch, openedAt } }));
}

/** GitHub retargets the open pull requests itself. */
function renameBaseBranch(run: Run, { at, to }: EventOf<"baseRenamed">): Run {
  const { started, branch } = run;
  const name = branch.name === started.base.branch ? to : branch.name;
  const base = { ...started.base, branch: to };
  const renamed = { ...run, started: { ...started, base }, branch: { ...branch, name } };
  return markStatusStale(pollFinalNow(renamed, at));
}

function recordBranchMove(run: Run, { at, head, own, isUpdate }: EventOf<"lineMoved">): Run {
  if (own && head !== null && hasBecomeReady(run))
    return acceptSameChange(run, head, at, !isUpdate);
  if (own && head !== null)
    return markStatusStale({ ...run, branch: withBranchHead(run.branch, head) });
  if (head !== null && (hasBecomeReady(run) || isAmendment(run, run.units.length)))
    return acceptPushToFinal(run, head, at);
  if (head === null) {
    const lost = { ...run, branch: { ...run.branch, lost: true } };
    return blockRun(
      withoutPulls(lost),
      `the branch ${run.branch.name} is gone; ${remedyText(run)}`,
    );
  }
  if (head === run.branch.head) return run;
  // A fast-forward whose response was lost, or that another action saw first.
  const unit = unitAt(run, head);
  return unit === undefined
    ? markStatusStale({ ...run, branch: withForeignHead(run.branch, head) })
    : recordUnitMerge(run, { unit, head, commit: head, line: head });
}

const remedyText = (run: Run): string =>
  isSingle(run) || run.started.config.merge.into === "base"
    ? "create it again, then `/quorum retry`"
    : "`/quorum retry` creates it again";

/**
 * GitHub closes a pull request whose base is deleted. Forgetting its number makes the unit look for
 * it and reopen it once the base is back.
 */
const withoutPulls = (run: Run): Run =>
  run.active.reduce((after, i) => withUnit(after, i, (s) => ({ ...s, pull: null })), run);

/**
 * Blocks the run if the finished branch misses a threshold. An older or repeated measurement is
 * ignored, so that a waiver stays valid.
 */
function recordBranchMeasurement(run: Run, { head, found }: EventOf<"lineMeasured">): Run {
  if (head !== run.branch.head || head === run.features.measurements?.head) return run;
  const after = markStatusStale(withBranchReadings(run, head, found));
  const missed = missedOnBranch(after);
  if (missed.length === 0 || run.phase.kind !== "closing") return after;
  const place = `the run branch at ${shortSha(head)}`;
  return blockRun(after, `a threshold is missed on ${place}: ${missed.join("; ")}`);
}
