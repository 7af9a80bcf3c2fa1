// The only writer of a run's state: total and pure. An event that no longer fits changes nothing.
import { recordResult } from "../../features/check/run.ts";
import { aboutChild, isAboutChild } from "../../features/child-runs/run/parent.ts";
import { withChildContracts } from "../../features/contracts/run/edits.ts";
import { aboutReview, isAboutReview } from "../../features/final-pull-request/run/transitions.ts";
import { takenOver } from "../../features/manual-commits/run.ts";
import { measured } from "../../features/measurements/run/unit.ts";
import { filesPrepared } from "../../features/new-packages/run.ts";
import { issueEdited } from "../../features/plan-edits/run/edits.ts";
import { withBriefTime } from "../../features/plan-edits/run/wishes.ts";
import { jobsRerun, withReruns } from "../../features/red-ci/run.ts";
import {
  aboutRemarks,
  isAboutRemarks,
  withRounds,
} from "../../features/review-comments/run/rounds.ts";
import { specLoaded } from "../../features/specification/run.ts";
import { skipBlockedRefactorings } from "../../features/whole-program/run/rounds.ts";
import { assert, unreachable } from "../kernel.ts";
import { begin } from "./begin.ts";
import { commanded, isCommand } from "./commands.ts";
import type { Event, EventOf } from "./event.ts";
import type { Stored } from "./format1/event.ts";
import { readStored, upgraded } from "./format1/read.ts";
import { markPullsClosed } from "./leftovers.ts";
import { replaceModels } from "./models.ts";
import { actionFailed, settledBy } from "./retries.ts";
import {
  baseRenamed,
  branchMeasured,
  branchMoved,
  branchOpened,
  branchPolled,
  finalOpened,
} from "./run-branch.ts";
import { answered, called, observed } from "./samples.ts";
import { published } from "./schedule.ts";
import type { Run } from "./state.ts";
import { baseTested } from "./test-commands.ts";
import { deferralChanged, withUnitsAhead } from "./unit/ahead.ts";
import { revised, withUnitRevised } from "./unit/plan.ts";
import {
  displaced,
  gatePosted,
  mergedUnit,
  opened,
  pullPolled,
  pushed,
} from "./unit/pull-request.ts";
import { verified } from "./unit/transitions.ts";

/**
 * The run after the event. The first event of a run is `started`; a second `started` is ignored.
 * Costs O(log units) for votes.
 */
export const evolve = (run: Run | null, event: Stored): Run => readStored(run, event, applyEvent);

function applyEvent(run: Run | null, event: Event): Run {
  if (run === null) {
    assert(event.kind === "started", `a run begins with started, not ${event.kind}`);
    return begin(event);
  }
  if (run.phase.kind === "failed" && !countsAfterFailure(event)) return run;
  const noted = settledBy("ci" in event ? withReruns(run, event) : run, event);
  const after = steps.reduce((state, apply) => apply(state, event, noted), noted);
  return after === run || after.at >= event.at ? after : { ...after, at: event.at };
}

/** What every event does, in this order. `before` is the run before the first step. */
const steps: readonly ((run: Run, event: Event, before: Run) => Run)[] = [
  (run, event) => routeEvent(run, withTypedCause(event)),
  withRounds,
  skipBlockedRefactorings,
  (run, event, before) => withUnitsAhead(before, run, unitIn(event)),
  (run, { at }, before) => withBriefTime(before, run, at),
];

const unitIn = (event: Event): number | null =>
  "unit" in event && typeof event.unit === "number" ? event.unit : null;

/**
 * Earlier releases stored these causes only in words. The words below are theirs, and must stay
 * when today's messages change.
 */
function withTypedCause(event: Event): Event {
  if (event.kind === "failed" && event.because.startsWith("a new run was started in its place")) {
    return { ...event, isReplaced: true };
  }
  if (event.kind !== "childSeen" || !event.view.needs) return event;
  const waits = event.view.needs.waits.map((wait) =>
    /^in issue \d+: stopped by /u.test(wait.because) ? { ...wait, isStopped: true as const } : wait,
  );
  return { ...event, view: { ...event.view, needs: { ...event.view.needs, waits } } };
}

/** A failed run still updates its status comment, ends its child runs and leaves the queue. */
const countsAfterFailure = (event: Event): boolean =>
  ["published", "faltered", "mergeResumed"].includes(event.kind) || isAboutChild(event);

function routeEvent(run: Run, event: Event): Run {
  if (isAboutChild(event)) return aboutChild(withChildContracts(run, event), event);
  if (isAboutReview(event)) return aboutReview(run, event);
  if (isAboutRemarks(event)) return aboutRemarks(run, event);
  if (isCommand(event)) return commanded(run, event);
  switch (event.kind) {
    case "started":
      return run;
    case "called":
      return called(run, event);
    case "modelsReplaced":
      return replaceModels(run, event);
    case "tested":
      return { ...run, spend: { ...run.spend, testRuns: run.spend.testRuns + 1 } };
    case "answered":
      return answered(run, event);
    case "issueEdited":
      return issueEdited(run, event);
    case "specLoaded":
      return specLoaded(run, event);
    case "riskLearned":
      return { ...run, risk: event.risk };
    case "rehearsed":
      return baseTested(run, event);
    case "observed":
      return observed(run, event);
    case "upgraded":
      return upgraded(run);
    case "resumed":
      return { ...run, resumedAt: event.at };
    case "reserved":
      return { ...run, spend: { ...run.spend, reserved: run.spend.reserved + event.microUsd } };
    case "faltered":
      return actionFailed(run, event);
    case "published":
      return published(run, event);
    case "baseRenamed":
      return baseRenamed(run, event);
    case "lineOpened":
      return branchOpened(run, event);
    case "lineMoved":
      return branchMoved(run, event);
    case "lineLooked":
      return branchPolled(run, event);
    case "lineMeasured":
      return branchMeasured(run, event);
    case "finalOpened":
      return finalOpened(run, event);
    case "pullsClosed":
      return markPullsClosed(run, event);
    case "branchesDeleted":
      return { ...run, branchesDeleted: true };
    case "checked":
      return recordResult(run, event.result);
    case "failed":
      return failRun(run, event);
    default:
      return applyUnitEvent(run, event);
  }
}

const failRun = (run: Run, { because, isReplaced }: EventOf<"failed">): Run =>
  revised({ ...run, phase: { kind: "failed", because, ...(isReplaced && { isReplaced }) } });

type UnitEventKind =
  | "verified"
  | "measured"
  | "pushed"
  | "displaced"
  | "takenOver"
  | "opened"
  | "looked"
  | "merged"
  | "gatePosted"
  | "filesPrepared"
  | "jobsRerun"
  | "mergeDeferred"
  | "mergeResumed";

function applyUnitEvent(run: Run, event: EventOf<UnitEventKind>): Run {
  switch (event.kind) {
    case "verified":
      return withUnitRevised(run, event.unit, (s, c) => verified(s, event, c));
    case "measured":
      return withUnitRevised(run, event.unit, (s) => measured(s, event));
    case "pushed":
      return withUnitRevised(run, event.unit, (s) => pushed(s, event));
    case "displaced":
      return withUnitRevised(run, event.unit, (s, c) => displaced(s, event, c));
    case "takenOver":
      return withUnitRevised(run, event.unit, (s) => takenOver(s, event));
    case "opened":
      return withUnitRevised(run, event.unit, (s) => opened(s, event));
    case "looked":
      return pullPolled(run, event);
    case "merged":
      return mergedUnit(run, event);
    case "gatePosted":
      return gatePosted(run, event);
    case "filesPrepared":
      return filesPrepared(run, event);
    case "jobsRerun":
      return jobsRerun(run, event);
    case "mergeDeferred":
    case "mergeResumed":
      return deferralChanged(run, event);
    default:
      return unreachable(event);
  }
}
