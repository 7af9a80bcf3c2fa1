// The terms of a unit's work: its requirements, who writes its tests, and whether the sandbox or
// CI verifies it.
import { plansIssues } from "../../../features/specification/state.ts";
import { openRounds } from "../../review-comments/run/remarks.ts";
import { type Requirement } from "../../brief/brief.ts";
import { isKnownSystem } from "../../ci/what-counts-as-ci.ts";
import { assert } from "../../kernel.ts";
import { isSingle } from "../../pull-request/state.ts";
import { suitesTouchedBy, type OtherSuite } from "../../verify/other-suites.ts";
import { isPartOfPlan, type CiRoute, type Started } from "../started.ts";
import type { Run } from "../state.ts";
import { winnerOf, type TransitionContext } from "./state.ts";

/** The requirements that hold after unit `i`. */
export const requirementsOf = (run: Run, i: number): readonly Requirement[] =>
  run.requirements.filter(({ id }) => run.plan.units[i]?.requirements.includes(id));

/**
 * Who writes a unit's tests. A model that is chosen for tests needs an author of its own, and a
 * short prompt asks for code alone.
 */
export function testWriters({ vote, roles, shortPrompts }: Started["config"]) {
  const testAuthors = Math.max(vote.testAuthors, roles?.tests || shortPrompts ? 1 : 0);
  return { testAuthors, withTests: testAuthors === 0 };
}

/** Whether units go into a run branch, so that a later gate can ask about their doubts. */
export const gathersDoubts = (run: Run): boolean =>
  !run.started.reviewsEachUnit &&
  run.started.config.merge.into === "line" &&
  (!isSingle(run) || run.started.parent !== undefined);

/** What the transitions of one unit need to know. */
export function unitContext(run: Run, i: number): TransitionContext {
  const planUnit = run.plan.units[i];
  assert(planUnit !== undefined, `unit ${i} is in the state but not in the plan`);
  const { vote, limits } = run.started.config;
  return {
    unit: planUnit,
    target: run.branch.head,
    ciMs: limits.ciMinutes * 60_000,
    rebriefs: !planUnit.starter && !run.started.followsUp && vote.replan && !planUnit.duty,
    answersRequest: openRounds(run, i).length > 0,
    single: isSingle(run) && !gathersDoubts(run),
  };
}

/** Whether the run, as it was started, verifies anything in a sandbox. */
export const startsWithSandbox = ({
  sandboxed,
  config,
  repository,
  detectsTests,
}: Started): boolean =>
  sandboxed && (config.test !== null || detectsTests === true) && repository !== null;

/** True when answers are tried and verified in the sandbox. */
export const usesSandbox = (run: Run): boolean =>
  startsWithSandbox(run.started) &&
  run.baseTests.kind !== "ciOnly" &&
  run.baseTests.kind !== "answersOnly";

/** With a workflow's token each CI run costs a person's click, so a sandbox gates units alone. */
export function ciRouteOf(run: Run): CiRoute {
  const { ciRoute, workflowToken } = run.started;
  return ciRoute === "units" && workflowToken?.ciAtEnd && usesSandbox(run) ? "final" : ciRoute;
}

/**
 * Each verification ran the suite with all earlier units, so the largest stands for the run. An
 * issue of another project ran another suite.
 */
export const proofIn = (run: Run, i?: number) =>
  run.units
    .flatMap(({ phase, child, skipped }, j) =>
      j === (i ?? j) && "proof" in phase && !skipped && !child?.project
        ? (phase.proof ?? child?.view?.result?.proof ?? [])
        : [],
    )
    .toSorted((a, b) => a.tests - b.tests)
    .at(-1);

/** Whether the gate has a condition on CI. */
export const demandsCi = (run: Run): boolean =>
  runsWorkflows(run) || run.started.otherCi !== undefined;

/** Whether what the gate has passed was passed by CI, and not by the sandbox alone. */
export const ciHasReported = (run: Run): boolean =>
  demandsCi(run) && (runsWorkflows(run) || !usesSandbox(run) || run.ci.silent.length === 0);

/** Whether a workflow runs on units' pull requests; a single unit's goes to the base branch. */
export const runsWorkflows = (run: Run): boolean =>
  ciRouteOf(run) === "units" || (isSingle(run) && ciRouteOf(run) === "final");

/** The suites in other languages that unit `i` touches, or any unit. The sandbox runs none. */
export function unrunSuitesOf(run: Run, i?: number): readonly OtherSuite[] {
  const edits = run.units.flatMap((state, j) => {
    const won = j === (i ?? j) ? winnerOf(state) : null;
    return won ? [...won.code, ...won.tests] : [];
  });
  return suitesTouchedBy(
    edits.map(({ path }) => path),
    run.baseTests.findings?.test.otherSuites,
  );
}

/** Whether CI runs the whole of a long suite before a change reaches the base branch. */
export const ciRunsTheRest = (run: Run): boolean => ciRuns(run, run.baseTests.findings?.test.part);

/** Whether CI runs these tests before a change reaches the base branch. */
export function ciRuns(run: Run, tests?: { readonly isInWorkflows: boolean }): boolean {
  const { otherCi, config } = run.started;
  const route = ciRouteOf(run);
  const starts = route === "units" || (route === "final" && config.merge.into !== "base");
  if (starts && tests?.isInWorkflows) return true;
  return otherCi?.some((name) => isKnownSystem(name) && !run.ci.silent.includes(name)) ?? false;
}

/** No test command works, so only proofs and documentation can be changed. */
export const onlyProves = (run: Run): boolean => run.baseTests.kind === "proversOnly";

export const buildsLargeProgram = (run: Run): boolean =>
  isPartOfPlan(run.started) || plansIssues(run) || run.baseTests.withoutCode !== undefined;
