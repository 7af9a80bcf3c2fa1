// The assignment of writing code, and of a unit whose work is only tests. A try runs
// types, tests and contracts.
import { testDuties } from "../../../features/specification/run.ts";
import { isBundle } from "../../../core/comparison/readable-diff.ts";
import { codeExcerpts, testExcerpts } from "../../../core/context/excerpts-for-solutions.ts";
import type { Answer, Patch, Solution, Suite, TaskOf } from "../../../core/election/election.ts";
import { smallFixLinesMax } from "../../../core/election/revision.ts";
import { assert } from "../../../core/kernel.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { diffOf } from "../../../core/patch/diff.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { askOnlyTests, testLimitsOf, readPackageRequest } from "../../../core/prompts/code.ts";
import { spoilSample, type HandedAnswer } from "../../../core/prompts/tools.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { solvesWholeIssue } from "../../../core/run/early-solutions.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { withChanges, type Tree } from "../../../core/tree.ts";
import {
  affectedTests,
  fitIntoTry,
  suiteFilesIn,
  tryMsMax,
  withNearestReaders,
  withoutSlowFiles,
} from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { hasOwnRecipe } from "../../../core/verify/own-recipe.ts";
import { portsTests } from "../../../core/verify/ported-tests.ts";
import { isOutdated } from "../../../core/verify/test-baseline.ts";
import { plantedFault } from "../../../core/verify/test-report.ts";
import { isLongSuite } from "../../../core/verify/time-limits.ts";
import { newTypeErrors, typeCommand } from "../../../core/verify/type-check.ts";
import { budgetOf } from "../../../core/run/state.ts";
import { onlyProves } from "../../../core/run/unit/terms.ts";
import { contractTries } from "../../../features/contracts/engine.ts";
import { tryDocumentation } from "../../tree/conventions.ts";
import { joinPatches, refuseFlaggedRefactoring } from "../../../features/layout/engine.ts";
import { tryProofs } from "../../../features/proofs/engine.ts";
import { reviewedEdits } from "../../requests/review-comments.ts";
import { hasSpentShare } from "../../../features/setup-agent/engine/agent.ts";
import { withSummary } from "../../editor/summary.ts";
import { pathIn } from "../../../languages/manifests.ts";
import { changesBetween } from "../../tree/merge.ts";
import { withoutPrepared } from "../../tree/trees.ts";
import { findBlindTests, findBrokenInstall } from "../../verification/own-recipe.ts";
import { checksFor, findBrokenCheck } from "../../verification/recipe-checks.ts";
import { allEnded, requireRan, type RunSandbox } from "../../verification/sandbox.ts";
import { hasSlowTries, testsNearIn, timedSuiteOf } from "../../verification/verify-winner.ts";
import {
  codeCharsFor,
  evidenceSections,
  isLargeUnit,
  issueOf,
  unitSections,
  unitWithRequirements,
  type AgentAssignment,
  type SandboxedContext,
  type UnitContext,
} from "../assignment.ts";
import { codeQuestion } from "./code-question.ts";
import type { CheckedAnswer } from "../conversation.ts";
import { outdatedOffer } from "./outdated-tests.ts";
import { failTestRun, failTry, openPatching } from "../patching.ts";
import { ownEarlySolution, reuseTool } from "./reuse-early-solution.ts";
import {
  brokenRunText,
  checksSectionOf,
  failuresIn,
  failuresText,
  leavesIn,
  movesCode,
  reportOf,
  tryTests,
  type TriedTests,
} from "./test-runs-in-tries.ts";
import { startSuite, staysRed, trySuite, untriedSuite } from "./tests.ts";

/** The checks of a review that need no test. */
export interface ReviewChecks {
  /** Starts the jobs that a patch needs if it passes its try, and that can run beside it. */
  prepare(patch: Patch): Promise<void>;
  /** @returns a refusal that the agent should hear before it waits for tests, or null. */
  refuseEarly(patch: Solution): Promise<CheckedAnswer | null>;
}

type LaterCheck = (
  checked: CheckedAnswer,
  context: UnitContext,
) => CheckedAnswer | Promise<CheckedAnswer>;

/** @param shown what its author is told, where that is less than its answer is held to. */
export async function codeAssignment(
  task: TaskOf<"code">,
  context: UnitContext,
  shown = context,
): Promise<AgentAssignment> {
  const { run, unit, index } = context;
  if (unit.onlyTests) return onlyTestsAssignment(task, context);
  const withTests = task.withTests === true;
  const start = [
    ...reviewedEdits(context, "code"),
    ...(withTests ? reviewedEdits(context, "tests") : []),
  ];
  const tries = openTries(context, start, withTests || shown !== context, { next: "examiner" });
  const assignment = {
    task,
    asked: await codeQuestion(task, shown, start),
    ...(solvesWholeIssue(run, index) && { subject: issueOf(run) }),
    effort: isLargeUnit(unit) || withTests ? 1 : 2 / 3,
    ...tries,
    check(reply: HandedAnswer) {
      const answer = readPackageRequest(reply.body);
      return answer ? { answer } : tries.check(reply);
    },
  };
  const tools = reuseTool(task, shown, assignment);
  return withSummary({ ...assignment, ...tools }, context);
}

/**
 * After a failed attempt, each author gets its own try. So it does when the money may not last for
 * the next agent, because only a tried solution is pushed as a draft.
 */
function mayPostponeTry({ run, index, unit, sandbox, mayNameOutdated }: UnitContext): boolean {
  const isOrdinary = sandbox !== null && mayNameOutdated === true && !unit.duty;
  const spent = { microUsd: run.spend.spent, tokens: run.spend.tokens };
  return isOrdinary && run.units[index]?.attempt === 1 && !hasSpentShare(spent, budgetOf(run));
}

interface TryTerms {
  /**
   * Who is sure to get a large patch next, and so can meet its tests and its type check if the
   * author has run tests itself, or the suite is slow. Only an examiner also gets the linters:
   * their complaints are frequent, and a voter's correction needs another voter.
   */
  readonly next?: "examiner" | "voter" | undefined;
  readonly review?: ReviewChecks | undefined;
  /** The tests that the agent continues, if they have been tried. */
  readonly known?: Suite | undefined;
  /** The red flags of the patch that the agent continues. */
  readonly knownFlags?: readonly string[];
}

/** The draft of a solver or an examiner, and the try of each answer that it hands in. */
export function openTries(
  given: UnitContext,
  start: readonly Edit[],
  withTests: boolean,
  { next, review, known, knownFlags }: TryTerms = {},
): ReturnType<typeof openPatching> & Pick<AgentAssignment, "finish"> {
  const { onlyTests, ...unit } = given.unit;
  if (onlyTests && !unit.mayFixCode)
    return openPatching(given, "tests", start, (patch) => tryOnToday(patch, given));
  // Tests that call for a correction are tried like those of any other change.
  const context = onlyTests ? { ...given, unit } : given;
  const { check: tryContracts, finish, found } = contractTries(context);
  const refactors = unit.duty?.kind === "refactoring";
  const writes = withTests || refactors || onlyTests ? "both" : "code";
  function postpones({ lines }: Patch): boolean {
    // An author who has run no tests gets them from the try, unless that takes long.
    const failures = patches.draft.failuresSeen() ?? (hasSlowTries(context.run) ? 0 : Infinity);
    const isTested = failures <= (context.run.baseTests.findings?.counts.failed ?? 0);
    // Small solutions that pass their tries and agree spare a vote, which costs more than a try.
    return !onlyTests && mayPostponeTry(context) && isTested && lines > smallFixLinesMax;
  }
  const skipsLinters = (patch: Patch): boolean => next === "examiner" && postpones(patch);
  async function attempt(own: Patch, added?: Patch, isUnlinted = false) {
    if (onlyTests && added && !own.edits[0]) return tryOnToday(added, given);
    const [patch, tests] = refactors && added ? [joinPatches(own, added)] : [own, added];
    const isPostponed = isUnlinted || (next === "voter" && postpones(patch));
    const ownTests = isPostponed ? undefined : tests;
    const isRed = tests !== undefined && staysRed(known, tests, context.tree);
    // Once a check has spoiled the answer, the later ones return it as it is.
    const checks: readonly LaterCheck[] = [
      tryContracts,
      tryProofs,
      refuseFlaggedRefactoring,
      (checked) => tryDocumentation(checked, context, start),
      (checked) => trySuite(checked, ownTests, context, isRed ? known?.cases : null),
    ];
    const untried = {
      kind: "code",
      ...patch,
      ...(tests && { suite: untriedSuite(tests) }),
    } as const;
    // The tests of a short suite end so soon that the agent can hear of all faults in one turn.
    const isSlow = !isPostponed && hasSlowTries(context.run);
    const refused = isSlow && (await review?.refuseEarly(untried));
    if (refused) return refused;
    // A refusal does not wait for these. If one fails, it does so again where it is read.
    review?.prepare(patch).catch(() => {});
    const postponed = { isPostponed: true, affects: [...(context.namedTests ?? [])] } as const;
    let [checked]: [CheckedAnswer, unknown?] =
      isPostponed && tests
        ? [{ answer: { kind: "code", ...patch, suite: { ...untriedSuite(tests), ...postponed } } }]
        : await allEnded([
            tryCode(patch, context, tests),
            startSuite(patch, tests, context, isRed),
          ]);
    for (const check of checks) checked = await check(checked, context);
    return checked;
  }
  const patches = openPatching(context, writes, start, attempt, skipsLinters, knownFlags);
  return { ...patches, memory: { ...patches.memory, found }, finish };
}

/** What the try of an examiner's patch has left out. The edits stay exactly as they are. */
export async function finishTry(
  { suite, ...code }: Solution,
  context: UnitContext,
): Promise<CheckedAnswer> {
  assert(suite !== undefined, "a try is postponed only with tests");
  const { isPostponed: _isPostponed, affects: _affects, ...tests } = suite;
  const [checked] = await allEnded([
    tryCode(code, context, tests),
    startSuite(code, tests, context),
  ]);
  return trySuite(checked, tests, context);
}

/**
 * The assignment of an early solution. It ends with the first answer that can be read, which is
 * tried once there is a unit.
 */
export async function earlySolutionAssignment(
  task: TaskOf<"code">,
  context: UnitContext,
  shown: UnitContext,
): Promise<AgentAssignment> {
  const usual = await codeAssignment(task, { ...context, sandbox: null }, shown);
  return {
    ...usual,
    async check(reply) {
      const checked = await usual.check(reply);
      const { answer } = checked;
      if (checked.malformed) return checked;
      const all = changesBetween(shown.tree, usual.tree?.() ?? shown.tree);
      const changes = all.filter((one) => !isBundle(shown.tree, one));
      return {
        answer:
          answer.kind === "spoiled" ? { ...answer, draft: diffOf(shown.tree, changes) } : answer,
      };
    },
  };
}

const failedTry = ({ diff }: Patch, cause: string) => ({
  ...spoilSample("check", cause),
  draft: diff,
});

const replacedCheck = "If the issue replaces this tool, name the command in a line `outdated:`.";

async function tryCode(
  patch: Patch,
  context: UnitContext,
  tests: Patch | undefined,
): Promise<CheckedAnswer> {
  const { run, unit, sandbox, tree } = context;
  const answer = { kind: "code", ...patch } as const;
  const after = treeAfterEdits(tree, patch.edits);
  if (sandbox === null || onlyProves(run)) return { answer };
  const base = withoutPrepared(tree);
  const sides = { base, tree: treeAfterEdits(tree, [...(tests?.edits ?? []), ...patch.edits]) };
  const uninstalled = await findBrokenInstall(sides, sandbox);
  if (uninstalled) return failTry(failedTry(patch, "the install fails"), uninstalled);
  const quick = checksFor(run, sides, unit.outdated).kept.filter(({ ms }) => ms <= tryMsMax);
  // Quorum's own type check is only a guess at the repository's.
  const { errors, areUsual } = quick.some(({ command }) => /tsc|type/u.test(command))
    ? noTypeErrors
    : await findTypeErrors(sandbox, base, after, patch);
  const typeProblem = `New type errors:\n${errors.slice(0, 10).join("\n")}`;
  if (errors.length > 0 && !areUsual) {
    const cause = `the type check fails: ${errors[0]?.replace(/\(\d+,\d+\)/u, "")}`;
    return failTry(failedTry(patch, cause), typeProblem);
  }
  const [existing, broken, blind] = await allEnded([
    tryExisting(patch, after, { ...context, sandbox }, tests, portsTests(base, sides.tree)),
    findBrokenCheck(quick, base, sides.tree, sandbox),
    findBlindTests(sides, shownTestCommand(run), sandbox),
  ]);
  if (blind) return failTry(failedTry(patch, blind), blind);
  if (existing?.feedback) return existing;
  if (broken !== null) {
    const offer = tests ? undefined : "If that is only because the tests have yet to change";
    return failTry(
      answer,
      hasOwnRecipe(base, sides.tree) ? `${broken}\n${replacedCheck}` : broken,
      offer,
    );
  }
  if (existing) return existing;
  // A check whose errors the base has too may not be the one that the repository uses.
  if (errors.length > 0) return failTry(answer, typeProblem, "If today's code has the like");
  return { answer };
}

/**
 * Runs the existing tests as they are, so that no edit of a test can hide what the code breaks.
 * @param tests the same author's new tests. With them, a failure that new or rewritten tests may
 * cure is left to their own try.
 * @param arePorted its author has rewritten them for the change's own recipe.
 * @returns null where the existing tests find nothing.
 */
async function tryExisting(
  patch: Patch,
  after: Tree,
  context: SandboxedContext,
  tests: Patch | undefined,
  arePorted: boolean,
): Promise<CheckedAnswer | null> {
  const { unit } = context;
  const answer = { kind: "code", ...patch } as const;
  const wanted = await testFilesFor(after, tests, context);
  if (wanted?.length === 0) return null;
  const tried = await tryTests(context, unit, patch.edits, [], wanted ?? [], tests?.edits);
  if (arePorted) return judgeBeforePort(answer, tried, unit.outdated);
  if (context.run.baseTests.findings?.test.isBuildOnly && failuresIn(tried).length > 0) {
    const problem = `The repository's checks fail with your edits:\n${tried.tail}`;
    return failTry(failedTry(patch, "the build, type check or linter fails"), problem);
  }
  if (unit.tests.length > 0 && movesCode(unit, patch.edits) && failuresIn(tried).length > 0) {
    const problem = `Existing tests fail with your edits:\n${failuresText(failuresIn(tried))}`;
    return tests
      ? { answer }
      : failTry(answer, problem, "If that is only because tests use the old path or name");
  }
  // A file does not load as it is if its outdated tests import what the code removes.
  const isEditedFile = ({ name }: { readonly name: string }) =>
    tests?.edits.some(({ path }) => `/${path}`.endsWith(`/${name}`)) === true;
  const isUnloaded = tried.failed.length > 0 && tried.failed.every(isEditedFile);
  if ((tried.broken !== null || isUnloaded) && unit.outdated.length > 0) {
    // The authors' rewritten tests decide when the version is examined.
    const problem = `With your edits, ${brokenRunText(tried)}`;
    return tests ? { answer } : failTry(answer, problem, "If an outdated test alone is the cause");
  }
  const counts = (name: string): boolean => !isOutdated(name, unit.outdated);
  const failures = failuresIn({
    ...tried,
    failed: leavesIn(tried.failed).filter(({ name }) => counts(name)),
    // A failure may end the run before later tests.
    lost: tried.failed.length > 0 ? [] : tried.lost.filter(counts),
  });
  if (failures.length > 0 && tried.hasSucceeded && tried.failed.length === 0) {
    const problem = `The test command succeeds, but its report differs:\n${failuresText(failures)}`;
    return failTestRun(answer, problem, "If your edits are not at fault");
  }
  if (failures.length > 0) {
    const cause =
      tried.broken ?? `existing tests fail: ${shortList(failures.map(({ name }) => name))}`;
    if (context.mayNameOutdated) {
      const how = tests ? " (they ran without the patch's edits of tests and helpers)" : "";
      const problem = `Existing tests fail with your code${how}:\n${failuresText(failures)}`;
      return failTestRun(failedTry(patch, cause), `${problem}\n${outdatedOffer}`);
    }
    const offer = "If they assert just what the issue calls wrong, so that they are outdated";
    const rewrites = tests !== undefined && /^-(?!--)/mu.test(tests.diff);
    const edits = rewrites ? "your code (only those named outdated may change)" : "your edits";
    const problem = `Existing tests fail with ${edits}:\n${failuresText(failures)}`;
    const objects = rewrites && mayRebrief(context);
    return failTestRun({ ...failedTry(patch, cause), ...(objects && { objects }) }, problem, offer);
  }
  if (tried.objects && !tests) {
    const problem = `No test fails, but the test command does:\n${tried.tail}`;
    return failTry(answer, problem, "If that is only because the new tests are missing");
  }
  return null;
}

/** Old tests that still load may show a regression that their rewritten form would hide. */
function judgeBeforePort(answer: Answer, tried: TriedTests, outdated: readonly string[]) {
  const failed = leavesIn(tried.failed).filter(({ name }) => !isOutdated(name, outdated));
  if (tried.broken !== null || tried.lost.length > 0 || failed.length === 0) return null;
  const problem = `Without your edits of them, these tests fail:\n${failuresText(failed)}`;
  return failTry(answer, problem, "If that is only because they use what the issue replaces");
}

/** Whether the unit can still get a new brief, so that its authors may object to this one. */
const mayRebrief = ({ run, index }: UnitContext): boolean =>
  run.started.config.vote.replan && !run.units[index]?.rebriefed;

const noTypeErrors = { errors: [], areUsual: false };

async function findTypeErrors(sandbox: RunSandbox, before: Tree, after: Tree, { edits }: Patch) {
  const command = typeCommand(
    before,
    edits.map(({ path }) => path),
  );
  if (command === null) return noTypeErrors;
  const outputOf = async (tree: Tree) =>
    requireRan(await sandbox.command({ tree, command }, 1)).output;
  const output = await outputOf(after);
  if (newTypeErrors(output, "").length === 0) return noTypeErrors;
  const onBase = await outputOf(before);
  // Test files are not the author's to fix.
  const isInCode = (line: string): boolean => !isTestPath(line.split("(", 1)[0] ?? "", before);
  const errors = newTypeErrors(output, onBase).filter(isInCode);
  const kindOf = (line: string) => /\berror \w+/u.exec(line)?.[0];
  const known = new Set(newTypeErrors(onBase, "").filter(isInCode).map(kindOf));
  return { errors, areUsual: errors.every((line) => known.has(kindOf(line))) };
}

/** For a unit whose work is tests. They are elected like code, and must pass on today's code. */
async function onlyTestsAssignment(
  task: TaskOf<"code">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const { unit, run, read } = context;
  const patches = openTries(context, reviewedEdits(context, "tests"), true);
  const [words, chars] = [unitWithRequirements(context), codeCharsFor(context, 10_000)];
  const shown = await read(
    patches.tree(),
    (sources) =>
      [
        ["code", codeExcerpts(unit.context, sources, words, chars)],
        ["test files", testExcerpts(unit.files, sources, words, chars)],
      ] as const,
  );
  const sections = [
    ...unitSections(context),
    ...evidenceSections(context),
    ["test command", shownTestCommand(run)],
    checksSectionOf(run),
    ...shown,
  ] as const;
  const duties = testDuties(run, unit) ?? [];
  const rules = [...testLimitsOf(unit, true), ...ownEarlySolution(task, context), duties].flat();
  const asked = askOnlyTests(sections, rules);
  const tools = reuseTool(task, context, { asked, ...patches });
  return withSummary({ task, asked, effort: 2 / 3, ...patches, ...tools }, context);
}

async function tryOnToday(patch: Patch, context: UnitContext): Promise<CheckedAnswer> {
  const { sandbox, unit, tree } = context;
  if (sandbox === null) return { answer: { kind: "code", ...patch, newCases: [] } };
  const refuse = (cause: string, problem: string) => failTestRun(failedTry(patch, cause), problem);
  const tried = await tryTests({ ...context, sandbox }, unit, [], patch.edits);
  const failures = failuresIn(tried);
  if (failures.length > 0) {
    return refuse(
      tried.broken ?? `tests fail on today's code: ${shortList(failures.map(({ name }) => name))}`,
      `With your edits, these fail on today's code:\n${failuresText(failures)}`,
    );
  }
  const areNew = patch.edits.every(({ path }) => !tree.has(path));
  if (
    tried.fresh.length === 0 &&
    areNew &&
    !(await showsInExitCode(patch, { ...context, sandbox }))
  ) {
    const cause = "the test command runs no new case";
    return refuse(cause, `With your edits, ${cause}. Name and place tests like the existing ones.`);
  }
  return { answer: { kind: "code", ...patch, newCases: tried.fresh } };
}

/** An exit code names no cases, but the command fails if a file that it runs is broken. */
async function showsInExitCode(
  { edits }: Patch,
  { run, tree, sandbox }: SandboxedContext,
): Promise<boolean> {
  if (!run.baseTests.findings?.test.byExitCode) return false;
  // Nothing runs them here, so they are read, and a person reviews them.
  if (run.baseTests.findings.test.isBuildOnly) return true;
  const entry = { mode: "100755", content: plantedFault } as const;
  const broken = withChanges(
    tree,
    edits.map(({ path }) => ({ path, entry })),
  );
  return (await reportOf(sandbox, broken, 1, "part", tree)).code !== 0;
}

/**
 * The existing test files that a try runs: those near the change and those that agents name; null
 * means all. All of a short suite run once a winner has failed a test that its tries left out.
 * Those that the author edits always run, because later runs see them only as edited.
 */
export async function testFilesFor(
  after: Tree,
  tests: Patch | undefined,
  context: SandboxedContext,
) {
  const { run, index, tree, read, sandbox } = context;
  const test = run.baseTests.findings?.test;
  const isLong = isLongSuite(test);
  if (!test?.part && !isLong && run.units[index]?.missed) return null;
  const changed = changesBetween(tree, after).map(({ path }) => path);
  const affected = await read(tree, (sources) => affectedTests(sources.index, after, changed));
  const named = namedTestFiles(context);
  if (test?.part)
    return named.length === 0 ? affected : [...new Set([...named, ...(affected ?? [])])];
  const files = suiteFilesIn(tree);
  const edited = (tests?.edits ?? []).map(({ path }) => path).filter((path) => tree.has(path));
  // In a long suite, the verification runs the further files that an edited fixture calls for.
  const editsFixture = !isLong && edited.some((path) => !files.includes(path));
  const change = { base: tree, tree: after };
  const near = await testsNearIn(run, change, affected, sandbox, { editsFixture });
  if (!near || !isLong) return near && [...new Set([...near, ...named, ...edited])];
  const suite = await timedSuiteOf(run, sandbox, tree);
  const own = edited.length > 0 ? withNearestReaders({ ...change, changed }, edited, suite) : [];
  const asFiles = (names: readonly string[]) =>
    names.flatMap((name) => files.find((path) => path === name && !own.includes(path)) ?? []);
  const quick = withoutSlowFiles(asFiles(named), suite);
  const others = asFiles([...missedTestFiles(context), ...quick, ...near]);
  return [...own, ...fitIntoTry(after, others, suite, own)];
}

/** The files that the runner named when a winner failed a test that its tries had left out. */
function missedTestFiles({ run, index, tree }: SandboxedContext): readonly string[] {
  const [state, folder = ""] = [run.units[index], run.started.project?.path];
  const output = state?.missed ? state.evidence.join("\n") : "";
  return suiteFilesIn(tree, folder).filter((path) => output.includes(pathIn(folder, path)));
}

/** A name may start at the project's folder, and may go on with a case, as in `a.py::test_b`. */
function namedTestFiles({ run, unit, tree, namedTests = [] }: SandboxedContext): readonly string[] {
  const folder = run.started.project?.path ?? "";
  const names = new Set(
    [...unit.tests, ...namedTests].map((name) => name.replace(/^\.\/|(?:[#:]| > ).*$/gu, "")),
  );
  return suiteFilesIn(tree, folder).filter(
    (path) => names.has(path) || names.has(pathIn(folder, path)),
  );
}
