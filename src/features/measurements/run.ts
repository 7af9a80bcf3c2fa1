// What a requirement needs beyond tests: measurements, or acceptance by a person.
import {
  measureLine,
  type Measure,
  type MeasureReading,
  type Requirement,
} from "../../core/brief/brief.ts";
import { isWrongGuess } from "../../core/election/departures.ts";
import type { Winner } from "../../core/election/outcome.ts";
import { shortSha, type Sha } from "../../core/kernel.ts";
import { isAfterReady, isSingle } from "../../core/pull-request/state.ts";
import { keyOf } from "../../core/run/action.ts";
import { blockRun } from "../../core/run/block.ts";
import type { EventOf } from "../../core/run/event.ts";
import { isPartOfPlan } from "../../core/run/started.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import { onUnit, type Transitions } from "../../core/run/transition.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { gathersDoubts, usesSandbox } from "../../core/run/unit/terms.ts";
import { changedTestsText, isAmongTests, withoutOwnTests } from "../backlog/run/own-tests.ts";
import { disputedDecisions } from "../../core/decisions/run/listed.ts";
import { changedAnswerLines } from "../memory/run.ts";
import type { MeasurementEvent } from "./events.ts";
import { isNoWorse, reachesBar, readingText } from "./model.ts";

/** A number that is to be measured by a command of the repository's settings. */
export interface PlannedMeasurement {
  readonly requirement: string;
  readonly measure: Measure;
  readonly command: string;
}

/**
 * The command comes from the settings that the run started with, never from an issue or an answer.
 * Null where a person has to check instead: the settings lack the name, or there is no sandbox.
 */
function commandFor(run: Run, { metric }: Measure): string | null {
  const { measures } = run.started.config;
  if (!usesSandbox(run) || !Object.hasOwn(measures, metric)) return null;
  return measures[metric] ?? null;
}

/** A plan's part leaves it to its parent, whose gate asks once for the whole of the part. */
export const asksPeople = ({ started }: Run): boolean => !isPartOfPlan(started);

/** The indices of the units that serve a requirement. The last of them answers for it. */
const unitsServing = ({ plan }: Run, id: string): readonly number[] =>
  plan.units.flatMap((unit, i) => (unit.requirements.includes(id) ? [i] : []));

const needsReading = ({ measure, read }: Requirement): boolean => measure !== null || read;

/** Requirements that are complete with unit `i`: every other unit that serves them is merged. */
function requirementsCompletedBy(run: Run, i: number): readonly Requirement[] {
  if (!asksPeople(run)) return [];
  const ids = run.plan.units[i]?.requirements ?? [];
  const isDone = (j: number): boolean => j === i || run.units[j]?.phase.kind === "merged";
  return run.requirements.filter(
    (one) => needsReading(one) && ids.includes(one.id) && unitsServing(run, one.id).every(isDone),
  );
}

/** The numbers that unit `i` has to show before it is merged. */
export const measuresOf = (run: Run, i: number): readonly PlannedMeasurement[] =>
  requirementsCompletedBy(run, i).flatMap((r) => plannedMeasurementOf(run, r) ?? []);

/** What is run for a requirement; null where nothing is. */
export function plannedMeasurementOf(
  run: Run,
  { id, measure }: Requirement,
): PlannedMeasurement | null {
  const command = measure && commandFor(run, measure);
  return measure && command !== null ? { requirement: id, measure, command } : null;
}

/** Nothing is measured after the pull request is ready, so a person must accept a later commit. */
export const outdatedMeasurements = (run: Run, commit: Sha): readonly string[] =>
  run.requirements
    .filter((r) => isAfterReady(run, commit) && plannedMeasurementOf(run, r))
    .map(({ id }) => `${id} was not measured again after this change`);

/** A line for what only a person can see of a requirement: text, and measures without a command. */
const linesForPerson = (run: Run, r: Requirement): readonly string[] => [
  ...(r.read ? [`no test shows that this holds, so please check it: ${r.says}`] : []),
  ...(r.measure !== null && plannedMeasurementOf(run, r) === null
    ? [`${r.id} ${measureLine(r.measure)}`]
    : []),
];

/** What a person must accept of unit `i`; nothing if people merge its pull request themselves. */
export function linesToAccept(run: Run, i: number): readonly string[] {
  if (isSingle(run) && !gathersDoubts(run)) return [];
  const completed = requirementsCompletedBy(run, i);
  // A backlog's pull request gathers those of all issues. Thresholds stay named.
  const isSummed = run.started.parent?.isBacklog && completed.filter((r) => r.read).length > 2;
  const lines = [
    ...(isSummed ? ["no test shows several of its requirements, so please read its change"] : []),
    ...completed.flatMap((r) => linesForPerson(run, isSummed ? { ...r, read: false } : r)),
  ];
  const phase = run.units[i]?.phase;
  const won = phase?.kind === "elected" ? phase.won : null;
  const { revised, outdated = [] } = run.plan.units[i] ?? {};
  const rewritten = withoutOwnTests(run, i, won?.outdated ?? []);
  // The approval of a backlog covers its list, and nobody has seen the plan of one of its issues.
  const isPlanned = Boolean(revised || (outdated[0] && run.started.parent?.isBacklog));
  return [
    ...(won?.read && lines.length === 0 ? ["the change was read, not run"] : lines),
    ...(won && contradictsBrief(won, run)
      ? ["an example gives another result than the plan says"]
      : []),
    ...(won?.examined?.isComplete === false ? ["no agent could examine the change"] : []),
    ...changedAnswerLines(run, i),
    ...disputedDecisions(run, i).map(({ says }) => `agents differ on a decision: ${says}`),
    ...(isPlanned ? [changedTestsText(outdated)] : []),
    ...(rewritten.some((one) => !isPlanned || !isAmongTests(one, outdated))
      ? [changedTestsText(rewritten)]
      : []),
  ];
}

function contradictsBrief({ departures = [] }: Winner, { started }: Run): boolean {
  return departures.some((one) => !isWrongGuess(one, started.issue));
}

/** How a number stands on the tree that a unit was built into. */
export interface MeasuredBar {
  /** `R2 p99_ms <= 200`. */
  readonly bar: string;
  /** Null before it was measured on that tree. */
  readonly holds: boolean | null;
  /** The number, or why there is none. */
  readonly reading: string;
}

/** The numbers of unit `i` as measured on the commit that it is built onto. */
export function measuredBarsOf(run: Run, i: number, onto: Sha | null): readonly MeasuredBar[] {
  const phase = run.units[i]?.phase;
  const measured = phase?.kind === "elected" ? phase.measured : null;
  const found = measured !== null && measured.onto === onto ? measured.found : null;
  return measuresOf(run, i).map(({ requirement, measure }) => {
    const bar = barOf(requirement, measure);
    const reading = found?.find((one) => one.requirement === requirement);
    if (!reading) return { bar, holds: null, reading: "not measured yet on this tree" };
    return { bar, holds: reachesBar(reading.value, measure), reading: readingText(reading) };
  });
}

/** `R2 p99_ms <= 200`. */
const barOf = (requirement: string, { metric, op, value }: Measure): string =>
  `${requirement} ${metric} ${op} ${value}`;

/** Records the readings of the verified tree. Those of an earlier attempt change nothing. */
function recordMeasurements(state: UnitState, event: EventOf<"measured">): UnitState {
  const { phase } = state;
  if (phase.kind !== "elected" || event.attempt !== state.attempt) return state;
  const { onto, tree, found } = event;
  const measured = { onto, found, ...(tree === undefined ? {} : { tree }) };
  return { ...state, phase: { ...phase, measured } };
}

/** The readings that a unit was merged or is shown with. */
export const readingsOf = (state: UnitState | undefined): readonly MeasureReading[] =>
  state?.phase.kind === "elected" || state?.phase.kind === "merged"
    ? (state.phase.measured?.found ?? [])
    : [];

// Measurements on the finished run branch, where a later unit may have undone an earlier result.

/** What is measured before the final pull request. A child run leaves this to its parent. */
export function branchMeasures(run: Run): readonly PlannedMeasurement[] {
  if (!asksPeople(run) || isSingle(run) || run.started.config.merge.into !== "line") return [];
  const served = run.requirements.filter(
    (one) => needsReading(one) && unitsServing(run, one.id).length > 0,
  );
  return served.flatMap((r) => plannedMeasurementOf(run, r) ?? []);
}

const withBranchReadings = (run: Run, head: Sha, found: readonly MeasureReading[]): Run =>
  withFeatureState(run, "measurements", { head, found, passedBy: null });

/** A retry measures the run branch again if it misses a threshold. */
export const forgetMissedThresholds = (run: Run): Run =>
  missedOnBranch(run).length > 0 ? withFeatureState(run, "measurements", undefined) : run;

/** Whether the run branch is still to be measured at this head. */
export const isBranchUnmeasured = (run: Run, head: Sha): boolean =>
  run.features.measurements?.head !== head && branchMeasures(run).length > 0;

/**
 * Describes each threshold that the run branch misses. A miss that was waived for a unit counts
 * only if it became worse; none counts after a waiver for the branch.
 */
export function missedOnBranch(run: Run): readonly string[] {
  const seen = run.features.measurements;
  if (!seen || seen.passedBy !== null) return [];
  return branchMeasures(run).flatMap(({ requirement, measure }) => {
    const found = seen.found.find((one) => one.requirement === requirement);
    const now = found ?? { requirement, value: null, because: "it was not measured" };
    if (reachesBar(now.value, measure)) return [];
    const text = `${barOf(requirement, measure)}: ${readingText(now)}`;
    const before = earlierReading(run, requirement);
    if (before === null) return [text];
    const held = reachesBar(before.value, measure);
    if (!held && isNoWorse(now.value, before.value, measure)) return [];
    const was = `${before.value ?? before.because} when ${before.unit} was merged`;
    return [`${text} (${was}${held ? "" : ", which a person waived"})`];
  });
}

/** What was read with the unit that completed the requirement, and that unit's id. */
function earlierReading(run: Run, requirement: string): (MeasureReading & { unit: string }) | null {
  const readings = unitsServing(run, requirement).flatMap((i) =>
    readingsOf(run.units[i])
      .filter((one) => one.requirement === requirement)
      .map((one) => ({ ...one, unit: run.plan.units[i]?.id ?? "" })),
  );
  return readings.at(-1) ?? null;
}

/** Whether the run is blocked because the finished run branch misses a threshold. */
export const awaitsWaiver = (run: Run): boolean =>
  run.phase.kind === "blocked" &&
  run.phase.resume.kind === "closing" &&
  missedOnBranch(run).length > 0;

/** A person waives the missed thresholds, and the run continues. */
export function waiveThresholds(run: Run, by: string): Run {
  const [{ phase }, seen] = [run, run.features.measurements];
  if (!awaitsWaiver(run) || phase.kind !== "blocked" || !seen) return run;
  const waived = withFeatureState(run, "measurements", { ...seen, passedBy: by });
  return markStatusStale({ ...waived, phase: phase.resume, retries: new Map() });
}

/**
 * Blocks the run if the finished branch misses a threshold. An older or repeated measurement is
 * ignored, so that a waiver stays valid.
 */
function recordBranchMeasurement(run: Run, { head, found }: EventOf<"branchMeasured">): Run {
  if (head !== run.branch.head || head === run.features.measurements?.head) return run;
  const after = markStatusStale(withBranchReadings(run, head, found));
  const missed = missedOnBranch(after);
  if (missed.length === 0 || run.phase.kind !== "closing") return after;
  const place = `the run branch at ${shortSha(head)}`;
  return blockRun(after, `a threshold is missed on ${place}: ${missed.join("; ")}`);
}

export const measurementTransitions: Transitions<MeasurementEvent> = {
  measured: {
    apply: onUnit(recordMeasurements),
    settles: (key, event) => key === keyOf({ ...event, kind: "measure" }),
  },
  branchMeasured: {
    apply: recordBranchMeasurement,
    settles: (key, event) => key === keyOf({ ...event, kind: "measureBranch" }),
  },
};
