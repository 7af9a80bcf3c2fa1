// One run of the chosen tests in a try: with code, new tests or both, beside the unchanged tree.
import { without } from "../../../core/kernel.ts";
import type { Unit } from "../../../core/brief/brief.ts";
import type { SuiteRun } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { checksSection } from "../../../core/prompts/weak-evidence.ts";
import { combineEdits } from "../../../core/red-flags/test-and-protected-paths.ts";
import { testTermsOf } from "../../../core/run/base-tests.ts";
import type { Run } from "../../../core/run/state.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import {
  baselineOf,
  casesOf,
  errorsOf,
  isFailedGroup,
  isOutdated,
  newlyUnbuilt,
  renamedIn,
  retiredIn,
  tailOf,
  withTestsSetAside,
  type CaseChanges,
} from "../../../core/verify/test-baseline.ts";
import { comparableReport } from "../../../core/verify/ported-tests.ts";
import {
  exitCodeRunner,
  plantedFault,
  readOutcome,
  wholeCommand,
} from "../../../core/verify/test-report.ts";
import { isLongSuite, testLimitMs } from "../../../core/verify/time-limits.ts";
import { isAborted, namesWith } from "../../../core/verify/usable-test-command.ts";
import { pathIn } from "../../../languages/manifests.ts";
import { withoutPrepared } from "../../tree/trees.ts";
import { chooseTests, type ChosenTests } from "../../verification/chosen-tests.ts";
import { findFlaky, repeatsOfTry, type Rerun } from "../../verification/flaky-test-reruns.ts";
import {
  allEnded,
  requireRan,
  testsOn,
  type RunSandbox,
  type TestOutcome,
} from "../../verification/sandbox.ts";
import type { Workplace } from "../agents.ts";

export const checksSectionOf = (run: Run): Section =>
  checksSection(
    testTermsOf(run)?.test,
    testLimitMs(run.started.config.limits, testTermsOf(run)?.test),
    run.started.config.setup,
    run.baseTests.findings?.lines,
  );

type SandboxedPlace = Workplace & { readonly sandbox: RunSandbox };

/**
 * The whole suite's report on the unchanged tree, which its verification needs too. A long suite is
 * not started for it, as it would be after a restart or on a branch that has moved.
 */
export async function baseReportIfQuick({ run, tree, sandbox }: SandboxedPlace) {
  const base = withoutPrepared(tree);
  const outcome = isLongSuite(run.baseTests.findings?.test)
    ? await sandbox.knownTests?.(base)
    : await testsOn(sandbox, base)(base, 1);
  return outcome ? reportIn(outcome) : null;
}

function reportIn(tested: TestOutcome) {
  const outcome = requireRan(tested);
  const limit = outcome.kind === "limit" ? outcome.which : null;
  const code = outcome.kind === "finished" ? outcome.code : null;
  return { ...readOutcome(outcome, tested.byExitCode), output: outcome.output, limit, code };
}

type SuiteReport = ReturnType<typeof reportIn>;

export interface TriedTests extends Pick<CaseChanges, "fresh" | "lost"> {
  readonly failed: SuiteRun["failed"];
  /** Tests that fail and do not count: they fail on today's code too, or pass alone. */
  readonly setAside: readonly string[];
  /** Present if the tests are ported: those of today's code that no longer run. */
  readonly gone?: readonly string[];
  /** New cases that the runner skipped. */
  readonly skipped: readonly string[];
  /** Why the run says nothing about single cases, in a few words; null where it does. */
  readonly broken: string | null;
  /** The chosen tests may be at fault and not the edits, so `broken` refuses no answer. */
  readonly isUnproven: boolean;
  /** Only the exit code of the command is known. */
  readonly isByExitCode: boolean;
  /** No case fails and the command does, as under a threshold of coverage or a linter. */
  readonly objects: boolean;
  /** The command exited with 0, whatever was read from its output. */
  readonly hasSucceeded: boolean;
  readonly tail: string;
}

/** The ways to test these edits; see `chooseTests`. All runs of one try share them. */
export function chooseTestsOfTry(
  { run, tree, sandbox }: SandboxedPlace,
  unit: Pick<Unit, "tests">,
  { code, tests }: TriedEdits,
  command: string | undefined,
): readonly ChosenTests[] {
  const files = [...tests.map(({ path }) => path), ...unit.tests];
  const changed = treeAfterEdits(tree, combineEdits(code, tests));
  return chooseTests(run, sandbox, { base: withoutPrepared(tree), tree: changed, files, command });
}

interface TriedEdits {
  readonly code: readonly Edit[];
  readonly tests: readonly Edit[];
}

interface Trying extends TriedEdits {
  readonly run: Run;
  readonly base: Tree;
  readonly changed: Tree;
  readonly outdated: readonly string[];
  readonly chosen: ChosenTests;
}

/** The first jobs of a try, which are all that most tries need. Callers may start them early. */
export function runFirstJobs({ tree }: SandboxedPlace, chosen: ChosenTests, edits: TriedEdits) {
  const changed = treeAfterEdits(tree, combineEdits(edits.code, edits.tests));
  return allEnded([chosen.run(withoutPrepared(tree), 1), chosen.run(changed, 1)]);
}

/** Runs the chosen tests with the edits and without. Throws OutsideError if the sandbox cannot. */
export async function tryTests(
  place: SandboxedPlace,
  { outdated }: Pick<Unit, "outdated">,
  chosen: ChosenTests,
  edits: TriedEdits,
): Promise<TriedTests> {
  const { run, tree } = place;
  const changed = treeAfterEdits(tree, combineEdits(edits.code, edits.tests));
  const trying = { ...edits, run, base: withoutPrepared(tree), changed, outdated, chosen };
  const [baseOutcome, first] = await runFirstJobs(place, chosen, edits);
  const onBase = reportIn(baseOutcome);

  // Other jobs may have starved the run, or it may have needed the build that it skipped.
  const isCut = !isReadable(reportIn(first), chosen) && isReadable(onBase, chosen);
  const isExpected = edits.code.length === 0 && first.kind === "finished" && !isAborted(first);
  const outcome = isCut && !isExpected ? await runAgain(trying, changed, 1) : first;
  if (chosen.kind === "command" && outcome.kind === "finished" && !readOutcome(outcome).complete)
    return tryByExitCode(trying, baseOutcome, outcome);

  const after = reportIn(outcome);
  if (onBase.complete && onBase.tests.size > 0) return compareRuns(trying, onBase, after);
  // The base lacks new test files, and many runners then run nothing.
  const whole = await place.sandbox.knownTests?.(trying.base);
  const tried = await compareRuns(trying, restrictedTo(after, whole && reportIn(whole)), after);
  return { ...tried, isUnproven: !after.complete && !isReadable(onBase, chosen) };
}

/** An agent's command may succeed without a report. */
const isReadable = ({ complete, code }: SuiteReport, { kind }: ChosenTests): boolean =>
  complete || (kind === "command" && code === 0);

/** A job that runs alone waits for all others, of which one may be a long suite. */
function runAgain({ run, chosen }: Trying, tree: Tree, time: number): Promise<TestOutcome> {
  const test = run.baseTests.findings?.test;
  return isLongSuite(test) || test?.part
    ? chosen.run(tree, time + 1, "part built")
    : chosen.run(tree, time, chosen.kind === "all" ? "whole alone" : "part alone");
}

/** For an agent's command that names no tests. It counts only if it runs the edited test files. */
async function tryByExitCode(trying: Trying, onBase: TestOutcome, outcome: TestOutcome) {
  const { chosen, changed, tests } = trying;
  const read = (one: TestOutcome) => reportIn({ ...one, byExitCode: true });
  const [before, after] = [read(onBase), read(outcome)];
  // Without the new tests, their command may well fail. With them, it has to pass.
  const passing = new Map([[wholeCommand, "passed" as const]]);
  const expected = tests.length > 0 ? { ...before, tests: passing, complete: true } : before;
  const tried = await compareRuns(trying, expected, after);
  if (after.code !== 0 || tests.length === 0) return tried;
  if (await failsWithBrokenTests(chosen, changed, tests)) return tried;
  const broken = "the command names no tests, and succeeds even if your test files are broken";
  return { ...tried, broken, isUnproven: true };
}

/** An exit code names no cases, but a command fails if a file that it runs is broken. */
export async function failsWithBrokenTests(
  chosen: ChosenTests,
  tree: Tree,
  tests: readonly Edit[],
) {
  const entry = { mode: "100755", content: plantedFault } as const;
  const broken = withChanges(
    tree,
    tests.map(({ path }) => ({ path, entry })),
  );
  return reportIn(await chosen.run(broken, 1, "part")).code !== 0;
}

/** What the base's whole suite says of the tests in a run, as far as that is known. */
function restrictedTo(part: SuiteReport, whole?: SuiteReport | null): SuiteReport {
  const tests = new Map([...(whole?.tests ?? [])].filter(([name]) => part.tests.has(name)));
  return { ...part, tests, unbuilt: whole?.unbuilt ?? [], complete: true };
}

async function compareRuns(
  trying: Trying,
  onBase: SuiteReport,
  after: SuiteReport,
): Promise<TriedTests> {
  const { run, base, changed, outdated, tests } = trying;
  const { report: before, gone } = comparableReport(onBase, after, { base, tree: changed });
  const byExitCode = after.runner === exitCodeRunner;
  const retired = tests.length === 0 ? [] : retiredIn(before, after, outdated);
  const excused = await findExcused(trying, before, after);
  const aside = [...excused, ...renamedIn(before, after, excused)];
  const cases = casesOf(withTestsSetAside(baselineOf(before), aside), after, retired);
  const failing = namesWith(after, "failed");
  // Runners report a file that does not load as one failed test of that name, or by exit code.
  const named = tests.map(({ path }) => pathIn(run.started.project?.path ?? "", path));
  const unloaded = cases.failed.some((name) => named.some((path) => name.endsWith(path)));
  const unexplained = after.code !== 0 && failing.length === 0;
  const absent = cases.lost.length > 0 || (tests.length > 0 && after.tests.size === 0);
  const showsNoNewTest = before.code === 0 && tests.length > 0 && cases.fresh.length === 0;
  const unbuilt = newlyUnbuilt(before, after).length > 0;
  const unrun = !after.complete || unbuilt || (unexplained && (absent || showsNoNewTest));
  // An exit code cannot say whether only outdated tests fail; the rewritten tests will.
  const isUnclear =
    byExitCode && cases.failed.length > 0 && tests.length === 0 && outdated.length > 0;
  return {
    ...cases,
    ...(gone && { gone }),
    failed: byExitCode
      ? cases.failed.map((name) => ({ name, error: tailOf(after.output, 4000) }))
      : errorsOf(after, after.output, cases.failed),
    setAside: without(failing, cases.failed),
    skipped: namesWith(after, "skipped").filter((name) => !before.tests.has(name)),
    broken:
      after.limit === null ? brokenText(unrun, unloaded, isUnclear) : stoppedText(after.limit),
    isUnproven: false,
    isByExitCode: byExitCode,
    objects: unexplained && before.code === 0,
    hasSucceeded: after.code === 0,
    tail: tailOf(after.output),
  };
}

/** The existing tests that fail or have another name, and are not broken by the edits. */
async function findExcused(trying: Trying, before: SuiteReport, after: SuiteReport) {
  const { base, changed, outdated, code, tests } = trying;
  const byExitCode = after.runner === exitCodeRunner;
  // Where one result stands for all tests, new tests are meant to turn it red.
  if (!after.complete || (byExitCode && (code.length === 0 || before.code !== 0))) return [];
  const { failed, lost } = casesOf(baselineOf(before), after);
  const renamed = lost.slice(0, failedMax).filter((name) => renamedIn(before, after, [name])[0]);
  const names = [...failed, ...renamed].filter(
    (name) => (tests.length === 0 || before.tests.has(name)) && !isOutdated(name, outdated),
  );
  if (names.length === 0) return [];
  const rerun: Rerun = async (side, time) => {
    const outcome = await runAgain(trying, side === "base" ? base : changed, time);
    return readOutcome(requireRan(outcome), byExitCode);
  };
  return findFlaky(rerun, { names, report: after }, repeatsOfTry);
}

function brokenText(isUnrun: boolean, isUnloaded: boolean, isUnclear: boolean): string | null {
  if (isUnrun) return "the tests do not build, load or run to their end";
  if (isUnloaded) return "a test file fails as a whole, or does not load";
  return isUnclear ? "the test command fails" : null;
}

const stoppedText = (limit: string): string =>
  limit === "wall" ? "the tests did not end in time" : `the tests hit the ${limit} limit`;

/** Without the groups that a runner reports as failed beside a test in them. */
export function leavesIn(failed: SuiteRun["failed"]): SuiteRun["failed"] {
  const names = failed.map(({ name }) => name);
  return failed.filter(({ name }) => !isFailedGroup(name, names));
}

/** Then existing tests may fail only because they use an old path or name. */
export const movesCode = (unit: Unit | undefined, code: readonly Edit[]): boolean =>
  unit?.mechanical !== undefined || code.some(({ kind }) => kind === "copy");

const failedMax = 20;

/** All that keeps a run from passing, as failing cases. */
export function failuresIn(tried: TriedTests): SuiteRun["failed"] {
  const { broken, failed, lost } = tried;
  if (broken !== null) return [{ name: "(all cases)", error: brokenRunText(tried) }];
  const gone = lost.slice(0, 3).map((name) => ({ name, error: "It no longer runs." }));
  return [...failed.slice(0, failedMax), ...gone];
}

/** The first failing cases with their errors, for an agent. */
export const failuresText = (failures: SuiteRun["failed"]): string =>
  failures.map(({ name, error }, i) => (i < 4 ? `${name}\n${error}` : name)).join("\n");

/** Why a run is broken, with the names of its failing tests and the end of its output. */
export function brokenRunText({ broken, failed, setAside, tail }: TriedTests): string {
  const names = shortList(failed.map(({ name }) => name));
  const others = shortList(setAside);
  return [
    broken,
    names && `These fail: ${names}`,
    others && `These are not yours to fix, and do not count: ${others}`,
    tail,
  ]
    .filter(Boolean)
    .join("\n");
}
