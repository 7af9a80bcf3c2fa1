// Builds and tests the tree after each commit of a series, and joins those that fail.
import { editsBetween } from "../../../core/patch/between.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Change, type Tree } from "../../../core/tree.ts";
import type { Agents, Workplace } from "../../../engine/agents/agents.ts";
import {
  brokenRunText,
  failuresText,
  leavesIn,
  tryTests,
} from "../../../engine/agents/solving/test-runs-in-tries.ts";
import type { ActionSandbox } from "../../../engine/verification/run-sandbox.ts";
import { allEnded } from "../../../engine/verification/sandbox.ts";
import { findBrokenStep } from "../../../engine/verification/test-script.ts";
import { testsNearIn } from "../../../engine/verification/verify-winner.ts";
import { changesWith, countLines, pathsWith, type NumberedPatch } from "../model/numbered-patch.ts";
import {
  joinCommits,
  linesOfCommit,
  linesUpToCommit,
  type PlannedCommit,
  type TestStep,
} from "../model/series.ts";

/** `tree` is the base of the patch. */
interface StepBench extends Pick<Workplace, "run" | "tree"> {
  readonly sandbox: ActionSandbox;
  readonly affected: Agents["affected"];
  /** Existing tests that the patch may remove. */
  readonly outdated: readonly string[];
}

export async function explainFailedStep(changes: readonly Change[], bench: StepBench) {
  const { run, tree: base, sandbox, outdated } = bench;
  const tree: Tree = withChanges(base, changes);
  // Code and tests are applied apart, so no edit may move a file from one to the other.
  const editsOf = (areTests: boolean) =>
    editsBetween(
      base,
      withChanges(
        base,
        changes.filter(({ path }) => isTestPath(path, base) === areTests),
      ),
    );
  const [code, tests] = [editsOf(false), editsOf(true)];
  const affected = (await bench.affected?.(base, tree)) ?? null;
  const near = run.findings?.test.part
    ? affected
    : await testsNearIn(run, { base, tree }, affected, sandbox);
  const own = tests.map(({ path }) => path).filter((path) => tree.has(path));
  const tried = await tryTests(bench, { outdated }, code, tests, near ? [...near, ...own] : []);
  if (tried.broken !== null) return brokenRunText(tried);
  if (tried.failed[0]) return `these tests fail:\n${failuresText(leavesIn(tried.failed))}`;
  if (tried.objects) return `the test command fails:\n${tried.tail}`;
  const script = run.findings?.test.script;
  // The whole script would run the whole suite, so only its other steps run.
  return script
    ? await findBrokenStep({ ...script, whole: null, run: sandbox.step }, base, tree)
    : null;
}

export const sizesOf = (patch: NumberedPatch, commits: readonly PlannedCommit[]) =>
  commits.map((_, at) => countLines(patch, linesOfCommit(commits, at)));

/** The last tree is the elected one, which is verified already. */
export async function testSeries(
  patch: NumberedPatch,
  planned: readonly PlannedCommit[],
  test: TestStep,
) {
  const commits = planned.filter((_, at) => pathsWith(patch, linesOfCommit(planned, at))[0]);
  const results = await allEnded(
    commits.slice(0, -1).map((_, at) => test(changesWith(patch, linesUpToCommit(commits, at)))),
  );
  return {
    commits: joinCommits(commits, sizesOf(patch, commits), (at) => results[at] === null),
    failures: results.flatMap((failure, at) =>
      failure === null ? [] : { subject: commits[at]?.subject ?? "", failure },
    ),
  };
}
