// The only writer of a run's state: total and pure. An event that no longer fits changes nothing.
import { awaitsCi, readingOf } from "../gate/confirm.ts";
import { assert, unreachable, type Sha } from "../kernel.ts";
import { measured } from "./unit/acceptance.ts";
import { begin } from "./begin.ts";
import { aboutChild, isAboutChild } from "./children/parent.ts";
import { chosen } from "./election/question.ts";
import type { Event, EventOf } from "./event.ts";
import { actionFailed, settledBy } from "./retries.ts";
import type { Stored } from "./format1/event.ts";
import { readStored } from "./format1/read.ts";
import { upgraded } from "./format1/upgrade.ts";
import { missedOnBranch } from "./branch/measures.ts";
import { mergedInto, movedBy, movedTo } from "./branch/state.ts";
import { isOrder, ordered, blocked } from "./control.ts";
import { budgetRaised } from "./budget/raise.ts";
import { answered, called, observed } from "./election/samples.ts";
import type { Run } from "./state.ts";
import { takenOver } from "./unit/takeover.ts";
import * as outside from "./unit/pull-request.ts";
import * as unit from "./unit/transitions.ts";
import { withUnitRevised, revised, openUnits, withUnit, released } from "./unit/plan.ts";

/**
 * The run after the event. The first event of a run is `started`; a second `started` is ignored.
 * Costs O(log units) for votes.
 */
export const evolve = (run: Run | null, event: Stored): Run => readStored(run, event, current);

function current(run: Run | null, event: Event): Run {
  if (run === null) {
    assert(event.kind === "started", `a run begins with started, not ${event.kind}`);
    return begin(event);
  }
  if (run.phase.kind === "failed" && !isTelling(event)) return run;
  const after = step(settledBy(run, event), event);
  return after === run || after.at >= event.at ? after : { ...after, at: event.at };
}

/** What still counts once a run was given up: people and its children are told. */
const isTelling = (event: Event): boolean =>
  event.kind === "published" || event.kind === "faltered" || isAboutChild(event);

function step(run: Run, event: Event): Run {
  if (isAboutChild(event)) return aboutChild(run, event);
  if (isOrder(event)) return ordered(run, event);
  if (event.kind === "budgetRaised") return budgetRaised(run, event);
  switch (event.kind) {
    case "started":
      return run;
    case "called":
      return called(run, event);
    case "tested":
      return { ...run, spend: { ...run.spend, testRuns: run.spend.testRuns + 1 } };
    case "answered":
      return answered(run, event);
    case "rehearsed":
      return rehearsed(run, event);
    case "observed":
      return observed(run, event);
    case "verified":
      return withUnitRevised(run, event.unit, (s, f) => unit.verified(s, event, f));
    case "measured":
      return withUnitRevised(run, event.unit, (s) => measured(s, event));
    case "chosen":
      return chosen(run, event);
    case "pushed":
      return withUnitRevised(run, event.unit, (s) => outside.pushed(s, event));
    case "displaced":
      return withUnitRevised(run, event.unit, (s, f) => outside.displaced(s, event, f));
    case "takenOver":
      return withUnitRevised(run, event.unit, (s) => takenOver(s, event));
    case "opened":
      return withUnitRevised(run, event.unit, (s) => outside.opened(s, event));
    case "looked":
      return lookedAt(run, event);
    case "merged":
      return mergedUnit(run, event);
    case "gatePosted":
      return gatePosted(run, event);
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
    case "lineOpened":
      return lineOpened(run, event);
    case "lineMoved":
      return lineMoved(run, event.head);
    case "lineLooked":
      return lineLooked(run, event);
    case "lineMeasured":
      return lineMeasured(run, event);
    case "finalOpened":
      return finalOpened(run, event);
    case "failed":
      return revised({ ...run, phase: { kind: "failed", because: event.because } });
    default:
      return unreachable(event);
  }
}

const published = (run: Run, { revision, at, comment }: EventOf<"published">): Run => ({
  ...run,
  published: { revision, at, comment },
});

function finalOpened(run: Run, { pull, draft }: EventOf<"finalOpened">): Run {
  const after = revised({ ...run, final: { pull, draft } });
  return draft ? after : { ...after, phase: { kind: "done" } };
}

function rehearsed(run: Run, { because }: EventOf<"rehearsed">): Run {
  if (because === null) return revised({ ...run, baseTests: "passed" });
  return revised({ ...run, baseTests: "unusable", phase: { kind: "failed", because } });
}

/** An open gate ends a run of one unit: its commit is the run branch, and people take over. */
function gatePosted(run: Run, { unit: i, head, conclusion }: EventOf<"gatePosted">): Run {
  const after = withUnit(run, i, (s) => ({ ...s, gatePosted: `${head}:${conclusion}` }));
  const phase = run.units[i]?.phase;
  const passed = conclusion === "success" && phase?.kind === "elected" && phase.push?.head === head;
  return run.single && passed ? finished(after, i, { head, commit: head }) : after;
}

function finished(run: Run, i: number, merge: Pick<EventOf<"merged">, "head" | "commit">): Run {
  const pull = run.single ? (run.units[i]?.pull ?? null) : null;
  const final = pull === null ? run.final : { pull, draft: false };
  const after = withUnitRevised({ ...run, final }, i, (s) => outside.merged(s, merge));
  return released(after, i, run.branch.head ?? merge.commit);
}

/** People are told what is new: another word of CI, or that waiting for it has come to an end. */
function lookedAt(run: Run, event: EventOf<"looked">): Run {
  const seen = { ...run, redChecks: event.ci === "red" ? event.failed : run.redChecks };
  const before = run.units[event.unit];
  const same =
    before?.phase.kind === "elected" &&
    before.phase.status?.ci === event.ci &&
    before.phase.status.because === event.because;
  const after = withUnit(seen, event.unit, (s, f) => outside.looked(s, event, f));
  const stays = after.units[event.unit]?.phase.kind === before?.phase.kind;
  return after === seen || (same && stays) ? after : revised(after);
}

/** A look that began before a newer merge tells an older line: the line never goes back by it. */
function mergedUnit(run: Run, event: EventOf<"merged">): Run {
  if (run.units[event.unit]?.phase.kind !== "elected") return run;
  const line = mergedInto(run.branch, event.commit, event.line);
  const after = finished({ ...run, branch: line }, event.unit, event);
  return run.single ? { ...after, phase: { kind: "done" } } : after;
}

function lineOpened(run: Run, { at: openedAt, head }: EventOf<"lineOpened">): Run {
  return openUnits(revised({ ...run, branch: { ...movedTo(run.branch, head), openedAt } }));
}

/** CI on the line: red, or silent for too long, it asks a person; the same again tells nobody. */
function lineLooked(run: Run, event: EventOf<"lineLooked">): Run {
  const { at, head, ci, because } = event;
  const before = run.branchCi?.head === head ? run.branchCi : null;
  const since = before?.since ?? at;
  const seen = { ...run, branchCi: { at, since, head, ...readingOf(event) } };
  const place = `the line at ${head.slice(0, 12)}`;
  if (ci === "red") return blocked(seen, `CI is red on ${place}: ${because}`);
  if (awaitsCi(event) && at - since > run.started.config.limits.ciMinutes * 60_000) {
    return blocked(seen, `CI did not report on ${place} in time: ${because}`);
  }
  return before?.ci === ci && before.because === because ? seen : revised(seen);
}

/**
 * The finished line was measured; bars that it misses are a person's to weigh. An older head, or
 * the same once more, tells nothing: what a person let pass stays passed.
 */
function lineMeasured(run: Run, { head, found }: EventOf<"lineMeasured">): Run {
  if (head !== run.branch.head || head === run.branchMeasured?.head) return run;
  const after = revised({ ...run, branchMeasured: { head, found, passedBy: null } });
  const missed = missedOnBranch(after);
  if (missed.length === 0 || run.phase.kind !== "closing") return after;
  const place = `the finished line at ${head.slice(0, 12)}`;
  return blocked(after, `a bar is missed on ${place}: ${missed.join("; ")}`);
}

function lineMoved(run: Run, head: Sha | null): Run {
  if (head === null) {
    const lost = { ...run, branch: { ...run.branch, lost: true } };
    return blocked(withoutPulls(lost), `the branch ${run.branch.name} is gone; ${remedy(run)}`);
  }
  return head === run.branch.head ? run : revised({ ...run, branch: movedBy(run.branch, head) });
}

const remedy = ({ started, single }: Run): string =>
  single || started.config.merge.into === "base"
    ? "create it again, then `/quorum retry`"
    : "`/quorum retry` creates it again";

/** With its base, a pull request is closed: it is looked for and reopened once the base is back. */
const withoutPulls = (run: Run): Run =>
  run.active.reduce((after, i) => withUnit(after, i, (s) => ({ ...s, pull: null })), run);
