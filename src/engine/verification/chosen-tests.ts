// The tests that run between the whole suite on the base and that on the winner: in tries, for the
// editor's commits, and to repeat new tests. They are those of the command that an agent has named,
// or else the change's own files. Nothing here falls back to a slow suite.
import type { Run } from "../../core/run/state.ts";
import { commandsOf, shownTestCommand } from "../../core/run/test-commands.ts";
import { findPath, withChanges, type Path, type Tree } from "../../core/tree.ts";
import { ownPart } from "../../core/verify/affected-tests.ts";
import { quickMs } from "../../core/verify/time-limits.ts";
import { changesBetween } from "../tree/merge.ts";
import { testsOn, type RunSandbox } from "./sandbox.ts";
import type { RunTests } from "./suite-run.ts";

export interface ChosenTests {
  /**
   * `command`: an agent's, whose report may have other names than the suite's, or none.
   * `files`: the test command without the other test files.
   * `all`: a quick suite from which no file can be left out.
   */
  readonly kind: "command" | "files" | "all";
  readonly run: RunTests;
}

interface TestedChange {
  readonly base: Tree;
  /** With the change's code and tests. */
  readonly tree: Tree;
  /** The test files and fixtures that it edits, and those that its brief names. */
  readonly files: readonly string[];
  readonly command: string | undefined;
}

/** The ways to test a change, an agent's command first. Empty if only a slow suite would do. */
export function chooseTests(
  run: Run,
  sandbox: RunSandbox,
  change: TestedChange,
): readonly ChosenTests[] {
  const test = run.baseTests.findings?.test;
  const all: ChosenTests = { kind: "all", run: testsOn(sandbox, change.base) };
  if (test?.isBuildOnly) return [all];

  const named = namedTests(run, sandbox, change.command);
  // Without names in the report, nothing would show that the command still works in a part.
  const part = test?.byExitCode ? null : partFor(run, change);
  if (part && part.deletions.length > 0) {
    const inPart: RunTests = (tree, time, scope = "part") =>
      sandbox.chosenTests(null, withChanges(tree, part.deletions), time, scope);
    return part.files.length > 0 ? [...named, { kind: "files", run: inPart }] : named;
  }
  const isQuick = !test?.part && (test?.time?.baseMs ?? 0) <= quickMs;
  return named.length === 0 && isQuick ? [all] : named;
}

/** For work that must not depend on what an agent's command selects. */
export const preferFiles = (ways: readonly ChosenTests[]): ChosenTests | undefined => ways.at(-1);

/** The test command itself chooses nothing. */
function namedTests(run: Run, sandbox: RunSandbox, command?: string): readonly ChosenTests[] {
  if (!command || [shownTestCommand(run), commandsOf(run).test].includes(command)) return [];
  const tests: RunTests = (tree, time, scope = "part") =>
    sandbox.chosenTests(command, tree, time, scope);
  return [{ kind: "command", run: tests }];
}

function partFor(run: Run, { base, tree, files }: TestedChange) {
  const changed = changesBetween(base, tree).map(({ path }) => path);
  const wanted = files.flatMap((name): Path[] => {
    const path = findPath(tree, name.replace(/^\.\/|(?:#|::| > ).*$/gu, ""));
    return path === null ? [] : [path];
  });
  const suite = { command: commandsOf(run).test ?? "", folder: run.started.project?.path };
  return ownPart({ base, tree, changed }, wanted, suite);
}
