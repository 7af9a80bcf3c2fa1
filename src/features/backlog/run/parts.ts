// The issues of a backlog as the units of its plan, and whose turn it is.
import {
  awaitedBy,
  awaitsMilestone,
  isAhead,
  isParked,
  needsOf,
} from "../../../core/assembly-line/waiting.ts";
import { emptyLists, type Brief, type Unit } from "../../../core/brief/brief.ts";
import { ancestorsOf } from "../../../core/brief/unit-graph.ts";
import type { Instant } from "../../../core/kernel.ts";
import { conclusionOn } from "../../../core/pull-request/posted-gate.ts";
import type { IssueSnapshot } from "../../../core/run/started.ts";
import { hasMergedWork, type Run } from "../../../core/run/state.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import type { ChildView } from "../../child-runs/run/event.ts";
import { partName, type BacklogIssue, type LeftOut } from "../model.ts";
import { isMilestoneFull } from "./size.ts";

/** Nobody has planned an issue yet, so the estimate guesses its size from its text. */
const guessedSize = { charsPerLine: 15, linesMin: 30, linesMax: 600 };

export const unitIdOf = (issue: number): string => `u${issue}`;

function unitOf({ issue: { number, title, body }, needs }: BacklogIssue): Unit {
  const { charsPerLine, linesMin, linesMax } = guessedSize;
  const lines = Math.min(linesMax, Math.max(linesMin, Math.round(body.length / charsPerLine)));
  const ids = { id: unitIdOf(number), needs: needs.map(unitIdOf) };
  return { ...emptyLists, ...ids, title, does: "", lines, child: true, issue: number };
}

/** The list is the plan, so no model is asked. Null for any other run. */
export function briefOfBacklog({ started: { backlog, milestone } }: Run): Brief | null {
  if (milestone) return milestone.brief;
  return backlog ? { kind: "change", units: backlog.issues.map(unitOf), requirements: [] } : null;
}

/** Unit `i` as it was approved; undefined unless it is an issue of a backlog. */
export const listedPart = ({ started, plan }: Run, i: number): BacklogIssue | undefined =>
  started.backlog?.issues.find(({ issue }) => issue.number === plan.units[i]?.issue);

/** The text that the part's child run began with or, before that, the approved one. */
export const issueOfPart = (run: Run, i: number): IssueSnapshot | undefined =>
  run.units[i]?.child?.text ?? listedPart(run, i)?.issue;

/** Outsiders' texts count as they stood when a person started the work. */
export const vouchedAt = ({ started }: Run): Instant => started.milestone?.since ?? started.at;

/** The parts that the next milestone gets. */
export const postponedUnits = ({ units }: Run): readonly number[] =>
  units.flatMap(({ omission }, i) => (omission?.isPostponed ? i : []));

/** Every part that neither the run nor a later milestone delivers. */
export function allLeftOut(run: Run): readonly LeftOut[] {
  const late = run.features.backlog?.lateChanges.added ?? [];
  const earlier = [
    ...(run.started.backlog?.leftOut ?? []),
    ...run.units.flatMap(({ omission }, i): readonly LeftOut[] => {
      const part = run.plan.units[i]?.issue;
      const closed = omission?.isClosed && ({ standing: "closed" } as const);
      const isOut = part && omission && !omission.isPostponed;
      return isOut ? [{ part, because: omission.because, ...closed }] : [];
    }),
  ];
  const because = "it was added, reopened or unblocked too late, so it needs a run of its own";
  return [
    ...earlier.filter(({ part }) => !late.includes(partName(part))),
    ...late.map((part) => ({ part, because })),
  ];
}

/** The index of the part that a child run of this backlog works on; -1 for none. */
export const partOf = ({ units }: Run, { started }: Pick<Run, "started">): number =>
  units.findIndex(({ child }) => child?.issue === started.issue.number);

/** Whether a child run waits for a person, for a cause that the next issue would not share. */
export const isHaltedView = (view: ChildView | null | undefined): boolean =>
  view?.standing === "waiting" &&
  !view.shortfall &&
  !view.isStoppedWithParent &&
  !view.ahead?.isParked;

/** Whether a part that has begun waits for a person. */
export function isHalted({ phase, child, gatePosted, deferred, omission }: UnitState): boolean {
  if (phase.kind === "child") return !omission && isHaltedView(child?.view);
  if (phase.kind !== "elected") return phase.kind !== "voting";
  const asks = conclusionOn(gatePosted, phase.push?.head) === "action_required";
  return asks || (!!deferred && !deferred.queued);
}

function isAtWork(run: Run, i: number): boolean {
  const state = run.units[i];
  if (!state || isHalted(state)) return false;
  return !!state.omission || !isParked(run, i) || isStranded(run, i);
}

/** The parts that have begun, and neither have ended nor wait for a person or for their turn. */
export const partsAtWork = (run: Run): readonly number[] =>
  run.active.filter((i) => isAtWork(run, i));

/**
 * Whether a parked part was built on issues that have all halted, and is not known to need them.
 * Its work may then be carried over to the run branch without theirs.
 */
export function isStranded(run: Run, i: number): boolean {
  if (run.units[i]?.omission || !isParked(run, i) || awaitsMilestone(run)) return false;
  const needs = needsOf(run, i);
  return awaitedBy(run, i).every((j) => !needs.includes(j) && !isAtWork(run, j));
}

/** Whether the child run of a part has yet to hear that it may go on. */
export function isTurnUntold(run: Run, i: number): boolean {
  const { child, omission } = run.units[i] ?? {};
  const ahead = omission ? undefined : child?.view?.ahead;
  return !!ahead && !isAhead(run, i);
}

/** So many halts probably have a common cause, which further issues would only pay for. */
const haltedMax = 10;

export function mayStartPart(run: Run): boolean {
  // Two issues must not each set up a new project.
  const activeMax = run.baseTests.withoutCode !== undefined && !hasMergedWork(run) ? 1 : haltedMax;
  return run.active.length < activeMax && !isMilestoneFull(run);
}

/** The part that starts when no other is at work; -1 for none. */
export const nextPart = (run: Run): number =>
  mayStartPart(run)
    ? run.units.findIndex(({ phase }) => phase.kind === "waiting" && phase.missing === 0)
    : -1;

/** The unfinished parts that part `i` is about to pass, if that is an issue of a backlog. */
export function overtakenParts(run: Run, i: number): readonly number[] {
  const { plan, units } = run;
  if (plan.units[i]?.issue === undefined) return [];
  if (isParked(run, i)) return awaitedBy(run, i).toReversed();
  const builtOn = units[i]?.ahead?.units ?? [];
  const passed = units
    .slice(0, i)
    .flatMap(({ phase, omission }, j) =>
      phase.kind === "merged" || omission || builtOn.includes(j) ? [] : j,
    );
  // People may have said since the approval that an earlier issue needs this one.
  const ancestors = passed.length > 0 ? ancestorsOf(plan) : null;
  return passed.filter((j) => !ancestors?.[j]?.has(i));
}

/** Whether no money has gone into the part yet. */
export const isUnbegun = ({ child, attempt, phase }: UnitState): boolean =>
  child === null && attempt === 1 && phase.kind !== "merged";

/** Whether the run knows a command with named tests. If not, each issue looks for one itself. */
export const hasWorkingTests = ({ baseTests: { findings } }: Run): boolean =>
  findings !== undefined && findings.counts.passed > 0 && !findings.test.byExitCode;

/** Whether an issue stays open although it was solved, here or in an earlier milestone. */
export const leavesSolvedOpen = ({ started, units, features }: Run): boolean =>
  (!!started.backlog && units.some(({ isMissing }) => isMissing)) ||
  !!features.backlog?.lateChanges.edited[0] ||
  !!started.milestone?.leftOpen;
