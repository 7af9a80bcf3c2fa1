// The commands that may run a repository's tests, in the order in which they are tried.
import { hintsIn, inFolder, subtree } from "../../languages/manifests.ts";
import {
  languageOf,
  supportAt,
  supportedLanguages,
  supportOf,
  type Language,
} from "../../languages/table.ts";
import {
  mapScript,
  type FoundCommand,
  type TestCandidate,
  type TestScript,
} from "../../languages/tooling.ts";
import type { ChosenProject } from "../config/monorepo-projects.ts";
import type { Config } from "../config/settings.ts";
import { firstOfEach } from "../kernel.ts";
import type { RecipeSettings } from "../recipe/workflows.ts";
import { isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { OtherSuite } from "./other-suites.ts";
import { workflowCommands, type WorkflowCommands } from "./workflow-test-commands.ts";

export interface TestCommand extends FoundCommand {
  /** Absent unless a language's tooling has found it. */
  readonly kind?: TestCandidate["kind"];
  /** Runs before it, after the settings' `setup`. */
  readonly build: FoundCommand | null;
  readonly script?: TestScript;
  /** It tests a language other than the main one. */
  readonly isSecondary?: true;
  /** Its output names no tests, so its exit code is the evidence. */
  readonly byExitCode?: true;
  /** No tests can verify a change. The command is the build, type check and linter, if any. */
  readonly isBuildOnly?: true;
  /** Beside `isBuildOnly`: there are tests, and this says how their command fails on the base. */
  readonly redBase?: string;
  /** The whole suite exceeds a limit, so each job runs only some of its files. */
  readonly part?: {
    /** The size of the test files that fit into one job. */
    readonly charsMax: number;
    /** A workflow runs the suite on pushes or pull requests. */
    readonly isInWorkflows: boolean;
    /** The limit is that on output, and not that on time. */
    readonly printsTooMuch?: true;
  };
  /** Test files that hang on the base, or end its run early. No job has them. */
  readonly setAside?: readonly Path[];
  /** The suites in other languages, which it does not run. */
  readonly otherSuites?: readonly OtherSuite[];
  /** The type checks and linters that a change must pass too. */
  readonly checks?: readonly RecipeCheck[];
  /** All else that CI does. */
  readonly skippedSteps?: readonly SkippedStep[];
  /** How long it took on the base, and was allowed to. Absent until a trial has timed it. */
  readonly time?: { readonly baseMs: number; readonly limitMs: number };
  /** On the base it needed more than `limits.testSeconds`, and gets more. */
  readonly isSlow?: true;
}

/** A type check or a linter of the whole project, which passes on the base. */
export interface RecipeCheck extends FoundCommand {
  /** How long it took there. */
  readonly ms: number;
}

/** A step of CI that Quorum does not run, or a check that does not work on the base. */
export interface SkippedStep {
  readonly text: string;
  readonly source: string;
  /** Why, if it was tried. */
  readonly cause?: string;
  /** It installs or prepares something, and checks nothing. */
  readonly isSetUp?: true;
  /** A setup agent says that its recipe does the step's work, or that nothing needs it. */
  readonly isSettled?: true;
}

export interface TestSettings
  extends
    RecipeSettings,
    Pick<Config, "test" | "setup" | "format" | "lint" | "limits" | "provers"> {
  /** Where `test` comes from, if not from the settings file. No other command is tried then. */
  readonly testSource?: string | undefined;
  readonly project?: ChosenProject | undefined;
  /** The only candidate of a child run. */
  readonly inheritedTest?: TestCommand | undefined;
  /** It keeps its parent's kind of evidence and time limits. */
  readonly isChildRun?: boolean;
  /** Only tests are wanted, as for `quorum check`, so the other steps of CI do not matter. */
  readonly wantsOnlyTests?: boolean;
  /** Commands are tried on these test files, instead of the whole suite. */
  readonly testFiles?: readonly Path[] | undefined;
}

const kinds: readonly TestCandidate["kind"][] = [
  "script",
  "script part",
  "build file",
  "runner settings",
  "hint",
];
export const makefile = /^(?:GNUm|M|m)akefile$/u;
const candidatesMax = 8;
const foreign =
  /(?:^|\/)(?:vendor|third.party|doc(?:ument)?s?|website|examples?|fixtures|testdata|dist)\//u;

/** The languages of a tree's own source files, the most frequent first. */
export function languagesIn(tree: Tree): readonly { name: Language; files: number }[] {
  const names = [...tree.keys()].flatMap((path) =>
    foreign.test(path) ? [] : (languageOf(path) ?? []),
  );
  return [...Map.groupBy(names, (name) => name)]
    .map(([name, { length }]) => ({ name, files: length }))
    .sort((a, b) => b.files - a.files);
}

/** Whether files of the most frequent language hold tests. */
export function hasMainTests(tree: Tree): boolean {
  const [main] = supportsByUse(tree);
  return [...tree.keys()].some(
    (path) =>
      supportAt(path) === main &&
      !foreign.test(path) &&
      (main?.testing.hasInlineTests === true || isTestPath(path, tree)),
  );
}

/** Quorum wrote this call of a runner itself, with the options that make it name every test. */
export const isRunnerCall = ({ kind }: TestCommand): boolean =>
  kind === "build file" || kind === "runner settings";

/** Whether a report comes from a runner of the most frequent language. */
export const isMainRunner = (tree: Tree, runner: string): boolean =>
  supportsByUse(tree)[0]?.testing.runners.some(({ id }) => runner.split("+").includes(id)) === true;

/** The configured command, alone and after a detected build step; then the detected ones. */
export function testCandidates(tree: Tree, settings: TestSettings): readonly TestCommand[] {
  const { test, setup, testSource, inheritedTest, project } = settings;
  if (inheritedTest) return [inheritedTest];
  const source = testSource ?? "`test:` in the settings";
  const inner = project && detectedIn(tree, project.path, project.test ?? null);
  // A project in whose folder nothing is found is tested like the whole repository.
  const isInner = inner && (inner.detected.length > 0 || project.test !== undefined);
  const isReplaced = isInner && project.test === undefined && !testSource;
  const own = test === null || isReplaced ? [] : [{ command: test, source, build: null }];
  const { main, detected } = isInner ? inner : detectedIn(tree, "", test, source);
  const workflow = workflowCommands(tree, settings);
  // The first may build only what the detected tests need, which the configured ones can exceed.
  const built = setup === null ? main.filter((one) => one.build) : [];
  const [first = { build: null }, ...fuller] = built
    .filter(({ command }) => command === built[0]?.command)
    .map(({ build, script: { builds } = {} }): BuildSteps => ({
      build,
      ...(builds && { script: { whole: null, steps: [], builds } }),
    }));
  const builds = [
    ...[first, ...fuller].map((one) => withPreparation(workflow?.preparation ?? null, one)),
    ...(workflow?.isUsual === false ? [{ build: workflow.build }] : []),
  ];
  const all = [
    ...own,
    ...builds.flatMap((build) => own.map((one) => ({ ...one, ...build }))),
    ...(testSource ? [] : withWorkflow(detected, workflow, tree, project?.path ?? "")),
  ];
  const distinct = firstOfEach(all, (one) => JSON.stringify([one.command, one.build?.command]));
  return distinct.slice(0, candidatesMax);
}

/**
 * The first detected command keeps its place, because Quorum knows how to make it name its tests.
 * A script of the repository's own comes next, and other forms of the same suite come last.
 */
function withWorkflow(
  detected: readonly TestCommand[],
  workflow: WorkflowCommands | null,
  tree: Tree,
  folder: string,
): readonly TestCommand[] {
  if (workflow === null) return detected;
  const { preparation, test, isUsual } = workflow;
  const prepared = (one: TestCommand) => ({ ...one, ...withPreparation(preparation, one) });
  const inner = workflow.folder === folder ? [] : detectedIn(tree, workflow.folder, null).main;
  const all = [...detected, ...inner];
  const others = all.findIndex(({ command }) => command !== all[0]?.command);
  const first = others < 0 ? all : all.slice(0, others);
  const stated = test ? [workflow.build, preparation].map((build) => ({ ...test, build })) : [];
  const isKnown = isUsual && all.length > 0;
  return [
    ...first.map(prepared),
    ...(isKnown ? [] : stated),
    // A step of the workflow may fail here, where the tests do without it.
    ...first,
    ...all.map(prepared),
  ];
}

type BuildSteps = Pick<TestCommand, "build" | "script">;

/** A step of the script that lacked the preparation would fail on the base, and so never count. */
function withPreparation(
  preparation: FoundCommand | null,
  { build, script }: BuildSteps,
): BuildSteps {
  const prepare = (step: FoundCommand): FoundCommand => ({
    ...step,
    command: afterPreparation(preparation, step)?.command ?? step.command,
    shown: step.shown ?? step.command,
  });
  return {
    build: afterPreparation(preparation, build),
    ...(script && { script: preparation ? mapScript(script, prepare) : script }),
  };
}

function afterPreparation(
  preparation: FoundCommand | null,
  build: FoundCommand | null,
): FoundCommand | null {
  if (preparation === null || build === null) return preparation ?? build;
  return {
    command: `${preparation.command} && (${build.command}\n)`,
    shown: `${preparation.command} && ${build.shown ?? build.command}`,
    source: `${preparation.source} and ${build.source}`,
  };
}

function detectedIn(whole: Tree, folder: string, test: string | null, source = "the settings") {
  const tree = subtree(whole, folder);
  const hints = [...(test === null ? [] : [{ command: test, source }]), ...hintsIn(tree)];
  const [main = [], secondary = []] = languageCandidates(tree, hints);
  const made = makeCommands(tree, ["tests?", "check"]).map((one) => ({ ...one, build: null }));
  const all: readonly TestCommand[] = [...main, ...secondary, ...made];
  const detected = folder === "" ? all : all.map((one) => moveIntoFolder(one, folder));
  return { main: detected.slice(0, main.length), detected };
}

function moveIntoFolder(test: TestCommand, folder: string): TestCommand {
  const moved = ({ command, source, shown = command }: FoundCommand): FoundCommand => ({
    command: inFolder(folder, command),
    source,
    shown: `cd ${folder} && ${shown}`,
  });
  const { build, script } = test;
  return {
    ...test,
    ...moved(test),
    build: build && moved(build),
    ...(script && { script: mapScript(script, moved) }),
  };
}

function supportsByUse(tree: Tree) {
  const used = languagesIn(tree);
  const filesOf = (support: (typeof supportedLanguages)[number]): number =>
    used.reduce((sum, { name, files }) => sum + (supportOf(name) === support ? files : 0), 0);
  return supportedLanguages.toSorted((a, b) => filesOf(b) - filesOf(a));
}

/** Those of the most frequent language that has any, and those of the others. */
function languageCandidates(tree: Tree, hints: readonly FoundCommand[]): readonly TestCommand[][] {
  const all = supportsByUse(tree).map(
    ({ tooling }) => tooling?.testCandidates?.(tree, hints) ?? [],
  );
  const [first = [], ...others] = all.filter(({ length }) => length > 0);
  const missesMainTests = first !== all[0] && hasMainTests(tree);
  const ordered = (list: readonly TestCandidate[], isSecondary: boolean) =>
    list
      .toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind))
      .map((one): TestCommand => (isSecondary ? { ...one, isSecondary } : one));
  return [ordered(first, missesMainTests), ordered(others.flat(), true)];
}

/** `make` with the first of these targets that the Makefile has. @param targets patterns. */
export function makeCommands(tree: Tree, targets: readonly string[]): readonly FoundCommand[] {
  const source = [...tree.keys()].find((path) => makefile.test(path));
  if (source === undefined) return [];
  const text = textAt(tree, source) ?? "";
  const [target] = targets.flatMap(
    (one) => text.match(new RegExp(`^(?:${one})(?= *:(?!=))`, "mu")) ?? [],
  );
  return target ? [{ command: `make ${target}`, source }] : [];
}

/** The settings' `setup`, then a detected build step, as one command. */
export function setupWith(setup: string | null, build: FoundCommand | null): string | null {
  if (setup === null || build === null || setup === build.command) {
    return setup ?? build?.command ?? null;
  }
  return `(${setup}\n) && (${build.command}\n)`;
}
