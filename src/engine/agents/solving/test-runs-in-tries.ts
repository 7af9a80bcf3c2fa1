// Test runs during an election: the existing tests on new code, and one author's tests on any code.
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
import { findPath, type Path, type Tree } from "../../../core/tree.ts";
import {
  samplePart,
  slowCases,
  suiteFilesIn,
  tryMsMax,
  withoutCases,
  type Omission,
} from "../../../core/verify/affected-tests.ts";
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
import { exitCodeRunner, readOutcome } from "../../../core/verify/test-report.ts";
import { isLongSuite, testLimitMs } from "../../../core/verify/time-limits.ts";
import { causeIn, namesWith } from "../../../core/verify/usable-test-command.ts";
import { pathIn } from "../../../languages/manifests.ts";
import { supportAt } from "../../../languages/table.ts";
import { withoutPrepared } from "../../tree/trees.ts";
import { repeatAlone, repeatsOfTry, runToEnd } from "../../verification/flaky-test-reruns.ts";
import { machineFault } from "../../verification/machine-faults.ts";
import {
  allEnded,
  isAlone,
  isPart,
  requireRan,
  testsOn,
  withoutFiles,
  type RunSandbox,
  type TestOutcome,
  type TestScope,
} from "../../verification/sandbox.ts";
import { testsWithout, type RunTests } from "../../verification/suite-run.ts";
import {
  hasSlowTries,
  narrowingOf,
  partOf,
  testBaseIfQuick,
  untouchedCasesIn,
} from "../../verification/verify-winner.ts";
import type { Workplace } from "../agents.ts";

export const checksSectionOf = (run: Run): Section =>
  checksSection(
    testTermsOf(run)?.test,
    testLimitMs(run.started.config.limits, testTermsOf(run)?.test),
    run.started.config.setup,
    run.baseTests.findings?.lines,
  );

/** The report of a tree's tests. Throws OutsideError where the sandbox cannot run them. */
export const reportOf = async (
  sandbox: RunSandbox,
  tree: Tree,
  time = 1,
  scope: TestScope = "base",
  base = tree,
) => reportIn(await sandbox.tests(tree, time, scope, base));

type SandboxedPlace = Workplace & { readonly sandbox: RunSandbox };

/** The report of the unchanged tree; null where an agent would have to wait long for it. */
export async function baseReportIfQuick({ run, tree, sandbox }: SandboxedPlace) {
  const outcome = await testBaseIfQuick(run, sandbox, tree);
  return outcome && reportIn(outcome);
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
  /** A limit of the sandbox ended the run. */
  readonly hitLimit?: true;
  /** No case fails and the command does, as under a threshold of coverage or a linter. */
  readonly objects: boolean;
  /** The command exited with 0, whatever was read from its output. */
  readonly hasSucceeded: boolean;
  readonly tail: string;
}

/** What is tried, and how its whole suite is run. */
interface Trying {
  readonly run: Run;
  readonly base: Tree;
  readonly changed: Tree;
  readonly outdated: readonly string[];
  readonly code: readonly Edit[];
  readonly tests: readonly Edit[];
  readonly whole: RunTests;
  /** Only some files were asked for, so the whole suite is left to the verification. */
  readonly isPartial: boolean;
}

/**
 * The first job of a try, which is all that most tries need. Callers may start it early.
 * @param wanted the only test files to run, where those work without the others; none for all.
 * @param withheld edits of tests that are not applied. Their files run in any case, as they were.
 */
export async function runFirstJob(
  { run, tree: prepared, onStep, sandbox: given }: SandboxedPlace,
  { outdated, onlyTests }: Pick<Unit, "outdated" | "onlyTests">,
  code: readonly Edit[],
  tests: readonly Edit[],
  wanted: readonly string[] = tests.map(({ path }) => path),
  withheld: readonly Edit[] = [],
) {
  const required = withheld.map(({ path }) => path);
  const tree = withoutPrepared(prepared);
  const changed = treeAfterEdits(prepared, combineEdits(code, tests));
  const withTests = { base: tree, tree: treeAfterEdits(prepared, tests) };
  const change = tests.length > 0 ? withTests : { base: tree, tree: changed };
  const near = partOf(run, change, wanted.length > 0 ? wanted : null, required, tryMsMax);
  const sandbox = near ? withoutFiles(given, near.deletions) : given;
  const whole = testsOfTry({ run, tree, sandbox, ...(onStep && { onStep }) });
  const isLong = hasLongSuite(run);
  const isWhole = (wanted.length === 0 && !isLong) || near !== null;
  const files = wanted.length > 0 ? wanted : sampleFileOf(run, tree);
  const trying = { run, base: tree, changed, outdated, code, tests, whole, isPartial: !isWhole };
  const slow = isWhole || onlyTests ? [] : await slowCasesToOmit(trying, sandbox, required);
  const edited = { base: tree, tree: treeAfterEdits(prepared, [...tests, ...withheld]) };
  const untouched = untouchedCasesIn(run, edited, outdated);
  function narrow(...more: readonly Path[]): readonly Omission[] {
    const leaving = (names: readonly string[]) =>
      narrowingOf(run, withTests)([...files, ...more], names);
    // Nothing is left out for an outdated test that is not found.
    const withOutdated = leaving(outdated);
    return (isLong && withOutdated.length === 0 ? leaving([]) : withOutdated).filter(
      ({ path }) => !code.some((edit) => edit.path === path),
    );
  }
  const deletions = isWhole ? untouched : [...narrow(), ...slow, ...untouched];
  const part = testsWithout(whole, deletions);
  async function readBase(): Promise<SuiteReport> {
    if (!hasSlowTries(run) || part === null) return workingBase(trying, sandbox);
    const known = isLong ? await baseReportIfQuick({ run, tree, sandbox }) : null;
    return known?.complete ? known : readTests(part, tree);
  }
  const [onBase, first] = await Promise.all([readBase(), readTests(part ?? whole, changed)]);
  return { trying, sandbox, part, deletions, narrow, slow, untouched, onBase, first };
}

const hasLongSuite = ({ baseTests }: Run): boolean => isLongSuite(baseTests.findings?.test);

/** The base lacks the new files, and many runners print no report without a test. */
function sampleFileOf({ baseTests, started }: Run, base: Tree): readonly Path[] {
  const command = baseTests.findings?.test.command ?? "";
  return samplePart(base, { command, folder: started.project?.path }).files.slice(0, 1);
}

/**
 * A job that runs alone waits for all others, of which one may be another patch's long suite. So
 * there, a part is only built in full and run anew.
 */
function testsOfTry({ run, tree, sandbox, onStep }: SandboxedPlace): RunTests {
  const [all, isLong] = [testsOn(sandbox, tree), hasLongSuite(run)];
  return (of, time, scope = of === tree ? "base" : "change") => {
    if (isAlone(scope) && (isLong ? isPart(scope) : hasSlowTries(run)))
      return all(of, time + 1, "part built");
    if (of !== tree && isLong && !isPart(scope))
      onStep?.("waits for the whole test suite, which takes minutes");
    return all(of, time, scope);
  };
}

/**
 * Runs the tests with code, new tests, or both, and compares them with the unchanged tree. A result
 * of only some files that would refuse the edits is replaced by that of the whole suite, or
 * checked on a part again if the suite is long.
 */
export async function tryTests(...given: Parameters<typeof runFirstJob>): Promise<TriedTests> {
  const { trying, sandbox, part, deletions, narrow, slow, untouched, onBase, first } =
    await runFirstJob(...given);
  const { run, base: tree, changed, code, tests, whole } = trying;
  const [, { onlyTests }] = given;
  if (part === null) return compareRuns(trying, whole, onBase, first);

  const isNew = suiteFilesIn(withoutCases(tree, deletions)).length === 0;
  const isKnown =
    (tests.length === 0 && endsAsOnBase(first, onBase)) ||
    keepsTestsOf(withoutCases(tree, deletions), first, onBase, trying);
  const isRestricted = trying.isPartial && (isNew || isKnown);
  const before = isRestricted ? restrictedTo(first, onBase) : await readTests(part, tree);
  let mayBeHidden = false;
  if (before.complete) {
    const tried = await compareRuns(trying, part, before, first);
    const mustPass = code.length > 0 || onlyTests === true;
    const isRefusal =
      tried.failed.length > 0 &&
      (onlyTests === true ||
        (!hasSlowTries(run) && (await needsOtherFiles(part, tree, before, onBase))));
    // A case that was left out may be the one that reads the author's fixtures.
    const isShown =
      tried.broken !== null || tried.failed.length > 0 || (mustPass && tried.fresh.length > 0);
    const isLeftOut = slow.length > 0 || (untouched.length > 0 && editsFixture(trying));
    mayBeHidden = tests.length > 0 && !isShown && isLeftOut;
    const isInDoubt = isRefusal || mayBeHidden || isSurprise(tried, trying, mustPass);
    if (tried.hitLimit || !isInDoubt) return tried;
  }
  if (hasSlowTries(run)) {
    const isProven = !isNew && namesWith(before, "passed").length > 0;
    const omitted = trying.isPartial ? narrow(...(isProven ? [] : sampleFileOf(run, tree))) : [];
    const settled = await settleInPart(trying, [
      ...omitted,
      ...(mayBeHidden ? [] : [...slow, ...untouched]),
    ]);
    if (settled) return settled;
  }
  const [all, after] = await Promise.all([workingBase(trying, sandbox), readTests(whole, changed)]);
  return compareRuns(trying, whole, all, after);
}

const editsFixture = ({ tests, changed }: Trying): boolean =>
  tests.some(({ path }) => !suiteFilesIn(changed).includes(path));

/**
 * Settles a doubt without a long suite. The same files run with and without the edits, fully
 * built, so what comes from leaving files out shows on both sides.
 * @returns null where the suite does not work in parts.
 */
async function settleInPart(trying: Trying, omitted: readonly Omission[]) {
  const part = testsWithout(trying.whole, omitted);
  if (part === null) return null;
  const reportOn = async (tree: Tree) => reportIn(await part(tree, 1, "part alone"));
  const [before, after] = await allEnded([reportOn(trying.base), reportOn(trying.changed)]);
  if (!before.complete || namesWith(before, "passed").length === 0) return null;
  return compareRuns(trying, part, before, after);
}

/**
 * The slow cases that a try leaves to the winner's whole suite. There are none where the author
 * edits existing tests or fixtures, because that run sees them only as edited.
 */
async function slowCasesToOmit(trying: Trying, sandbox: RunSandbox, required: readonly Path[]) {
  const { run, base, tests, outdated } = trying;
  const editsExisting = [...required, ...tests.map(({ path }) => path)].some((one) =>
    base.has(one),
  );
  const needsAll = run.baseTests.findings?.test.byExitCode || run.units.some((one) => one.missed);
  if (editsExisting || needsAll) return [];
  if (!suiteFilesIn(base).some((path) => supportAt(path)?.testing.cases)) return [];
  const known = await baseReportIfQuick({ run, tree: base, sandbox });
  return known ? slowCases(base, known.output, outdated) : [];
}

/** Whether existing tests fail in a part, even with no job beside it, and not in the whole. */
async function needsOtherFiles(part: RunTests, base: Tree, first: SuiteReport, whole: SuiteReport) {
  const failingIn = (report: SuiteReport) =>
    casesOf(baselineOf(whole), report).failed.filter((name) => whole.tests.has(name));
  const suspects = failingIn(first);
  if (suspects.length === 0) return false;
  const again = reportIn(await part(base, 2, "whole alone"));
  return !again.complete || failingIn(again).some((name) => suspects.includes(name));
}

const readTests = async (tests: RunTests, tree: Tree): Promise<SuiteReport> =>
  reportIn(
    await runToEnd(({ isExclusive }) => tests(tree, 1, isExclusive ? "whole alone" : undefined)),
  );

/** Whether a result may come from leaving files out, from a skipped build, or from a parser. */
function isSurprise(tried: TriedTests, { tests, outdated }: Trying, mustPass: boolean): boolean {
  if (tried.broken !== null) return mustPass;
  // A failure may end the run before later tests.
  if (tried.failed.length > 0) return false;
  const hasLost = tried.lost.some((name) => !isOutdated(name, outdated));
  const showsNothing = !mustPass && tests.length > 0 && tried.fresh.length === 0;
  return hasLost || showsNothing || tried.objects;
}

/** @param repeat runs the tests of which `after` is the report. */
async function compareRuns(
  trying: Trying,
  repeat: RunTests,
  onBase: SuiteReport,
  after: SuiteReport,
): Promise<TriedTests> {
  const { run, base, changed, outdated, tests } = trying;
  const { report: before, gone } = comparableReport(onBase, after, { base, tree: changed });
  const byExitCode = run.baseTests.findings?.test.byExitCode === true;
  const retired = tests.length === 0 ? [] : retiredIn(before, after, outdated);
  const excused = await findExcused(trying, repeat, before, after);
  const aside = [...excused, ...renamedIn(before, after, excused)];
  const cases = casesOf(withTestsSetAside(baselineOf(before), aside), after, retired);
  const failing = namesWith(after, "failed");
  // Runners report a file that does not load as one failed test of that name, or by exit code.
  const named = tests.map(({ path }) => pathIn(run.started.project?.path ?? "", path));
  const unloaded = cases.failed.some((name) => named.some((path) => name.endsWith(path)));
  const unexplained = after.code !== 0 && failing.length === 0;
  const absent =
    cases.lost.length > 0 || (before.code === 0 && tests.length > 0 && cases.fresh.length === 0);
  const unbuilt = newlyUnbuilt(before, after).length > 0;
  const unrun = !after.complete || unbuilt || (unexplained && absent);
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
    ...(after.limit !== null && { hitLimit: true }),
    objects: unexplained && before.code === 0,
    hasSucceeded: after.code === 0,
    tail: tailOf(after.output),
  };
}

/** The existing tests that fail or have another name, and are not broken by the edits. */
function findExcused(trying: Trying, all: RunTests, before: SuiteReport, after: SuiteReport) {
  const { run, base, changed: tree, outdated, code, tests } = trying;
  // Where one result stands for all tests, new tests are meant to turn it red.
  if (after.limit !== null || (run.baseTests.findings?.test.byExitCode && code.length === 0))
    return [];
  const { failed, lost } = casesOf(baselineOf(before), after);
  const renamed = lost.slice(0, failedMax).filter((name) => renamedIn(before, after, [name])[0]);
  const names = [...failed, ...renamed].filter(
    (name) => (tests.length === 0 || before.tests.has(name)) && !isOutdated(name, outdated),
  );
  const own = testsWithout(all, narrowingOf(run, { base, tree })([], names));
  const doubt = { base, tree, names, report: after, output: after.output, all, own };
  return repeatAlone(doubt, { ...repeatsOfTry, trustsOwnFile: trying.isPartial });
}

function brokenText(isUnrun: boolean, isUnloaded: boolean, isUnclear: boolean): string | null {
  if (isUnrun) return "the tests do not build, load or run to their end";
  if (isUnloaded) return "a test file fails as a whole, or does not load";
  return isUnclear ? "the test command fails" : null;
}

const stoppedText = (limit: string): string =>
  limit === "wall" ? "the tests did not end in time" : `the tests hit the ${limit} limit`;

/** The tests ran when the run began. If they no longer do, even alone, no author can help. */
async function workingBase({ run, base, whole }: Trying, sandbox: RunSandbox) {
  const works = ({ complete, runner, code }: SuiteReport): boolean =>
    !run.baseTests.findings || (complete && (runner !== exitCodeRunner || code === 0));
  const first = reportIn(await whole(base, 1));
  const report = works(first) ? first : reportIn(await whole(base, 1, "whole alone"));
  if (works(report)) return report;
  sandbox.forget();
  throw machineFault(`no longer work: ${causeIn(report.output) || "they print nothing"}`);
}

/** Then that part need not run on the base. */
const endsAsOnBase = (part: SuiteReport, base: SuiteReport): boolean =>
  part.complete &&
  part.tests.size > 0 &&
  [...part.tests].every(([name, status]) => base.tests.get(name) === status) &&
  (part.code === 0 || namesWith(part, "failed").length > 0);

/**
 * The same for a part with new tests: every test that its files have on the base ends as it does
 * there. That can be seen only where each name begins with its file.
 */
function keepsTestsOf(kept: Tree, part: SuiteReport, whole: SuiteReport, { run, base }: Trying) {
  const folder = run.started.project?.path ?? "";
  const fileOf = (name: string) => {
    const [start = ""] = name.split(/::| > /u, 1);
    return findPath(base, `${folder}/${start}`) ?? findPath(base, start);
  };
  const endsAlike = [...whole.tests].every(([name, status]) => {
    const file = fileOf(name);
    const isLeftOut = file !== null && !kept.has(file) && !part.tests.has(name);
    return isLeftOut || part.tests.get(name) === status;
  });
  return endsAlike && part.complete && (part.code === 0 || namesWith(part, "failed").length > 0);
}

/** The base's report with only the tests of a part. */
function restrictedTo(part: SuiteReport, base: SuiteReport): SuiteReport {
  const tests = new Map(
    [...part.tests.keys()].flatMap((name) => {
      const status = base.tests.get(name);
      return status ? [[name, status] as const] : [];
    }),
  );
  return { ...base, tests, code: [...tests.values()].includes("failed") ? base.code : 0 };
}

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
