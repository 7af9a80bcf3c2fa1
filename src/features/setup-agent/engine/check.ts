// Tries a setup agent's recipe, and decides by fixed rules whether it is accepted. Nothing that the
// agent says or did in its workspace counts: every job here starts from the base.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { isMarkedGenerated } from "../../../core/patch/generated-files.ts";
import type { Recipe, RecipeFields } from "../../../core/recipe/recipe.ts";
import { statedRecipe } from "../../../core/recipe/workflows.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { textAt, withChanges, type Path, type Tree } from "../../../core/tree.ts";
import {
  partWith,
  samplePart,
  suiteFilesIn,
  type SuitePart,
} from "../../../core/verify/affected-tests.ts";
import { withNeeded } from "../../../core/verify/needed-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { hiddenCodeAdvice, mayShowHiddenCode } from "../../../core/verify/dependencies.ts";
import { steadyBaseline } from "../../../core/verify/test-baseline.ts";
import type { SandboxJob, SandboxProject } from "../../../core/verify/sandbox-port.ts";
import {
  testCandidates,
  type TestCommand,
  type TestSettings,
} from "../../../core/verify/test-command-order.ts";
import { plantedFault, withPlantedFault } from "../../../core/verify/test-report.ts";
import {
  namesWith,
  resultText,
  trialOf,
  type BaseTestFindings,
  type Trial,
} from "../../../core/verify/usable-test-command.ts";
import { findOtherSuites } from "../../../core/verify/other-suites.ts";
import {
  checkText,
  withCiSteps,
  type CiAnswer,
} from "../../../engine/verification/recipe-checks.ts";
import { requireRan, type TrialSandbox } from "../../../engine/verification/sandbox.ts";
import {
  causeWithoutNotes,
  inspectBase,
  type Inspection,
  type InspectionProgress,
} from "../../../engine/verification/try-test-commands.ts";
import { shellWord, subtree } from "../../../languages/manifests.ts";
import { languageOf, supportAt, supportedLanguages } from "../../../languages/table.ts";
import { isImprovement, setupSource, totalOf, worthOf } from "../model.ts";
import { endOf, trialText, type RecipeProposal } from "../prompts.ts";

/** What a recipe is tried on. The project has no recipe yet. */
export interface RecipeBench {
  readonly project: SandboxProject;
  readonly settings: TestSettings;
  readonly sandbox: TrialSandbox;
  /** Of old code: a day such as `2020-01-31`, by which all packages that it needs existed. */
  readonly writtenBy?: string | undefined;
}

export type FoundTests = Extract<Inspection, { readonly kind: "found" }>;

/** A result, and how it came about. */
export type TriedRecipe = Readonly<Awaited<ReturnType<typeof inspectWith>>>;

/** Runs the tests under a recipe, which the findings then hold. */
export async function inspectWith(
  recipe: Recipe,
  { project, settings, sandbox }: RecipeBench,
  progress: InspectionProgress = {},
) {
  const lines: string[] = [];
  let [hasInstallFailed, lacksServices] = [false, false];
  const watched: TrialSandbox = {
    ...sandbox,
    async prepare(...given) {
      const prepared = (await sandbox.prepare?.(...given)) ?? ok({ lines: [], warnings: [] });
      hasInstallFailed = !prepared.ok;
      lacksServices = !prepared.ok && Boolean(prepared.error.unserved && prepared.error.lacksConda);
      if (prepared.ok) lines.push(...prepared.value.lines, ...prepared.value.warnings);
      else lines.push(prepared.error.because, endOf(prepared.error.output ?? "", 3000));
      return prepared;
    },
  };
  const trials: Trial[] = [];
  const result = await inspectBase({ ...project, recipe }, settings, watched, {
    ...progress,
    tried(trial) {
      trials.push(trial);
      progress.tried?.(trial);
    },
  });
  const larger = result.kind === "found" ? largerThan(result.trial, trials) : undefined;
  const shown =
    result.kind === "found" ? [...(larger ? [larger] : []), result.trial] : trials.slice(0, 2);
  const failed = shown.filter(({ problem, counts }) => problem !== null || counts.failed > 0);
  const errors = [...lines, ...failed.map(({ outcome }) => outcome.output)];
  const advice = recipe.install && errors.some(mayShowHiddenCode) ? [hiddenCodeAdvice] : [];
  function withRecipe(found: FoundTests): Inspection {
    const [{ tree }, folder] = [project.base, project.folder ?? ""];
    const unbuilt = supportedLanguages.flatMap(
      ({ tooling }) => tooling?.optionalBuild?.(subtree(tree, folder)) ?? [],
    );
    const forCi = found.trial.test.build ? [] : unbuilt.map((one) => `Left to CI: ${one}.`);
    const otherSuites = findOtherSuites(tree, folder, found.trial);
    const test = { ...found.findings.test, ...(otherSuites.length > 0 && { otherSuites }) };
    const warnings = [...advice, ...found.findings.warnings, ...forCi];
    return { ...found, findings: { ...found.findings, test, recipe, warnings } };
  }
  return {
    result: result.kind === "found" ? withRecipe(result) : advice.reduce(withNoteOnFailure, result),
    /** The toolchains, the install and each command that ran, for the agent. */
    report: [...lines, ...shown.map(trialText), ...advice].filter((one) => one !== "").join("\n"),
    hasInstallFailed,
    /** The recipe asks for a service, and this machine can provide none. */
    lacksServices,
    /** A command that is not usable, but passed more than twice as many tests as the chosen one. */
    larger,
  };
}

/** Adds the checks that work to usable tests, and names the other steps of CI. */
export async function followCi(
  tried: TriedRecipe,
  bench: RecipeBench,
  answer?: CiAnswer,
): Promise<TriedRecipe & { readonly checksReport: string }> {
  const { result } = tried;
  if (result.kind !== "found" || bench.settings.wantsOnlyTests)
    return { ...tried, checksReport: "" };
  const project = result.job.project ?? bench.project;
  const ci = await withCiSteps(result.findings.test, { ...bench, project }, answer);
  const lines = ci.tried.map(
    (one) => checkText(one) + (one.cause === null ? "" : `\n${endOf(one.output, 700)}`),
  );
  const findings = { ...result.findings, test: ci.test };
  return { ...tried, result: { ...result, findings }, checksReport: lines.join("\n") };
}

/** An exit code or a sample gives no count to compare with. */
const largerThan = ({ test, counts }: Trial, trials: readonly Trial[]): Trial | undefined =>
  test.byExitCode || test.part
    ? undefined
    : trials.find((one) => one.problem !== null && 2 * counts.passed < one.counts.passed);

type Failure = Exclude<Inspection, FoundTests>;

function withNoteOnFailure(failure: Failure, note: string): Failure {
  const because = `${failure.because.replace(/\.$/u, "")}. Note: ${note}`;
  if (failure.kind !== "unusable") return { ...failure, because };
  return { ...failure, because, cause: causeWithoutNotes(failure).replace(/\.$/u, "") };
}

export function withNotes(result: Inspection, notes: readonly string[]): Inspection {
  if (result.kind !== "found") return result;
  const warnings = [...notes, ...result.findings.warnings];
  return { ...result, findings: { ...result.findings, warnings } };
}

/** The agent's fields in place of those that the repository states. */
export function recipeWith(fields: RecipeFields, { project, settings }: RecipeBench): Recipe {
  return {
    ...statedRecipe(project.base.tree, { ...settings, recipe: fields }),
    source: setupSource,
  };
}

/** Whether a proposal leaves the environment and the tests to detection. */
export const isDetected = ({ recipe, build, test }: RecipeProposal): boolean =>
  Object.keys(recipe).length === 0 && build === null && test === null;

/** The test command that a person chose; null if it is left to Quorum. */
export function chosenTestOf({ project, settings }: RecipeBench): TestCommand | null {
  const [first] = testCandidates(project.base.tree, settings);
  return first?.command === settings.test ? first : null;
}

/** The bench on which only the proposal's commands are tried, if it has any. */
export function benchFor({ build, test }: RecipeProposal, bench: RecipeBench): RecipeBench {
  const chosen = chosenTestOf(bench);
  const command = chosen ?? (test === null ? null : { command: test, source: setupSource });
  if (command === null || (chosen && build === null)) return bench;
  const inheritedTest = {
    ...command,
    build: build === null ? null : { command: build, source: setupSource },
  };
  return { ...bench, settings: { ...bench.settings, inheritedTest } };
}

/** A suite with no more files than this runs whole. */
const sampleFilesMax = 10;

const spreadOver = (files: readonly Path[], count: number): readonly Path[] =>
  files.length <= count
    ? files
    : Array.from({ length: count }, (_, i) =>
        Math.floor(((i + 0.5) * files.length) / count),
      ).flatMap((place) => files[place] ?? []);

/**
 * The test files on which recipes are tried. Up to half of them failed before, so that the
 * sample shows whether a recipe helps.
 */
export function sampleFor(
  command: string,
  { result: before }: TriedRecipe,
  { base: { tree }, folder }: SandboxProject,
): SuitePart {
  const all = suiteFilesIn(tree, folder);
  const failing =
    before.kind === "found"
      ? filesNamedIn(namesWith(before.trial.report, "failed"), all, tree)
      : [];
  const red = spreadOver(failing, sampleFilesMax / 2);
  const others = all.filter((path) => !red.includes(path));
  return partWith([...red, ...spreadOver(others, sampleFilesMax - red.length)], all, tree, command);
}

/** A few tests may differ between two runs; verification leaves those out. */
const flaky = { countMax: 2, shareMax: 0.02 };

type SuiteRun = Pick<FoundTests, "job" | "trial">;

/**
 * Every run here is of a sample, unless that gives a surprise. Throws OutsideError where the
 * sandbox cannot run a job.
 * @param found the run of the whole suite under the recipe.
 * @param toBeat what there is without it.
 * @param mayEqual the recipe also serves other steps of CI, so its tests need only be no worse.
 * @returns notes for people if the recipe is accepted, or else why it is not.
 */
export async function checkRecipe(
  found: FoundTests,
  toBeat: BaseTestFindings | null,
  bench: RecipeBench,
  mayEqual = false,
): Promise<Result<readonly string[], string>> {
  if (found.findings.counts.passed === 0) return no("no test ran");
  const isEqual = mayEqual && toBeat && worthOf(found.findings) === worthOf(toBeat);
  if (toBeat && !isEqual && !isImprovement(found.findings, toBeat)) {
    return no(`it is no better than what there is without it: ${resultText(toBeat)}`);
  }
  const { job, trial } = found;
  const { folder } = bench.project;
  const files = suiteFilesIn(job.tree, folder);
  const seen = filesSeenIn(trial, files, job.tree);
  const second = await repeatSample(found, seen, bench);
  if (!second.ok) return second;
  const sample = second.value;
  const problem = (await checkBuild(found, bench)) ?? (await checkFaults(sample, bench));
  if (problem !== null) return no(problem);
  const retry = async (tree: Tree) =>
    trialOf(trial.test, await runFreshJob({ ...job, tree }, bench));
  // A variable such as PYTEST_ADDOPTS can narrow a detected command too.
  const names = Object.keys(found.findings.recipe?.env ?? {});
  const mayNarrow =
    trial.test.source === setupSource ||
    (!chosenTestOf(bench) && names.some((name) => /(?:OPTS?|OPTIONS|FLAGS|ARGS)$/u.test(name)));
  const suite = { tree: job.tree, files, seen };
  const leftOut = mayNarrow ? await checkLeftOut(suite, sample, retry) : ok([]);
  if (!leftOut.ok) return leftOut;
  if (toBeat?.test.part && !trial.test.part) {
    // Only the sample's tests were counted without the recipe, so only they can be compared.
    const { deletions } = samplePart(job.tree, { folder, command: toBeat.test.command });
    const { counts } = await retry(withChanges(job.tree, deletions));
    if (leftOut.value.length > 0 || totalOf(counts) < totalOf(toBeat.counts)) {
      return no("it makes a long suite shorter by leaving tests out");
    }
  }
  return ok([...leftOut.value, ...sample.notes]);
}

async function runFreshJob(job: SandboxJob, { sandbox }: RecipeBench) {
  return requireRan(await (sandbox.probe?.(job) ?? sandbox.run(job)));
}

/** Runs a job in a new folder. @returns also the tracked files that it changed, and new tests. */
async function runAndListChanges(job: SandboxJob, bench: RecipeBench) {
  const { tree } = job;
  // A workspace has another shell than a test job.
  const command = `sh -c ${shellWord(job.command)}`;
  const outcome = await runFreshJob({ ...job, command, workspace: { name: null } }, bench);
  const changed = (outcome.files?.changes ?? [])
    .map(({ path }) => path)
    .filter((path) => (tree.has(path) ? !isMarkedGenerated(tree, path) : isTestCode(path, tree)));
  return { outcome, changed };
}

const isTestCode = (path: Path, tree: Tree): boolean =>
  languageOf(path) !== null && isTestPath(path, tree);

/** A detected build is the repository's own, and may refresh what it keeps of its output. */
async function checkBuild({ job, trial }: FoundTests, bench: RecipeBench): Promise<string | null> {
  const { build } = trial.test;
  if (build?.source !== setupSource) return null;
  const alone = { ...job, setup: bench.settings.setup, command: build.command };
  const { changed } = await runAndListChanges(alone, bench);
  return changed.length === 0 ? null : `its build changes the repository: ${shortList(changed)}`;
}

/** The tests must notice broken code. A report that is merely printed survives broken tests. */
async function checkFaults({ job, trial }: SuiteRun, bench: RecipeBench): Promise<string | null> {
  const { test, counts } = trial;
  // A repository without tests claims no more than that its build passes.
  if (test.isBuildOnly) return null;
  // A build that fails would end the job, even before a command that tests nothing.
  const command = test.build ? `(${test.build.command}\n)\n${job.command}` : job.command;
  const isNoticed = async (tree: Tree): Promise<boolean> => {
    const outcome = await runFreshJob(
      { ...job, tree, command, setup: bench.settings.setup },
      bench,
    );
    const after = trialOf(test, outcome).counts;
    const isRed = outcome.kind === "limit" || outcome.code !== 0 || after.failed > 0;
    return isRed && after.passed < counts.passed;
  };
  if (!(await isNoticed(withPlantedFault(job.tree, job.command)))) {
    return "the tests do not fail when every source file in /w is broken";
  }
  const tests = [...job.tree].filter(
    ([path, { mode }]) => mode.startsWith("100") && isTestPath(path, job.tree),
  );
  const mayBeInline = [...job.tree.keys()].some((path) => supportAt(path)?.testing.hasInlineTests);
  // The agent cannot mend a command that a person chose or that was detected.
  const isGiven = test.byExitCode && test.source !== setupSource;
  if (tests.length === 0 || mayBeInline || isGiven) return null;
  const broken = tests.map(([path, one]) => [path, { ...one, content: plantedFault }] as const);
  return (await isNoticed(new Map([...job.tree, ...broken])))
    ? null
    : "the tests do not fail when every test file is broken, so the command does not run them";
}

/**
 * Repeats some of the files that were seen to run. Some commands need all their files, so the whole
 * suite decides where the sample fails.
 */
async function repeatSample(found: FoundTests, seen: readonly Path[], bench: RecipeBench) {
  const { job } = found;
  const { deletions } = partWith(spreadOver(seen, sampleFilesMax), seen, job.tree, job.command);
  if (deletions.length === 0) return checkSecondRun(found, job, bench);
  const sample = { ...job, tree: withChanges(job.tree, deletions) };
  const sampled = await checkSecondRun(found, sample, bench);
  const isTelling = sampled.ok && sampled.value.trial.counts.passed > 0;
  return isTelling ? sampled : checkSecondRun(found, job, bench);
}

/** @param job that of the first run, or the same with fewer test files. */
async function checkSecondRun(
  { job: whole, trial }: SuiteRun,
  job: SandboxJob,
  bench: RecipeBench,
): Promise<Result<SuiteRun & { readonly notes: readonly string[] }, string>> {
  const { outcome, changed } = await runAndListChanges(job, bench);
  // Tests may write to their own data files.
  const rewritten = changed.filter((path) => languageOf(path) !== null || isProtectedPath(path));
  if (rewritten.length > 0 && trial.test.source === setupSource) {
    return no(`its test command changes the repository: ${shortList(rewritten)}`);
  }
  const second = trialOf(trial.test, outcome);
  if (second.problem !== null) return no(`its second run failed:\n${trialText(second)}`);
  const isDue = (name: string): boolean => job === whole || second.report.tests.has(name);
  const differing = steadyBaseline(trial.report, second.report).flaky.filter(isDue);
  if (differing.length > Math.max(flaky.countMax, flaky.shareMax * second.report.tests.size)) {
    return no(`two runs differ in the names or results of these tests: ${shortList(differing)}`);
  }
  const notes = differing.length > 0 ? [`These tests are flaky: ${shortList(differing)}.`] : [];
  return ok({ job, trial: second, notes });
}

/** Tests that often need what no sandbox has, however many they are. */
const specialTests = new RegExp(
  "(?<![a-z])(?:e2e|end.to.end|integration|acceptance|functional|system|network|online|live|" +
    "browser|cypress|playwright|selenium|gpu|bench|example|fixture)",
  "iu",
);

/**
 * Finds the test files that the command does not run, and decides whether it may leave them out.
 * @param sample a run whose tree has every file that was not seen to run.
 * @param retry runs the same command on another tree.
 * @returns a note that names the files which do not run, or why the command is refused.
 */
async function checkLeftOut(
  { tree, files, seen }: { tree: Tree; files: readonly Path[]; seen: readonly Path[] },
  { job, trial }: SuiteRun,
  retry: (tree: Tree) => Promise<Trial>,
): Promise<Result<readonly string[], string>> {
  if (files.length === 0) return ok([]);
  const needed = new Set(withNeeded(seen, files, tree));
  const unseen = seen.length === 0 ? [] : files.filter((path) => !needed.has(path));
  // An exit code does not show that tests are gone, but it shows that they are broken.
  const entry = trial.test.byExitCode ? ({ mode: "100644", content: plantedFault } as const) : null;
  const changes = unseen.map((path) => ({ path, entry }));
  const after = unseen.length === 0 ? null : await retry(withChanges(job.tree, changes));
  const isSame = after?.problem === null && after.report.tests.size >= trial.report.tests.size;
  const [running, leftOut] = isSame ? [seen, unseen] : [files, []];

  if (running.every((path) => trial.test.command.includes(path))) {
    return no("its test command names its test files one by one, so new ones would never run");
  }
  // Another language has a suite of its own, which one command need not run.
  const languages = new Set(running.map(supportAt));
  const due = leftOut.filter((path) => languages.has(supportAt(path)) && !specialTests.test(path));
  if (due.length > running.length) {
    const share = `${due.length} of ${due.length + running.length}`;
    return no(`its test command leaves out ${share} test files that should run: ${shortList(due)}`);
  }
  const note = `${leftOut.length} of ${files.length} test files do not run: ${shortList(leftOut)}.`;
  return ok(leftOut.length > 0 ? [note] : []);
}

/** A guess: by the paths in the tests' names, else by their titles. */
function filesNamedIn(tests: readonly string[], files: readonly Path[], tree: Tree) {
  const names = tests.join("\n");
  const titles = new Set([...names.split(/\n|::| > /u), ...functionsIn(names)]);
  return filesWithFirstSign(files, [
    (path) => names.includes(path),
    (path) => titlesIn(textAt(tree, path) ?? "").some((title) => titles.has(title)),
  ]);
}

/** A guess: by the tests' names, else by the command's paths. */
function filesSeenIn({ report, test }: Trial, files: readonly Path[], tree: Tree): readonly Path[] {
  const named = filesNamedIn([...report.tests.keys()], files, tree);
  if (named.length > 0) return named;
  const words = test.command.split(/[^\w./-]+/u).map((word) => word.replace(/^\.\/|\/$/gu, ""));
  return filesWithFirstSign(files, [
    (path) => words.some((word) => `${path}/`.startsWith(`${word}/`)),
    // Python's modules
    (path) =>
      words.some((word) => word.includes(".") && path.startsWith(`${word.replaceAll(".", "/")}.`)),
  ]);
}

const filesWithFirstSign = (files: readonly Path[], signs: readonly ((path: Path) => boolean)[]) =>
  files.filter(signs.find((sign) => files.some(sign)) ?? (() => false));

const functionsIn = (text: string): readonly string[] =>
  text.match(/\w+/gu)?.filter((word) => /^[Tt]est(?!s?$|ing$|Case$)|.Tests?$/u.test(word)) ?? [];

const titlesIn = (text: string): readonly string[] => [
  ...functionsIn(text),
  ...Array.from(text.matchAll(/\b(?:it|test)[\s(]+(["'`])(.{1,300}?)\1/gu), (one) => one[2] ?? ""),
];
