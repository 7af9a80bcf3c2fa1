// The only writer of a run's state: total and pure. An event that no longer fits changes nothing.
import { beginUnitAhead, takeTurn } from "../assembly-line/begin.ts";
import { recordForwardMerge } from "../assembly-line/merge-forward.ts";
import { stepsAfter, stepsBefore } from "../../features/tables/steps.ts";
import { isOfFeature, transitionOf } from "../../features/tables/transitions.ts";
import { blockRun } from "./block.ts";
import { beginRepair } from "./repair.ts";
import { beginFollowUp } from "../decisions/run/follow-up.ts";
import { recordDescription } from "../editor/run.ts";
import { recordSeries } from "../editor/run/series.ts";
import type { MessageEvent } from "../messages/run/state.ts";
import { applyMessageEvent, isMessageEvent } from "../messages/run/transitions.ts";
import { applyIssueEdit } from "../plan-edits/run/rejections-and-edits.ts";
import type { RemarkEvent } from "../review-comments/run/remarks.ts";
import { applyRemarkEvent, isRemarkEvent } from "../review-comments/run/rounds.ts";
import { assert, definedFields, unreachable } from "../kernel.ts";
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
import { releaseHeldGates } from "../pull-request/held-gates.ts";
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
import type { CommandEvent, CoreEvent, DeliveryEvent, Event, EventOf } from "./event.ts";
import {
  clearSettledRetries,
  keepBlockedForBug,
  recordActionFailure,
  settledBy,
} from "./failed-action-retries.ts";
import { replaceModels } from "./models.ts";
import { recordPublication } from "./poll-and-status-intervals.ts";
import { applyRestored } from "./restored.ts";
import {
  applyOutcome,
  recordCallWait,
  recordModelCall,
  recordObservation,
  recordSample,
} from "./samples.ts";
import { withBranchHead, withForeignHead, type Run } from "./state.ts";
import { recordBaseTest, recordBaseTrial } from "./test-commands.ts";
import { onUnit } from "./transition.ts";
import { recordVerification } from "./unit/attempts.ts";
import { markStatusStale, startReadyUnits, withUnit } from "./unit/plan.ts";

/**
 * The run after the event. The first event of a run is `started`; a second `started` is ignored.
 * Costs O(log units) for votes.
 */
export function evolve(run: Run | null, event: Event): Run {
  if (run === null) {
    assert(event.kind === "started", `a run begins with started, not ${event.kind}`);
    if (event.repairs) return beginRepair(beginRun(event), event.repairs);
    return event.followsUp ? beginFollowUp(beginRun(event), event.followsUp) : beginRun(event);
  }
  if (run.phase.kind === "failed" && !countsAfterFailure(event)) return run;
  const prepared = stepsBefore.reduce((state, step) => step(state, event), run);
  const settles = isOfFeature(event) ? transitionOf(event).settles : settledBy(event);
  const before = clearSettledRetries(prepared, event, settles);
  const applied = releaseHeldGates(run, routeEvent(before, event), event.at);
  const stepped = stepsAfter.reduce((state, step) => step(state, event, before), applied);
  const after = keepBlockedForBug(stepped);
  return after === run || after.at >= event.at ? after : { ...after, at: event.at };
}

/** A failed run still delivers, updates its status and leaves the queue. */
const countsAfterFailure = (event: Event): boolean =>
  ["published", "actionFailed", "mergeResumed", "messageAnswered", "restored"].includes(
    event.kind,
  ) ||
  isDeliveryEvent(event) ||
  (isOfFeature(event) && transitionOf(event).countsAfterFailure === true);

function routeEvent(run: Run, event: Event): Run {
  if (isOfFeature(event)) return transitionOf(event).apply(run, event);
  if (isFinalPullEvent(event)) return applyFinalPullEvent(run, event);
  if (isRemarkEvent(event)) return applyRemarkEvent(run, event);
  if (isMessageEvent(event)) return applyMessageEvent(run, event);
  if (isDeliveryEvent(event)) return applyDeliveryEvent(run, event);
  if (isCommand(event)) return applyCommandOnce(run, event);
  if (!Object.hasOwn(transitions, event.kind)) return unreachable(event as never);
  return (transitions[event.kind] as Apply<OwnKind>)(run, event);
}

/** False for an event that a later version has written. */
export const isKnownEvent = (event: Event): boolean =>
  Object.hasOwn(transitions, event.kind) ||
  [isOfFeature, isFinalPullEvent, isRemarkEvent, isMessageEvent, isDeliveryEvent, isCommand].some(
    (isOfGroup) => isOfGroup(event),
  );

/** The kinds that belong to none of the groups above. */
type OwnKind = Exclude<
  CoreEvent["kind"],
  (FinalPullEvent | RemarkEvent | MessageEvent | DeliveryEvent | CommandEvent)["kind"]
>;

type Apply<K extends OwnKind> = (run: Run, event: EventOf<K>) => Run;

const transitions: { readonly [K in OwnKind]: Apply<K> } = {
  started: (run) => run,
  formatRaised: (run) => run,
  called: recordModelCall,
  callWaited: recordCallWait,
  modelsReplaced: replaceModels,
  answered: recordSample,
  earlySolutionWritten: recordEarlySolution,
  issueEdited: applyIssueEdit,
  baseTrialStarted: recordBaseTrial,
  baseTested: recordBaseTest,
  testRunStarted: (run) => ({ ...run, spend: { ...run.spend, testRuns: run.spend.testRuns + 1 } }),
  timeLimitMet: (run, { limitMs }) => markStatusStale({ ...run, metLimitMs: limitMs }),
  decided: applyOutcome,
  restored: applyRestored,
  resumed: (run, { at }) => forgetUnsureGates({ ...run, resumedAt: at }),
  reserved: (run, { microUsd }) => ({
    ...run,
    spend: { ...run.spend, reserved: run.spend.reserved + microUsd },
  }),
  actionFailed: (run, event) =>
    recordActionFailure(event.outcome === "unknown" ? forgetUnsureGates(run) : run, event),
  published: recordPublication,
  pullsClosed: markPullsClosed,
  branchesDeleted: (run) => ({ ...run, branchesDeleted: true }),
  failed: failRun,

  baseRenamed: renameBaseBranch,
  branchOpened: markBranchOpened,
  branchMoved: recordBranchMove,
  branchPolled: recordBranchPoll,
  finalOpened: markFinalOpened,

  begunAhead: beginUnitAhead,
  mergedForward: (run, event) => withUnit(run, event.unit, (s) => recordForwardMerge(s, event)),
  turnCame: takeTurn,

  observed: recordObservation,
  verified: onUnit(recordVerification),
  commitsOrdered: (run, event) => withUnit(run, event.unit, (state) => recordSeries(state, event)),
  described: recordDescription,
  pushed: onUnit(recordUnitPush),
  displaced: onUnit(displaceUnit),
  opened: onUnit(markPullOpened),
  pullPolled: recordPullPoll,
  merged: recordUnitMerge,
  gatePosted: recordPostedGate,
  mergeDeferred: recordDeferral,
  mergeResumed: recordDeferral,
};

function failRun(run: Run, { because, isReplaced }: EventOf<"failed">): Run {
  const phase = { kind: "failed", because, ...definedFields({ isReplaced }) } as const;
  return markStatusStale({ ...run, phase });
}

// How events about the run branch change the run.

function markBranchOpened(run: Run, { at: openedAt, head }: EventOf<"branchOpened">): Run {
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

function recordBranchMove(run: Run, { at, head, own, isUpdate }: EventOf<"branchMoved">): Run {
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
    : recordUnitMerge(run, { unit, head, commit: head, targetHead: head });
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
