// The repository's tests in a check: which of them the change breaks, and what the new ones prove.
import { without } from "../../../core/kernel.ts";
import type { Moves } from "../../../core/patch/apply.ts";
import { redactShapes } from "../../../core/text/redact.ts";
import { withChanges, type Path, type Tree } from "../../../core/tree.ts";
import {
  charsIn,
  firstThatFit,
  partWith,
  suiteFilesIn,
  withoutSetAside,
} from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { withNewCause } from "../../../core/verify/failure-causes.ts";
import { errorsOf } from "../../../core/verify/test-baseline.ts";
import type { SandboxJob } from "../../../core/verify/sandbox-port.ts";
import { testLimitMs } from "../../../core/verify/time-limits.ts";
import {
  namesWith,
  shortCommandText,
  trialOf,
  type Trial,
} from "../../../core/verify/usable-test-command.ts";
import {
  findFlaky,
  repeatsOfTry,
  type Rerun,
} from "../../../engine/verification/flaky-test-reruns.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { FoundTests } from "../../setup-agent/engine/check.ts";
import type { CheckContext } from "./context.ts";
import { testingText } from "./suites.ts";

/** The new tests that pass with the change, by how they end on the base's code. */
interface NewTests {
  readonly idle: readonly string[];
  readonly proving: readonly string[];
}

const noNewTests: NewTests = { idle: [], proving: [] };

export interface TestedChange extends NewTests {
  readonly broken: readonly string[];
  /** The same tests with their errors. */
  readonly failures: ReturnType<typeof errorsOf>;
  /** Tests that passed and no longer run, where fewer pass than before. */
  readonly lost?: readonly string[];
  readonly passed?: readonly string[];
  /** The test files that ran together with a broken test. */
  readonly suspectFiles?: readonly Path[];
  /** The change fails before its tests start, so every further job would fail too. */
  readonly breaksBuild?: boolean;
}

export const untested: TestedChange = { broken: [], failures: [], ...noNewTests };

/**
 * @param first the test files that run whatever time they take.
 * @param timeMs that of all rounds on the base. With 0, only the first runs.
 */
export async function testChange(
  context: CheckContext,
  first: readonly Path[],
  timeMs = context.isQuick ? quickMs : budgetMs,
): Promise<TestedChange> {
  const { suites } = context;
  if (suites.head === null) return untested;
  const head = openSuite("head", suites.head, context);
  // Where the tests run only with the change, it is its own base, so that none counts as broken.
  const base = suites.base ? openSuite("base", suites.base, context) : head;
  const rounds = await runRounds({ base, head }, first, timeMs, context);
  if (timeMs > 0) noteLeftOut(rounds, head, context);

  const failures: TestedChange["failures"] = [];
  const suspectFiles: Path[] = [];
  for (const round of rounds) {
    const own = await confirmBroken(round, base, head, context);
    for (const failure of failuresOf(round.after, own)) failures.push(failure);
    if (own.length > 0) suspectFiles.push(...round.files);
  }
  const broken = failures.map(({ name }) => name);
  if (broken.length > 0 && failsInBuild(rounds[0])) {
    const { outcome, test } = rounds[0].after;
    const end = outcome.output.trim().split("\n").slice(-12).join("\n").slice(-800);
    context.notes.unshift(
      `Only the build of the change ran, and it ends with:\n${redactShapes(end)}`,
    );
    return {
      broken: [shortCommandText(test.build ?? test)],
      failures,
      ...noNewTests,
      breaksBuild: true,
    };
  }
  const isCalm = ({ before, after }: Round) => findBroken(before, after).length === 0;
  const lost = broken.length === 0 ? noteOtherLosses(rounds.filter(isCalm), context) : [];
  // Another runner gives every test a new name.
  const isComparable = rounds[0].before.report.runner === rounds[0].after.report.runner;
  // This repeats the first round for a mere note, so slow tests are spared it.
  const hasTime = context.runsAllTests || testMsOf(rounds[0].before) <= budgetMs;
  const isWanted = isComparable && hasTime && !context.isQuick;
  const added = isWanted ? await tryNewTests(rounds, base, context) : noNewTests;
  const passed = rounds.flatMap(({ after }) => namesWith(after.report, "passed"));
  return { broken: [...new Set(broken)], failures, lost, passed, suspectFiles, ...added };
}

export const failuresOf = ({ report, outcome }: Trial, names: readonly string[]) =>
  errorsOf(report, outcome.output, names);

/** Runs some test files of any tree as one side would. Null if that side has no tests. */
export function runTestFiles(
  side: "base" | "head",
  tree: Tree,
  files: readonly Path[],
  context: CheckContext,
): Promise<Trial> | null {
  const found = context.suites[side];
  const suite = found && openSuite(side, found, context);
  return suite && suite.run(suite.narrow(files, tree), { buildsOnDemand: true });
}

const hasOnlyBuilt = ({ outcome }: Trial): boolean => outcome.setupChars === outcome.output.length;

/** A test command that prints nothing on the base may also fail in silence. */
const failsInBuild = ({ before, after }: Round): boolean =>
  after.outcome.kind === "finished" &&
  after.outcome.code !== 0 &&
  hasOnlyBuilt(after) &&
  !hasOnlyBuilt(before);

type Suite = ReturnType<typeof openSuite>;

/** One side's tests. Its own command runs some of them, on a tree without the other test files. */
function openSuite(name: "base" | "head", found: FoundTests, context: CheckContext) {
  const { project, sandbox, settings, moves, onWork } = context;
  const { tree: own, terms } = context[name];
  const { test } = found.findings;
  const limitMs = testLimitMs(settings.limits, test);
  const filesIn = (tree: Tree) => suiteFilesIn(tree, project.folder);
  const all = filesIn(own);
  const withNewNames = (trial: Trial) =>
    name === "base" ? followMoves(trial, moves, project.folder) : trial;

  function narrow(files: readonly Path[], tree = own): Tree {
    const wanted = new Set(files.flatMap((path) => [path, moves.get(path) ?? path]));
    const present = filesIn(tree);
    const chosen = present.filter((path) => wanted.has(path));
    const { deletions } = partWith(chosen, present, tree, test.command);
    return withoutSetAside(withChanges(tree, deletions), test);
  }
  async function run(tree: Tree, more: Partial<SandboxJob> = {}): Promise<Trial> {
    const side = name === "head" ? "change" : name;
    onWork?.(testingText(side, test, filesIn(tree).length, all.length));
    const job = {
      ...terms,
      tree,
      command: found.job.command,
      printsReport: true,
      limitMs,
      ...more,
    };
    return withNewNames(trialOf(test, requireRan(await sandbox.run(job))));
  }
  /** The search for the command may have run these very files. */
  async function runOnce(files: readonly Path[], more: Partial<SandboxJob>): Promise<Trial> {
    const tree = narrow(files);
    const isKnown =
      found.job.project?.base.tree === own &&
      filesIn(tree).join() === filesIn(found.job.tree).join();
    return isKnown ? withNewNames(found.trial) : run(tree, more);
  }
  const tried = filesIn(found.job.tree);
  return { found, limitMs, all, tried, filesIn, narrow, run, runOnce };
}

/** Gives the tests of moved files the names that they have with the change. */
function followMoves(trial: Trial, moves: Moves, folder = ""): Trial {
  const within = (path: string) => (folder === "" ? path : path.replace(`${folder}/`, ""));
  const dotted = (path: string) => `${path.replace(/\.\w+$/u, "").replaceAll("/", ".")}.`;
  const pairs = [...moves].flatMap(([to, from]): readonly (readonly [string, string])[] => [
    [within(from), within(to)],
    [dotted(within(from)), dotted(within(to))],
  ]);
  const tests = [...trial.report.tests].map(([name, status]) => {
    const pair = pairs.find(([from]) => name.startsWith(from));
    return [pair ? pair[1] + name.slice(pair[0].length) : name, status] as const;
  });
  return { ...trial, report: { ...trial.report, tests: new Map(tests) } };
}

// The tests run in rounds, the nearest files first. The base's times decide the size of each round.
// They are kept with its outcomes, so a later check has the same rounds and runs only the change.

interface Round {
  readonly files: readonly Path[];
  readonly before: Trial;
  readonly after: Trial;
}

/** No round starts that would take the base's tests beyond this. */
const budgetMs = 30_000;
/** Shorter times vary too much, and the shortest are not kept, so they must not decide anything. */
const roundMsMin = 2000;
/** Test files that do not import the change run only if they end in this time together. */
const quickMs = 6000;
const onBase = { mayReuseOutcome: true, buildsOnDemand: true };

/** Without the build, if later rounds can skip it. */
function testMsOf({ outcome }: Trial): number {
  const ranMs = outcome.kind === "finished" ? outcome.ranMs : undefined;
  return Math.max(roundMsMin, ranMs ?? outcome.ms - (outcome.savedMs ?? 0));
}

async function runRounds(
  { base, head }: { readonly base: Suite; readonly head: Suite },
  first: readonly Path[],
  timeMs: number,
  context: CheckContext,
): Promise<readonly [Round, ...Round[]]> {
  const { files, before } = await startRounds(base, head, first, context);
  // This run also shows whether the change builds. With its own manifests, the build that the
  // sandbox keeps for all jobs is that of the change.
  const own = context.trustsManifests ? { buildsOnDemand: true } : {};
  const after = head === base ? before : await head.runOnce(files, own);
  const rounds: [Round, ...Round[]] = [{ files, before, after }];
  let leftMs = timeMs - (base.found.findings.test.part ? 0 : testMsOf(before));
  const hasTime = () =>
    leftMs > 0 &&
    !failsInBuild(rounds[0]) &&
    rounds.every((one) => one.after.outcome.kind !== "limit");

  /** @returns false if the base does not end in time, because a short file can take minutes. */
  async function addRound(some: readonly Path[], boxMs: number): Promise<boolean> {
    if (some.length === 0) return false;
    // The change gets at least twice the time of the base.
    const limitMs = Math.min(boxMs, base.limitMs / 2, head.limitMs / 2);
    const known = await base.runOnce(some, { ...onBase, isTimeBoxed: true, limitMs });
    if (known.outcome.kind === "limit") return false;
    const now = head === base ? known : await head.runOnce(some, { buildsOnDemand: true });
    rounds.push({ files: some, before: known, after: now });
    leftMs -= testMsOf(known);
    return true;
  }
  while (hasTime()) {
    if (!(await addRound(chooseNext(rounds, head, leftMs, context), Infinity))) break;
  }
  // Imports do not show every way to the change, so the rest of a quick suite runs too.
  const rest = filesLeft(rounds, head);
  if (hasTime() && !rest.some((path) => context.nearTests.includes(path))) {
    await addRound(rest, quickMs);
  }
  return rounds;
}

/** The head's test files that could run and have not. */
function filesLeft(rounds: readonly Round[], head: Suite): readonly Path[] {
  const ran = new Set(rounds.flatMap(({ files }) => head.filesIn(head.narrow(files))));
  const { setAside = [] } = head.found.findings.test;
  return head.all.filter((path) => !ran.has(path) && !setAside.includes(path));
}

/** The files of the first round, and their outcome on the base. */
async function startRounds(
  base: Suite,
  head: Suite,
  first: readonly Path[],
  context: CheckContext,
) {
  const start = async (files: readonly Path[]) => ({
    files,
    before: await base.runOnce(files, onBase),
  });
  const { test } = base.found.findings;
  // Each search ended with files on which its command works.
  const tried = [...base.tried, ...head.tried];
  const movedTo = [...context.moves].flatMap(([to, from]) => (tried.includes(from) ? to : []));
  const working = [...new Set([...(test.part ? [] : first), ...tried, ...movedTo])];
  const isWhole = base.tried.length + (test.setAside?.length ?? 0) === base.all.length;
  if (!isWhole) return start(working);
  if (!context.runsAllTests && testMsOf(base.found.trial) > budgetMs) {
    const near = await start(first);
    if (near.before.problem === null && near.before.counts.passed > 0) return near;
  }
  return start([...new Set([...base.all, ...head.all])]);
}

/** The nearest files that have not run and fit, at the pace of the last round. */
function chooseNext(
  rounds: readonly Round[],
  head: Suite,
  leftMs: number,
  { nearTests, head: { tree } }: CheckContext,
): readonly Path[] {
  const left = new Set(filesLeft(rounds, head));
  const [last] = rounds.slice(-1);
  if (!last) return [];
  const [ran, ms] = [head.filesIn(head.narrow(last.files)), testMsOf(last.before)];
  const msOf = (path: Path): number =>
    ms * Math.max(1 / (ran.length || 1), charsIn(tree, [path]) / (charsIn(tree, ran) || Infinity));
  const fitting = nearTests.filter((path) => left.has(path) && msOf(path) <= leftMs);
  const done = head.all.filter((path) => !left.has(path));
  return firstThatFit(fitting, done, { all: head.all, tree, charsMax: leftMs }, msOf);
}

function noteLeftOut(rounds: readonly Round[], head: Suite, context: CheckContext): void {
  const { nearTests, runsAllTests, notes } = context;
  const left = filesLeft(rounds, head);
  if (left.length === 0) return;
  const which = nearTests.some((path) => left.includes(path))
    ? `the nearest of ${nearTests.length} files that may reach the change`
    : "the others do not import the change";
  const advice = runsAllTests
    ? "To run all, raise limits.testSeconds"
    : "`quorum check --all-tests` runs all";
  const all = head.all.length;
  notes.push(`Ran ${all - left.length} of ${all} test files: ${which}. ${advice}.`);
}

/** A test is broken only if it passes on the base and fails with the change once more. */
async function confirmBroken(
  { files, before, after }: Round,
  base: Suite,
  head: Suite,
  { notes }: CheckContext,
): Promise<readonly string[]> {
  const suspects = findBroken(before, after);
  if (suspects.length === 0) return [];
  const rerun: Rerun = async (side) => {
    const suite = side === "base" ? base : head;
    const { report, problem } = await suite.run(suite.narrow(files));
    // Where no single test is to blame, the command stands for all of them.
    const status = problem === null ? "passed" : "failed";
    return { ...report, tests: new Map(report.tests).set(shortCommandText(after.test), status) };
  };
  const flaky = await findFlaky(rerun, { names: suspects, report: after.report }, repeatsOfTry);
  const broken = without(suspects, flaky);
  if (broken.length > 0 && after.problem) notes.push(`The tests with the change: ${after.problem}`);
  return broken;
}

async function tryNewTests(rounds: readonly Round[], base: Suite, context: CheckContext) {
  const { changes } = context;
  const addedIn = ({ before, after }: Round) =>
    namesWith(after.report, "passed").filter((name) => !before.report.tests.has(name));
  const added = [...new Set(rounds.flatMap(addedIn))];
  if ([added, changes.tests, changes.source].some((list) => list.length === 0)) return noNewTests;
  const files = rounds.filter((one) => addedIn(one).length > 0).flatMap((one) => one.files);
  const edited = files.filter((path) => changes.tests.some((one) => one.path === path));
  const onlyTests = withChanges(context.base.tree, changes.tests);
  const { report } = await base.run(base.narrow(edited.length > 0 ? edited : files, onlyTests));
  const endingAs = (status: string) => added.filter((name) => report.tests.get(name) === status);
  return { idle: endingAs("passed"), proving: endingAs("failed") };
}

const newFailures = (before: Trial, after: Trial): readonly string[] =>
  namesWith(after.report, "failed").filter((name) => before.report.tests.get(name) !== "failed");

/** A file that no longer loads fails under a new name, and its tests are missing. */
function findBroken(before: Trial, after: Trial): readonly string[] {
  const failures = newFailures(before, after);
  const named = failures.filter((name) => before.report.tests.get(name) === "passed");
  if (named.length > 0) return named;
  if (before.problem === null && after.problem !== null) return [shortCommandText(after.test)];
  // Another runner gives every test a new name, so none can be told to be lost.
  if (before.report.runner !== after.report.runner) return [];
  const isExplained = failures.length === 0 || after.counts.passed >= before.counts.passed;
  return isExplained ? [] : lostTests(before, after);
}

const lostTests = (before: Trial, after: Trial): readonly string[] =>
  namesWith(before.report, "passed").filter((name) => after.report.tests.get(name) !== "passed");

/** @returns the tests that are lost. */
function noteOtherLosses(rounds: readonly Round[], { changes, notes, doubts }: CheckContext) {
  const countPassed = (side: "before" | "after"): number =>
    rounds.reduce((sum, round) => sum + round[side].counts.passed, 0);
  const failing = rounds.flatMap(({ before, after }) => newFailures(before, after));
  // Where the base has the same error, the sandbox probably lacks what those tests need.
  const known = rounds.map(({ before }) => before);
  const own = rounds.flatMap(({ before, after }) =>
    withNewCause(after, newFailures(before, after), known),
  );
  if (own.length > 0) doubts.push(`New tests fail: ${shortList(own)}.`);
  else if (failing.length > 0)
    notes.push(`New tests fail with an error that the base has too: ${shortList(failing)}.`);
  const [passedBefore, passedAfter] = [countPassed("before"), countPassed("after")];
  if (passedAfter >= passedBefore) return [];
  const lost = rounds.flatMap(({ before, after }) => lostTests(before, after));
  const isDrastic = changes.tests.length === 0 && passedAfter < 0.9 * passedBefore;
  (isDrastic ? doubts : notes).push(`Tests that passed no longer run: ${shortList(lost)}.`);
  return lost;
}
