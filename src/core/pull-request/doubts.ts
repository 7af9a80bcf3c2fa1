// What only a person can accept of a change: red flags and weak evidence, and which gate asks.
import { linesToAccept, outdatedMeasurements } from "../../features/measurements/run.ts";
import { isProofUnit } from "../../features/proofs/run.ts";
import { gateRules } from "../../features/tables/gate.ts";
import { incompleteReasons } from "../../features/withheld-patches/run.ts";
import { isChild } from "../brief/brief.ts";
import { hasLostVote } from "../election/outcome.ts";
import { holdsRunBranch, reasonsOf, type Doubts } from "../red-flags/doubts.ts";
import { isProse } from "../red-flags/test-and-protected-paths.ts";
import { hasProvers } from "../run/started.ts";
import type { Run } from "../run/state.ts";
import { electedPhaseOf, winnerOf, type UnitState } from "../run/unit/state.ts";
import {
  ciRuns,
  ciRunsTheRest,
  gathersDoubts,
  unrunSuitesOf,
  usesSandbox,
} from "../run/unit/terms.ts";
import { listFirst } from "../text/clip.ts";
import { isAmendment, isSingle, type PullRequest } from "./state.ts";

/** What the unit's own gate asks a person to approve, and to confirm. */
export const askedOfPeople = (run: Run, i: number): Pick<PullRequest, "flags" | "toAccept"> =>
  defersDoubts(run, i)
    ? { flags: [], toAccept: [] }
    : { flags: approvalReasons(run, i), toAccept: linesToAccept(run, i) };

/** Why a person has to approve the unit itself. */
function approvalReasons(run: Run, i: number): readonly string[] {
  const state = run.units[i];
  const phase = electedPhaseOf(state);
  return [
    ...(phase?.won?.flags ?? []),
    ...outsideFlags(state),
    ...[(phase && weaknessOfUnit(run, i)) ?? []].flat(),
    ...incompleteReasons(run, i),
    ...reasonsOf(awaitedChildDoubts(run, i)),
  ];
}

/** The flags on commits of others and on packages. No voter has judged that code. */
const outsideFlags = (state: UnitState | undefined): readonly string[] => [
  ...(state?.manual?.flags ?? []),
  ...childFlags(state),
  ...featureFlags(state),
];

export const featureFlags = (state: UnitState | undefined): readonly string[] =>
  state ? gateRules.flatMap(({ unitFlags }) => unitFlags?.(state) ?? []) : [];

/**
 * A red flag if the child's run branch has commits that nobody elected, so a person must approve.
 */
const childFlags = (state: UnitState | undefined): readonly string[] =>
  state?.child?.view?.touched === true ? ["somebody else pushed to the child run's branch"] : [];

/** Whether a later gate asks about the unit's doubts. If one of them cannot wait, none does. */
export function defersDoubts(run: Run, i: number): boolean {
  const [state, { config, hasCiAfterMerge }] = [run.units[i], run.started];
  if (!gathersDoubts(run) || outsideFlags(state).length > 0) return false;
  // Later units would be verified without these tests.
  if (electedPhaseOf(state)?.proof?.gone) return false;
  // A system that is silent on units may still build the final pull request.
  const reachesMoreCi = hasCiAfterMerge === true || run.ci.silent.length > 0;
  const terms = {
    switches: config.redFlags,
    namesTests: usesSandbox(run) && !run.baseTests.findings?.test.byExitCode,
    // A child run installs from the run branch, and install scripts can reach registries.
    runsOutside: reachesMoreCi || config.install?.scripts === true,
  };
  return !winnerOf(state)?.flags.some((id) => holdsRunBranch(id, terms));
}

/**
 * The doubts about the unit's own change, if there are any.
 * @param toAccept what a person has to accept besides red flags and weak evidence.
 */
export function doubtsOfUnit(
  run: Run,
  i: number,
  toAccept = linesToAccept(run, i),
): readonly Doubts[] {
  const [state, won] = [run.units[i], winnerOf(run.units[i])];
  const flags = [...(won?.flags ?? []), ...outsideFlags(state)];
  const objections = won && hasLostVote(won) ? won.objections : [];
  const notes = [
    weaknessOfUnit(run, i) ?? [],
    incompleteReasons(run, i),
    toAccept,
    objections,
  ].flat();
  if (!state || flags.length + notes.length === 0) return [];
  const lines = [won, state.manual]
    .flatMap((one) => one?.flagged ?? [])
    .filter(({ id }) => flags.includes(id));
  const issue = state.child?.issue ?? run.started.issue.number;
  return [{ issue, unit: run.plan.units[i]?.id ?? "", pull: state.pull, flags, lines, notes }];
}

/** The doubts about a unit that has just merged. What to accept is known only before its merge. */
export const doubtsAfterMerge = (before: Run, merged: Run, i: number): readonly Doubts[] =>
  doubtsOfUnit(merged, i, linesToAccept(before, i));

/** What the unit's child run has gathered. */
const childDoubts = ({ units, plan }: Run, i: number): readonly Doubts[] =>
  (units[i]?.child?.view?.doubts ?? []).map((one) => ({
    ...one,
    unit: `${plan.units[i]?.id ?? ""}.${one.unit}`,
  }));

/** The same if the unit's own gate asks about it, because it is the last before the base branch. */
export const awaitedChildDoubts = (run: Run, i: number): readonly Doubts[] =>
  gathersDoubts(run) ? [] : childDoubts(run, i);

/** The doubts about what is on the run branch that no earlier gate has put to a person. */
export const gatheredDoubts = (run: Run): readonly Doubts[] =>
  run.units.flatMap(({ phase, skipped, doubts, conflicts = [] }, i) => {
    if (phase.kind !== "merged" || skipped !== undefined) return [];
    if (!isAmendment(run, i))
      return gathersDoubts(run) ? childDoubts(run, i).concat(doubts ?? []) : [];
    const edited = phase.won && [...phase.won.code, ...phase.won.tests];
    const lost = conflicts
      .filter((path) => edited?.every((edit) => edit.path !== path))
      .map((path) => `the change to ${path} was lost in a merge`);
    return doubtsOfUnit(run, i, [...lost, ...outdatedMeasurements(run, phase.head)]);
  });

/** Those, or the doubts about the only unit as long as its commit is the head. */
export const finalDoubtsOf = (run: Run): readonly Doubts[] =>
  isSingle(run) && run.final.ready?.first === run.branch.head
    ? doubtsOfUnit(run, 0)
    : gatheredDoubts(run);

/** Why a person has to approve the final pull request. */
export const finalApprovalReasons = (run: Run): readonly string[] => [
  ...reasonsOf(finalDoubtsOf(run)),
  ...gateRules.flatMap(({ finalFlags }) => finalFlags?.(run) ?? []),
];

// Where the sandbox's evidence is too weak to merge on, a person must approve.

/** Why every change of the run needs a review; null if the evidence can suffice. */
function weaknessOfRun(run: Run): string | null {
  const test = run.baseTests.findings?.test;
  if (test?.redBase) return "the test command fails on the base";
  if (test?.isBuildOnly) return "the repository has no tests";
  return test?.part && !ciRunsTheRest(run) ? "only some tests ran, and no CI runs the rest" : null;
}

/**
 * Why this unit needs a review, or null. The units of a child run have passed a gate of their own.
 */
function weaknessOfUnit(run: Run, i: number): string | null {
  const [unit, state, test] = [run.plan.units[i], run.units[i], run.baseTests.findings?.test];
  if (state?.phase.kind !== "elected" && state?.phase.kind !== "merged") return null;
  if (!unit || state.skipped !== undefined || !test || !usesSandbox(run)) return null;
  if ((isChild(unit) && !state.manual) || isProofUnit(run.started, unit)) return null;
  const { gone } = state.phase.proof ?? {};
  if (gone) return `these no longer run: ${listFirst(gone, 10)}`;
  const whole = weaknessOfRun(run);
  if (whole !== null) return whole;
  const unrun = unrunSuitesOf(run, i).find((suite) => !ciRuns(run, suite));
  if (unrun) return `tests such as ${unrun.example} did not run, and no CI is known to run them`;
  const { won, proof } = state.phase;
  if (!test.byExitCode)
    return proof?.tests === 0 && !hasProvers(run.started) ? "no test ran" : null;
  const changesCode = won?.code.some(({ path }) => !isProse(path)) ?? false;
  const hasRedTests = won !== null && won.tests.length > 0 && !won.read;
  return changesCode && !hasRedTests ? "no new test fails on the old code" : null;
}
