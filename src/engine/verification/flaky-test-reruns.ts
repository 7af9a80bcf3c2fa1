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
import { requireRan, type TestOutcome, type TestScope } from "./sandbox.ts";
import {
  runSuite,
  testVerdict,
  type RunTests,
  type SuiteOutcome,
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
  /** Runs of all files, of which a test about time must pass one. With 0, its file decides. */
  readonly forTimed: number;
  /** A test that passes in its own file is excused, whatever it is about. */
  readonly trustsOwnFile?: boolean;
}

/** An author can ask for another run, so a try is quick. */
export const repeatsOfTry: Repeats = { change: 1, base: 1, forTimed: 0 };
/** Enough to recognize a test that fails every other time in 17 of 18 cases. */
export const repeatsOfWinner: Repeats = { change: 3, base: 4, forTimed: 3 };

const aboutTime =
  /time[d_ -]{0,2}out(?!put)|inactivity|delay|retry|elapsed|deadline|\bE(?:NOMEM|MFILE|AGAIN)\b/iu;

/**
 * Throws OutsideError if the sandbox cannot run them.
 * @returns the tests to set aside: those that pass when they are repeated, or fail on the base too.
 */
export async function repeatAlone(doubt: Doubt, repeats: Repeats): Promise<readonly string[]> {
  const { names, all, own, report, output } = doubt;
  if (names.length === 0) return [];
  if (own === null) {
    const fewer = { ...repeats, base: Math.min(2, repeats.base) };
    return findFlaky(alone(all, doubt), doubt, fewer);
  }
  const seen = await repeat(alone(own, doubt), names, repeats);
  const timed = errorsOf(report, output, seen.passing.slice(0, 200))
    .filter(({ name, error }) => repeats.trustsOwnFile || aboutTime.test(`${name}\n${error}`))
    .map(({ name }) => name);
  const starved = await passingOnce(alone(all, doubt), timed, repeats.forTimed);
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
async function passingOnce(rerun: Rerun, names: readonly string[], runs: number) {
  if (runs === 0) return names;
  let failing = names;
  for (let time = 2; time <= runs + 1 && failing.length > 0; time += 1) {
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

/** A tree whose new tests have passed in its whole suite. */
interface NewTests {
  readonly tree: Tree;
  readonly suite: TestReport;
  /** How often they must pass in all. */
  readonly runs: number;
  /** The run with failing tests added, which may have run them too. */
  readonly control: SuiteOutcome | null;
}

/**
 * Runs the new tests again: only their own files, where they pass without the others. New cases of
 * other files, such as rows for a new fixture, are not worth runs of the whole suite.
 * @returns the tests that passed every time, or the verdict.
 */
export async function repeatNewTests(
  { tree, suite, runs, control }: NewTests,
  fresh: readonly string[],
  whole: RunTests,
  own: RunTests | null,
): Promise<readonly string[] | TestVerdict> {
  if (fresh.length === 0 || runs < 2) return fresh;
  const statusIn = (outcome: SuiteOutcome | null, name: string) =>
    outcome?.kind === "ran" ? outcome.ran.tests.get(name) : undefined;
  const passIn = (outcome: SuiteOutcome | null, some: readonly string[]): boolean =>
    some.length > 0 && some.every((name) => statusIn(outcome, name) === "passed");
  const failIn = (outcome: SuiteOutcome | null): boolean =>
    fresh.some((name) => statusIn(outcome, name) === "failed");
  const once = own && (await runSuite(own, tree, 1));
  // A test that needs the other files fails every time, and a flaky one does not.
  const apart = own && failIn(once) ? await runSuite(own, tree, 2) : once;
  const held = fresh.filter((name) => statusIn(apart, name));
  const [tests, names] = own && passIn(apart, held) ? [own, held] : [whole, fresh];

  async function findDifference(from: number, scope?: TestScope): Promise<TestVerdict | null> {
    for (let time = from; time <= runs; time += 1) {
      const next = await runSuite(tests, tree, time, scope);
      if (next.kind !== "ran")
        return testVerdict("inconclusive", `in run ${time}, ${next.because}`, 0);
      const differing = shortList(names.filter((name) => statusIn(next, name) !== "passed"));
      if (differing === "") continue;
      const because = `runs of the same tree differ in its own tests: ${differing}`;
      return testVerdict("failed", because, 0);
    }
    return null;
  }
  const hasVaried = failIn(once) ? tests === own : failIn(control);
  if (!hasVaried) {
    // Where the suite runs only in part, that may be the very job of their own files.
    const isOwnJob =
      tests === own && apart?.kind === "ran" && apart.ran.tests.size < suite.tests.size;
    const passes = 1 + Number(isOwnJob) + Number(passIn(control, names));
    const first = await findDifference(passes + 1);
    if (first?.verdict !== "failed") return first ?? names;
  }
  // Other jobs may have been the cause, so the count starts again without them.
  return (await findDifference(1, "whole alone")) ?? names;
}

export const flakyNote = ({ flaky }: Baseline): string =>
  flaky.length === 0
    ? ""
    : `; set aside, because they pass alone or also fail on the base: ${shortList(flaky)}`;
