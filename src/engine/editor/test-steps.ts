// Tests each commit of a series for what it adds, and joins those that fail with the next.
import { isOnlyForPeople } from "../../core/context/documents.ts";
import { editsBetween } from "../../core/patch/between.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import type { Agents, Workplace } from "../agents/agents.ts";
import {
  brokenRunText,
  failuresText,
  leavesIn,
  tryTests,
} from "../agents/solving/test-runs-in-tries.ts";
import type { ActionSandbox } from "../verification/run-sandbox.ts";
import { buildsFor, findBrokenStep } from "../verification/test-script.ts";
import { testsNearIn } from "../verification/verify-winner.ts";
import {
  changesWith,
  countLines,
  pathsWith,
  type NumberedPatch,
} from "../../core/editor/model/numbered-patch.ts";
import {
  commitLinesMax,
  joinCommits,
  linesOfCommit,
  linesUpToCommit,
  type PlannedCommit,
  type Step,
  type TestStep,
} from "../../core/editor/model/series.ts";

/** `tree` is the base of the patch. */
interface StepBench extends Pick<Workplace, "run" | "tree"> {
  readonly sandbox: ActionSandbox;
  readonly affected: Agents["affected"];
  /** Existing tests that the patch may remove. */
  readonly outdated: readonly string[];
}

export async function explainFailedStep({ changes, added, of }: Step, bench: StepBench) {
  const { run, tree: base, sandbox, outdated } = bench;
  const news = changes.filter(({ path }) => added.includes(path));
  if (news.every(({ path }) => isOnlyForPeople(path, base) && !isTestPath(path, base))) return null;
  const tree: Tree = withChanges(base, changes);
  // Code and tests are applied apart, so no edit may move a file from one to the other.
  function editsOf(areTests: boolean) {
    const own = changes.filter(({ path }) => isTestPath(path, base) === areTests);
    return editsBetween(base, withChanges(base, own));
  }
  const [code, tests] = [editsOf(false), editsOf(true)];
  const change = { base, tree: withChanges(base, news) };
  const affected = (await bench.affected?.(base, change.tree)) ?? null;
  const near = run.baseTests.findings?.test.part
    ? affected
    : await testsNearIn(run, change, affected, sandbox, { sharedBy: of });
  const own = tests.map(({ path }) => path).filter((path) => tree.has(path));
  const tried = await tryTests(bench, { outdated }, code, tests, near ? [...near, ...own] : []);
  if (tried.broken !== null) return brokenRunText(tried);
  if (tried.failed[0]) return `these tests fail:\n${failuresText(leavesIn(tried.failed))}`;
  if (tried.objects) return `the test command fails:\n${tried.tail}`;
  const script = run.baseTests.findings?.test.script;
  if (!script) return null;
  // The whole script and the whole build are left to the verification, as is the style.
  const steps = [
    ...script.steps.filter(({ shown = "" }) => !checksStyle.test(shown)),
    ...buildsFor(script, news),
  ];
  return findBrokenStep({ whole: null, steps, run: sandbox.step }, base, tree);
}

const checksStyle = /^(?!.*tsc\b).*(?:lint|prettier|format|\b(?:biome|xo|standard|knip|cspell)\b)/u;

export const sizesOf = (patch: NumberedPatch, commits: readonly PlannedCommit[]) =>
  commits.map((_, at) => countLines(patch, linesOfCommit(commits, at)));

/**
 * The last tree is the elected one, which is verified already.
 * @param stopsEarly joins all that follows a failure which makes a commit too large.
 */
export async function testSeries(
  patch: NumberedPatch,
  planned: readonly PlannedCommit[],
  test: TestStep,
  stopsEarly = false,
) {
  const commits = planned.filter((_, at) => pathsWith(patch, linesOfCommit(planned, at))[0]);
  const [sizes, last] = [sizesOf(patch, commits), commits.length - 1];
  const testFrom = (from: number, at: number) =>
    test({
      changes: changesWith(patch, linesUpToCommit(commits, at)),
      added: commits
        .slice(from, at + 1)
        .flatMap((_, i) => pathsWith(patch, linesOfCommit(commits, from + i))),
      of: last,
    });
  const results: (string | null)[] = [];
  for (let [at, from] = [0, 0]; at < last; at += 1) {
    // Most steps pass, so the next one starts beside this one, and its jobs are found again.
    const ahead = at + 1 < last ? testFrom(at + 1, at + 1).catch(() => null) : null;
    results.push(await testFrom(from, at));
    if (results[at] === null) from = at + 1;
    else await ahead;
    const joined = sizes.slice(from, at + 2).reduce((sum, lines) => sum + lines, 0);
    if (stopsEarly && results[at] !== null && joined > commitLinesMax) break;
  }
  return {
    commits: joinCommits(commits, sizes, (at) => results[at] === null),
    failures: results.flatMap((failure, at) =>
      failure === null ? [] : { subject: commits[at]?.subject ?? "", failure },
    ),
  };
}
