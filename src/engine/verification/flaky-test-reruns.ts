// When tests are repeated, for runs and checks alike. An existing test counts against a change only
// if it fails again and passes on the base. A new one must pass every time.
import { without } from "../../core/kernel.ts";
import type { Tree } from "../../core/tree.ts";
import type { TestReport } from "../../core/test-output/reader.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { errorsOf, type Baseline } from "../../core/verify/test-baseline.ts";
import type { SandboxJob } from "../../core/verify/sandbox-port.ts";
import { readOutcome } from "../../core/verify/test-report.ts";
import { isAborted } from "../../core/verify/usable-test-command.ts";
import type { ChosenTests } from "./chosen-tests.ts";
import { requireRan, type TestOutcome, type TestScope } from "./sandbox.ts";
import {
  runSuite,
  testVerdict,
  type RunTests,
  type SuiteRun,
  type TestVerdict,
} from "./suite-run.ts";

/** Tests that did not pass with a change, and did not fail on its base. */
interface Doubt {
  readonly base: Tree;
  readonly tree: Tree;
  readonly names: readonly string[];
  /** The run in which they did not pass. */
  readonly report: TestReport;
  readonly output: string;
  /** Repeats that run. */
  readonly all: RunTests;
  /** Runs only the files that hold them; null if those are not known. */
  readonly own: RunTests | null;
}

/** How often the change and the base are run at most. */
interface Repeats {
  readonly change: number;
  readonly base: number;
}

/** An author can ask for another run, so a try is quick. */
export const repeatsOfTry: Repeats = { change: 1, base: 1 };
/** Enough to recognize a test that fails every other time in 17 of 18 cases. */
const repeatsOfWinner: Repeats = { change: 3, base: 4 };
/** Runs of all files, of which a test about time must pass one. */
const runsForTimed = 3;

const aboutTime =
  /time[d_ -]{0,2}out(?!put)|inactivity|delay|retry|elapsed|deadline|\bE(?:NOMEM|MFILE|AGAIN)\b/iu;

/**
 * Throws OutsideError if the sandbox cannot run them.
 * @returns the tests to set aside: those that pass when they are repeated, or fail on the base too.
 */
export async function repeatAlone(doubt: Doubt): Promise<readonly string[]> {
  const { names, all, own, report, output } = doubt;
  if (names.length === 0) return [];
  if (own === null) return findFlaky(alone(all, doubt), doubt, { ...repeatsOfWinner, base: 2 });
  const seen = await repeat(alone(own, doubt), names, repeatsOfWinner);
  const timed = errorsOf(report, output, seen.passing.slice(0, 200))
    .filter(({ name, error }) => aboutTime.test(`${name}\n${error}`))
    .map(({ name }) => name);
  const starved = await passingOnce(alone(all, doubt), timed);
  // A test may need the other files, or fail only after them. Then its own file proves nothing.
  const open = [...seen.passing, ...seen.neverOnBase].filter((name) => !starved.includes(name));
  const later = await findFlaky(alone(all, doubt), { report, names: open }, repeatsOfTry);
  return [...seen.flaky, ...starved, ...later];
}

/** Runs the tests of one side again. `time` counts from 2. */
export type Rerun = (side: "base" | "change", time: number) => Promise<TestReport>;

const alone =
  (tests: RunTests, { base, tree }: Doubt): Rerun =>
  async (side, time) => {
    const outcome = await tests(side === "base" ? base : tree, time, "whole alone");
    return readOutcome(requireRan(outcome), outcome.byExitCode);
  };

/** A run that its runner gave up is repeated alone, since other jobs may have starved it. */
export async function runToEnd<Outcome extends TestOutcome>(
  run: (terms: Pick<SandboxJob, "isExclusive">) => Promise<Outcome>,
  byExitCode?: boolean,
): Promise<Outcome> {
  const first = await run({});
  return !(byExitCode ?? first.byExitCode) && isAborted(first) ? run({ isExclusive: true }) : first;
}

/**
 * The runner's own workers can starve a test about time, so it gets several chances. It needs one
 * pass, because a lock or a timer that the change leaves behind makes such a test fail too.
 */
async function passingOnce(rerun: Rerun, names: readonly string[]) {
  let failing = names;
  for (let time = 2; time <= runsForTimed + 1 && failing.length > 0; time += 1) {
    const report = await rerun("change", time);
    failing = failing.filter((name) => report.tests.get(name) !== "passed");
  }
  return without(names, failing);
}

/** Those of the doubted tests that pass when they are repeated, or fail on the base too. */
export async function findFlaky(
  rerun: Rerun,
  doubt: Pick<Doubt, "names" | "report">,
  repeats: Repeats,
): Promise<readonly string[]> {
  const seen = await repeat(rerun, doubt.names, repeats);
  // A name may hold a time or a random value, and a test may skip itself by chance.
  const isGoneAnyway = (name: string): boolean =>
    seen.isBaseComplete && doubt.report.tests.get(name) !== "failed";
  const others = seen.neverOnBase.filter((one) => seen.failedOnBase.has(one) || isGoneAnyway(one));
  return [...seen.passing, ...seen.flaky, ...others];
}

/** Sorts the tests by what repeats show. Those that it does not list are broken by the change. */
async function repeat(rerun: Rerun, names: readonly string[], repeats: Repeats) {
  let passing = names;
  for (let time = 2; time <= repeats.change + 1 && passing.length > 0; time += 1) {
    const report = await rerun("change", time);
    passing = passing.filter((name) => report.tests.get(name) === "passed");
  }
  const failing = names.filter((name) => !passing.includes(name));
  const [passedOnBase, failedOnBase] = [new Set<string>(), new Set<string>()];
  let isBaseComplete = true;
  const varies = (name: string): boolean => passedOnBase.has(name) && failedOnBase.has(name);
  for (let time = 2; time <= repeats.base + 1 && !failing.every(varies); time += 1) {
    const report = await rerun("base", time);
    isBaseComplete &&= report.complete;
    for (const [name, status] of report.tests) {
      if (status !== "skipped") (status === "passed" ? passedOnBase : failedOnBase).add(name);
    }
  }
  const neverOnBase = failing.filter((name) => !passedOnBase.has(name));
  return { passing, flaky: failing.filter(varies), neverOnBase, failedOnBase, isBaseComplete };
}

/** The new tests of a tree, which have passed once, in its whole suite. */
interface NewTests {
  readonly tree: Tree;
  readonly names: readonly string[];
  /** How often they must pass in all. */
  readonly runs: number;
}

type RepeatedTests = Omit<NewTests, "tree">;

/**
 * Runs the new tests again, without the rest of the suite. Those that cannot run so, such as rows
 * for a new fixture in another file, are not repeated.
 * @param whole runs only after they have failed twice by themselves.
 * @returns the tests that passed every time, or the verdict.
 */
export async function repeatNewTests(
  { tree, names: fresh, runs }: NewTests,
  own: ChosenTests | undefined,
  whole: RunTests,
): Promise<RepeatedTests | TestVerdict> {
  const unrepeated = { names: fresh, runs: 1 };
  if (!own || fresh.length === 0 || runs < 2) return unrepeated;
  // Where the chosen tests are all tests, their first run was that of the suite.
  const [start, last] = own.kind === "all" ? [2, runs] : [1, runs - 1];
  const first = await runSuite(own.run, tree, start);
  const held = first.kind === "ran" ? fresh.filter((name) => first.ran.tests.has(name)) : [];
  const isByExitCode = own.kind === "command" && held.length === 0;
  const isUseless = first.kind === "limit" || (first.kind === "ran" && !held[0] && !isByExitCode);
  if (isUseless && own.kind !== "all") return unrepeated;

  const names = own.kind === "all" || isByExitCode ? fresh : held;
  function failingIn({ ran }: SuiteRun, tests: RunTests): readonly string[] {
    if (isByExitCode && tests !== whole) return ran.code === 0 ? [] : names;
    return names.filter((name) => ran.tests.get(name) !== "passed");
  }
  async function judgeRuns(tests: RunTests, times: readonly number[], scope?: TestScope) {
    for (const time of times) {
      const next = time === start && !scope ? first : await runSuite(tests, tree, time, scope);
      if (next.kind !== "ran")
        return testVerdict("inconclusive", `in run ${time}, ${next.because}`, 0);
      const failing = shortList(failingIn(next, tests));
      if (failing === "") continue;
      return testVerdict("failed", `runs of the same tree differ in its own tests: ${failing}`, 0);
    }
    return null;
  }
  const verdict = await judgeRuns(own.run, numbersFrom(start, last));
  if (verdict?.verdict !== "failed") return verdict ?? { names, runs };

  // A test that needs the other files fails every time without them, and a flaky one does not.
  const fails = async (time: number) => (await judgeRuns(own.run, [time])) !== null;
  const needsOthers = own.kind !== "all" && (await fails(1)) && (await fails(2));
  // Other jobs may have been the cause, so the count starts again without them.
  const again = await judgeRuns(needsOthers ? whole : own.run, numbersFrom(1, runs), "whole alone");
  return again ?? { names, runs };
}

const numbersFrom = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

export const flakyNote = ({ flaky }: Baseline): string =>
  flaky.length === 0
    ? ""
    : `; set aside, because they pass alone or also fail on the base: ${shortList(flaky)}`;
