// The assignment of writing tests, and the try of those that come with a solution. A
// try on today's code tells the cases that show new behaviour from those that pass already.
import { stemOf } from "../../../core/context/file.ts";
import { codePathsOf, type Unit } from "../../../core/brief/brief.ts";
import { signaturesText, testExcerpts } from "../../../core/context/excerpts-for-solutions.ts";
import type { Patch, Suite, SuiteRun, TaskOf } from "../../../core/election/election.ts";
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import { compareLines, linesOf } from "../../../core/patch/diff.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import { askTests } from "../../../core/prompts/code.ts";
import type { Section } from "../../../core/prompts/question.ts";
import { spoilSample } from "../../../core/prompts/tools.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { shownTestCommand } from "../../../core/run/test-commands.ts";
import { listFirst } from "../../../core/text/clip.ts";
import { findPath, type Tree } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { isOutdated } from "../../../core/verify/test-baseline.ts";
import { importSection } from "../../../features/new-project/prompts.ts";
import { reviewedEdits } from "../../requests/review-comments.ts";
import { missingCitationText, testDuties } from "../../../features/specification/run.ts";
import { changesBetween } from "../../tree/merge.ts";
import { allEnded } from "../../verification/sandbox.ts";
import {
  codeCharsFor,
  evidenceSections,
  isLargeUnit,
  owesNewBehaviour,
  unitSections,
  unitWithRequirements,
  type AgentAssignment,
  type SandboxedContext,
  type UnitContext,
} from "../assignment.ts";
import type { CheckedAnswer } from "../conversation.ts";
import { outdatedWith } from "./outdated-tests.ts";
import { failTestRun, failTry, openPatching } from "../patching.ts";
import {
  baseReportIfQuick,
  brokenRunText,
  checksSectionOf,
  failuresIn,
  failuresText,
  leavesIn,
  runFirstJob,
  tryTests,
  type TriedTests,
} from "./test-runs-in-tries.ts";

/** An author of tests sees today's signatures and never the new code. */
export async function testsAssignment(
  task: TaskOf<"tests">,
  context: UnitContext,
): Promise<AgentAssignment> {
  const { unit, sandbox, run } = context;
  const patches = openPatching(context, "tests", reviewedEdits(context, "tests"), async (patch) => {
    if (sandbox === null) return { answer: untriedSuite(patch) };
    const checked = await tryNewTests(patch, { ...context, sandbox });
    const owed = checked.feedback ? null : missingCitationText(run, unit, patch);
    return owed ? failTry(checked.answer, owed, "If this unit cannot show them") : checked;
  });
  const chars = testChars(context);
  const signed = await context.read(patches.tree(), (sources) =>
    signaturesText(unit.files, sources, chars / 4),
  );
  const asked = askTests(
    [
      ...unitSections(context),
      importSection(context.run.plan),
      ...evidenceSections(context),
      checksSectionOf(run),
      ["today's interface", signed],
      ...(await testSections(context, patches.tree(), chars)),
    ],
    {
      duties: testDuties(run, unit),
      request: `${unit.title} ${unit.does}`,
    },
  );
  return { task, asked, effort: isLargeUnit(unit) ? 1 : 2 / 3, ...patches };
}

const testChars = (context: UnitContext): number =>
  codeCharsFor(
    context,
    isLargeUnit(context.unit) || context.unit.outdated.length > 0 ? 10_000 : 6000,
  );

/** What an author of tests is shown of the existing ones. */
export async function testSections(
  context: UnitContext,
  tree: Tree,
  chars = testChars(context),
): Promise<readonly Section[]> {
  const { run, unit, read } = context;
  const files = await read(tree, (sources) =>
    testExcerpts(unit.tests, sources, unitWithRequirements(context), chars, unit),
  );
  return [
    ["test command", shownTestCommand(run)],
    ["test files", files],
  ];
}

export const untriedSuite = (patch: Patch): Suite => ({
  kind: "tests",
  ...patch,
  red: false,
  cases: [],
});

/** Tests that failed on today's code still do if an agent has only added lines to them. */
export function staysRed(known: Suite | undefined, tests: Patch, tree: Tree): boolean {
  if (!known?.red) return false;
  const [before, after] = [treeAfterEdits(tree, known.edits), treeAfterEdits(tree, tests.edits)];
  return changesBetween(before, after).every(({ path, entry }) => {
    const [old = "", now] = [before.get(path)?.content, entry?.content];
    if (typeof old !== "string" || typeof now !== "string") return false;
    return compareLines(linesOf(old), linesOf(now)).every(({ sign }) => sign !== "-");
  });
}

/** The first jobs of `trySuite`, so that they run beside the try of the code. */
export async function startSuite(
  code: Patch,
  tests: Patch | undefined,
  context: UnitContext,
  isRed = false,
) {
  const { sandbox, unit } = context;
  if (!tests || !sandbox) return;
  const runWith = (edits: readonly Edit[]) =>
    runFirstJob({ ...context, sandbox }, unit, edits, tests.edits);
  await allEnded([runWith(code.edits), isRed ? null : runWith([])]);
}

/**
 * Continues the try of code with its author's tests, which must pass on it and fail without it.
 * The code counts even if its tests cannot be used, and the examiner sees to a case that fails.
 * @param redCases cases among which one is known to fail today. If all still run, that is enough.
 */
export async function trySuite(
  usual: CheckedAnswer,
  tests: Patch | undefined,
  context: UnitContext,
  redCases: readonly string[] | null = null,
): Promise<CheckedAnswer> {
  const { answer: code, feedback } = usual;
  const { sandbox, run, unit } = context;
  if (!tests || code.kind !== "code") return usual;
  if (sandbox === null) return { ...usual, answer: { ...code, suite: untriedSuite(tests) } };
  const running = { ...context, sandbox };
  const [own, tried] = await Promise.all([
    tryTests(running, unit, code.edits, tests.edits),
    redCases ? null : tryNewTests(tests, running, true),
  ]);
  // Ported tests need not show anything new, and may have other names on today's code.
  const isKnown = own.gone !== undefined || redCases?.every((name) => own.fresh.includes(name));
  const red = tried === null || (tried.answer.kind === "tests" && tried.answer.red);
  const today: CheckedAnswer = isKnown
    ? { answer: { ...untriedSuite(tests), red, cases: own.fresh } }
    : (tried ?? (await tryNewTests(tests, running, true)));
  const suite = today.answer.kind === "tests" ? withCasesOfData(today.answer, own) : null;
  const answer = suite ? { ...code, suite } : code;
  const refuse = (problem: string, offer?: string, fail = failTry) =>
    fail(answer, feedback ? `${feedback.problem}\n${problem}` : problem, offer);
  if (failuresIn(own).length > 0) {
    const offer = own.hasSucceeded ? "The command succeeds; if its output was misread" : undefined;
    return refuse(ownFailuresText(own), offer, failTestRun);
  }
  if (own.objects) return refuse(`No test fails, but the test command does:\n${own.tail}`);
  const gone = own.gone?.filter((name) => !isOutdated(name, unit.outdated)) ?? [];
  if (gone.length > 0) {
    const problem = `These tests no longer run under their titles: ${listFirst(gone, 30)}`;
    return refuse(problem, "A maintainer is told. If the issue needs that");
  }
  // Tests that pass with the code fail today for lack of it, whatever their error says.
  if (today.feedback && !suite?.red) {
    return refuse(today.feedback.problem, suite ? unseenChange : undefined);
  }
  const owed = missingCitationText(run, unit, tests);
  return owed ? refuse(owed, "If this unit cannot show them") : { ...usual, answer };
}

/**
 * A runner may make a case of each folder of data for which there is code, as for a new rule of a
 * linter. Such a case is absent today, and that counts as failing.
 */
function withCasesOfData(suite: Suite, withCode: TriedTests): Suite {
  if (suite.red || suite.cases.length > 0) return suite;
  const names = suite.edits.flatMap(({ kind, path }) =>
    kind === "create" ? [stemOf(path), path.split("/").at(-2)] : [],
  );
  const cases = withCode.fresh.filter((one) => names.includes(one.split(/ > |\//u).at(-1)));
  return cases.length > 0 ? { ...suite, red: true, cases, redCases: cases.length } : suite;
}

/** An author's files also hold other people's tests, so each failure says whose it is. */
function ownFailuresText(tried: TriedTests): string {
  if (tried.broken !== null) return `With your code and tests, ${brokenRunText(tried)}`;
  const { own = [], existing = [] } = Object.groupBy(failuresIn(tried), ({ name }) =>
    tried.fresh.includes(name) ? "own" : "existing",
  );
  const others = "These tests existed before, pass on today's code, and do not with your edits";
  return [
    ...(own.length > 0 ? [`Your new tests fail with your code:\n${failuresText(own)}`] : []),
    ...(existing.length > 0 ? [`${others}:\n${failuresText(existing)}`] : []),
  ].join("\n");
}

const unseenChange = "If no test that can run here sees the change";

/** @param hasCode they come with a solution, which is read if they show nothing. */
async function tryNewTests(
  patch: Patch,
  context: SandboxedContext,
  hasCode = false,
): Promise<CheckedAnswer> {
  const tried = await tryTests(context, context.unit, [], patch.edits);
  const { broken, fresh, lost, tail } = tried;
  const red = broken !== null || tried.failed.length > 0;
  const cases = broken === null ? fresh : [];
  const redCases = tried.failed.filter(({ name }) => cases.includes(name)).length;
  const answer = { kind: "tests", ...patch, red, cases, redCases } as const;
  if (broken !== null) {
    if (lacksNewName(tail, context) || needsNewFile(patch, context)) return { answer };
    const offer = "If that is only because the unit is not built yet";
    return failTry(answer, `On today's code, ${brokenRunText(tried)}`, offer);
  }
  // A failing case may end the run before later tests; on the versions they all have to run.
  if (!red && lost.length > 0) {
    const cause = `existing tests no longer run: ${shortList(lost)}`;
    return failTry(spoilSample("check", cause), `With your edits, ${cause}`);
  }
  if (!red && !owesNewBehaviour(context)) return { answer };
  const skipped = tried.skipped[0] && `These cases are skipped here: ${shortList(tried.skipped)}.`;
  if (!red && fresh.length === 0) {
    const cause = "the test command runs no new case, and no changed one fails on today's code";
    // A new file of tests that shows nothing is probably one that the runner does not collect.
    const [now, old] = [treeAfterEdits(context.tree, patch.edits), context.tree];
    const isNamed = !context.run.baseTests.findings?.test.byExitCode;
    const mayStand = hasCode && isNamed && suiteFilesIn(now).length <= suiteFilesIn(old).length;
    return failTry(
      mayStand ? answer : spoilSample("check", cause),
      `With your edits, ${cause}. ${skipped ?? (await filesRunText(context))}`,
    );
  }
  if (!red) {
    const problem = skipped
      ? `${skipped} Your other cases pass on today's code.`
      : "All your cases pass on today's code, so none shows new behaviour.";
    return failTry(answer, problem, unseenChange);
  }
  const slip = /^(?:Reference|Name)Error/u;
  const slips = tried.failed.filter(
    ({ error }) => slip.test(error) && !lacksNewName(error, context),
  );
  if (slips.length === 0) return { answer };
  const problem = `These cases may fail for a mistake of their own:\n${failuresText(slips)}`;
  return failTry(answer, problem, "If they fail only because the unit is not built yet");
}

/** Tests of a module that does not exist cannot load, however the runner words that. */
const needsNewFile = ({ diff }: Patch, { unit, tree }: UnitContext): boolean =>
  codePathsOf(unit).some((path) => findPath(tree, path) === null && diff.includes(stemOf(path)));

/** Whether an error is about a name or a file that the unit mentions and has yet to add. */
function lacksNewName(error: string, { unit, tree }: UnitContext): boolean {
  const paths = codePathsOf(unit);
  const today = [...tree].flatMap(([path, { content }]) =>
    paths.includes(path) && typeof content === "string" ? [path, content] : [],
  );
  const names = (text: string) => new Set(text.match(/[\p{L}_]\w{2,}/gu));
  const [known, spoken] = [names(today.join(" ")), names([unit.does, ...unit.files].join(" "))];
  const missing = /(?:named|import name|find module|undefined:) +\S+|(?<!\S)\S+ undefined \(/gu;
  const named = (error.match(missing) ?? [])
    .join(" ")
    .replace(/named|import name|find module|undefined/gu, "");
  return [...names(named)].some((name) => spoken.has(name) && !known.has(name));
}

/** The test files that the command names in its output, or whose titles it prints. */
async function filesRunText(context: SandboxedContext): Promise<string> {
  const [{ tree }, report] = [context, await baseReportIfQuick(context)];
  if (report === null) return "";
  const { output, tests } = report;
  const titles = [...tests.keys()].slice(0, 200).map((name) => name.split(" > ").at(-1) ?? name);
  const files = [...tree].flatMap(([path, { content }]) => {
    if (!isTestPath(path, tree) || typeof content !== "string") return [];
    return output.includes(path) || titles.some((title) => content.includes(title)) ? [path] : [];
  });
  return files.length === 0 ? "" : `It runs these files: ${shortList(files)}.`;
}

/** One author's tests on any code. */
export async function runAuthorsTests(
  place: Parameters<typeof tryTests>[0],
  unit: Unit,
  code: readonly Edit[],
  suite: Patch,
): Promise<SuiteRun> {
  const tried = await tryTests(place, outdatedWith(unit, suite), code, suite.edits);
  const passed = tried.fresh.filter((name) => !tried.failed.some((one) => one.name === name));
  // The command's own verdict outweighs a report from which tests only seem to be missing.
  const isGreen =
    tried.hasSucceeded && tried.failed.length === 0 && !suite.flags.includes("test-weakened");
  const failed = isGreen ? [] : failuresIn({ ...tried, failed: leavesIn(tried.failed) });
  return { suite: suite.key, passed, failed, ...(tried.skipped[0] && { skipped: tried.skipped }) };
}
