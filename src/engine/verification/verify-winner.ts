// Verifies a change: runs the tests on the base and on the change, and compares results by name.
import { without } from "../../core/kernel.ts";
import { many } from "../../core/report/numbers.ts";
import type { EventOf } from "../../core/run/event.ts";
import { hasProvers } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { endsWithTestName, type TestReport } from "../../core/test-output/reader.ts";
import { withChanges, type Path, type Tree } from "../../core/tree.ts";
import {
  deletionsToNarrow,
  partFor,
  partRunOf,
  slowCases,
  suiteFilesIn,
  testsNear,
  tryMsMax,
  withNearestReaders,
  withoutCases,
  untouchedCases,
  type Omission,
  type SuitePart,
  type TimedSuite,
} from "../../core/verify/affected-tests.ts";
import {
  judgeTestReport,
  shortList,
  type ReportVerdict,
} from "../../core/verify/compare-reports.ts";
import {
  baselineOf,
  casesOf,
  errorsOf,
  isFailedGroup,
  isOutdated,
  retiredIn,
  tailOf,
  withTestsSetAside,
  type Baseline,
} from "../../core/verify/test-baseline.ts";
import {
  controlTree,
  isControlTest,
  mayPrintReport,
  restoreProtectedFiles,
  seesFailure,
} from "../../core/verify/forged-reports.ts";
import { comparableReport, portsTests } from "../../core/verify/ported-tests.ts";
import { exitCodeRunner, readOutcome, readTimes } from "../../core/verify/test-report.ts";
import { isLongSuite, partLimitMs } from "../../core/verify/time-limits.ts";
import { namesWith } from "../../core/verify/usable-test-command.ts";
import {
  firstCitingTests,
  requirementsCitedIn,
} from "../../features/specification/model/section.ts";
import { changesBetween } from "../tree/merge.ts";
import { withoutPrepared } from "../tree/trees.ts";
import { flakyNote, repeatAlone, repeatNewTests, repeatsOfWinner } from "./flaky-test-reruns.ts";
import { findBlindTests, findBrokenInstall } from "./own-recipe.ts";
import { checksFor, findBrokenCheck } from "./recipe-checks.ts";
import { allEnded, testsOn, withoutFiles, type RunSandbox } from "./sandbox.ts";
import {
  runSuite,
  testsWithout,
  testVerdict,
  type Candidate,
  type ComparedRuns,
  type RunTests,
  type SuiteOutcome,
  type SuiteRun,
  type TestVerdict,
} from "./suite-run.ts";
import { findBrokenStep } from "./test-script.ts";

type TreeChange = Pick<Candidate, "base" | "tree">;

/** What a verification records, without the unit and the commit that it is about. */
export type Judgement = Omit<EventOf<"verified">, "kind" | "at" | "unit" | "attempt" | "onto">;

/**
 * Judges a candidate by the base's tests and its own elected ones; protected files come from the
 * base. A pass needs the whole suite, which runs once unless its result is in doubt. A pass is
 * checked further: the elected tests must pass in every repeat, the report must change when failing
 * tests are added, and the rest of the test script must pass as it does on the base.
 * Throws OutsideError if the sandbox fails while tests are repeated.
 */
export async function judgeCandidate(candidate: Candidate, given: RunTests): Promise<Judgement> {
  const { base, elected, near } = candidate;
  const { tree, restored } = protectedTreeOf(candidate);
  const tests: RunTests = (of, time, scope, stop) =>
    given(of, time, scope ?? (of === base ? "base" : "change"), stop);
  const known = await runSuite(tests, base, 1);
  const isCut = known.kind === "ran" && !known.ran.complete;
  const before = isCut ? await runSuite(tests, base, 1, "whole alone") : known;
  if (before.kind !== "ran")
    return testVerdict("inconclusive", `on the base, ${before.because}`, 0);
  const omitted = omittedInControl(candidate, before);
  const compared = compareWithBase(candidate, tree, before, tests);
  const passes = compared.then(
    (one) => "result" in one && one.result.kind === "passed",
    () => false,
  );
  const [runs, first] = await allEnded([
    compared,
    restored.length > 0 ? null : runControlBeside(passes, tree, tests, omitted),
  ]);
  const missed = (judged: TestVerdict): Judgement =>
    near && restored.length === 0 && judged.verdict === "failed"
      ? { ...judged, missed: true }
      : judged;
  if ("verdict" in runs) return missed(runs);
  const { after, baseline, result } = runs;
  if (restored.length > 0) return refuseProtectedFiles(restored, result, after);
  const named = before.ran.tests.size + after.ran.tests.size + elected.paths.length;
  if (named === 0 && after.ran.complete) return judgeWithoutTests(candidate, tree, runs);
  if (result.kind !== "passed") return missed(explainRefusal(result, baseline, after));

  const control =
    omitted.length === 0 || showsAddedTests(first) ? first : await runControl(tree, tests);
  const { fresh } = casesOf(baseline, after.ran);
  const own = testsWithout(tests, omittedBeside(elected.paths, fresh, candidate, before));
  const [steady, doubt, broken] = await allEnded([
    repeatNewTests({ ...candidate, tree, suite: after.ran, control }, fresh, tests, own),
    doubtReport(control, runs, base, tests),
    candidate.script && findBrokenStep(candidate.script, base, tree, before.ran.code !== 0),
  ]);
  if ("verdict" in steady)
    return { ...steady, tests: steady.verdict === "failed" ? after.ran.tests.size : 0 };
  if (doubt) return doubt;
  const passed = passingVerdict(runs);
  if (broken) return testVerdict("failed", broken, passed.tests);
  const red = [...baseline.flaky, ...namesWith(after.ran, "failed")];
  return {
    ...passed,
    ...(steady.length > 0 && { own: { names: limitNames(steady), runs: candidate.runs } }),
    ...(red.length > 0 && { red: limitNames(red) }),
    ...(runs.gone.length > 0 && { gone: runs.gone.slice(0, goneMax).map(clipName) }),
  };
}

const protectedTreeOf = ({ base, prepared = [], tree, elected }: Candidate) =>
  restoreProtectedFiles(prepared[0] ? withChanges(base, prepared) : base, tree, elected.paths);

/** What a run of only these files leaves out. Of the slow cases, the named ones stay. */
function omittedBeside(
  paths: readonly string[],
  names: readonly string[],
  { tree, narrow, untouched = [] }: Candidate,
  { ran, output }: SuiteRun,
): readonly Omission[] {
  if (!narrow || paths.length === 0) return [];
  const slow = ran.runner === exitCodeRunner ? [] : slowCases(tree, output, names);
  return [...narrow(paths, []), ...slow, ...untouched];
}

function omittedInControl(candidate: Candidate, before: SuiteRun): readonly Omission[] {
  const { base, tree, elected, near = [] } = candidate;
  if (mayPrintReport(base, tree)) return [];
  return omittedBeside([...elected.paths, ...near], elected.names, candidate, before);
}

function passingVerdict({ after, baseline }: ComparedRuns): TestVerdict {
  if (after.ran.runner === exitCodeRunner)
    return testVerdict("passed", "the test command exited with 0", 0);
  const size = [...after.ran.tests.values()].filter((status) => status !== "skipped").length;
  return testVerdict("passed", `${many(size, "named test")}${flakyNote(baseline)}`, size);
}

/**
 * Judges a change for which no test ran. Another solution would not make one run either, so it
 * fails only if the command or the test script breaks.
 */
async function judgeWithoutTests(
  candidate: Candidate,
  tree: Tree,
  { before, after }: ComparedRuns,
) {
  if (!candidate.mayLackTests)
    return testVerdict("inconclusive", "`test:` runs no tests, and this change brings none", 0);
  if (after.ran.code !== 0 && after.ran.code !== before.ran.code) {
    const because = `the test command ends with exit code ${after.ran.code}`;
    return testVerdict("failed", `${because}\n${tailOf(after.output, 1200)}`, 0);
  }
  const broken = candidate.script && (await findBrokenStep(candidate.script, candidate.base, tree));
  return broken ? testVerdict("failed", broken, 0) : testVerdict("passed", "no test ran", 0);
}

/**
 * A failure is repeated with no other job beside it before it counts: that of an existing test in
 * its own file, and any other in the whole suite.
 */
async function compareWithBase(
  candidate: Candidate,
  tree: Tree,
  before: SuiteRun,
  tests: RunTests,
  scope?: "whole alone",
): Promise<TestVerdict | (ComparedRuns & { readonly result: ReportVerdict })> {
  const after = await runSuite(tests, tree, 1, scope);
  if (after.kind === "limit") return testVerdict("failed", after.because, 0);
  if (after.kind === "unavailable") return testVerdict("inconclusive", after.because, 0);
  const { report, gone = [] } = comparableReport(before.ran, after.ran, {
    base: candidate.base,
    tree,
  });
  const first = { before, after, baseline: baselineOf(report), gone };
  const result = verdictAgainst(candidate, first.baseline, after);
  if (result.kind !== "failed") return { ...first, result };
  const { base, elected, narrow } = candidate;
  // A test that does not load on the base is not among the elected names.
  const isOwn = (name: string): boolean =>
    !report.tests.has(name) ||
    elected.names.some((one) => one === name || endsWithTestName(name, one));
  const { failed, lost } = casesOf(first.baseline, after.ran, retiredBy(candidate, report, after));
  const names = [...failed, ...lost].filter((name) => !isOwn(name));
  const isAboutOthers = after.ran.complete && names.length > 0 && !failed.some(isOwn);
  // An exit code is the only result, so setting it aside would leave no evidence.
  if (!isAboutOthers || (after.ran.runner === exitCodeRunner && !scope)) {
    return scope
      ? { ...first, result }
      : compareWithBase(candidate, tree, before, tests, "whole alone");
  }
  const own = testsWithout(tests, narrow?.([], names));
  const doubt = { base, tree, names, report: after.ran, output: after.output, all: tests, own };
  const baseline = withTestsSetAside(first.baseline, await repeatAlone(doubt, repeatsOfWinner));
  return { ...first, baseline, result: verdictAgainst(candidate, baseline, after) };
}

const [namesMax, goneMax] = [60, 500];
const clipName = (name: string): string => name.slice(0, 200);

/** Limits the names, but keeps one for each requirement that a name cites at its end. */
const limitNames = (names: readonly string[]): readonly string[] =>
  [...new Set([...names.slice(0, namesMax), ...firstCitingTests(names).slice(0, 500)])].map(
    (name) =>
      requirementsCitedIn(name).length > requirementsCitedIn(name.slice(0, 200)).length
        ? `…${name.slice(-199)}`
        : clipName(name),
  );

const retiredBy = ({ elected, outdated }: Candidate, base: TestReport, { ran }: SuiteRun) =>
  elected.paths.length === 0 ? [] : retiredIn(base, ran, outdated);

const verdictAgainst = (candidate: Candidate, base: Baseline, after: SuiteRun): ReportVerdict =>
  judgeTestReport(base, after.ran, candidate.elected.names, retiredBy(candidate, base, after));

type Refusal = Exclude<ReportVerdict, { readonly kind: "passed" }>;

function explainRefusal(result: Refusal, base: Baseline, after: SuiteRun): TestVerdict {
  const because = result.because + flakyNote(base);
  return result.kind === "failed"
    ? testVerdict("failed", `${because}\n${failureText(base, after)}`, after.ran.tests.size)
    : testVerdict("inconclusive", because, after.ran.tests.size);
}

/** The end of the output, unless that may be about a test which fails on the base too. */
function failureText(base: Baseline, { ran, output }: SuiteRun): string {
  const own = [...base.tests.values()].includes("failed") ? casesOf(base, ran).failed : [];
  const errors = errorsOf(ran, output, own.slice(0, 2)).map(({ error }) => error);
  return errors.join("\n") || tailOf(output, 1200);
}

/** A change of protected files never passes, because what was tested is not what is pushed. */
function refuseProtectedFiles(
  restored: readonly Path[],
  result: ReportVerdict,
  { ran }: SuiteRun,
): TestVerdict {
  const so = result.kind === "passed" ? "it passed" : result.because;
  const because = `the change writes protected files (${shortList(restored)}); without that, ${so}`;
  return testVerdict("failed", because, ran.tests.size);
}

/**
 * The tests near a change, where the whole suite is too long; null where the whole suite runs.
 * @param affected test files; null where any may be.
 * @param limitMs how long they may take, if that is less than a verification allows.
 */
export function partOf(
  { baseTests: { findings }, started }: Run,
  { base, tree }: TreeChange,
  affected: readonly string[] | null,
  required: readonly Path[] = [],
  limitMs = Infinity,
): SuitePart | null {
  if (!findings?.test.part) return null;
  const changed = [...changesBetween(base, tree).map(({ path }) => path), ...required];
  const { command, part, time } = findings.test;
  const share = Math.min(1, limitMs / partLimitMs(time?.limitMs ?? Infinity));
  return partFor({ base, tree, changed }, affected, {
    command,
    folder: started.project?.path,
    charsMax: share * part.charsMax,
  });
}

/** Judges a candidate by the tests, and by the recipe's type checks and linters. */
export async function judgeWithinLimit(
  run: Run,
  candidate: Candidate,
  sandbox: RunSandbox,
  affected: readonly string[] | null = null,
): Promise<Judgement> {
  const uninstalled = await findBrokenInstall(candidate, sandbox);
  if (uninstalled) return testVerdict("failed", uninstalled, 0);
  const { base, tree, outdated, authored } = candidate;
  const { kept, dropped } = checksFor(run, candidate, outdated);
  // Tests that were ported cannot run without their author's edits.
  const ported = { ...candidate, authored: portsTests(base, tree) ? [] : authored };
  const [judged, ...problems] = await allEnded([
    judgeByTests(run, ported, sandbox, affected),
    findBrokenCheck(kept, base, tree, sandbox),
    findBlindTests(candidate, commandsOf(run).test ?? "", sandbox),
  ]);
  if (judged.verdict !== "passed") return judged;
  const problem = problems.find((one) => one !== null);
  if (problem) return testVerdict("failed", problem, judged.tests);
  const gone = [...dropped.map(({ command }) => command), ...(judged.gone ?? [])];
  return gone.length > 0 ? { ...judged, gone } : judged;
}

/** Runs the whole suite, or the same part of it on the base and the change. */
async function judgeByTests(
  run: Run,
  given: Candidate,
  sandbox: RunSandbox,
  affected: readonly string[] | null,
): Promise<Judgement> {
  const candidate = {
    ...given,
    mayLackTests: run.baseTests.findings?.test.time !== undefined && !hasProvers(run.started),
    untouched: untouchedCasesIn(run, given, given.outdated),
  };
  const { base } = candidate;
  const part = partOf(run, candidate, affected);
  const narrow = narrowingOf(run, candidate);
  if (part === null) {
    const near = (await testsNearIn(run, candidate, affected, sandbox)) ?? undefined;
    const judged = await judgeCandidate({ ...candidate, narrow, near }, testsOn(sandbox, base));
    if (judged.verdict !== "passed") return judged;
    const hidden = await findHiddenFailure(run, candidate, affected, sandbox);
    if (hidden) return hidden;
    const files = run.baseTests.findings?.test.setAside;
    return files ? { ...judged, red: [...files, ...(judged.red ?? [])] } : judged;
  }
  const inPart = withoutFiles(sandbox, part.deletions);
  const judged = await judgeCandidate({ ...candidate, narrow }, testsOn(inPart, base));
  if (judged.verdict !== "passed") return judged;
  // The tries have run the part without the author's edits, except for the untouched cases.
  const hidden =
    candidate.untouched[0] && (await findHiddenFailure(run, candidate, affected, inPart));
  return hidden ?? { ...judged, part: partRunOf(part) };
}

/**
 * The whole suite sees a fixture or helper only as edited, which could hide what the code breaks.
 * So its readers and the nearer tests also run without their author's edits. In a short suite, the
 * tries do that.
 * @returns null if they pass, or if no fixture is edited.
 */
async function findHiddenFailure(
  run: Run,
  { base, tree: edited, authored = [], outdated, untouched = [] }: Candidate,
  affected: readonly string[] | null,
  sandbox: RunSandbox,
): Promise<Judgement | null> {
  const files = suiteFilesIn(base);
  const fixtures = authored.filter((path) => base.has(path) && !files.includes(path));
  const baseMs = run.baseTests.findings?.test.time?.baseMs ?? 0;
  if (fixtures.length === 0 || (baseMs <= tryMsMax && !hasSlowTries(run))) return null;
  const originals = authored.map((path) => ({ path, entry: base.get(path) ?? null }));
  const [tree, tests] = [withChanges(edited, originals), testsOn(sandbox, base)];
  const change = withChangedPaths({ base, tree });
  const suite = { ...(await timedSuiteOf(run, sandbox, base)), editsFixture: true };
  const near = testsNear(change, affected, suite) ?? [];
  const narrow = narrowingOf(run, change);
  // The tries of a suite that cannot be divided have run all of it.
  if (narrow(fixtures, []).length + untouched.length === 0) return null;
  const wanted = [...fixtures, ...near, ...untouched.map(({ path }) => path)];
  const unread = deletionsToNarrow(change, wanted, [], commandsOf(run).test ?? "");
  // Most of the suite takes about as long as all of it, and is then counted as a full run.
  const all = (2 * unread.length > files.length && testsWithout(tests, unread)) || tests;
  const [before, after] = [await runSuite(tests, base, 1), await runSuite(all, tree, 1)];
  if (before.kind !== "ran") return testVerdict("inconclusive", before.because, 0);
  if (after.kind === "unavailable") return testVerdict("inconclusive", after.because, 0);
  const refuse = (because: string): Judgement => ({
    ...testVerdict("failed", `without the edits of ${shortList(fixtures)}, ${because}`, 0),
    missed: true,
  });
  if (after.kind === "limit") return refuse(after.because);
  if (!after.ran.complete) {
    // The cause may be an outdated test, or a file that was left out.
    const onBase = outdated.length === 0 ? await runSuite(all, base, 1) : null;
    const isBroken = onBase?.kind === "ran" && onBase.ran.complete;
    return isBroken ? refuse(`the tests do not run to their end\n${tailOf(after.output)}`) : null;
  }
  const { failed } = casesOf(baselineOf(before.ran), after.ran);
  const names = failed.filter((one) => !isFailedGroup(one, failed) && !isOutdated(one, outdated));
  const own = testsWithout(all, narrow([], names));
  const doubt = { base, tree, names, report: after.ran, output: after.output, all, own };
  const broken = without(names, await repeatAlone(doubt, repeatsOfWinner));
  if (broken.length === 0) return null;
  const errors = errorsOf(after.ran, after.output, broken.slice(0, 2)).map(({ error }) => error);
  return refuse([`existing tests fail: ${shortList(broken)}`, ...errors].join("\n"));
}

const withChangedPaths = ({ base, tree }: TreeChange) => ({
  base,
  tree,
  changed: changesBetween(base, tree).map(({ path }) => path),
});

/** The deletions that leave some test files, and those that hold some tests. */
export const narrowingOf =
  (run: Run, change: TreeChange): NonNullable<Candidate["narrow"]> =>
  (paths, names) => {
    const test = run.baseTests.findings?.test;
    if (test?.byExitCode) return [];
    const suite = { baseMs: test?.time?.baseMs ?? 0, folder: run.started.project?.path };
    const isBounded = paths.length > 0 && suite.baseMs > tryMsMax && !test?.part;
    const files = isBounded ? withNearestReaders(withChangedPaths(change), paths, suite) : paths;
    return deletionsToNarrow(change, files, names, commandsOf(run).test ?? "");
  };

/** Whether the suite is long, or even too long to be run whole. */
export const hasSlowTries = ({ baseTests: { findings } }: Run): boolean =>
  isLongSuite(findings?.test) || findings?.test.part !== undefined;

/**
 * The cases of edited files that a slow suite runs only once, on the winner. They are then just as
 * they are today. If a fixture is edited too, `findHiddenFailure` runs them without that edit.
 */
export function untouchedCasesIn(run: Run, change: TreeChange, outdated: readonly string[]) {
  if (!hasSlowTries(run) || run.baseTests.findings?.test.byExitCode) return [];
  return untouchedCases(withChangedPaths(change), [...outdated, commandsOf(run).test ?? ""]);
}

/**
 * The whole suite's outcome on a base, for work that can do without it. A long suite is not started
 * for that, as it would be after a restart or on a branch that has moved.
 */
export async function testBaseIfQuick(run: Run, sandbox: RunSandbox, today: Tree) {
  const base = withoutPrepared(today);
  return isLongSuite(run.baseTests.findings?.test)
    ? ((await sandbox.knownTests?.(base)) ?? null)
    : testsOn(sandbox, base)(base, 1);
}

/** What is known of how long each test file takes. */
export async function timedSuiteOf(run: Run, sandbox: RunSandbox, base: Tree): Promise<TimedSuite> {
  const baseMs = run.baseTests.findings?.test.time?.baseMs;
  const known = baseMs === undefined ? null : await testBaseIfQuick(run, sandbox, base);
  const suite = { baseMs, folder: run.started.project?.path };
  if (known?.kind !== "finished") return suite;
  const report = readOutcome(known);
  return { ...suite, names: [...report.tests.keys()], times: readTimes(report, known.output) };
}

/** The existing test files that a try runs for a change; null for the whole suite. */
export async function testsNearIn(
  run: Run,
  change: TreeChange,
  affected: readonly string[] | null,
  sandbox: RunSandbox,
  terms: Pick<TimedSuite, "editsFixture" | "sharedBy"> = {},
) {
  if (run.baseTests.findings?.test.byExitCode) return null;
  const suite = await timedSuiteOf(run, sandbox, change.base);
  return testsNear(withChangedPaths(change), affected, { ...suite, ...terms });
}

// The control of a verification: the tests with failing ones added. A report that stays the same
// is forged.

/** Otherwise a control of only some files says nothing. */
const showsAddedTests = (outcome: SuiteOutcome | null): boolean =>
  outcome?.kind === "ran" && namesWith(outcome.ran, "failed").some(isControlTest);

/** @returns null where no test can be added. */
async function runControl(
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
async function runControlBeside(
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
async function doubtReport(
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
