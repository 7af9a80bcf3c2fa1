// The rules of a unit's election, such as who writes its tests and when ballots settle a large
// unit, and whether the sandbox or CI verifies it.
import { isNewCode } from "../../../features/modules/model/brief.ts";
import { proofRules } from "../../../features/proofs/run.ts";
import { openRounds } from "../../../features/review-comments/run/remarks.ts";
import { withDuty } from "../../../features/whole-program/run/closing-units.ts";
import type { Requirement } from "../../brief/brief.ts";
import { assert } from "../../kernel.ts";
import { originOf } from "../sample-origin.ts";
import type { CiRoute, Started } from "../started.ts";
import type { Run } from "../state.ts";
import type { TransitionContext } from "./state.ts";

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

/** In runs without `judgesByIssue`, only votes settle the differences up to this planned size. */
const votedLinesMax = 150;

/** What the transitions of one unit need to know. */
export function unitContext(run: Run, i: number): TransitionContext {
  const planUnit = run.plan.units[i];
  assert(planUnit !== undefined, `unit ${i} is in the state but not in the plan`);
  const { vote, limits } = run.started.config;
  const { issue, judgesByIssue, settlesByBallot, putsFaultsFirst } = run.started;
  const observes = usesSandbox(run);
  // A brief that was written beside the base's tests may name tests that nothing can run.
  const areUnrunnable = run.started.solvesIndependently && run.findings?.test.isBuildOnly;
  const hasTests = planUnit.tests.length > 0 && !areUnrunnable;
  return withDuty(run, i, {
    unit: planUnit,
    rules: {
      rule: run.rule,
      ...(hasTests ? testWriters(run.started.config) : { testAuthors: 0 }),
      scripts: observes ? vote.scripts : 0,
      ballots: vote.ballots,
      observes,
      isNew: isNewCode(planUnit),
      settlesByBallot:
        judgesByIssue ?? (settlesByBallot && planUnit.lines > votedLinesMax) ?? false,
      ...(judgesByIssue && { judgesByIssue, issue }),
      ...(putsFaultsFirst && { putsFaultsFirst }),
      read: openRounds(run, i).length > 0 || requirementsOf(run, i).some(({ read }) => read),
      examples: requirementsOf(run, i).flatMap(({ example }) => example ?? []),
      originOf: (sample) => originOf(run.started, sample),
      // No script shows whether tests are good, or whether a rewritten snapshot is right.
      ...(planUnit.onlyTests && { scripts: 0, read: true }),
      ...(planUnit.generate !== undefined && { read: true }),
      ...proofRules(run, planUnit),
    },
    target: run.branch.head,
    ciMs: limits.ciMinutes * 60_000,
    rebriefs: !planUnit.starter && vote.replan,
    keepsLarge: run.started.keepsLarge === true,
    keepsResults: run.started.keepsResults === true,
    single: run.single,
  });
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
  startsWithSandbox(run.started) && run.ciOnly === undefined && run.answersOnly === undefined;

/** With a workflow's token each CI run costs a person's click, so a sandbox gates units alone. */
export function ciRouteOf(run: Run): CiRoute {
  const { ciRoute, workflowToken } = run.started;
  return ciRoute === "units" && workflowToken?.ciAtEnd && usesSandbox(run) ? "line" : ciRoute;
}
