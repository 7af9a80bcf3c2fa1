// The repository's tests in a check: which of them the change breaks, and which new ones prove
// nothing.
import { findHunks } from "../../../core/comparison/undo-one-edit.ts";
import { withChanges, type Change, type Tree } from "../../../core/tree.ts";
import { partFor, withoutSetAside } from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { testLimitMs } from "../../../core/verify/time-limits.ts";
import {
  namesWith,
  shortCommandText,
  trialOf,
  type Trial,
} from "../../../core/verify/usable-test-command.ts";
import { recordCalls, variationsOf } from "../../../engine/agents/probes.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { ProbeJob } from "../../../languages/scripts.ts";
import { supportAt } from "../../../languages/table.ts";
import type { FoundTests } from "../../setup-agent/engine/check.ts";
import type { CheckContext } from "./context.ts";

export interface TestedChange {
  readonly broken: readonly string[];
  readonly idle: readonly string[];
  /** The outputs that hold the calls of the tests. */
  readonly recorded: readonly string[];
}

export async function testChange(context: CheckContext, found: FoundTests): Promise<TestedChange> {
  const { base, head, changes, notes } = context;
  const { test } = found.findings;
  const limitMs = testLimitMs(context.settings.limits, test);
  function deletionsFor(some: readonly Change[], charsMax: number) {
    const change = { base: base.tree, tree: head.tree, changed: some.map(({ path }) => path) };
    const suite = { command: test.command, folder: context.project.folder, charsMax };
    return partFor(change, [], suite).deletions;
  }
  const leftOut = test.part ? deletionsFor(changes.all, test.part.charsMax) : [];
  if (test.part) notes.push("The suite is too long, so only the tests near the change ran.");
  const jobOn = (tree: Tree) => ({
    tree: withoutSetAside(withChanges(tree, leftOut), test),
    command: found.job.command,
  });
  const run = async ({ terms, tree }: CheckContext["head"], job: ProbeJob = jobOn(tree)) =>
    trialOf(test, requireRan(await context.sandbox.run({ ...terms, ...job, limitMs })));

  const before = test.part ? await run(base) : found.trial;
  const after = await run(head);
  const suspects = findBroken(before, after);
  const again = suspects.length === 0 ? [] : findBroken(await run(base), await run(head));
  const broken = suspects.filter((name) => again.includes(name));
  if (broken.length > 0 && after.problem) notes.push(`The tests with the change: ${after.problem}`);
  if (suspects.length === 0) noteOtherLosses(before, after, context);

  const recorded = await recordTests(context, after, { jobOn, run });
  const added = namesWith(after.report, "passed").filter((name) => !before.report.tests.has(name));
  if ([added, changes.tests, changes.source].some((list) => list.length === 0)) {
    return { broken, idle: [], recorded };
  }
  const onlyTests = withChanges(base.tree, [...changes.tests, ...deletionsFor(changes.tests, 0)]);
  const { report } = await run(base, jobOn(onlyTests));
  return { broken, idle: added.filter((name) => report.tests.get(name) === "passed"), recorded };
}

interface TestRunner {
  readonly jobOn: (tree: Tree) => ProbeJob;
  readonly run: (side: CheckContext["head"], job: ProbeJob) => Promise<Trial>;
}

/**
 * Runs the tests with markers and recorders, which is no evidence against the change.
 * @returns the outputs that hold their calls.
 */
async function recordTests(context: CheckContext, plain: Trial, { jobOn, run }: TestRunner) {
  const { base, head, compared, coverage, notes, syntax } = context;
  // A suite that has used up its time is not waited for again.
  if (plain.outcome.kind === "limit") return [];
  const runMarked = () =>
    run(head, coverage.watch(recordCalls(jobOn(coverage.tree()), compared, syntax)));
  let watched = await runMarked();
  if (2 * watched.counts.passed < plain.counts.passed) {
    coverage.giveUp();
    notes.push("The tests do not run with Quorum's markers, so coverage is not known.");
    watched = await runMarked();
  }
  coverage.read(watched.outcome.output);
  const earlier = findEarlierTests(context, plain.test.command);
  const job = earlier && recordCalls({ ...jobOn(base.tree), tree: earlier }, compared, syntax);
  return [watched, ...(job ? [await run(base, job)] : [])].map(({ outcome }) => outcome.output);
}

/** The base with only the test files that lose a call, which perhaps no longer works. */
function findEarlierTests(
  { base, head, changes, compared, project }: CheckContext,
  command: string,
) {
  const changed = changes.tests
    .map(({ path }) => path)
    .filter((path) => supportAt(path)?.variation)
    .filter((path) =>
      findHunks(base.tree, head.tree, path).some(({ removed }) => removed.join().includes("(")),
    );
  if (changed.length === 0 || variationsOf(compared).length === 0) return null;
  const suite = { command, folder: project.folder, charsMax: 0 };
  const { deletions } = partFor({ base: base.tree, tree: base.tree, changed }, [], suite);
  return withChanges(base.tree, deletions);
}

const newFailures = (before: Trial, after: Trial): readonly string[] =>
  namesWith(after.report, "failed").filter((name) => before.report.tests.get(name) !== "failed");

/** A file that no longer loads fails under a new name, and its tests are missing. */
function findBroken(before: Trial, after: Trial): readonly string[] {
  const failures = newFailures(before, after);
  const named = failures.filter((name) => before.report.tests.get(name) === "passed");
  if (named.length > 0) return named;
  if (before.problem === null && after.problem !== null) return [shortCommandText(after.test)];
  const isExplained = failures.length === 0 || after.counts.passed >= before.counts.passed;
  return isExplained ? [] : lostTests(before, after);
}

const lostTests = (before: Trial, after: Trial): readonly string[] =>
  namesWith(before.report, "passed").filter((name) => after.report.tests.get(name) !== "passed");

function noteOtherLosses(
  before: Trial,
  after: Trial,
  { changes, notes, doubts }: CheckContext,
): void {
  const failing = newFailures(before, after);
  // Where the base has failures too, the sandbox probably lacks what some tests need.
  if (failing.length > 0) {
    (before.counts.failed > 0 ? notes : doubts).push(`New tests fail: ${shortList(failing)}.`);
  }
  if (after.counts.passed < before.counts.passed) {
    const text = `Tests that passed no longer run: ${shortList(lostTests(before, after))}.`;
    const isDrastic =
      changes.tests.length === 0 && after.counts.passed < 0.9 * before.counts.passed;
    (isDrastic ? doubts : notes).push(text);
  }
}
