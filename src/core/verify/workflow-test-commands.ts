// What the test workflow runs: as commands for the sandbox, and as the tests that CI covers.
import { hasFile, isInFolder, pathFrom, shellWord } from "../../languages/manifests.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import { callsRunner, testedBy, type WorkflowStep } from "../recipe/job.ts";
import {
  mainTestJob,
  statedRecipe,
  testJobsIn,
  testsOf,
  variablesOf,
  type RecipeSettings,
} from "../recipe/workflows.ts";
import type { Path, Tree } from "../tree.ts";
import { suiteFilesIn } from "./affected-tests.ts";

interface Settings extends RecipeSettings {
  readonly setup: string | null;
}

export interface WorkflowCommands {
  /** What any test command needs before it, such as a folder or a migration. */
  readonly preparation: FoundCommand | null;
  /** The same with the workflow's builds, for its own test command. */
  readonly build: FoundCommand | null;
  readonly test: FoundCommand | null;
  /** The test command calls a runner or `make`, and so is what detection finds in another form. */
  readonly isUsual: boolean;
  /** Where the tests run. */
  readonly folder: string;
}

const databaseClient = /^(?:createdb|createuser|psql|mysql|mysqladmin) /u;
const outsideTree = /(?:^| )["']?(?:~|\/(?!tmp\b|dev\/null))/u;

export function workflowCommands(tree: Tree, settings: Settings): WorkflowCommands | null {
  const folder = settings.project?.path ?? "";
  const job = mainTestJob(tree, folder);
  const first = job && testsOf(job, folder)[0];
  if (!first) return null;
  const { services = [], env = {} } = statedRecipe(tree, settings);
  const before = job.steps
    .slice(0, job.steps.indexOf(first))
    .filter(({ purpose, isPlain }) => isPlain && (purpose === "preparation" || purpose === "build"))
    .filter((step) => !outsideTree.test(step.program) && !mayOverwrite(step, tree))
    .filter(({ program }) => services.length > 0 || !databaseClient.test(program));
  // A migration or a copy may need what was built before it.
  const needed = before.slice(0, before.findLastIndex(({ purpose }) => purpose !== "build") + 1);
  const found = (steps: readonly WorkflowStep[]) => commandOf(steps, job.source, env);
  const hasSetup = settings.setup !== null;
  return {
    preparation: hasSetup ? null : found(needed),
    build: hasSetup ? null : found(before),
    test: first.isPlain ? found([first]) : null,
    isUsual: callsRunner(first.program) || first.program.startsWith("make "),
    folder: first.folder,
  };
}

/** Whether a step may replace a tracked file, whose changes would then never be tested. */
function mayOverwrite({ program, folder }: WorkflowStep, tree: Tree): boolean {
  const words = (program.match(/(?:"[^"]*"|'[^']*'|[^\s>|])+|>+|\|/gu) ?? []).map((word) =>
    word.replace(/["']/gu, "").replace(/^\$\{?PWD\}?/u, "."),
  );
  const pathOf = (word: string) =>
    word.startsWith("/") ? word : pathFrom(folder && `${folder}/`, word);
  const isFile = (word: string) => word.includes("$") || hasFile(tree, pathOf(word));
  const isFolder = (word: string) => [...tree.keys()].some((one) => isInFolder(pathOf(word), one));
  if (words.some((word, i) => words[i - 1]?.startsWith(">") && isFile(word))) return true;
  if (!/^(?:cp|ln) /u.test(program)) return false;
  if (words.some((word) => /^-[a-z]*t|^--(?:no-)?target|^--parents/iu.test(word))) return true;
  const end = words.findIndex((word, i) =>
    /^[>|]/u.test(word === "2" ? (words[i + 1] ?? "") : word),
  );
  const sources = words.slice(1, end < 0 ? undefined : end).filter((one) => !one.startsWith("-"));
  const target = sources.pop() ?? "";
  const copies = sources.map((source) => `${target}/${source.replace(/^.*\/(?=.)/u, "")}`);
  const isTaken = (copy: string) => /[*?[{]/u.test(copy) || isFile(copy) || isFolder(copy);
  return isFile(target) || (isFolder(target) && copies.some(isTaken));
}

/** @param given the variables that every job has. */
export function commandOf(
  steps: readonly WorkflowStep[],
  source: string,
  given: Readonly<Record<string, string>>,
): FoundCommand | null {
  const commands = steps.map((step) => {
    const taken = variablesOf(step);
    const variables = Object.entries(step.env)
      .filter(([name]) => !Object.hasOwn(given, name) && /^\w+$/u.test(name))
      .filter(([name]) => Object.hasOwn(taken, name) || step.program.includes(name))
      .map(([name, value]) => `export ${name}=${shellWord(value)}`);
    const enter = step.folder === "" ? [] : [`cd ${shellWord(`./${step.folder}`)}`];
    const program = inSandbox(step.program);
    const parts = [...enter, ...variables, program];
    return parts.length > 1 || /\|/u.test(program) ? `(${parts.join(" && ")})` : program;
  });
  return commands.length > 0 ? { command: commands.join(" && "), source } : null;
}

/** A job may start from a tree in which an earlier one made the folder. */
export const inSandbox = (program: string): string =>
  program.replace(/^mkdir (?!-p)/u, "mkdir -p ");

export function testsOtherLanguage(step: WorkflowStep, test: FoundCommand, tree: Tree): boolean {
  const covered = [test.command, test.shown ?? ""].flatMap((one) => testedBy(one, "", tree));
  const tested = testedBy(step.program, step.folder, tree);
  return covered.length > 0 && tested.length > 0 && !tested.some((one) => covered.includes(one));
}

const selectingOption = new RegExp(
  "^(?:-(?:k|m|t|run|skip|short|Dtest|Dgroups|DexcludedGroups)|--(?:grep|filter|tests|tag|co|" +
    "collect-only|deselect|ignore|ignore-glob|exclude|exclude-tag|testNamePattern|" +
    "testPathIgnorePatterns|list[a-zA-Z-]*))(?:=|$)",
  "u",
);

/** Whether a step selects or excludes tests in a way that the sandbox's command does not. */
function selectsTests({ program }: WorkflowStep, { command }: FoundCommand): boolean {
  // Here `-m` names the runner, and not a marker.
  const options = program.replace(/ -m (?:pytest|unittest|coverage|django|tox|nox)\b/gu, "");
  return options
    .split(/ (?=-)/u)
    .some(
      (option) =>
        selectingOption.test(option.split(" ", 1)[0] ?? "") &&
        !`${command} `.includes(` ${option} `),
    );
}

const nearlyAll = 0.9;

/** Whether usual jobs run nearly all of the folder's test files before a change is merged. */
export function workflowsRunSuite(tree: Tree, folder: string, test: FoundCommand): boolean {
  const steps = testJobsIn(tree)
    .flatMap((job) => (job.guardsChanges && !job.isSpecial ? testsOf(job, folder) : []))
    .filter((step) => !testsOtherLanguage(step, test, tree) && !selectsTests(step, test));
  const files = suiteFilesIn(tree, folder);
  const reached = new Set(steps.flatMap((step) => filesOf(step, files)));
  return steps.length > 0 && reached.size >= nearlyAll * files.length;
}

/** The test files under the paths that a step names, or else under its folder. */
function filesOf({ program, folder }: WorkflowStep, files: readonly Path[]): readonly Path[] {
  const under = (place: string) => files.filter((path) => isInFolder(place, `${path}/`));
  const named = program
    .split(" ")
    .filter(
      (_, i, words) =>
        i > 0 && !/^(?:npm|pnpm|yarn|bun|deno|go|make|run)$/u.test(words[i - 1] ?? ""),
    )
    .flatMap((word) => {
      const names = word.replace(/["']/gu, "").replace(/\/$/u, "").split("/");
      const wildcard = names.findIndex((name) => name === "..." || name.includes("*"));
      const place = names.slice(0, wildcard < 0 ? undefined : wildcard).join("/");
      return place === "" ? [] : under(pathFrom(folder && `${folder}/`, place));
    });
  return named.length > 0 ? named : under(folder);
}
