// Verifies a change: runs the tests on the base and on the change, and compares results by name.
import { many } from "../../core/report/numbers.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import { withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import {
  caseFilesIn,
  partFor,
  partRunOf,
  withoutCases,
  type SuitePart,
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
  retiredIn,
  steadyBaseline,
  tailOf,
  type Baseline,
} from "../../core/verify/flaky-and-outdated-tests.ts";
import {
  controlTree,
  restoreProtectedFiles,
  seesFailure,
  type ReportWithCode,
} from "../../core/verify/forged-reports.ts";
import { exitCodeRunner } from "../../core/verify/test-report.ts";
import { hasProvers } from "../../features/proofs/run.ts";
import {
  firstCitingTests,
  requirementsCitedIn,
} from "../../features/specification/model/section.ts";
import { changesBetween } from "../tree/trees.ts";
import { excuseFlakyTests, flakyNote, repeatNewTests } from "./flaky-test-reruns.ts";
import { testsOn, withoutFiles, type RunSandbox } from "./sandbox.ts";
import {
  runSuite,
  testVerdict,
  type Candidate,
  type ComparedRuns,
  type RunTests,
  type SuiteRun,
  type TestVerdict,
} from "./suite-run.ts";
import { findBrokenStep } from "./test-script.ts";

export interface Judgement extends TestVerdict {
  /** With `passed`: its own new tests, and in how many runs each of them passed. */
  readonly own?: NonNullable<EventOf<"verified">["own"]>;
  readonly red?: readonly string[];
  readonly part?: NonNullable<EventOf<"verified">["part"]>;
  readonly missed?: true;
  readonly contracts?: NonNullable<EventOf<"verified">["contracts"]>;
  readonly provers?: NonNullable<EventOf<"verified">["provers"]>;
}

/** The same tests without some of their files; null where none is deleted. */
const testsWithout = (tests: RunTests, deletions: readonly Change[] = []): RunTests | null =>
  deletions.length === 0
    ? null
    : (tree, time) => tests(withoutCases(tree, deletions), time, "part");

/**
 * Judges a candidate by the base's tests and its own elected ones; protected files come from the
 * base. The tests that it can touch run first, and can only refuse it: a pass needs the whole
 * suite. A pass is checked twice more: the elected tests must pass in every further run, and the
 * report must change when failing tests are added. Last, the rest of the test script must pass as
 * it does on the base.
 */
export async function judgeCandidate(candidate: Candidate, given: RunTests): Promise<Judgement> {
  const { base, prepared = [], deletions } = candidate;
  const trusted = prepared.length === 0 ? base : withChanges(base, prepared);
  const { tree, restored } = restoreProtectedFiles(
    trusted,
    candidate.tree,
    candidate.elected.paths,
  );
  const tests: RunTests = (of, time) => given(of, time, of === base ? "base" : "change");
  const before = await runSuite(tests, base, 1);
  if (before.kind !== "ran")
    return testVerdict("inconclusive", `on the base, ${before.because}`, 0);
  const unaffected = restored.length > 0 ? [] : (deletions?.unaffected ?? []);
  // The affected tests run twice, here and as the control, which saves nothing if they are most of
  // the suite.
  const near =
    3 * unaffected.length < caseFilesIn(tree).length ? null : testsWithout(given, unaffected);
  const early = near && (await findEarlyFailure(candidate, tree, before, near));
  if (early) return early;
  const runs = await compareWithBase(candidate, tree, before, tests);
  const missed = (judged: TestVerdict): Judgement =>
    unaffected.length > 0 && judged.verdict === "failed" ? { ...judged, missed: true } : judged;
  if ("verdict" in runs) return missed(runs);
  const { after, baseline, result } = runs;
  if (restored.length > 0) return refuseProtectedFiles(restored, result, after);
  const named = before.ran.tests.size + after.ran.tests.size + candidate.elected.paths.length;
  if (named === 0 && after.ran.complete) return judgeWithoutTests(candidate, tree, runs);
  if (result.kind !== "passed") return missed(explainRefusal(result, baseline, after));
  const { fresh } = casesOf(baseline, after.ran);
  const own = testsWithout(given, deletions?.others);
  const unsteady = await repeatNewTests(candidate, tree, fresh, tests, own);
  if (unsteady)
    return { ...unsteady, tests: unsteady.verdict === "failed" ? after.ran.tests.size : 0 };
  const control = runControl(base, tree, runs, tests, near && { near, unaffected });
  const script = candidate.script && findBrokenStep(candidate.script, base, tree);
  // They run side by side. Both end before one decides, so that no job outlives the verification.
  await Promise.allSettled([control, script]);
  const all = await control;
  if (all.verdict !== "passed") return all;
  const broken = await script;
  if (broken) return testVerdict("failed", broken, all.tests);
  const red = [...after.ran.tests.keys()].filter((name) =>
    [baseline, after.ran].every((report) => report.tests.get(name) === "failed"),
  );
  return {
    ...all,
    ...(fresh.length > 0 && { own: { names: limitNames(fresh), runs: candidate.runs } }),
    ...(red.length > 0 && { red: limitNames(red) }),
  };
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

/** If the comparison fails, the base is run again to exclude flaky tests. */
async function compareWithBase(
  candidate: Candidate,
  tree: Tree,
  before: SuiteRun,
  tests: RunTests,
): Promise<TestVerdict | (ComparedRuns & { readonly result: ReportVerdict })> {
  const after = await runSuite(tests, tree, 1);
  if (after.kind === "limit") return testVerdict("failed", after.because, 0);
  if (after.kind === "unavailable") return testVerdict("inconclusive", after.because, 0);
  const first = { before, after, baseline: baselineOf(before.ran) };
  const result = verdictAgainst(candidate, first.baseline, after);
  if (result.kind === "passed" || !before.ran.complete) return { ...first, result };
  const again = await runSuite(tests, candidate.base, 2);
  if (again.kind !== "ran") return testVerdict("inconclusive", `on the base, ${again.because}`, 0);
  const steady = { ...first, baseline: steadyBaseline(before.ran, again.ran) };
  const baseline = await excuseFlakyTests(candidate.base, tree, steady, tests);
  if ("verdict" in baseline) return baseline;
  return { ...first, baseline, result: verdictAgainst(candidate, baseline, after) };
}

/** Refuses a change that breaks a test which passes on the base, with and without the others. */
async function findEarlyFailure(candidate: Candidate, tree: Tree, whole: SuiteRun, near: RunTests) {
  const first = await runSuite(near, tree, 1);
  const breaks = ({ tests }: ReportWithCode, { ran }: SuiteRun): boolean =>
    [...ran.tests].some(([name, is]) => is === "failed" && tests.get(name) === "passed");
  if (first.kind !== "ran" || !breaks(whole.ran, first)) return null;
  const before = await runSuite(near, candidate.base, 1);
  if (before.kind !== "ran") return null;
  const runs = await compareWithBase(candidate, tree, before, near);
  if ("verdict" in runs || runs.result.kind !== "failed") return null;
  const { result, baseline, after } = runs;
  return breaks({ ...baseline, code: 0 }, after) ? explainRefusal(result, baseline, after) : null;
}

const namesMax = 60;

/** Limits the names, but keeps one for each requirement that a name cites at its end. */
const limitNames = (names: readonly string[]): readonly string[] =>
  [...new Set([...names.slice(0, namesMax), ...firstCitingTests(names).slice(0, 500)])].map(
    (name) =>
      requirementsCitedIn(name).length > requirementsCitedIn(name.slice(0, 200)).length
        ? `…${name.slice(-199)}`
        : name.slice(0, 200),
  );

function verdictAgainst(
  { elected, outdated }: Candidate,
  base: Baseline,
  { ran }: SuiteRun,
): ReportVerdict {
  const retired = elected.paths.length === 0 ? [] : retiredIn(base, ran, outdated);
  return judgeTestReport(base, ran, elected.names, retired);
}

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

/** The tests that a change can touch, and the deletions that leave only those. */
interface Affected {
  readonly near: RunTests;
  readonly unaffected: readonly Change[];
}

/** Runs the suite with failing tests added. A report that stays the same is forged. */
async function runControl(
  base: Tree,
  tree: Tree,
  runs: ComparedRuns,
  tests: RunTests,
  affected: Affected | null,
): Promise<TestVerdict> {
  const { before, after, baseline } = runs;
  const size = [...after.ran.tests.values()].filter((status) => status !== "skipped").length;
  const passed =
    after.ran.runner === exitCodeRunner
      ? testVerdict("passed", "the test command exited with 0", 0)
      : testVerdict("passed", `${many(size, "named test")}${flakyNote(baseline)}`, size);
  if (affected && (await isControlledIn(affected, tree, after))) return passed;
  const control = controlTree(tree);
  if (control === null) return passed;
  const own = await runSuite(tests, control, 1);
  if (own.kind === "unavailable") return testVerdict("inconclusive", own.because, 0);
  if (own.kind === "limit" || seesFailure(after.ran, own.ran)) return passed;
  // The test command may not run the files that were added to: then the base shows the same.
  const baseControl = controlTree(base);
  const other = baseControl === null ? null : await runSuite(tests, baseControl, 1);
  if (other?.kind === "unavailable") return testVerdict("inconclusive", other.because, 0);
  if (other?.kind === "ran" && !seesFailure(before.ran, other.ran)) return passed;
  const because = "its report is the same when failing tests are added: it does not come from them";
  return testVerdict("failed", because, size);
}

/**
 * The affected tests suffice if they report a true part of the whole. Fewer do not: code may forge
 * the report only when the test that it breaks calls it.
 */
async function isControlledIn(
  { near, unaffected }: Affected,
  tree: Tree,
  { ran: whole }: SuiteRun,
) {
  const control = controlTree(withoutCases(tree, unaffected));
  if (control === null) return false;
  const part = await runSuite(near, tree, 1);
  if (part.kind !== "ran" || !part.ran.complete) return false;
  const { tests } = part.ran;
  const agrees = [...tests].every(([name, status]) => whole.tests.get(name) === status);
  if (!agrees || tests.size === 0 || tests.size >= whole.tests.size) return false;
  const failing = await runSuite(near, control, 1);
  return failing.kind === "ran" && seesFailure(part.ran, failing.ran);
}

/**
 * The tests near a change, where the whole suite is too long; null where the whole suite runs.
 * @param affected test files; null where any may be.
 */
export function partOf(
  { findings, started }: Run,
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  affected: readonly string[] | null,
  required: readonly Path[] = [],
): SuitePart | null {
  if (!findings?.test.part) return null;
  const changed = [...changesBetween(base, tree).map(({ path }) => path), ...required];
  const { command, part } = findings.test;
  return partFor({ base, tree, changed }, affected, {
    command,
    folder: started.project?.path,
    ...part,
  });
}

/** Judges a candidate by the whole suite, or by the same part of it on the base and the change. */
export async function judgeWithinLimit(
  run: Run,
  given: Candidate,
  sandbox: RunSandbox,
  affected: readonly string[] | null = null,
): Promise<Judgement> {
  const candidate = {
    ...given,
    mayLackTests: run.findings?.test.time !== undefined && !hasProvers(run.started),
  };
  const part = partOf(run, candidate, affected);
  if (part === null) return judgeCandidate(candidate, testsOn(sandbox, candidate.base));
  const deletions = { unaffected: [], others: candidate.deletions?.others ?? [] };
  const tests = testsOn(withoutFiles(sandbox, part.deletions), candidate.base);
  const judged = await judgeCandidate({ ...candidate, deletions }, tests);
  return judged.verdict === "passed" ? { ...judged, part: partRunOf(part) } : judged;
}
