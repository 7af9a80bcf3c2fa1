// Finds out how a repository is tested: installs its dependencies and tries commands on the base.
import { cautionsOf } from "../../core/checkout/files.ts";
import { ok } from "../../core/kernel.ts";
import { recipeWarnings } from "../../core/recipe/recipe.ts";
import { withJunitFiles } from "../../core/test-output/junit.ts";
import { withChanges, type Path } from "../../core/tree.ts";
import {
  charsIn,
  deletionsToNarrow,
  partWith,
  samplePart,
  suiteFilesIn,
  withoutCases,
  withoutSetAside,
} from "../../core/verify/affected-tests.ts";
import {
  hasTestFiles,
  joinChecks,
  lacksTests,
  standInChecksOf,
} from "../../core/verify/repository-without-tests.ts";
import type {
  PreparedNotes,
  PrepareFailure,
  SandboxJob,
  SandboxProject,
} from "../../core/verify/sandbox-port.ts";
import {
  hasMainTests,
  isMainRunner,
  makefile,
  setupWith,
  testCandidates,
  type TestCommand,
  type TestSettings,
} from "../../core/verify/test-command-order.ts";
import { withPlantedFault } from "../../core/verify/test-report.ts";
import {
  baseLimitMs,
  commandLimitMs,
  partLimitMs,
  testLimitMs,
} from "../../core/verify/time-limits.ts";
import {
  causeIn,
  countsSoFar,
  isAborted,
  isCutShort,
  isRed,
  namesWith,
  noCommand,
  refusalOf,
  shortCommandText,
  showsPassingTests,
  trialOf,
  verboseForms,
  type BaseTestFindings,
  type Trial,
} from "../../core/verify/usable-test-command.ts";
import { workflowsRunSuite } from "../../core/verify/workflow-test-commands.ts";
import { probeStyle, type ExecuteStyleCommand } from "../../features/formatting/model.ts";
import { hasNoCode } from "../../features/new-project/model.ts";
import { setupSource, shortfallIn } from "../../features/setup-agent/model.ts";
import { inFolder, subtree } from "../../languages/manifests.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import { runToEnd } from "./flaky-test-reruns.ts";
import { withoutInstall, type TrialSandbox } from "./sandbox.ts";

type Unserved = Pick<PrepareFailure, "unserved">;

/** A search that ended with a test command which runs, and fails on the base. */
interface RedBase {
  readonly project: SandboxProject;
  readonly trials: readonly Trial[];
  readonly prepared: PreparedStyle;
}

export type Inspection =
  /** In a repository without tests, `findings.test.isBuildOnly` is set. */
  | {
      readonly kind: "found";
      readonly findings: BaseTestFindings;
      readonly trial: Trial;
      /** The job that ran the tests, to run them again. */
      readonly job: SandboxJob;
    }
  /** The install fails, or there are tests that no command runs; says why and what to do. */
  | ({
      readonly kind: "unusable";
      readonly because: string;
      /** `because` without the notes that follow it. Absent where that is all of it. */
      readonly cause?: string;
      /** Tests were still passing at the time limit, so they lack nothing but time. */
      readonly isSlow?: true;
      /** The install works and the tests ran, so weaker evidence may be possible. */
      readonly red?: RedBase;
    } & Unserved)
  /** There is no code yet, and so no command; a starter can provide both. */
  | { readonly kind: "empty"; readonly because: string }
  /** A retry may help. */
  | ({ readonly kind: "unavailable"; readonly because: string } & Unserved);

/** Why no tests were found, for a text that shows the notes elsewhere. */
export const causeWithoutNotes = (failure: FailedInspection): string =>
  ("cause" in failure ? failure.cause : undefined) ?? failure.because;

export interface InspectionProgress {
  prepared?(prepared: PreparedNotes): void;
  trying?(test: TestCommand, project: SandboxProject): void;
  /** The command met this time limit, and is tried again with a longer one. */
  metLimit?(limitMs: number): void;
  tried?(trial: Trial): void;
}

const nothingPrepared: PreparedNotes = { lines: [], warnings: [] };
const limitsMax = 2;
/** A suite that took longer is not run again only to see whether a few red tests turn green. */
const repeatMsMax = 60_000;

/** Runs each candidate once on the base and calls no model. Rejects only if the sandbox does. */
export async function inspectBase(
  project: SandboxProject,
  settings: TestSettings,
  sandbox: TrialSandbox,
  progress: InspectionProgress = {},
): Promise<Inspection> {
  const candidates = testCandidates(project.base.tree, settings);
  const search = { project, settings, sandbox, progress };
  if (candidates.length === 0) {
    const isEmpty = project.install.enabled !== false && hasNoCode(project.base.tree);
    if (isEmpty) return { kind: "empty", because: noCommand };
    if (!isUntested([], search)) return { kind: "unusable", because: noCommand };
  }
  const prepared = (await sandbox.prepare?.(project)) ?? ok(nothingPrepared);
  if (prepared.ok) {
    const given = {
      ...prepared.value,
      warnings: [
        ...prepared.value.warnings,
        ...recipeWarnings(project.recipe),
        ...cautionsOf(project.base.tree),
      ],
    };
    // Formatters and linters are probed while the tests run, unless they are to be shown first.
    const styled = withStyle(given, search);
    if (progress.prepared) progress.prepared(await styled);
    const [result] = await Promise.all([tryAll(candidates, styled, search), styled]);
    return result;
  }
  const { because, lasting, unserved } = prepared.error;
  const failure = { kind: lasting ? "unusable" : "unavailable", because } as const;
  if (unserved) return { ...failure, unserved };
  // An agent's install is written for the tests, whose errors without it would only mislead.
  if (lasting && project.recipe?.install && project.recipe.source === setupSource) return failure;
  // The packages may serve only tools that the tests do not use. After a lasting failure, the
  // sandbox provides the installs that succeeded.
  const rest = { ...search, project: lasting ? project : withoutInstall(project) };
  const styled = await withStyle({ lines: [], warnings: [because] }, rest);
  const result = await tryAll(candidates.slice(0, 2), styled, rest);
  const suffices =
    settings.test !== null ? hasPassingTests : settings.testFiles ? isNearlyGreen : isGreen;
  if (result.kind === "found" && !result.trial.test.isBuildOnly && suffices(result.trial)) {
    return lasting ? result : { ...result, findings: { ...result.findings, withoutInstall: true } };
  }
  return failure;
}

interface Search {
  readonly project: SandboxProject;
  readonly settings: TestSettings;
  readonly sandbox: TrialSandbox;
  readonly progress: InspectionProgress;
}

type PreparedStyle = Pick<BaseTestFindings, "lines" | "warnings" | "style">;

/** Adds the formatters and linters. */
async function withStyle(
  given: PreparedNotes,
  { project, settings, sandbox }: Search,
): Promise<PreparedStyle> {
  const job = { project, setup: settings.setup, limitMs: commandLimitMs(settings.limits) };
  const execute: ExecuteStyleCommand = async (tree, command) => {
    const probe = { ...job, tree, command };
    const outcome = await (sandbox.probe?.(probe) ?? sandbox.run(probe));
    return outcome.kind === "unavailable" ? "" : outcome.output;
  };
  const { tools, lines, warnings } = await probeStyle(
    project.base.tree,
    settings,
    execute,
    causeIn,
  );
  return {
    lines: [...given.lines, ...lines],
    warnings: [...given.warnings, ...warnings],
    ...(tools.length > 0 && { style: tools }),
  };
}

const ownTree = ({ base, folder = "" }: SandboxProject) => subtree(base.tree, folder);

const hasPassingTests = ({ problem, counts }: Trial): boolean =>
  problem === null && counts.passed > 0;
const isGreen = (trial: Trial): boolean => hasPassingTests(trial) && trial.counts.failed === 0;

/** Enough for a check, which compares each test with itself. A few often need the network. */
const isNearlyGreen = (trial: Trial): boolean =>
  hasPassingTests(trial) && 50 * trial.counts.failed <= trial.counts.passed;

const suiteOf = ({ command }: TestCommand, { folder }: SandboxProject) => ({ command, folder });

function jobOf(test: TestCommand, { project, settings }: Search): SandboxJob {
  const { tree } = project.base;
  const all = suiteFilesIn(tree, project.folder);
  const part = test.part
    ? samplePart(tree, suiteOf(test, project))
    : settings.testFiles && partWith(settings.testFiles, all, tree, test.command);
  return {
    tree: withoutSetAside(withChanges(tree, part?.deletions ?? []), test),
    // Later parts of the suite then start from the same build.
    ...(settings.testFiles && { buildsOnDemand: true }),
    project,
    command: withJunitFiles(test.command),
    printsReport: true,
    setup: setupWith(settings.setup, test.build),
    limitMs: settings.isChildRun
      ? (test.time?.limitMs ?? testLimitMs(settings.limits, test))
      : baseLimitMs(settings.limits, all.length > 1, test),
  };
}

type FailedInspection = Exclude<Inspection, { readonly kind: "found" }>;

async function tryCommand(test: TestCommand, search: Search): Promise<Trial | FailedInspection> {
  search.progress.trying?.(test, search.project);
  const job = jobOf(test, search);
  const outcome = await runToEnd(
    (terms) => search.sandbox.run({ ...job, ...terms }),
    test.byExitCode,
  );
  if (outcome.kind !== "unavailable") return trialOf(test, outcome);
  const because = `the sandbox cannot load this repository: ${outcome.because}`;
  return outcome.lasting ? { kind: "unusable", because } : outcome;
}

/** A detected suite that was still passing tests at a written limit is run again with more time. */
async function tryCandidate(test: TestCommand, search: Search): Promise<Trial | FailedInspection> {
  const { settings } = search;
  const trial = await tryCommand(test, search);
  if ("kind" in trial || settings.limits.testSeconds === undefined) return trial;
  const isFinal = test.command === settings.test || settings.isChildRun || test.isSlow || test.part;
  if (isFinal || !isCutShort(trial.outcome)) return trial;
  search.progress.metLimit?.(jobOf(test, search).limitMs);
  return tryCommand({ ...test, isSlow: true }, search);
}

const isTimedOut = ({ outcome }: Trial): boolean =>
  outcome.kind === "limit" && outcome.which === "wall";

/** The names of a hundred thousand tests are more than the sandbox keeps. */
const printsTooMuch = (trial: Trial): boolean =>
  trial.outcome.kind === "limit" && trial.outcome.which === "output" && showsPassingTests(trial);

async function tryAll(
  candidates: readonly TestCommand[],
  styled: PreparedStyle | Promise<PreparedStyle>,
  search: Search,
): Promise<Inspection> {
  const trials = await tryInOrder(candidates, search);
  if ("kind" in trials) return trials;
  const named = chooseTrial(trials, search);
  const hidesTests = named?.counts.passed === 0 && hasTestFiles(ownTree(search.project));
  const weaker = named === undefined || hidesTests ? await tryWeaker(trials, search) : null;
  if (weaker && "kind" in weaker) return weaker;
  const [trial, prepared] = [weaker?.problem === null ? weaker : named, await styled];
  if (trial === undefined)
    return explainUnusable(weaker, { project: search.project, trials, prepared });
  const findings = findingsOf(withTime(trial, search), trials, prepared);
  return { kind: "found", findings, trial, job: jobOf(trial.test, search) };
}

async function tryInOrder(candidates: readonly TestCommand[], search: Search) {
  const trials: Trial[] = [];
  const queue = [...candidates];
  let verbose: readonly TestCommand[] = [];
  for (const [i, test] of queue.entries()) {
    const isVerbose = verbose.includes(test);
    const isSettled = trials.some(
      (one) => hasPassingTests(one) && (isGreen(one) || one === trials.at(-1)),
    );
    if (isVerbose ? isSettled : !isWorthTrying(test, trials, search.settings)) continue;
    if (test.isSecondary && hasMainSuite(trials, search)) continue;
    if (await staysRedWithBuild(trials.at(-1), test, search)) break;
    const trial = await tryCandidate(test, search);
    if ("kind" in trial) return trial;
    trials.push(trial);
    search.progress.tried?.(trial);
    // The other candidates are other spellings of this suite, or small parts of it.
    if (isTimedOut(trial)) break;
    if (isVerbose || test.byExitCode || search.settings.isChildRun) continue;
    verbose = verboseForms(trial);
    queue.splice(i + 1, 0, ...verbose);
  }
  return trials;
}

/** The files of a suite's red tests are enough to show that a build does not cure them. */
async function staysRedWithBuild(last: Trial | undefined, next: TestCommand, search: Search) {
  if (!last || !hasPassingTests(last) || !next.build || next.command !== last.test.command)
    return false;
  const [job, red] = [jobOf(next, search), namesWith(last.report, "failed")];
  const deletions = deletionsToNarrow({ base: job.tree, tree: job.tree }, [], red, job.command);
  if (deletions.length === 0) return false;
  const part = { ...job, tree: withoutCases(job.tree, deletions) };
  const outcome = await (search.sandbox.probe?.(part) ?? search.sandbox.run(part));
  if (outcome.kind !== "finished") return false;
  const { complete, tests } = trialOf(next, outcome).report;
  const isAsBefore = [...tests].every(([name, status]) => last.report.tests.get(name) === status);
  return complete && isAsBefore && red.every((name) => tests.has(name));
}

/** Where no whole suite names its tests: most or a part of one, an exit code, or else the build. */
async function tryWeaker(
  trials: readonly Trial[],
  search: Search,
): Promise<Trial | FailedInspection | null> {
  const blocked = search.settings.isChildRun ? undefined : trials.find(mayBeBlocked);
  const large = trials.find(printsTooMuch);
  // A quiet report of a red suite looks aborted, and the search would run that suite many times.
  const unlikely = large && blocked?.outcome.kind === "finished" ? blocked : null;
  const most = blocked && !unlikely ? await trySettingAside(blocked, search) : null;
  if (most) return most;
  const late = trials.find(isTimedOut);
  const part = late ? await tryPart(late, search) : null;
  if (part && ("kind" in part || hasPassingTests(part))) return part;
  let plain: Trial | FailedInspection | null = null;
  for (const trial of trials.filter((one) => mayCountByExitCode(one, trials, search))) {
    plain = await tryPlantedFault(trial, search);
    if ("kind" in plain || plain.problem === null) return plain;
  }
  if (isUntested(trials, search)) return tryChecks(trials, search);
  return (large && (await tryLoudSuite(large, unlikely, search))) ?? part ?? plain;
}

/** A part of it, or else a quieter command without the files that end it early. */
async function tryLoudSuite(whole: Trial, aborted: Trial | null, search: Search) {
  const part = await tryPart(whole, search);
  if (!aborted || (part && ("kind" in part || hasPassingTests(part)))) return part;
  return (await trySettingAside(aborted, search)) ?? part;
}

/** The suite without the files that hang or end it early; null where that does not help. */
async function trySettingAside(whole: Trial, search: Search): Promise<Trial | null> {
  const { project, sandbox } = search;
  const job = jobOf(whole.test, search);
  const all = suiteFilesIn(job.tree, project.folder);
  const limitMs = Math.min(job.limitMs, searchLimitMs(whole));
  const found = await findBlockingFiles(all, async (files) => {
    const { deletions } = partWith(files, all, job.tree, job.command);
    const half = { ...job, tree: withChanges(job.tree, deletions), limitMs };
    const outcome = await (sandbox.probe?.(half) ?? sandbox.run(half));
    return outcome.kind === "finished" && trialOf(whole.test, outcome).report.complete;
  });
  if (found.length === 0) return null;
  const { script } = whole.test;
  // The whole script would run those files.
  const test = {
    ...whole.test,
    setAside: found,
    ...(script && { script: { ...script, whole: null } }),
  };
  const trial = await tryCommand(test, search);
  if ("kind" in trial || !hasPassingTests(trial)) return null;
  const does = isTimedOut(whole) ? "hang" : "end the test run early";
  return {
    ...trial,
    warnings: [`set aside, because they ${does} on the base: ${found.join(", ")}`],
  };
}

/** A sample of the test files shows whether parts work, and how many files fit into one. */
async function tryPart(whole: Trial, search: Search): Promise<Trial | FailedInspection | null> {
  const { project, settings } = search;
  const { tree } = project.base;
  const { files, deletions } = samplePart(tree, suiteOf(whole.test, project));
  // A complete report means that the tests were over, and something else kept the process alive.
  if (deletions.length === 0 || (isTimedOut(whole) && whole.report.complete)) return null;
  if (whole.test.part || settings.isChildRun) return null;
  const part = {
    charsMax: 0,
    isInWorkflows: workflowsRunSuite(tree, project.folder ?? "", whole.test),
    ...(!isTimedOut(whole) && ({ printsTooMuch: true } as const)),
  };
  const trial = await tryCommand({ ...whole.test, part }, search);
  if ("kind" in trial || trial.problem !== null) return trial;
  if (!hasPassingTests(trial)) return null;
  const partMs = partLimitMs(jobOf(whole.test, search).limitMs);
  const partOutput = part.printsTooMuch ? whole.outcome.output.length / 4 : Infinity;
  const fitting = (chars: number, { outcome: { ms, output } }: Trial): number =>
    chars * Math.min(partMs / Math.max(1, ms), partOutput / Math.max(1, output.length));
  const bySample = fitting(charsIn(tree, files), trial);
  // The sample may be quicker than the rest, which is known to need at least the whole limit.
  const byWhole = fitting(charsIn(tree, suiteFilesIn(tree, project.folder)), whole);
  const { script, ...test } = whole.test;
  return {
    ...trial,
    test: {
      ...test,
      // The whole script would run the whole suite.
      ...(script && { script: { ...script, whole: null } }),
      part: { ...part, charsMax: Math.floor(Math.min(bySample, byWhole)) },
    },
  };
}

/** Beside an inherited command, `test` only repeats it. */
const commandsOfPerson = ({ test, project, inheritedTest }: TestSettings): readonly string[] =>
  [test, project?.test && inFolder(project.path, project.test)].flatMap((one) =>
    one && !inheritedTest ? one : [],
  );

/**
 * A detected command needs test files, or no agent could add a case to it, and must not hide a
 * suite whose tests fail.
 */
function mayCountByExitCode(trial: Trial, all: readonly Trial[], search: Search): boolean {
  const { test, outcome, counts, report } = trial;
  if (outcome.kind !== "finished" || outcome.code !== 0 || counts.failed > 0) return false;
  if (search.settings.isChildRun) return false;
  if (commandsOfPerson(search.settings).includes(test.command)) return true;
  const hidesSuite = makefile.test(test.source) && all.some((one) => one.counts.failed > 0);
  return !report.complete && !hidesSuite && hasTestFiles(ownTree(search.project));
}

/** The command must fail on broken code, or it could never show a new test failing. */
async function tryPlantedFault(trial: Trial, search: Search): Promise<Trial | FailedInspection> {
  const { project, sandbox } = search;
  const tree = withPlantedFault(project.base.tree, trial.test.command);
  const usual = jobOf(trial.test, search);
  // A build that fails would end the job, even before a command that tests nothing.
  const job = { ...usual, tree, setup: usual.setup ? `(${usual.setup}\n) || :` : null };
  const planted = await (sandbox.probe?.(job) ?? sandbox.run(job));
  if (planted.kind === "unavailable") return planted;
  if (planted.kind === "finished" && planted.code === 0) {
    const problem = `${trial.problem ?? "no test ran"}, and it passes even when the code is broken`;
    return { ...trial, problem };
  }
  return trialOf({ ...trial.test, byExitCode: true }, trial.outcome);
}

/** Settings that name a test command or a prover say what verifies changes. */
function isUntested(trials: readonly Trial[], { project, settings }: Search): boolean {
  const stated = [...commandsOfPerson(settings), ...Object.keys(settings.provers ?? {})];
  return stated.length === 0 && !settings.isChildRun && lacksTests(ownTree(project), trials);
}

/** The checks that pass on the base. One that fails there could only refuse every change. */
async function tryChecks(
  trials: readonly Trial[],
  search: Search,
): Promise<Trial | FailedInspection> {
  const checks = standInChecksOf(search.project.base.tree, search.settings, trials);
  const all = await tryCommand(joinChecks(checks), search);
  if ("kind" in all || isGreen(all) || checks.length === 0) return all;
  const passing: FoundCommand[] = [];
  const leftOut: string[] = [];
  for (const check of checks) {
    const one =
      checks.length === 1 ? all : await tryCommand(joinChecks([...passing, check]), search);
    if ("kind" in one) return one;
    if (isGreen(one)) passing.push(check);
    else
      leftOut.push(
        `\`${shortCommandText(check)}\` is not used, because on the base ${one.problem}`,
      );
  }
  const rest = await tryCommand(joinChecks(passing), search);
  return "kind" in rest ? rest : { ...rest, warnings: leftOut };
}

/**
 * The checks in place of tests whose command fails on the base; null where the code does not run.
 * @param because how the command fails.
 */
export async function inspectRedBase(
  { project, trials, prepared }: RedBase,
  because: string,
  settings: TestSettings,
  sandbox: TrialSandbox,
): Promise<Inspection | null> {
  const search = { project, settings, sandbox, progress: {} };
  const checks = await tryChecks(trials, search);
  if ("kind" in checks) return checks.kind === "unavailable" ? checks : null;
  const doAllFail = shortCommandText(checks.test) === "" && (checks.warnings ?? []).length > 0;
  if (!isGreen(checks) || (doAllFail && !trials.some(showsPassingTests))) return null;
  const trial = withTime({ ...checks, test: { ...checks.test, redBase: because } }, search);
  const { recipe } = project;
  const findings = { ...findingsOf(trial, trials, prepared), ...(recipe && { recipe }) };
  return { kind: "found", findings, trial, job: jobOf(trial.test, search) };
}

function explainUnusable(weaker: Trial | null, searched: RedBase): Inspection {
  const { trials, prepared } = searched;
  const failed = trials.filter(({ problem }) => problem !== null);
  const late = failed.find(isTimedOut);
  const telling = late ?? weaker ?? failed.find(({ report }) => report.tests.size > 0) ?? failed[0];
  const given = prepared.lines.length > 0 ? [`it ran with ${prepared.lines.join("; ")}`] : [];
  const sampleProblem = weaker?.test.part ? weaker.problem : null;
  const cause = (telling ? refusalOf(telling, trials) : noCommand).replace(/\.$/u, "");
  const notes = [
    ...(sampleProblem ? [`a sample of the test files does not work either: ${sampleProblem}`] : []),
    ...prepared.warnings,
    ...given,
  ];
  const because = [cause, ...notes.map((one) => one.replace(/\.$/u, ""))].join(". Note: ");
  // Where even a sample fails or hangs, the tests lack more than time.
  const isSlow =
    late &&
    !sampleProblem &&
    isCutShort(late.outcome) &&
    !shortfallIn(countsSoFar(late.outcome.output));
  const red = telling && isRed(telling) && searched;
  return { kind: "unusable", because, cause, ...(isSlow && { isSlow }), ...(red && { red }) };
}

function withTime(trial: Trial, search: Search): Trial {
  const inherited = search.settings.isChildRun ? trial.test.time?.baseMs : 0;
  if (inherited === undefined) return trial;
  // Each issue of a backlog adds tests, so the time that its parent measured may be too short.
  const baseMs = Math.max(inherited, Math.ceil(trial.outcome.ms));
  const time = { baseMs, limitMs: jobOf(trial.test, search).limitMs };
  return { ...trial, test: { ...trial.test, time } };
}

/** Another language's tests say nothing about the main one, so they never replace its suite. */
function hasMainSuite(trials: readonly Trial[], { project, settings }: Search): boolean {
  return trials
    .filter(({ test }) => !test.isSecondary && test.command !== settings.test)
    .some(
      ({ report, problem }) =>
        report.tests.size > 0 || (problem !== null && hasMainTests(ownTree(project))),
    );
}

/** @param isPart only some test files ran, so that a few red tests are already a large share. */
export function isWorthRepeating(trial: Trial, isPart: boolean): boolean {
  const { passed, failed } = trial.counts;
  if (!hasPassingTests(trial) || trial.outcome.ms <= repeatMsMax) return true;
  return !isPart && 10 * failed >= passed;
}

function isWorthTrying(
  next: TestCommand,
  trials: readonly Trial[],
  settings: TestSettings,
): boolean {
  const last = trials.at(-1);
  if (last === undefined) return true;
  // A red test may have ended the command early, or lack a build step: one more is tried.
  if (isGreen(last) || trials.slice(0, -1).some(hasPassingTests)) return false;
  if (!isWorthRepeating(last, !!settings.testFiles && !next.build)) return false;
  if (trials.filter(({ outcome }) => outcome.kind === "limit").length >= limitsMax) return false;
  // The command works, and probably misses a file that was left out. So would the next one.
  const lacksFile = last.problem !== null && last.counts.passed > 0 && last.counts.failed > 0;
  if (settings.testFiles && lacksFile && !next.build) return false;
  // The same command is repeated only with a build step, which may fix an error or produce tests.
  const same = trials.find(({ test }) => test.command === next.command);
  if (same && next.build === null && hasPassingTests(same)) return false;
  if (same)
    return same.outcome.kind === "finished" && (same.outcome.code !== 0 || same.report.complete);
  if (last.test.command !== settings.test) return true;
  // A configured command is replaced only if it runs and its output cannot be read.
  return trials.some(
    ({ outcome, report }) =>
      outcome.kind === "finished" &&
      !report.complete &&
      (outcome.code === 0 || report.runner !== "unknown"),
  );
}

/** A Makefile's language shows only in its report. */
function replacesMainSuite(trial: Trial, trials: readonly Trial[], search: Search): boolean {
  const { source } = trial.test;
  const { runner } = trial.report;
  const before = trials.slice(0, trials.indexOf(trial));
  return (
    makefile.test(source) &&
    hasMainSuite(before, search) &&
    !before.some(({ report }) => report.runner === runner) &&
    !isMainRunner(ownTree(search.project), runner)
  );
}

function chooseTrial(trials: readonly Trial[], search: Search): Trial | undefined {
  const [first, second] = trials.filter(
    (one) => hasPassingTests(one) && !replacesMainSuite(one, trials, search),
  );
  if (first) {
    const isSameSuite = second?.report.runner === first.report.runner;
    return isSameSuite && second.counts.passed > first.counts.passed ? second : first;
  }
  // An empty suite is accepted, unless it hides tests that another command could not run.
  if (trials.some(({ report }) => report.tests.size > 0)) return undefined;
  return trials
    .slice(0, hasTestFiles(ownTree(search.project)) ? 1 : undefined)
    .find(({ problem }) => problem === null);
}

function findingsOf(
  trial: Trial,
  [first = trial]: readonly Trial[],
  prepared: PreparedStyle,
): BaseTestFindings {
  const { test, counts, report, outcome } = trial;
  const isReplaced =
    first.problem !== null &&
    (first.test.command !== test.command || !test.build) &&
    !test.isBuildOnly;
  const unused = first.test.command === test.command ? first.test.build : first.test;
  const replaced =
    unused && `\`${shortCommandText(unused)}\` (${unused.source}) is not used: ${first.problem}`;
  return {
    test,
    counts,
    red: namesWith(report, "failed")
      .slice(0, 5)
      .map((name) => name.slice(0, 200)),
    ...prepared,
    warnings: [
      ...prepared.warnings,
      ...(trial.warnings ?? []),
      ...(isReplaced && replaced ? [replaced] : []),
    ],
    ...(test.build && { buildMs: Math.ceil(outcome.ms) }),
  };
}

// The test files that keep a suite from ending on the base: they hang, or crash the runner.

const blockingMax = 3;
const searchMsMin = 20_000;

/** Whether single tests may be why a command is unusable. A slow suite prints until its limit. */
function mayBeBlocked({ outcome, problem, test }: Trial): boolean {
  if (problem === null || test.part || test.setAside || test.byExitCode) return false;
  if (outcome.kind === "limit")
    return outcome.which === "wall" && 2 * (outcome.silentMs ?? 0) > outcome.ms;
  return isAborted(outcome);
}

/** The time for half of the suite: twice as long as the whole of it made progress. */
function searchLimitMs({ outcome }: Trial): number {
  const silentMs = outcome.kind === "limit" ? (outcome.silentMs ?? 0) : 0;
  return Math.max(searchMsMin, 2 * (outcome.ms - silentMs));
}

/**
 * Halves the files until those that block stand alone.
 * @param ends whether a run of only these files comes to its end.
 * @returns none where no file blocks by itself, or where so many do that the cause is elsewhere.
 */
async function findBlockingFiles(
  files: readonly Path[],
  ends: (files: readonly Path[]) => Promise<boolean>,
): Promise<readonly Path[]> {
  let groups = [files];
  while (groups.some(({ length }) => length > 1)) {
    const blocking: (readonly Path[])[] = [];
    for (const group of groups) {
      const middle = Math.ceil(group.length / 2);
      if (group.length === 1) blocking.push(group);
      else {
        for (const half of [group.slice(0, middle), group.slice(middle)])
          if (!(await ends(half))) blocking.push(half);
      }
      if (blocking.length > blockingMax) return [];
    }
    groups = blocking;
  }
  return groups.length < files.length ? groups.flat() : [];
}
