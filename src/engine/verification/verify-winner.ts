// Verifies a change: runs the tests on the base and on the change, and compares results by name.
import { many } from "../../core/report/numbers.ts";
import type { EventOf } from "../../core/run/event.ts";
import { hasProvers } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { endsWithTestName, statusesOf, type TestReport } from "../../core/test-output/reader.ts";
import { withChanges, type Path, type Tree } from "../../core/tree.ts";
import {
  deletionsToNarrow,
  filesWithCases,
  partFor,
  partRunOf,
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
  tailOf,
  withTestsSetAside,
  type Baseline,
} from "../../core/verify/test-baseline.ts";
import {
  controlTree,
  isControlTest,
  restoreProtectedFiles,
  mayPrintReport,
  seesFailure,
} from "../../core/verify/forged-reports.ts";
import { hasOwnRecipe } from "../../core/verify/own-recipe.ts";
import { comparableReport } from "../../core/verify/ported-tests.ts";
import { exitCodeRunner } from "../../core/verify/test-report.ts";
import { namesWith } from "../../core/verify/usable-test-command.ts";
import {
  firstCitingTests,
  requirementsCitedIn,
} from "../../features/specification/model/section.ts";
import { changesBetween } from "../tree/merge.ts";
import { chooseTests, type ChosenTests } from "./chosen-tests.ts";
import { flakyNote, repeatAlone, repeatNewTests } from "./flaky-test-reruns.ts";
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
  type SuiteRun,
  type TestVerdict,
} from "./suite-run.ts";
import { findBrokenStep } from "./test-script.ts";

/** What a verification records, without the unit and the commit that it is about. */
export type Judgement = Omit<EventOf<"verified">, "kind" | "at" | "unit" | "attempt" | "onto">;

/**
 * Judges a candidate by the base's tests and its own elected ones; protected files come from the
 * base. A pass needs the whole suite, which runs once unless a test fails. A pass is
 * checked further: the elected tests must pass in every repeat, the report must change when failing
 * tests are added, and the rest of the test script must pass as it does on the base.
 * Throws OutsideError if the sandbox fails while tests are repeated.
 * @param own the ways to run only the candidate's tests, for the repeats and the added ones.
 */
export async function judgeCandidate(
  candidate: Candidate,
  given: RunTests,
  own: readonly ChosenTests[],
): Promise<Judgement> {
  const { base, elected } = candidate;
  const { tree, restored } = protectedTreeOf(candidate);
  const tests: RunTests = (of, time, scope) =>
    given(of, time, scope ?? (of === base ? "base" : "change"));
  const known = await runSuite(tests, base, 1);
  const isCut = known.kind === "ran" && !known.ran.complete;
  const before = isCut ? await runSuite(tests, base, 1, "whole alone") : known;
  if (before.kind !== "ran")
    return testVerdict("inconclusive", `on the base, ${before.because}`, 0);
  const runs = await compareWithBase(candidate, tree, before, tests);
  const triesRanAll = own[0]?.kind === "all";
  const missed = (judged: TestVerdict): Judgement =>
    !triesRanAll && restored.length === 0 && judged.verdict === "failed"
      ? { ...judged, missed: true }
      : judged;
  if ("verdict" in runs) return missed(runs);
  const { after, baseline, result } = runs;
  if (restored.length > 0) return refuseProtectedFiles(restored, result, after);
  const named = before.ran.tests.size + after.ran.tests.size + elected.paths.length;
  if (named === 0 && after.ran.complete) return judgeWithoutTests(candidate, tree, runs);
  if (result.kind !== "passed") return missed(explainRefusal(result, baseline, after));

  if (addsUnrunTests(candidate, runs)) {
    const because = "the test command runs none of the new tests: name and place them like others";
    return missed(testVerdict("failed", because, after.ran.tests.size));
  }
  const { fresh } = casesOf(baseline, after.ran);
  const controlled = mayPrintReport(base, tree) ? [{ kind: "all", run: tests } as const] : own;
  const [steady, doubt, broken] = await allEnded([
    repeatNewTests({ tree, names: fresh, runs: candidate.runs }, own[0], tests),
    doubtReport({ base, tree }, runs, controlled),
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
    ...(steady.names.length > 0 && { own: { ...steady, names: limitNames(steady.names) } }),
    ...(red.length > 0 && { red: limitNames(red) }),
    ...(runs.gone.length > 0 && { gone: runs.gone.slice(0, goneMax).map(clipName) }),
  };
}

const protectedTreeOf = ({ base, prepared = [], tree, elected }: Candidate) =>
  restoreProtectedFiles(prepared[0] ? withChanges(base, prepared) : base, tree, elected.paths);

/** An agent's command may run a new file that the repository's own command does not collect. */
function addsUnrunTests({ base, tree, testCommand }: Candidate, { before, after }: ComparedRuns) {
  if (!testCommand || after.ran.runner === exitCodeRunner || hasOwnRecipe(base, tree)) return false;
  const hasNewName = [...after.ran.tests.keys()].some((name) => !before.ran.tests.has(name));
  return !hasNewName && filesWithCases(tree).length > filesWithCases(base).length;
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
  const own = testsWithout(tests, narrow?.(names));
  const doubt = { base, tree, names, report: after.ran, output: after.output, all: tests, own };
  const baseline = withTestsSetAside(first.baseline, await repeatAlone(doubt));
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

function verdictAgainst(candidate: Candidate, base: Baseline, after: SuiteRun): ReportVerdict {
  // An agent's command may spell the names of tests in another way than the suite does.
  const required = candidate.elected.names.filter(
    (name) => !candidate.testCommand || statusesOf(after.ran.tests, name).length > 0,
  );
  return judgeTestReport(base, after.ran, required, retiredBy(candidate, base, after));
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

/**
 * The tests near a change, where the whole suite is too long; null where the whole suite runs.
 * @param affected test files; null where any may be.
 */
function partOf(
  { baseTests: { findings }, started }: Run,
  { base, tree }: Candidate,
  affected: readonly string[] | null,
): SuitePart | null {
  if (!findings?.test.part) return null;
  const changed = changesBetween(base, tree).map(({ path }) => path);
  const { command, part } = findings.test;
  const suite = { command, folder: started.project?.path, charsMax: part.charsMax };
  return partFor({ base, tree, changed }, affected, suite);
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
  const { base, tree, outdated, elected, plannedTests = [], testCommand: command } = candidate;
  const { kept, dropped } = checksFor(run, candidate, outdated);
  const files = [...elected.paths, ...plannedTests];
  const own = chooseTests(run, sandbox, { base, tree, files, command });
  const [judged, ...problems] = await allEnded([
    judgeByTests(run, candidate, own, sandbox, affected),
    findBrokenCheck(kept, base, tree, sandbox),
    findBlindTests(candidate, commandsOf(run).test ?? "", sandbox, own),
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
  own: readonly ChosenTests[],
  sandbox: RunSandbox,
  affected: readonly string[] | null,
): Promise<Judgement> {
  const test = run.baseTests.findings?.test;
  const candidate: Candidate = {
    ...given,
    testCommand: own[0]?.kind === "command" ? given.testCommand : undefined,
    mayLackTests: test?.time !== undefined && !hasProvers(run.started),
    narrow: (names) =>
      test?.byExitCode ? [] : deletionsToNarrow(given, names, commandsOf(run).test ?? ""),
  };
  const part = partOf(run, candidate, affected);
  const tests = testsOn(part ? withoutFiles(sandbox, part.deletions) : sandbox, given.base);
  const judged = await judgeCandidate(candidate, tests, own);
  if (judged.verdict !== "passed") return judged;
  if (part) return { ...judged, part: partRunOf(part) };
  return test?.setAside ? { ...judged, red: [...test.setAside, ...(judged.red ?? [])] } : judged;
}

/**
 * The control of a verification: the candidate's own tests with failing ones added. A report that
 * stays the same is forged. An agent's command may select single cases, so its files run next.
 * @returns null if the change's report can be believed.
 */
async function doubtReport(
  { base, tree }: Pick<Candidate, "base" | "tree">,
  { before, after }: ComparedRuns,
  own: readonly ChosenTests[],
): Promise<TestVerdict | null> {
  const [control, last] = [controlTree(tree), own.at(-1)];
  if (control === null || !last) return null;
  for (const { kind, run } of own) {
    const outcome = await runSuite(run, control, 1);
    if (outcome.kind === "unavailable") return testVerdict("inconclusive", outcome.because, 0);
    if (outcome.kind === "limit") return null;
    const isNoticed =
      kind === "command"
        ? outcome.ran.code !== 0 || failsAddedTests(outcome)
        : seesFailure(after.ran, outcome.ran);
    if (isNoticed) return null;
  }
  // The command may not run the tests that were added: then the base shows the same.
  const ofBase = controlTree(base);
  const other = ofBase && (await runSuite(last.run, ofBase, 1));
  if (other?.kind === "unavailable") return testVerdict("inconclusive", other.because, 0);
  // An agent's command may fail on the base only for lack of the new tests.
  const isNoticedOnBase =
    last.kind === "command"
      ? other?.kind === "ran" && failsAddedTests(other)
      : other?.kind !== "ran" || seesFailure(before.ran, other.ran);
  if (!isNoticedOnBase) return null;
  const because = "its report is the same when failing tests are added: it does not come from them";
  return testVerdict("failed", because, after.ran.tests.size);
}

const failsAddedTests = ({ ran }: SuiteRun): boolean =>
  namesWith(ran, "failed").some(isControlTest);
