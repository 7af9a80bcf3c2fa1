// Finds out how a repository is tested: installs its dependencies and tries commands on the base.
import { cautionsOf } from "../../core/checkout/cautions.ts";
import { ok } from "../../core/kernel.ts";
import { inFolder, subtree } from "../../core/project/folder.ts";
import { isTestPath } from "../../core/redflag/paths.ts";
import {
  hasMainTests,
  isMainRunner,
  makefile,
  setupWith,
  testCandidates,
  type TestCommand,
  type TestSettings,
} from "../../core/verify/candidates.ts";
import { withPlantedFault } from "../../core/verify/exit-code.ts";
import { hasNoCode } from "../../core/verify/no-code.ts";
import type { Prepared, Project, SandboxJob } from "../../core/verify/sandboxing.ts";
import {
  isCutShort,
  namesWith,
  noCommand,
  refusalOf,
  shown,
  trialOf,
  verboseForms,
  type Findings,
  type Trial,
} from "../../core/verify/trial.ts";
import { causeIn } from "../../core/verify/cause.ts";
import { probeStyle, type Execute } from "../../core/style/tools.ts";
import { testLimitMs } from "./machine.ts";
import { withoutInstall } from "./project.ts";
import type { TrialSandbox } from "./sandbox.ts";

export type Inspection =
  | {
      readonly kind: "found";
      readonly findings: Findings;
      readonly trial: Trial;
      /** The job that ran the tests, to run them again. */
      readonly job: SandboxJob;
    }
  /** No command can verify a change; says why and what to do. */
  | { readonly kind: "unusable"; readonly because: string }
  /** There is no code yet, and so no command; a starter can provide both. */
  | { readonly kind: "empty"; readonly because: string }
  /** A retry may help. */
  | { readonly kind: "unavailable"; readonly because: string };

export interface Progress {
  prepared?(prepared: Prepared): void;
  trying?(test: TestCommand): void;
  tried?(trial: Trial): void;
}

const nothing: Prepared = { lines: [], warnings: [] };
const limitsMax = 2;

/** Runs each candidate once on the base and calls no model. Rejects only if the sandbox does. */
export async function inspect(
  project: Project,
  settings: TestSettings,
  sandbox: TrialSandbox,
  progress: Progress = {},
): Promise<Inspection> {
  const candidates = testCandidates(project.base.tree, settings);
  if (candidates.length === 0) {
    const isEmpty = project.install.enabled !== false && hasNoCode(project.base.tree);
    return { kind: isEmpty ? "empty" : "unusable", because: noCommand };
  }
  const search = { project, settings, sandbox, progress };
  const prepared = (await sandbox.prepare?.(project)) ?? ok(nothing);
  if (prepared.ok) {
    const given = {
      ...prepared.value,
      warnings: [...prepared.value.warnings, ...cautionsOf(project.base.tree)],
    };
    // Formatters and linters are probed while the tests run, unless they are to be shown first.
    const styled = withStyle(given, search);
    if (progress.prepared) progress.prepared(await styled);
    const [result] = await Promise.all([tryAll(candidates, styled, search), styled]);
    return result;
  }
  // The packages may serve only tools that the tests do not use. After a lasting failure, the
  // sandbox provides the installs that succeeded.
  const { because, lasting } = prepared.error;
  const rest = { ...search, project: lasting ? project : withoutInstall(project) };
  const styled = await withStyle({ lines: [], warnings: [because] }, rest);
  const result = await tryAll(candidates.slice(0, 2), styled, rest);
  const suffices = settings.test === null ? isGreen : works;
  if (result.kind === "found" && suffices(result.trial)) {
    return lasting ? result : { ...result, findings: { ...result.findings, withoutInstall: true } };
  }
  return { kind: lasting ? "unusable" : "unavailable", because };
}

interface Search {
  readonly project: Project;
  readonly settings: TestSettings;
  readonly sandbox: TrialSandbox;
  readonly progress: Progress;
}

type Styled = Pick<Findings, "lines" | "warnings" | "style">;

/** Adds the formatters and linters. */
async function withStyle(given: Prepared, { project, settings, sandbox }: Search): Promise<Styled> {
  const job = { project, setup: settings.setup, limitMs: settings.limits.testSeconds * 1000 };
  const execute: Execute = async (tree, command) => {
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

const ownTree = ({ base, folder = "" }: Project) => subtree(base.tree, folder);

const works = ({ problem, counts }: Trial): boolean => problem === null && counts.passed > 0;
const isGreen = (trial: Trial): boolean => works(trial) && trial.counts.failed === 0;

const jobOf = (test: TestCommand, { project, settings }: Search): SandboxJob => ({
  tree: project.base.tree,
  project,
  command: test.command,
  setup: setupWith(settings.setup, test.build),
  limitMs: testLimitMs(settings.limits, test),
});

/**
 * A detected suite that was still passing tests at its limit is run again with more time, because
 * the next candidate may be a small part of it.
 */
async function runCandidate(test: TestCommand, search: Search) {
  const outcome = await search.sandbox.run(jobOf(test, search));
  if (test.command === search.settings.test || !isCutShort(outcome)) return { outcome, test };
  const slow = { ...test, isSlow: true } as const;
  return { outcome: await search.sandbox.run(jobOf(slow, search)), test: slow };
}

async function tryAll(
  candidates: readonly TestCommand[],
  styled: Styled | Promise<Styled>,
  search: Search,
): Promise<Inspection> {
  const trials: Trial[] = [];
  const queue = [...candidates];
  let verbose: readonly TestCommand[] = [];
  for (const test of queue) {
    const isVerbose = verbose.includes(test);
    if (isVerbose ? trials.some(works) : !isWorthTrying(test, trials, search.settings)) continue;
    if (test.isSecondary && hasMainSuite(trials, search)) continue;
    search.progress.trying?.(test);
    const { outcome, test: tried } = await runCandidate(test, search);
    if (outcome.kind === "unavailable") {
      const because = `the sandbox cannot load this repository: ${outcome.because}`;
      return outcome.lasting ? { kind: "unusable", because } : outcome;
    }
    const trial = trialOf(tried, outcome);
    trials.push(trial);
    search.progress.tried?.(trial);
    if (trials.length > 1 || test.byExitCode || test.command !== search.settings.test) continue;
    verbose = verboseForms(trial);
    queue.splice(1, 0, ...verbose);
  }
  const named = chosen(trials, search);
  const hidesTests = named?.counts.passed === 0 && hasTestFiles(search.project);
  const plain = named === undefined || hidesTests ? await tryExitCode(trials, search) : null;
  if (plain && "kind" in plain) return plain;
  const [trial, prepared] = [plain?.problem === null ? plain : named, await styled];
  if (trial === undefined) {
    const failed = trials.filter(({ problem }) => problem !== null);
    const telling = plain ?? failed.find(({ report }) => report.tests.size > 0) ?? failed[0];
    const given = prepared.lines.length > 0 ? [`it ran with ${prepared.lines.join("; ")}`] : [];
    const reasons = [
      telling ? refusalOf(telling, trials) : noCommand,
      ...prepared.warnings,
      ...given,
    ];
    return {
      kind: "unusable",
      because: reasons.map((one) => one.replace(/\.$/u, "")).join(". Note: "),
    };
  }
  const findings = findingsOf(trial, trials, prepared);
  return { kind: "found", findings, trial, job: jobOf(trial.test, search) };
}

/**
 * A command that a person named, and that passes without naming tests, is judged by its exit code.
 * It must fail on broken code, or it could never show a new test failing.
 */
async function tryExitCode(trials: readonly Trial[], search: Search) {
  const { settings, project, sandbox } = search;
  const trial = trials.find(
    ({ test, outcome, counts }) =>
      [
        settings.test,
        settings.project?.test && inFolder(settings.project.path, settings.project.test),
      ].includes(test.command) &&
      outcome.kind === "finished" &&
      outcome.code === 0 &&
      counts.failed === 0,
  );
  if (trial === undefined) return null;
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

function hasTestFiles(project: Project): boolean {
  const tree = ownTree(project);
  return [...tree.keys()].some((path) => isTestPath(path, tree));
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

function isWorthTrying(
  next: TestCommand,
  trials: readonly Trial[],
  settings: TestSettings,
): boolean {
  const last = trials.at(-1);
  if (last === undefined) return true;
  // A red test may have ended the command early, or lack a build step: one more is tried.
  if (isGreen(last) || trials.slice(0, -1).some(works)) return false;
  if (trials.filter(({ outcome }) => outcome.kind === "limit").length >= limitsMax) return false;
  // The same command is repeated only with a build step, which may fix an error or produce tests.
  const same = trials.find(({ test }) => test.command === next.command);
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

function chosen(trials: readonly Trial[], search: Search): Trial | undefined {
  const [first, second] = trials.filter(
    (one) => works(one) && !replacesMainSuite(one, trials, search),
  );
  if (first) {
    const isSameSuite = second?.report.runner === first.report.runner;
    return isSameSuite && second.counts.passed > first.counts.passed ? second : first;
  }
  // An empty suite is accepted, unless it hides tests that another command could not run.
  if (trials.some(({ report }) => report.tests.size > 0)) return undefined;
  return trials
    .slice(0, hasTestFiles(search.project) ? 1 : undefined)
    .find(({ problem }) => problem === null);
}

function findingsOf(trial: Trial, [first = trial]: readonly Trial[], prepared: Styled): Findings {
  const { test, counts, report, outcome } = trial;
  const isReplaced = first.problem !== null && first.test.command !== test.command;
  const replaced = `\`${shown(first.test)}\` (${first.test.source}) is not used: ${first.problem}`;
  return {
    test,
    counts,
    red: namesWith(report, "failed")
      .slice(0, 5)
      .map((name) => name.slice(0, 200)),
    ...prepared,
    warnings: [...prepared.warnings, ...(isReplaced ? [replaced] : [])],
    ...(test.build && { buildMs: Math.ceil(outcome.ms) }),
  };
}
