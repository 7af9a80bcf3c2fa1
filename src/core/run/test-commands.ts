// The commands that test a run's changes, whether configured or detected.
import { withJunitFiles } from "../test-output/junit.ts";
import type { Tree } from "../tree.ts";
import { testCommandFor } from "../verify/own-recipe.ts";
import type { SandboxProject } from "../verify/sandbox-port.ts";
import { setupWith, type TestCommand } from "../verify/test-command-order.ts";
import { shortCommandText } from "../verify/usable-test-command.ts";
import { testTermsOf, withBaseOutcome, type BaseTests } from "./base-tests.ts";
import type { Event, EventOf } from "./event.ts";
import { hasProvers, type Started } from "./started.ts";
import { ownSpendOf } from "./spend.ts";
import type { Run } from "./state.ts";
import { markStatusStale } from "./unit/plan.ts";

/**
 * The run's test command, or the one that fits the protected files of a job's project.
 * @param first the run's first base, if the project's has moved on since.
 */
export function testOf(run: Run, project?: SandboxProject, first?: Tree): TestCommand | undefined {
  const [{ config, testSource, project: chosen }, test] = [run.started, testTermsOf(run)?.test];
  if (!test || !project) return test;
  const [settings, { tree }] = [{ ...config, testSource, project: chosen }, project.base];
  const ofBase = first ? testCommandFor(test, first, tree, { settings }) : test;
  return testCommandFor(ofBase, tree, project.manifests, { settings, units: run.plan.units });
}

/** Use this in place of `config.test` and `config.setup`. `test` is null while none is known. */
export function commandsOf(run: Run, project?: SandboxProject, first?: Tree) {
  const [{ config }, found] = [run.started, testOf(run, project, first)];
  const test = found?.command ?? config.test;
  return {
    test: test && withJunitFiles(test),
    setup: setupWith(config.setup, found?.build ?? null),
    script: found?.script,
    shown: found && shortCommandText(found),
  };
}

/** The test command as people and agents read it; empty while none is known. */
export const shownTestCommand = (run: Run): string =>
  testTermsOf(run)?.test.shown ?? testTermsOf(run)?.test.command ?? run.started.config.test ?? "";

/** Whether a run may continue with CI alone if it detects no usable test command. */
export function mayUseCiAlone(started: Started): boolean {
  const { config, inheritedTest, pushUnverified } = started;
  const isUntested = config.test === null && !inheritedTest && !hasProvers(started);
  return isUntested && hasCiOnUnits(started) && pushUnverified !== false;
}

/** Whether some CI is expected on every unit. Only a workflow says so for certain. */
export const hasCiOnUnits = ({ ciRoute, otherCi }: Started): boolean =>
  ciRoute === "units" || otherCi !== undefined;

export const ciNotAllowed =
  ". CI alone verifies only if the operator sets QUORUM_PUSH_UNVERIFIED=1, " +
  "once CI holds no secret that generated code could reach";

/** Continues a sentence about a variable: a workflow has no operator to ask. */
export const whereToSet = ({ workflowToken }: Started): string =>
  workflowToken ? ". For the Action, set it under `env:` in the workflow file" : "";

/** Agents begin beside the base's tests, unless they have had to wait for a setup agent before. */
export function recordBaseTrial(run: Run, { trial }: EventOf<"baseTrialStarted">): Run {
  if (run.baseTests.kind !== "due" || run.baseTests.spendBeforeSetup) return run;
  const progress = trial ? { trial } : { spendBeforeSetup: ownSpendOf(run.spend) };
  return withBaseOutcome(run, { kind: "due", ...progress });
}

/** The run after its tests were tried on the base. */
export function recordBaseTest(run: Run, event: EventOf<"baseTested">): Run {
  const { findings, provers, because } = event;
  const ending = (baseTests: BaseTests): Run => markStatusStale({ ...run, baseTests });
  if (provers) return ending({ kind: "proversOnly", lines: provers });
  if (because === null) return ending({ kind: "usable", ...(findings && { findings }) });
  if (event.withoutCode) return ending({ kind: "noCode", withoutCode: because });
  const after = fallBackToCi(run, because);
  const mayOnlyAnswer = event.mayAnswer && after.phase.kind === "failed";
  return mayOnlyAnswer ? ending({ kind: "answersOnly", cause: because }) : after;
}

/** A result of the tests replaces the note that they met their time limit. */
export function clearMetLimit(run: Run, { kind }: Event): Run {
  const isResult = kind === "baseTested" || kind === "verified" || kind === "finalVerified";
  if (!isResult || run.metLimitMs === undefined) return run;
  const { metLimitMs: _settled, ...rest } = run;
  return markStatusStale(rest);
}

/** Without a test command, the run continues with CI alone or fails. */
export function fallBackToCi(run: Run, cause: string): Run {
  const { started } = run;
  if (started.detectsTests && mayUseCiAlone(started)) {
    return markStatusStale(withBaseOutcome(run, { kind: "ciOnly", cause }));
  }
  const needsOperator = started.detectsTests && mayUseCiAlone({ ...started, pushUnverified: true });
  const because = cause + (needsOperator ? ciNotAllowed + whereToSet(started) : "");
  const wasAnswersOnly = run.baseTests.kind === "answersOnly";
  const after = withBaseOutcome(run, {
    kind: "unusable",
    ...(wasAnswersOnly && { wasAnswersOnly }),
  });
  return markStatusStale({ ...after, phase: { kind: "failed", because } });
}
