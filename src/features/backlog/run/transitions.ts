// How a backlog moves: its list is replaced before the approval, and afterwards one part after the
// other starts, and ends with a result or without one.
import { beginUnitAhead } from "../../../core/assembly-line/begin.ts";
import { commitAlone } from "../../../core/assembly-line/foundation.ts";
import {
  awaitedBy,
  awaitsMilestone,
  isParked,
  needsOf,
} from "../../../core/assembly-line/waiting.ts";
import type { Event } from "../../../core/run/event.ts";
import { isSameIssue } from "../../../core/brief/issue.ts";
import { dependencyOrderOf, dependentsOf } from "../../../core/brief/unit-graph.ts";
import { no, ok, type Instant, type Result, type Sha } from "../../../core/kernel.ts";
import {
  finalNumberOf,
  hasBecomeReady,
  isFinalMerged,
  isFinalOffered,
  withFinal,
  withReadyFinal,
} from "../../../core/pull-request/state.ts";
import { isActionOfUnit } from "../../../core/run/action.ts";
import { deriveFromPlan, restartBriefing, withoutBrief } from "../../../core/run/elected-brief.ts";
import {
  backToBriefing,
  liveChildren,
  withFeatureState,
  type Run,
} from "../../../core/run/state.ts";
import type { Transitions } from "../../../core/run/transition.ts";
import { giveUpChild } from "../../../core/run/unit/child.ts";
import {
  markStatusStale,
  releaseDependents,
  startUnit,
  withUnit,
  withUnitAndStatus,
  withUnitPlan,
} from "../../../core/run/unit/plan.ts";
import { lowerBudget } from "../../child-runs/run/budget.ts";
import { dropUnits } from "../../../core/plan-edits/model.ts";
import {
  markBriefReplaced,
  withPlanning,
} from "../../../core/plan-edits/run/what-approval-covers.ts";
import { withoutSpec } from "../../specification/state.ts";
import { neededText, withoutParts, type Backlog, type BacklogIssue } from "../model.ts";
import {
  postponement,
  type BacklogEvent,
  type LateChanges,
  type MarkedNeeds,
  type Omission,
} from "./event.ts";
import {
  isStranded,
  isUnbegun,
  listedPart,
  nextPart,
  overtakenParts,
  partsAtWork,
  unitIdOf,
} from "./parts.ts";
import { isMilestoneFull } from "./size.ts";

function recordLateChanges(run: Run, event: LateChanges & { readonly at: Instant }): Run {
  const [{ added, edited, calledOff, rivals, at }, before] = [
    event,
    run.features.backlog?.lateChanges,
  ];
  const isMore = (calledOff?.length ?? 0) > (before?.calledOff?.length ?? 0);
  const calledOffAt = isMore ? at : (before?.calledOffAt ?? 0);
  const lateChanges = {
    added,
    edited,
    ...(calledOff && { calledOff, calledOffAt }),
    ...(rivals && { rivals }),
  };
  const isNews = before ?? added[0] ?? edited[0] ?? calledOff ?? rivals;
  if (!isNews || (!hasBecomeReady(run) && !isFinalOffered(run)))
    return withFeatureState(run, "backlog", { lateChanges });
  // An offer is described again when it is opened again.
  const after = withReadyFinal(
    withFinal(run, { draftGate: undefined }),
    isMore ? { approvedBy: [] } : {},
  );
  const late = { ...lateChanges, isAfterReady: true } as const;
  return markStatusStale(withFeatureState(after, "backlog", { lateChanges: late }));
}

/** Whether an approval of one list covers the other. An outsider may have undone an edit. */
export function isSameBacklog(a: Backlog, b: Backlog): boolean {
  const outlineOf = ({ issues, leftOut }: Backlog): string =>
    JSON.stringify([
      issues.map(({ issue, needs, outsider }) => [issue.number, needs, outsider?.editedAt]),
      leftOut.map(({ part }) => String(part)).toSorted(),
    ]);
  return (
    outlineOf(a) === outlineOf(b) &&
    a.issues.every(({ issue }, i) => isSameIssue(issue, b.issues[i]?.issue ?? issue))
  );
}

function replaceBacklog(before: Run, backlog: Backlog): Run {
  const run = withoutSpec(before);
  const { kind } = "resume" in run.phase ? run.phase.resume : run.phase;
  if (kind !== "approval" && kind !== "briefing") return before;
  const listed = { ...run, started: { ...run.started, backlog } };
  const again = withPlanning(withoutBrief(restartBriefing(listed)), {
    note: "the parts of the issue have changed, so the plan is made from them as they are now",
    split: null,
    dropped: [],
    isGated: true,
  });
  return markStatusStale({ ...again, phase: backToBriefing(run.phase) });
}

/** `/quorum drop`, which also takes out what needs these parts. `error` ends a sentence. */
export function dropParts(
  run: Run,
  ids: readonly string[],
  by: { readonly id: number; readonly login: string },
): Result<Run, string> {
  const because = `${by.login} dropped it`;
  const places = [...new Set(ids)].map((id) => run.plan.units.findIndex((one) => one.id === id));
  const parts = places.flatMap((i) => run.plan.units[i]?.issue ?? []);
  const { backlog } = run.started;
  if (!backlog || parts.length < places.length) return no("only issues of the plan can be dropped");
  if (run.branch.head !== null) {
    const late = places.find((i) => !mayOmit(run, i));
    return late === undefined
      ? ok(places.reduce((after, i) => omitPart(after, i, { because }), run))
      : no(`#${run.plan.units[late]?.issue} is finished or left out already`);
  }
  const gone = parts.map((part) => ({ part, because, standing: "dropped" }) as const);
  const rest = withoutParts(backlog, gone);
  if (!rest.ok) return no("no issue would be left. `/quorum stop` stops the run");
  const kept = new Set(rest.value.issues.map(({ issue }) => issue.number));
  const units = dropUnits(
    run.plan.units,
    run.plan.units.filter(({ issue = 0 }) => !kept.has(issue)),
  );
  if (!units.ok) return units;
  const listed = { ...run, started: { ...run.started, backlog: rest.value } };
  const after = deriveFromPlan(withUnitPlan(listed, { units: units.value }));
  return ok(markBriefReplaced(markStatusStale(after), by.id));
}

/**
 * The part waits, as if people had marked these dependencies. Without any, it starts, or its work
 * is carried over to the run branch.
 */
function addNeeds(run: Run, i: number, named: readonly number[]): Run {
  const [part, state] = [listedPart(run, i), run.units[i]];
  if (!part || state?.phase.kind !== "child") return run;
  const hasBegun = isStranded(run, i);
  if (!hasBegun && (state.child || isParked(run, i))) return run;
  const found = overtakenParts(run, i)
    .flatMap((j) => run.plan.units[j]?.issue ?? [])
    .filter((issue) => named.includes(issue));
  if (found.length === 0) {
    const { ahead } = state;
    const free = hasBegun && ahead ? { ...state, ahead: { ...ahead, units: [] } } : state;
    return withUnit(run, i, () => ({ ...free, mayOvertake: true }));
  }
  const unmarked = [...(part.unmarked ?? []), ...found];
  const after = withNeeds(run, i, { ...part, needs: [...part.needs, ...found], unmarked });
  return hasBegun ? after : putBack(after, i);
}

/** The run with this version of part `i`, whose needs the plan follows. */
function withNeeds(run: Run, i: number, part: BacklogIssue): Run {
  const [{ backlog }, unit] = [run.started, run.plan.units[i]];
  if (!backlog || !unit) return run;
  const issues = backlog.issues.map((one) => (one.issue.number === unit.issue ? part : one));
  const started = { ...run.started, backlog: { ...backlog, issues } };
  const units = run.plan.units.with(i, { ...unit, needs: part.needs.map(unitIdOf) });
  return withUnitPlan(markStatusStale({ ...run, started }), { ...run.plan, units }, run.units);
}

/** A part whose turn had come waits again. */
function putBack(run: Run, i: number): Run {
  const missing = needsOf(run, i).filter((j) => run.units[j]?.phase.kind !== "merged").length;
  const after = withUnit(run, i, ({ ahead: _left, mayOvertake: _outdated, ...state }) => ({
    ...state,
    phase: { kind: "waiting", missing },
  }));
  return { ...after, active: run.active.filter((j) => j !== i) };
}

/** Follows what people have marked. All are lifted first, because one may have been reversed. */
export function changeNeeds(run: Run, parts: readonly MarkedNeeds[]): Run {
  const lifted = parts.reduce(liftNeeds, run);
  return parts.reduce(
    (after, { unit, needs }) => needs.reduce((one, need) => markNeed(one, unit, need), after),
    lifted,
  );
}

function liftNeeds(run: Run, { unit, needs: marked }: MarkedNeeds): Run {
  const part = listedPart(run, unit);
  const needs = part?.needs.filter((one) => marked.includes(one) || part.unmarked?.includes(one));
  return part && needs && needs.length < part.needs.length
    ? withNeeds(run, unit, { ...part, needs })
    : run;
}

/** Work that has begun keeps its place, and a need that would close a cycle is ignored. */
function markNeed(run: Run, i: number, need: number): Run {
  const [part, state] = [listedPart(run, i), run.units[i]];
  const j = run.plan.units.findIndex(({ issue }) => issue === need);
  if (!part || !state || j < 0 || part.needs.includes(need)) return run;
  const hasIt = run.units[j]?.phase.kind === "merged" || awaitedBy(run, i).includes(j);
  if (!hasIt && !isUnbegun(state)) return run;
  const after = withNeeds(run, i, { ...part, needs: [...part.needs, need] });
  if (dependencyOrderOf(after.plan) === null) return run;
  return hasIt ? after : putBack(after, i);
}

/** A finished part may be in the middle of its merge. */
function mayOmit({ units }: Run, i: number): boolean {
  const { phase, omission } = units[i] ?? {};
  return !omission && ["waiting", "child", "blocked"].includes(phase?.kind ?? "");
}

/** Marks the part, and those that cannot do without it. The next poll ends a child run. */
function omitPart(run: Run, i: number, omission: Omission): Run {
  const number = run.plan.units[i]?.issue;
  if (number === undefined || !mayOmit(run, i)) return run;
  const marked = withUnitAndStatus(run, i, (state) => ({
    ...state,
    omission,
    child: state.child && { ...state.child, seenAt: 0 },
  }));
  const dependents = dependentsOf(run.plan)[i] ?? [];
  if (omission.isPostponed) {
    const builtOnIt = run.active.filter((j) => run.units[j]?.ahead?.units.includes(i));
    return [...dependents, ...builtOnIt].reduce((after, j) => omitPart(after, j, omission), marked);
  }
  return (omission.isDone ? [] : dependents)
    .filter((j) => listedPart(run, j)?.needs.includes(number))
    .reduce((after, j) => omitPart(after, j, { because: neededText(number) }), marked);
}

/** Ends the omitted parts, and starts the next one if none is at work. Runs after each event. */
export function advanceBacklog(before: Run): Run {
  const { head } = before.branch;
  if (!before.started.backlog || before.phase.kind !== "units" || head === null) return before;
  const left = isFinalMerged(before)
    ? before.units.reduce((after, _, i) => omitUnmerged(after, i), before)
    : postponeIfFull(before);
  const run = left.units.reduce((after, _, i) => skipIfOmitted(after, i, head), left);
  // Behind a milestone in review, every further issue begins on the patch of the one before it.
  const isBusy = (awaitsMilestone(run) ? run.active : partsAtWork(run)).length > 0;
  const unit = isBusy ? -1 : nextPart(run);
  if (unit < 0) return run;
  return awaitsMilestone(run)
    ? beginUnitAhead(run, { unit, on: { stack: commitAlone(head), head, units: [] } })
    : markStatusStale(startUnit(run, unit, head));
}

/** A full milestone ends when all that has begun is merged. */
function postponeIfFull(run: Run): Run {
  if (run.active.length > 0 || !isMilestoneFull(run)) return run;
  const units = run.units.map((state, i) =>
    state.phase.kind === "waiting" && !state.omission && listedPart(run, i)
      ? { ...state, omission: postponement }
      : state,
  );
  return { ...run, units };
}

/** After a merge there is room on the assembly line, and a poll of its end fills that. */
export const pollPartsAfterMerge = (run: Run, _event: Event, before: Run): Run =>
  (run.started.backlog && run.merged > before.merged ? liveChildren(run) : []).reduce(
    (after, [i, child]) => withUnit(after, i, (s) => ({ ...s, child: { ...child, seenAt: 0 } })),
    run,
  );

/** The finished issues were merged without the others. */
function omitUnmerged(run: Run, i: number): Run {
  const because = `#${finalNumberOf(run)} was merged without it, so it needs a new run`;
  const { kind } = run.units[i]?.phase ?? {};
  const endsAtOnce = kind === "elected" || (run.plan.units[i]?.carriesAnswers && kind !== "merged");
  const omission = { because };
  return endsAtOnce
    ? withUnit(run, i, (state) => ({ ...state, omission }))
    : omitPart(run, i, omission);
}

function skipIfOmitted(run: Run, i: number, head: Sha): Run {
  const { omission, phase, child } = run.units[i] ?? {};
  if (!omission || phase?.kind === "merged" || (phase?.kind === "child" && child)) return run;
  const after = withUnit(run, i, (state) => ({
    ...giveUpChild(state, omission.because),
    skipped: omission.because,
    pull: null,
    phase: { kind: "merged", won: null, proof: null, measured: null, head, commit: head },
  }));
  return releaseDependents(markStatusStale(after), i, head);
}

export const backlogTransitions: Transitions<BacklogEvent> = {
  backlogReplaced: { apply: (run, { backlog }) => replaceBacklog(run, backlog), settles: null },
  backlogCompared: { apply: recordLateChanges, settles: (key) => key === "compareBacklog" },
  partOmitted: {
    apply: (run, { unit, omission }) => omitPart(run, unit, omission),
    settles: isActionOfUnit,
  },
  needsChanged: { apply: (run, { parts }) => changeNeeds(run, parts), settles: null },
  needsFound: {
    apply: (run, { unit, needs }) => addNeeds(run, unit, needs),
    settles: (key, event) => key.startsWith(`findNeeds/${event.unit}/`),
  },
  budgetReturned: { apply: lowerBudget, settles: null },
};
