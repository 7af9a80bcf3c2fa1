// Whether a repository has no tests, and the build, type check and linter that then stand in for
// them.
import { inFolder, subtree } from "../../languages/manifests.ts";
import { supportedLanguages } from "../../languages/table.ts";
import type { FoundCommand } from "../../languages/tooling.ts";
import { testJobsIn } from "../recipe/workflows.ts";
import { isTestPath } from "../red-flags/test-and-protected-paths.ts";
import type { Tree } from "../tree.ts";
import {
  hasMainTests,
  makeCommands,
  type TestCommand,
  type TestSettings,
} from "./test-command-order.ts";
import type { Trial } from "./usable-test-command.ts";

export const hasTestFiles = (tree: Tree): boolean =>
  [...tree.keys()].some((path) => isTestPath(path, tree));

const saysNoTests = /\bno tests? (?:specified|(?:files? |were )?found|ran)\b|\bRan 0 tests\b/iu;

/**
 * True only where nothing points to tests. A test that cannot run is a fault to fix, and no
 * reason to go on without tests.
 * @param trials of all candidates.
 */
export function lacksTests(tree: Tree, trials: readonly Trial[]): boolean {
  const mayHideTests = ({ outcome, report }: Trial): boolean =>
    report.tests.size > 0 ||
    outcome.kind === "limit" ||
    (outcome.code !== 0 && !saysNoTests.test(outcome.output));
  if (hasTestFiles(tree) || hasMainTests(tree) || trials.some(mayHideTests)) return false;
  return trials.length > 0 || testJobsIn(tree).length === 0;
}

/** The build, type check and linter, and candidates that passed without testing anything named. */
export function standInChecksOf(
  whole: Tree,
  { project, lint }: TestSettings,
  trials: readonly Trial[],
): readonly FoundCommand[] {
  const folder = project?.path ?? "";
  const tree = subtree(whole, folder);
  const stated = supportedLanguages
    .flatMap(({ tooling }) => tooling?.checks?.(tree) ?? [])
    .filter(({ isLinter }) => !isLinter || lint !== false);
  // Only a target whose name says that it builds: the first one may as well deploy.
  const own = (stated.length > 0 ? stated : makeCommands(tree, ["build|all"])).map(
    ({ command, source }): FoundCommand => ({
      command: folder === "" ? command : inFolder(folder, command),
      source,
      shown: command,
    }),
  );
  const builds = own.length > 0 ? [] : trials.flatMap(({ test }) => test.build ?? []).slice(0, 1);
  const scripts = trials
    .filter(
      ({ outcome, report }) => outcome.kind === "finished" && !outcome.code && !report.complete,
    )
    .map(({ test }) => test);
  return [...own, ...builds, ...scripts.slice(0, 1)];
}

/** The checks as one command, whose exit code stands in for tests. */
export const joinChecks = (checks: readonly FoundCommand[]): TestCommand => ({
  command: checks.map(({ command }) => `(${command}\n)`).join(" && ") || "true",
  shown: checks.map(({ command, shown }) => shown ?? command).join(" && "),
  source: [...new Set(checks.map(({ source }) => source))].join(", "),
  build: null,
  byExitCode: true,
  isBuildOnly: true,
});
