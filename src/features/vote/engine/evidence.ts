// What a vote observes on each version besides an agent's script: the existing tests, everybody's
// tests, and the calls on which any candidate differs from today.
import { stopsWorking } from "../../../core/comparison/given-probe.ts";
import { isWorkingResult } from "../../../core/comparison/script-output.ts";
import type { Cell, Solution, Suite, SuiteRun } from "../../../core/election/election.ts";
import { withChanges } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { causeIn, namesWith, type Trial } from "../../../core/verify/usable-test-command.ts";
import { observeSteadily } from "../../../engine/agents/probes.ts";
import { leavesIn } from "../../../engine/agents/test-runs-in-tries.ts";
import type { CheckMeans } from "../../check/engine/context.ts";
import type { SeenDifference } from "../../check/engine/observe.ts";
import { comparePublicNames } from "../../check/engine/public-names.ts";
import { firstTestsOf } from "../../check/engine/suites.ts";
import { failuresOf, runTestFiles } from "../../check/engine/tests.ts";
import { judgeFailure } from "../../check/engine/varied-findings.ts";
import { varyTests } from "../../check/engine/varied-tests.ts";
import { allCases, type KnownFaults } from "../model/count.ts";
import { existingSuite } from "../model/standings.ts";
import { patchOf, type Contender } from "./admit.ts";

function runOf({ key, cases }: Pick<Suite, "key" | "cases">, trial: Trial | null): SuiteRun {
  const unrun = (why: string) => [{ name: allCases, error: `They do not run: ${why}` }];
  if (!trial) return { suite: key, passed: [], failed: unrun("there is no test command") };
  const passed = cases.filter((name) => trial.report.tests.get(name) === "passed");
  const named = cases.filter((name) => trial.report.tests.get(name) === "failed");
  if (named.length > 0 || passed.length === cases.length) {
    return { suite: key, passed, failed: leavesIn(failuresOf(trial, named)) };
  }
  return { suite: key, passed, failed: unrun(causeIn(trial.outcome.output)) };
}

const casesMax = 12;

/** Many tests may fail for one cause, so those with a new kind of error come first. */
function sampleOf(failed: SuiteRun["failed"]): SuiteRun["failed"] {
  const kindOf = ({ error }: SuiteRun["failed"][number]) =>
    error.replace(/\n.*/su, "").replace(/\d+|"[^"]*"|'[^']*'/gu, "");
  const kinds = [...Map.groupBy(failed, kindOf).values()];
  return [0, 1, 2].flatMap((nth) => kinds.flatMap((same) => same[nth] ?? [])).slice(0, casesMax);
}

/** One author's tests: those that pass on its code, and its new ones that fail there. */
async function shareSuite(author: Contender) {
  const { context, suites } = author;
  const { tests } = context.changes;
  if (tests.length === 0 || suites.head === null) return null;
  const all = suiteFilesIn(context.head.tree, context.project.folder);
  const edited = all.filter((path) => tests.some((one) => one.path === path));
  const files = edited.length > 0 ? edited : firstTestsOf({ ...context, head: context.head.tree });
  const tryOn = ({ context: own, suites: found, code }: Contender) =>
    runTestFiles("head", found, withChanges(code, tests), files, own);
  const own = await tryOn(author);
  if (!own) return null;
  const isNew = (name: string) => suites.base?.trial.report.tests.has(name) === false;
  const failing = namesWith(own.report, "failed").filter(isNew);
  if (failing.length > 0) {
    context.doubts.push(`${author.name} fails tests of its own: ${shortList(failing)}.`);
  }
  const cases = [...namesWith(own.report, "passed"), ...failing];
  if (cases.length === 0) return null;
  const patch = { ...patchOf(tests, context), cases };
  const withTests = withChanges(context.base.tree, tests);
  const before = await runTestFiles("base", suites, withTests, files, context);
  const today = before && runOf(patch, before);
  const suite: Suite = { ...patch, kind: "tests", red: (today?.failed.length ?? 0) > 0 };
  /** By the key of a version. */
  const runs = new Map([[author.solution.key, runOf(patch, own)]]);

  /** A failure counts only if it has happened twice, be it on today's code. */
  async function runOn(version: Contender): Promise<SuiteRun> {
    const known = runs.get(version.solution.key);
    if (known) return known;
    const first = runOf(patch, await tryOn(version));
    const seen = new Set([...version.broken, ...(today?.failed ?? [])].map(({ name }) => name));
    const isNews = first.failed.some(({ name }) => !seen.has(name));
    const run = isNews ? runOf(patch, await tryOn(version)) : first;
    runs.set(version.solution.key, run);
    return run;
  }
  return { author, suite, files, today, runs, runOn };
}

export type SharedSuite = NonNullable<Awaited<ReturnType<typeof shareSuite>>>;

const callsMax = 6;
const ruleOrder = ["regression", "difference", "asked"];
const rankOf = ({ byRule }: SeenDifference): number =>
  ruleOrder.indexOf(byRule?.kind ?? "difference");
const inputOf = ({ setup, call }: SeenDifference): string => `${setup}\n${call}`.trim();

/**
 * An agent's script finds more than varied tests do, and sooner, so they only stand in for it. Each
 * version's search is short, because what any of them finds runs on all.
 */
async function findDifferences(finder: Contender) {
  const context = { ...finder.context, isQuick: true };
  const { gone, reachable } = await comparePublicNames(context);
  const { seen = [], expected = [] } = context.agent ? {} : await varyTests(context, reachable);
  const calls = [...gone, ...seen]
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, callsMax)
    .map((one) => ({ ...one, finder }));
  const expects = (failure: string) => judgeFailure(failure, expected, context).kind === "asked";
  return { calls, expects };
}

/** The first call of an agent's script counts as script 0, and its others as script 1. */
const firstVariedScript = 2;

/** Each version's differences from today, as calls that run on every version. */
async function shareCalls(versions: readonly Contender[]) {
  const searches: Awaited<ReturnType<typeof findDifferences>>[] = [];
  for (const one of versions) searches.push(await findDifferences(one));
  const found = searches.flatMap((one) => one.calls);
  const calls = [...Map.groupBy(found, inputOf).values()].flatMap((same) => same.slice(0, 1));

  async function cellsOf(version: Contender | null): Promise<readonly Cell[]> {
    const results = new Map(calls.map((one) => [one, version ? null : one.before]));
    for (const [probe, own] of version ? Map.groupBy(calls, (one) => one.probe) : []) {
      const { context, code } = version as Contender;
      const isFinder = own.every(({ finder }) => finder === version);
      const rows = isFinder
        ? own.map(({ label, after }) => ({ input: label, result: after }))
        : await observeSteadily(probe, { ...context.head, tree: code }, context.base);
      for (const one of own) {
        results.set(one, rows.find(({ input }) => input === one.label)?.result ?? null);
      }
    }
    return [...results].map(([one, result], i) => ({
      script: firstVariedScript + i,
      input: inputOf(one),
      result,
    }));
  }
  return {
    cellsOf,
    regressions: found.filter(({ byRule }) => byRule?.kind === "regression"),
    /** Whether a new test of any candidate expects this failure. */
    isExpected: (failure: string): boolean => searches.some(({ expects }) => expects(failure)),
  };
}

export type Evidence = Awaited<ReturnType<typeof gatherEvidence>>;

/** @param versions one contender for each code. */
export async function gatherEvidence(
  contenders: readonly Contender[],
  versions: readonly Contender[],
  { onStep }: CheckMeans,
) {
  onStep?.("running everybody's tests on everybody's code");
  const shared: SharedSuite[] = [];
  for (const author of contenders) {
    const own = await shareSuite(author);
    for (const version of versions) await own?.runOn(version);
    if (own) shared.push(own);
  }
  onStep?.("comparing the candidates with today's code");
  const { cellsOf, regressions, isExpected } = await shareCalls(versions);

  const known: KnownFaults = {
    isRegression: ({ script, input, today, result }) =>
      (script < firstVariedScript && stopsWorking(today, result) && !isExpected(result)) ||
      regressions.some(
        (one) => inputOf(one) === input && (one.after === result || !isWorkingResult(result)),
      ),
    // A rival's test may pin the fault. An old one is outdated if a rewritten form of it passes.
    isFault: ({ suite, name, versions: keys }) =>
      suite === existingSuite &&
      !keys.every((key) =>
        shared.some(
          ({ runs, today }) =>
            !today?.passed.includes(name) && runs.get(key)?.passed.includes(name),
        ),
      ),
  };
  return {
    shared,
    known,
    cellsOf,
    /** Whether a test passes on a version, or on today's code. Null if it did not run there. */
    passes(version: Contender | null, suite: string, name: string): boolean | null {
      const own = shared.find((one) => one.suite.key === suite);
      const run = version ? own?.runs.get(version.solution.key) : own?.today;
      if (own ? run?.passed.includes(name) : (version?.passed.has(name) ?? true)) return true;
      const failed = (own ? run?.failed : version?.broken) ?? [];
      return failed.some((one) => [name, allCases].includes(one.name)) ? false : null;
    },
    solutionOf(one: Contender): Solution {
      const { suite } = shared.find(({ author }) => author.name === one.name) ?? {};
      return { ...one.solution, ...(suite && { suite }) };
    },
    /** An existing test that it breaks is listed once, although the suites have it too. */
    async runsOf(version: Contender): Promise<readonly SuiteRun[]> {
      const { broken } = version;
      const existing = sampleOf(broken).map((one) => ({
        ...one,
        error: `It passes today.\n${one.error}`,
      }));
      const runs: SuiteRun[] = [{ suite: existingSuite, passed: [], failed: existing }];
      for (const one of shared) {
        const run = await one.runOn(version);
        const isListed = (name: string) =>
          one.today?.passed.includes(name) && broken.some((known) => known.name === name);
        runs.push({ ...run, failed: sampleOf(run.failed.filter(({ name }) => !isListed(name))) });
      }
      return runs;
    },
    /** Says if ballots saw only some of the existing tests that it breaks. */
    unjudgedIn({ name, broken }: Contender): readonly string[] {
      const seen = sampleOf(broken).length;
      return seen < broken.length
        ? [`${name} breaks ${broken.length} existing tests, of which ${seen} were judged.`]
        : [];
    },
    /** Whether it passes all of some tests that today's code fails. */
    passesNewTests: (key: string): boolean =>
      shared.some(({ suite, runs }) => suite.red && runs.get(key)?.failed.length === 0),
  };
}
