// Repeats tests to find flaky ones: old tests are excused only if they vary on the base, and new
// ones must pass every time.
import type { Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import {
  flakySuspects,
  steadyBaseline,
  type Baseline,
} from "../../core/verify/flaky-and-outdated-tests.ts";
import {
  runSuite,
  testVerdict,
  type Candidate,
  type ComparedRuns,
  type RunTests,
  type SuiteRun,
  type TestVerdict,
} from "./suite-run.ts";

/** Runs the new tests again: only their files, where they pass without the others. */
export async function repeatNewTests(
  { runs }: Candidate,
  tree: Tree,
  fresh: readonly string[],
  whole: RunTests,
  own: RunTests | null,
): Promise<TestVerdict | null> {
  if (fresh.length === 0 || runs < 2) return null;
  const failingIn = ({ ran }: SuiteRun) => fresh.filter((name) => ran.tests.get(name) !== "passed");
  const alone = own && (await runSuite(own, tree, 1));
  const tests = own && alone?.kind === "ran" && failingIn(alone).length === 0 ? own : whole;
  for (let time = 2; time <= runs; time += 1) {
    const next = await runSuite(tests, tree, time);
    if (next.kind !== "ran")
      return testVerdict("inconclusive", `in run ${time}, ${next.because}`, 0);
    const differing = shortList(failingIn(next));
    if (differing !== "")
      return testVerdict(
        "failed",
        `runs of the same tree differ in its own tests: ${differing}`,
        0,
      );
  }
  return null;
}

const baseRunsMax = 6;

/**
 * Finds flaky tests that two runs of the base did not show, if a failure does not repeat. A test
 * is excused only when it also fails on the base. One that failed once in five runs of the change
 * leaves the verification inconclusive, which repeats it.
 */
export async function excuseFlakyTests(
  base: Tree,
  tree: Tree,
  runs: ComparedRuns,
  tests: RunTests,
): Promise<Baseline | TestVerdict> {
  let { baseline } = runs;
  const suspects = flakySuspects(baseline, runs.after.ran);
  const passIn = async (time: number): Promise<boolean> => {
    const next = await runSuite(tests, tree, time);
    return next.kind === "ran" && suspects.every((name) => next.ran.tests.get(name) === "passed");
  };
  if (suspects.length === 0 || !(await passIn(2))) return baseline;
  for (let time = 3; time <= baseRunsMax; time += 1) {
    const next = await runSuite(tests, base, time);
    if (next.kind !== "ran" || !next.ran.complete) break;
    baseline = steadyBaseline(baseline, next.ran);
    if (flakySuspects(baseline, runs.after.ran).length === 0) return baseline;
  }
  for (const time of [3, 4, 5]) if (!(await passIn(time))) return baseline;
  return testVerdict("inconclusive", `failed in one of five runs: ${shortList(suspects)}`, 0);
}

export const flakyNote = ({ flaky }: Baseline): string =>
  flaky.length === 0
    ? ""
    : `; not counted, because two runs of the base differ in them: ${shortList(flaky)}`;
