// Where the sandbox's evidence is too weak to merge on, a person must approve.
import { isChild } from "../../brief/plan.ts";
import { isKnownSystem } from "../../gate/systems.ts";
import { isProse } from "../../red-flags/paths.ts";
import { hasProvers, isProofUnit } from "../../../features/proofs/run.ts";
import type { Run } from "../state.ts";
import { ciRouteOf, usesSandbox } from "./plan.ts";

/** Whether CI runs the whole of a long suite before a change reaches the base branch. */
export function ciRunsTheRest(run: Run): boolean {
  const { otherCi, config } = run.started;
  const route = ciRouteOf(run);
  const starts = route === "units" || (route === "line" && config.merge.into !== "base");
  if (starts && run.findings?.test.part?.isInWorkflows) return true;
  return otherCi?.some((name) => isKnownSystem(name) && !run.silentCi?.includes(name)) ?? false;
}

/** Why every change of the run needs a review; null if the evidence can suffice. */
function weaknessOfRun(run: Run): string | null {
  const test = run.findings?.test;
  if (test?.isBuildOnly) return "the repository has no tests";
  return test?.part && !ciRunsTheRest(run) ? "only some tests ran, and no CI runs the rest" : null;
}

/** The same for one unit. The units of a child run have passed a gate of their own. */
export function weaknessOfUnit(run: Run, i: number): string | null {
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
