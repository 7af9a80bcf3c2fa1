// The repository's tests in a check: which ones the change breaks, and which prove nothing about it.
import type { ProbeJob } from "../../../core/language/variation.ts";
import { withChanges, type Change, type Tree } from "../../../core/tree.ts";
import { partFor } from "../../../core/verify/part.ts";
import { testLimitMs } from "../../../core/verify/time-limits.ts";
import { namesWith, shown, trialOf, type Trial } from "../../../core/verify/trial.ts";
import { listed } from "../../../core/verify/verdict.ts";
import { variationsOf } from "../../../engine/comparison/vary.ts";
import type { Found } from "../../../engine/setup/check.ts";
import { ran } from "../../../engine/verification/sandbox.ts";
import type { Context } from "./context.ts";

export interface Tested {
  readonly broken: readonly string[];
  readonly idle: readonly string[];
  /** The output that holds the calls of the tests. */
  readonly recorded: string;
}

/** Only a run without markers and recorders is evidence against the change. */
export async function testChange(context: Context, found: Found): Promise<Tested> {
  const { base, head, changes, compared, coverage, notes } = context;
  const { test } = found.findings;
  const limitMs = testLimitMs(context.settings.limits, test);
  function deletionsFor(some: readonly Change[], charsMax: number) {
    const change = { base: base.tree, tree: head.tree, changed: some.map(({ path }) => path) };
    const suite = { command: test.command, folder: context.project.folder, charsMax };
    return partFor(change, [], suite).deletions;
  }
  const leftOut = test.part ? deletionsFor(changes.all, test.part.charsMax) : [];
  if (test.part) notes.push("The suite is too long, so only the tests near the change ran.");
  const jobOn = (tree: Tree) => ({ tree: withChanges(tree, leftOut), command: found.job.command });
  const run = async ({ terms, tree }: Context["head"], job: ProbeJob = jobOn(tree)) =>
    trialOf(test, ran(await context.sandbox.run({ ...terms, ...job, limitMs })));
  function runWatched() {
    const recording = variationsOf(compared).reduce<ProbeJob>(
      (job, { variation }) => variation.record(job, compared, context.syntax),
      jobOn(coverage.tree()),
    );
    return run(head, coverage.watch(recording));
  }

  const before = test.part ? await run(base) : found.trial;
  let watched = await runWatched();
  const isClean = watched.problem === null && newFailures(before, watched).length === 0;
  const after = isClean ? watched : await run(head);
  if (2 * watched.counts.passed < after.counts.passed) {
    coverage.giveUp();
    notes.push("The tests do not run with Quorum's markers, so coverage is not known.");
    watched = await runWatched();
  }
  coverage.read(watched.outcome.output);

  const suspects = findBroken(before, after);
  const again = suspects.length === 0 ? [] : findBroken(await run(base), await run(head));
  const broken = suspects.filter((name) => again.includes(name));
  if (broken.length > 0 && after.problem) notes.push(`The tests with the change: ${after.problem}`);
  const isNew = (name: string): boolean => !before.report.tests.has(name);
  const failing = newFailures(before, after).filter((one) => isNew(one) && !broken.includes(one));
  if (failing.length > 0) notes.push(`New tests fail in the sandbox: ${listed(failing)}.`);

  const recorded = watched.outcome.output;
  const added = namesWith(after.report, "passed").filter(isNew);
  if ([added, changes.tests, changes.source].some((list) => list.length === 0)) {
    return { broken, idle: [], recorded };
  }
  const onlyTests = withChanges(base.tree, [...changes.tests, ...deletionsFor(changes.tests, 0)]);
  const { report } = await run(base, jobOn(onlyTests));
  return { broken, idle: added.filter((name) => report.tests.get(name) === "passed"), recorded };
}

const newFailures = (before: Trial, after: Trial): readonly string[] =>
  namesWith(after.report, "failed").filter((name) => before.report.tests.get(name) !== "failed");

/** A file that no longer loads fails under a new name, and its tests are missing. */
function findBroken(before: Trial, after: Trial): readonly string[] {
  const hasLostTests = after.report.tests.size < before.report.tests.size;
  const named = newFailures(before, after).filter(
    (name) => hasLostTests || before.report.tests.get(name) === "passed",
  );
  const failsWhole = before.problem === null && after.problem !== null;
  return named.length === 0 && failsWhole ? [shown(after.test)] : named;
}
