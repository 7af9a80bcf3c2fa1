// What the gate says of a unit as the run stands, and when its evidence is too weak to merge on.
import { childFlags } from "../../features/child-runs/run/parent.ts";
import { conventionalTitleOf, creditsOf } from "../../features/conventions/run.ts";
import { linesToAccept, measuredBarsOf } from "../../features/measurements/run/unit.ts";
import { hasUnreadMessage } from "../../features/messages/run/state.ts";
import { advisoryFlags } from "../../features/new-packages/run.ts";
import { hasProvers, isProofUnit, onlyProves } from "../../features/proofs/run.ts";
import { awaitsRound } from "../../features/review-comments/run/remarks.ts";
import { isChild } from "../brief/brief.ts";
import { isKnownSystem } from "../ci/what-counts-as-ci.ts";
import { hasLostVote } from "../election/outcome.ts";
import type { Sha } from "../kernel.ts";
import { holdsRunBranch, reasonsOf, type Doubts } from "../red-flags/doubts.ts";
import { isProse } from "../red-flags/test-and-protected-paths.ts";
import type { GateConclusion } from "../run/action.ts";
import type { Run } from "../run/state.ts";
import { winnerOf, type UnitState } from "../run/unit/state.ts";
import { ciRouteOf, gathersDoubts, usesSandbox } from "../run/unit/terms.ts";
import { withoutShellSyntax } from "../text/sanitize.ts";
import { evaluateGate, needsPerson, type GateInput, type GateVerdict } from "./gate.ts";
import { isSingle } from "./state.ts";

/** The gate's verdict on a unit as it stands. */
export const verdictOf = (run: Run, i: number): GateVerdict => evaluateGate(gateInputOf(run, i));

/** What the decision on a unit rests on, as the run knows it. */
export function gateInputOf(run: Run, i: number): GateInput {
  const { base, parent, config } = run.started;
  const state = run.units[i];
  const phase = state?.phase.kind === "elected" ? state.phase : null;
  const planned = run.plan.units[i]?.title ?? "";
  const { pastesTitles = true } = run.started.conventions ?? {};
  const title = pastesTitles ? withoutShellSyntax(planned) : planned;
  const reworded = run.ci.rewordings.findLast((one) => one.pull === state?.pull && one.title);
  const isDeferred = defersDoubts(run, i);
  return {
    title: reworded?.title ?? conventionalTitleOf(run, title, i) ?? title,
    // GitHub's message for a squash keeps the trailers of a person's commits.
    ...(run.started.conventions && !state?.manual && { credits: creditsOf(run).join("\n") }),
    pull: state?.pull ?? null,
    head: phase?.push?.head ?? null,
    target: run.branch.name,
    builtOnto: phase?.push?.onto ?? null,
    targetHead: run.branch.head,
    sandboxed: usesSandbox(run),
    ...checksOf(run),
    verifiedOnto: phase?.verifiedOnto ?? null,
    ...(hasProvers(run.started) && {
      proofs: {
        tools: (phase?.proof?.provers ?? []).map(({ tool }) => tool),
        replaceTests: onlyProves(run),
      },
    }),
    ciDemanded: demandsCi(run),
    status: phase?.status ?? null,
    hasRemarks: awaitsRound(run, state?.pull ?? null) || hasUnreadMessage(run),
    flags: isDeferred ? [] : approvalReasons(run, i),
    approvalsMin: run.branch.name === base.branch && !parent ? (config.merge.approvals ?? 0) : 0,
    measures: measuredBarsOf(run, i, phase?.push?.onto ?? null),
    toAccept: isDeferred ? [] : linesToAccept(run, i),
  };
}

function approvalReasons(run: Run, i: number): readonly string[] {
  const state = run.units[i];
  const phase = state?.phase.kind === "elected" ? state.phase : null;
  return [
    ...(phase?.won?.flags ?? []),
    ...outsideFlags(state),
    ...[(phase && weaknessOfUnit(run, i)) ?? []].flat(),
    ...reasonsOf(awaitedChildDoubts(run, i)),
  ];
}

/** The flags on commits of others and on packages. No voter has judged that code. */
const outsideFlags = (state: UnitState | undefined): readonly string[] => [
  ...(state?.manual?.flags ?? []),
  ...childFlags(state),
  ...advisoryFlags(state),
];

/** Whether a later gate asks about the unit's doubts. If one of them cannot wait, none does. */
export function defersDoubts(run: Run, i: number): boolean {
  const [state, { config, hasCiAfterMerge }] = [run.units[i], run.started];
  if (!gathersDoubts(run) || outsideFlags(state).length > 0) return false;
  // A system that is silent on units may still build the final pull request.
  const reachesMoreCi = hasCiAfterMerge === true || run.ci.silent.length > 0;
  const terms = {
    switches: config.redFlags,
    namesTests: usesSandbox(run) && !run.findings?.test.byExitCode,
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
  const notes = [weaknessOfUnit(run, i) ?? [], toAccept, objections].flat();
  if (!state || flags.length + notes.length === 0) return [];
  const lines = [won, state.manual]
    .flatMap((one) => one?.flagged ?? [])
    .filter(({ id }) => flags.includes(id));
  const issue = state.child?.issue ?? run.started.issue.number;
  return [{ issue, unit: run.plan.units[i]?.id ?? "", pull: state.pull, flags, lines, notes }];
}

/** What the unit's child run has gathered. */
export const childDoubts = ({ units, plan }: Run, i: number): readonly Doubts[] =>
  (units[i]?.child?.view?.doubts ?? []).map((one) => ({
    ...one,
    unit: `${plan.units[i]?.id ?? ""}.${one.unit}`,
  }));

/** The same if the unit's own gate asks about it, because it is the last before the base branch. */
export const awaitedChildDoubts = (run: Run, i: number): readonly Doubts[] =>
  gathersDoubts(run) ? [] : childDoubts(run, i);

function checksOf({ findings }: Run): Pick<GateInput, "checks"> {
  if (findings?.test.isBuildOnly) return { checks: "the checks that need no tests" };
  if (findings?.test.part) return { checks: "the new and the affected tests" };
  return findings?.test.byExitCode ? { checks: "the test command" } : {};
}

/** Whether a number of the unit is still to be measured on the tree built onto `onto`. */
export const isUnitUnmeasured = (run: Run, i: number, onto: Sha): boolean =>
  measuredBarsOf(run, i, onto).some(({ holds }) => holds === null);

/**
 * The conclusion of the gate's check run; null while it waits for something that needs no person.
 */
export function conclusionOf(verdict: GateVerdict): GateConclusion | null {
  if (verdict.kind === "open") return "success";
  if (verdict.kind === "shut") return "failure";
  return verdict.conditions.some(needsPerson) ? "action_required" : null;
}

/** Whether the gate has a condition on CI. */
const demandsCi = (run: Run): boolean => runsWorkflows(run) || run.started.otherCi !== undefined;

/** Whether what the gate has passed was passed by CI, and not by the sandbox alone. */
export const ciHasReported = (run: Run): boolean =>
  demandsCi(run) && (runsWorkflows(run) || !usesSandbox(run) || run.ci.silent.length === 0);

/** Whether a workflow runs on units' pull requests; a single unit's goes to the base branch. */
export const runsWorkflows = (run: Run): boolean =>
  ciRouteOf(run) === "units" || (isSingle(run) && ciRouteOf(run) === "line");

// Where the sandbox's evidence is too weak to merge on, a person must approve.

/** Whether CI runs the whole of a long suite before a change reaches the base branch. */
export function ciRunsTheRest(run: Run): boolean {
  const { otherCi, config } = run.started;
  const route = ciRouteOf(run);
  const starts = route === "units" || (route === "line" && config.merge.into !== "base");
  if (starts && run.findings?.test.part?.isInWorkflows) return true;
  return otherCi?.some((name) => isKnownSystem(name) && !run.ci.silent.includes(name)) ?? false;
}

/** Why every change of the run needs a review; null if the evidence can suffice. */
function weaknessOfRun(run: Run): string | null {
  const test = run.findings?.test;
  if (test?.redBase) return "the test command fails on the base";
  if (test?.isBuildOnly) return "the repository has no tests";
  return test?.part && !ciRunsTheRest(run) ? "only some tests ran, and no CI runs the rest" : null;
}

/**
 * Why this unit needs a review, or null. The units of a child run have passed a gate of their own.
 */
function weaknessOfUnit(run: Run, i: number): string | null {
  const [unit, state, test] = [run.plan.units[i], run.units[i], run.findings?.test];
  if (state?.phase.kind !== "elected" && state?.phase.kind !== "merged") return null;
  // The runs of earlier releases, which did not time their tests, keep their rules.
  if (!unit || state.skipped !== undefined || !test?.time || !usesSandbox(run)) return null;
  if ((isChild(unit) && !state.manual) || isProofUnit(run.started, unit)) return null;
  const whole = weaknessOfRun(run);
  if (whole !== null) return whole;
  const { won, proof } = state.phase;
  if (!test.byExitCode)
    return proof?.tests === 0 && !hasProvers(run.started) ? "no test ran" : null;
  const changesCode = won?.code.some(({ path }) => !isProse(path)) ?? false;
  const hasRedTests = won !== null && won.tests.length > 0 && !won.read;
  return changesCode && !hasRedTests ? "no new test fails on the old code" : null;
}
