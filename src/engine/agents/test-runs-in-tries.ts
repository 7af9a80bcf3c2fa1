// Test runs during an election: the existing tests on new code, and one author's tests on any code.
import type { Unit } from "../../core/brief/brief.ts";
import type { SuiteRun } from "../../core/election/election.ts";
import { assert } from "../../core/kernel.ts";
import { applyEdits } from "../../core/patch/apply.ts";
import type { Edit } from "../../core/patch/edit.ts";
import type { Section } from "../../core/prompts/question.ts";
import { checksSection } from "../../core/prompts/weak-evidence.ts";
import { testTermsOf, type Run } from "../../core/run/state.ts";
import { commandsOf } from "../../core/run/test-commands.ts";
import { withChanges, type Path, type Tree } from "../../core/tree.ts";
import { deletionsToNarrow, withoutCases } from "../../core/verify/affected-tests.ts";
import {
  baselineOf,
  casesOf,
  errorsOf,
  flakySuspects,
  isOutdated,
  newlyUnbuilt,
  retiredIn,
  steadyBaseline,
  tailOf,
  type CaseChanges,
} from "../../core/verify/flaky-and-outdated-tests.ts";
import { exitCodeRunner, readOutcome } from "../../core/verify/test-report.ts";
import { commandLimitMs } from "../../core/verify/time-limits.ts";
import { causeIn } from "../../core/verify/usable-test-command.ts";
import { combineEdits } from "../../features/generated-files/model.ts";
import { pathIn } from "../../languages/manifests.ts";
import { machineFault } from "../verification/machine-faults.ts";
import {
  requireRan,
  withoutFiles,
  type RunSandbox,
  type TestScope,
} from "../verification/sandbox.ts";
import { partOf } from "../verification/verify-winner.ts";
import type { Workplace } from "./agents.ts";

/** The tree with edits that are known to apply, because they were applied to it before. */
export function treeAfterEdits(tree: Tree, edits: readonly Edit[]): Tree {
  if (edits.length === 0) return tree;
  const changes = applyEdits(tree, edits);
  assert(changes.ok, "recorded edits apply to the tree that they were written for");
  return withChanges(tree, changes.value);
}

export const checksSectionOf = (run: Run): Section =>
  checksSection(
    testTermsOf(run)?.test,
    commandLimitMs(run.started.config.limits),
    run.started.config.setup,
  );

/** The report of a tree's tests. Throws OutsideError where the sandbox cannot run them. */
export async function reportOf(
  sandbox: RunSandbox,
  tree: Tree,
  time = 1,
  scope: TestScope = "base",
  base = tree,
) {
  const tested = await sandbox.tests(tree, time, scope, base);
  const outcome = requireRan(tested);
  const limit = outcome.kind === "limit" ? outcome.which : null;
  const code = outcome.kind === "finished" ? outcome.code : null;
  return { ...readOutcome(outcome, tested.byExitCode), output: outcome.output, limit, code };
}

interface TriedTests extends Pick<CaseChanges, "fresh" | "lost"> {
  readonly failed: SuiteRun["failed"];
  /** Why the run says nothing about single cases, in a few words; null where it does. */
  readonly broken: string | null;
  /** A limit of the sandbox ended the run. */
  readonly hitLimit?: true;
  /** No case fails and the command does, as under a threshold of coverage or a linter. */
  readonly objects: boolean;
  readonly tail: string;
}

/**
 * Runs the tests with code, new tests, or both, and compares them with the unchanged tree.
 * @param wanted the only test files to run, where those work without the others; none for all.
 * @param required test files that run even where the suite is too long for all that are wanted.
 */
export async function tryTests(
  { run, tree, sandbox: given }: Workplace & { readonly sandbox: RunSandbox },
  { outdated }: Pick<Unit, "outdated">,
  code: readonly Edit[],
  tests: readonly Edit[],
  wanted: readonly string[] = tests.map(({ path }) => path),
  required: readonly Path[] = [],
): Promise<TriedTests> {
  const changed = treeAfterEdits(tree, combineEdits(code, tests));
  const byExitCode = run.findings?.test.byExitCode === true;
  const withTests = { base: tree, tree: treeAfterEdits(tree, tests) };
  const change = tests.length > 0 ? withTests : { base: tree, tree: changed };
  const near = partOf(run, change, wanted.length > 0 ? wanted : null, required);
  const sandbox = near ? withoutFiles(given, near.deletions) : given;
  const others =
    wanted.length === 0 || byExitCode || near
      ? []
      : deletionsToNarrow(withTests, wanted, outdated, commandOf(run));
  const part = (of: Tree, time = 1) =>
    reportOf(sandbox, withoutCases(of, others), time, "part", tree);
  if (others.length > 0 && tests.length === 0) {
    const clean = asOnBase(await reportOf(sandbox, tree), await part(changed));
    if (clean) return clean;
  }
  const alone = others.length === 0 ? null : await part(tree);
  const narrowed =
    alone?.complete === true &&
    alone.tests.size + tests.length > 0 &&
    casesOf(baselineOf(await reportOf(sandbox, tree)), alone).failed.length === 0;
  const report = (of: Tree, time: number) =>
    narrowed ? part(of, time) : reportOf(sandbox, of, time, of === tree ? "base" : "change", tree);
  const before = await report(tree, 1);
  if (run.findings) requireWorkingBase(before, sandbox);
  let after = await report(changed, 1);
  const retired = tests.length === 0 ? [] : retiredIn(before, after, outdated);
  let cases = casesOf(baselineOf(before), after, retired);
  let isExcused = false;
  // Where one result stands for all tests, new tests are meant to turn it red.
  const suspects = byExitCode && code.length === 0 ? [] : [...cases.failed, ...cases.lost];
  if (suspects.some((name) => before.tests.has(name))) {
    const again = await report(tree, 2);
    if (byExitCode) requireWorkingBase(again, sandbox);
    const baseline = steadyBaseline(before, again);
    // Equal answers share an outcome, so one chance failure would count against all of them.
    if (flakySuspects(baseline, after).some((name) => !isOutdated(name, outdated)))
      after = await report(changed, 2);
    cases = casesOf(baseline, after, retired);
    isExcused = baseline.flaky.some((name) => after.tests.get(name) === "failed");
  }
  // Runners report a file that does not load as one failed test of that name, or by exit code.
  const named = tests.map(({ path }) => pathIn(run.started.project?.path ?? "", path));
  const unloaded = cases.failed.some((name) => named.some((path) => name.endsWith(path)));
  const unexplained = after.code !== 0 && cases.failed.length === 0 && !isExcused;
  const absent =
    cases.lost.length > 0 || (before.code === 0 && tests.length > 0 && cases.fresh.length === 0);
  const unbuilt = newlyUnbuilt(before, after).length > 0;
  const unrun = !after.complete || unbuilt || (unexplained && absent);
  // An exit code cannot say whether only outdated tests fail; the rewritten tests will.
  const isUnclear = byExitCode && after.code !== 0 && tests.length === 0 && outdated.length > 0;
  return {
    ...cases,
    failed: byExitCode
      ? cases.failed.map((name) => ({ name, error: tailOf(after.output, 4000) }))
      : errorsOf(after, after.output, cases.failed),
    broken:
      after.limit === null ? brokenText(unrun, unloaded, isUnclear) : stoppedText(after.limit),
    ...(after.limit !== null && { hitLimit: true }),
    objects: unexplained && before.code === 0 && !narrowed,
    tail: tailOf(after.output),
  };
}

function brokenText(isUnrun: boolean, isUnloaded: boolean, isUnclear: boolean): string | null {
  if (isUnrun) return "the tests do not build, load or run to their end";
  if (isUnloaded) return "a test file fails as a whole, or does not load";
  return isUnclear ? "the test command fails" : null;
}

const commandOf = (run: Run): string => commandsOf(run).test ?? "";

const stoppedText = (limit: string): string =>
  limit === "wall" ? "the tests did not end in time" : `the tests hit the ${limit} limit`;

type SuiteReport = Awaited<ReturnType<typeof reportOf>>;

/** The tests ran when the run began. If they no longer do, no author can help. */
function requireWorkingBase(base: SuiteReport, sandbox: RunSandbox): void {
  if (base.complete && (base.runner !== exitCodeRunner || base.code === 0)) return;
  sandbox.forget();
  throw machineFault(`no longer work: ${causeIn(base.output) || "they print nothing"}`);
}

/**
 * If every test of a part ends as in the whole suite on the base, that part need not run on the
 * base alone. Null otherwise.
 */
function asOnBase(base: SuiteReport, part: SuiteReport): TriedTests | null {
  const same = [...part.tests].every(([name, status]) => base.tests.get(name) === status);
  if (!same || !part.complete || part.code !== 0 || part.tests.size === 0) return null;
  return { fresh: [], lost: [], failed: [], broken: null, objects: false, tail: "" };
}

const isInside = (name: string, group: string): boolean =>
  name.startsWith(`${group} > `) || name.startsWith(`${group}/`);

/** Without the groups that a runner reports as failed beside a test in them. */
export const leavesIn = (failed: SuiteRun["failed"]): SuiteRun["failed"] =>
  failed.filter(({ name }) => !failed.some((one) => isInside(one.name, name)));

const failedMax = 20;

/** All that keeps a run from passing, as failing cases. */
export function failuresIn({ broken, tail, failed, lost }: TriedTests): SuiteRun["failed"] {
  if (broken !== null) return [{ name: "(all cases)", error: `${broken}\n${tail}` }];
  const gone = lost.slice(0, 3).map((name) => ({ name, error: "It no longer runs." }));
  return [...failed.slice(0, failedMax), ...gone];
}

/** The first failing cases with their errors, for an agent. */
export const failuresText = (failures: SuiteRun["failed"]): string =>
  failures.map(({ name, error }, i) => (i < 4 ? `${name}\n${error}` : name)).join("\n");
