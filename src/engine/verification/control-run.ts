// The control of a verification: the tests with failing ones added. A report that stays the same
// is forged.
import type { Tree } from "../../core/tree.ts";
import { withoutCases, type Omission } from "../../core/verify/affected-tests.ts";
import { controlTree, isControlTest, seesFailure } from "../../core/verify/forged-reports.ts";
import { namesWith } from "../../core/verify/usable-test-command.ts";
import {
  runSuite,
  testVerdict,
  type ComparedRuns,
  type RunTests,
  type SuiteOutcome,
  type TestVerdict,
} from "./suite-run.ts";

/** Otherwise a control of only some files says nothing. */
export const showsAddedTests = (outcome: SuiteOutcome | null): boolean =>
  outcome?.kind === "ran" && namesWith(outcome.ran, "failed").some(isControlTest);

/** @returns null where no test can be added. */
export async function runControl(
  tree: Tree,
  tests: RunTests,
  omitted: readonly Omission[] = [],
): Promise<SuiteOutcome | null> {
  const isPart = omitted.length > 0;
  const control = controlTree(isPart ? withoutCases(tree, omitted) : tree);
  return control && runSuite(tests, control, 1, isPart ? "part" : undefined);
}

/**
 * Runs the control beside the suite. Only a pass has to be checked, so anything else stops it.
 * @param passes whether the suite passes; never rejects.
 */
export async function runControlBeside(
  passes: Promise<boolean>,
  tree: Tree,
  tests: RunTests,
  omitted: readonly Omission[],
): Promise<SuiteOutcome | null> {
  const needless = new AbortController();
  void passes.then((hasPassed) => hasPassed || needless.abort());
  const stoppable: RunTests = (of, time, scope) => tests(of, time, scope, needless.signal);
  return runControl(tree, stoppable, omitted).catch((error: unknown) => {
    if (needless.signal.aborted) return null;
    throw error;
  });
}

/** @returns null if the change's report can be believed. */
export async function doubtReport(
  control: SuiteOutcome | null,
  { before, after }: ComparedRuns,
  base: Tree,
  tests: RunTests,
): Promise<TestVerdict | null> {
  if (control === null || control.kind === "limit") return null;
  if (control.kind === "unavailable") return testVerdict("inconclusive", control.because, 0);
  if (seesFailure(after.ran, control.ran)) return null;
  // The test command may not run the files that were added to: then the base shows the same.
  const other = await runControl(base, tests);
  if (other?.kind === "unavailable") return testVerdict("inconclusive", other.because, 0);
  if (other?.kind === "ran" && !seesFailure(before.ran, other.ran)) return null;
  const because = "its report is the same when failing tests are added: it does not come from them";
  return testVerdict("failed", because, after.ran.tests.size);
}
