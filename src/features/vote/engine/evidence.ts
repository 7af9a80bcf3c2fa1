// What a vote can learn without a model: the existing tests and everybody's tests on everybody's
// code, and the calls on which any candidate differs from today.
import { isWorkingResult } from "../../../core/comparison/script-output.ts";
import {
  todayKey,
  type Cell,
  type Patch,
  type Solution,
  type Suite,
  type SuiteRun,
} from "../../../core/election/election.ts";
import { editsBetween } from "../../../core/patch/between.ts";
import { changedLines, diffOf } from "../../../core/patch/diff.ts";
import { voteKey } from "../../../core/patch/vote-key.ts";
import { withChanges, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";
import { causeIn, namesWith, type Trial } from "../../../core/verify/usable-test-command.ts";
import { observeSteadily } from "../../../engine/agents/probes.ts";
import { leavesIn } from "../../../engine/agents/test-runs-in-tries.ts";
import { findFlags } from "../../check/engine/check.ts";
import {
  openCheckContext,
  sortChanges,
  type CheckContext,
  type CheckedChange,
  type CheckMeans,
  type Suites,
} from "../../check/engine/context.ts";
import type { SeenDifference } from "../../check/engine/observe.ts";
import { comparePublicNames } from "../../check/engine/public-names.ts";
import { findSuites, firstTestsOf, installChange } from "../../check/engine/suites.ts";
import { failuresOf, runTestFiles, testChange } from "../../check/engine/tests.ts";
import { varyTests } from "../../check/engine/varied-tests.ts";
import type { KnownFaults } from "../model/count.ts";

/** A candidate that builds. */
export interface Contender {
  readonly name: string;
  /** That of a check of its whole change. */
  readonly context: CheckContext;
  readonly suites: Suites;
  /** The base with its code, and without its tests. */
  readonly code: Tree;
  readonly solution: Solution;
  /** The existing tests that its code breaks. */
  readonly broken: SuiteRun["failed"];
}

const existingSuite = "existing";

function patchOf(changes: readonly Change[], { base, syntax }: CheckContext): Patch {
  return {
    key: voteKey(base.tree, changes, syntax),
    edits: editsBetween(base.tree, withChanges(base.tree, changes)),
    diff: diffOf(base.tree, changes),
    lines: changedLines(base.tree, changes),
    flags: [],
    warned: [],
  };
}

/**
 * Runs the existing tests as they are, so that no candidate passes by rewriting one.
 * @param first the test files that run for every candidate.
 */
export async function admitCandidate(
  name: string,
  change: CheckedChange,
  first: readonly Path[],
  means: CheckMeans,
): Promise<Contender | { readonly name: string; readonly because: string }> {
  const { others } = sortChanges(change);
  if (others.length === 0) return { name, because: "it changes no code" };
  const suites = await findSuites(change, means);
  if (suites.base && !suites.head)
    return { name, because: `its tests do not run: ${suites.problem}` };
  const context = openCheckContext(change, means, suites);
  const lack = await installChange(context, suites);
  if (lack !== null) return { name, because: lack };
  const code = withChanges(context.base.tree, others);
  const alone = openCheckContext({ ...change, head: code }, means, suites);
  const tested = await testChange(alone, suites, first);
  if (tested.breaksBuild) return { name, because: `it does not build. ${alone.notes[0]}` };
  context.doubts.push(...[...alone.doubts, ...alone.notes].map((text) => `${name}: ${text}`));
  const flags = [...new Set(findFlags(change, means).map(({ id }) => id))];
  const lost = (tested.lost ?? []).map((one) => ({ name: one, error: "It no longer runs." }));
  const broken = leavesIn([...tested.failures, ...lost]).slice(0, casesMax);
  return { name, context, suites, code, solution: { ...patchOf(others, context), flags }, broken };
}

const casesMax = 6;

/** One author's tests, with their runs by the key of a version. */
interface SharedSuite {
  readonly author: Contender;
  readonly suite: Suite;
  readonly runs: ReadonlyMap<string, SuiteRun>;
}

function runOf({ key, cases }: Pick<Suite, "key" | "cases">, trial: Trial | null): SuiteRun {
  const unrun = (why: string) => [{ name: "(all cases)", error: `They do not run: ${why}` }];
  if (!trial) return { suite: key, passed: [], failed: unrun("there is no test command") };
  const passed = cases.filter((name) => trial.report.tests.get(name) === "passed");
  const named = cases.filter((name) => trial.report.tests.get(name) === "failed");
  if (named.length > 0 || passed.length === cases.length) {
    return { suite: key, passed, failed: leavesIn(failuresOf(trial, named)) };
  }
  return { suite: key, passed, failed: unrun(causeIn(trial.outcome.output)) };
}

/** Only the cases that pass on their author's code count. Null if there are none. */
async function shareSuite(
  author: Contender,
  versions: readonly Contender[],
): Promise<SharedSuite | null> {
  const { context, suites } = author;
  const { tests } = context.changes;
  if (tests.length === 0 || suites.head === null) return null;
  const all = suiteFilesIn(context.head.tree, context.project.folder);
  const edited = all.filter((path) => tests.some((one) => one.path === path));
  const files = edited.length > 0 ? edited : firstTestsOf({ ...context, head: context.head.tree });
  const runOn = ({ context: own, suites: found, code }: Contender) =>
    runTestFiles("head", found, withChanges(code, tests), files, own);
  const own = await runOn(author);
  const cases = own ? namesWith(own.report, "passed") : [];
  if (!own || cases.length === 0) return null;
  const patch = { ...patchOf(tests, context), cases };
  const runs = new Map([[author.solution.key, runOf(patch, own)]]);
  const today = withChanges(context.base.tree, tests);
  const before = await runTestFiles("base", suites, today, files, context);
  if (before) runs.set(todayKey, runOf(patch, before));
  for (const other of versions.filter(({ solution }) => !runs.has(solution.key))) {
    const first = runOf(patch, await runOn(other));
    // A failure counts only if it happens twice.
    const isNews = first.failed.some(({ name }) => !other.broken.some((one) => one.name === name));
    runs.set(other.solution.key, isNews ? runOf(patch, await runOn(other)) : first);
  }
  const red = (runs.get(todayKey)?.failed.length ?? 0) > 0;
  return { author, suite: { ...patch, kind: "tests", red }, runs };
}

const callsMax = 6;
const ruleOrder = ["regression", "difference", "asked"];
const rankOf = ({ byRule }: SeenDifference): number =>
  ruleOrder.indexOf(byRule?.kind ?? "difference");
const inputOf = ({ setup, call }: SeenDifference): string => `${setup}\n${call}`.trim();

/** What a check without a model finds in one version. */
async function findDifferences({ context }: Contender): Promise<readonly SeenDifference[]> {
  const { gone, reachable } = await comparePublicNames(context);
  const { seen } = await varyTests(context, reachable);
  return [...gone, ...seen].toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, callsMax);
}

/** Script 0 is that of a brief, and script 1 is an agent's. */
const firstVariedScript = 2;

/** Each version's differences from today, with what every other version gives there. */
async function shareCalls(versions: readonly Contender[]) {
  const cells = new Map<string, Cell[]>([[todayKey, []]]);
  for (const { solution } of versions) cells.set(solution.key, []);
  const all: SeenDifference[] = [];
  const regressions: SeenDifference[] = [];
  for (const finder of versions) {
    const found = await findDifferences(finder);
    const fresh = found.filter((one) => !all.some((known) => inputOf(known) === inputOf(one)));
    all.push(...fresh);
    regressions.push(...found.filter(({ byRule }) => byRule?.kind === "regression"));
    const add = (key: string, one: SeenDifference, result: string | null) =>
      cells
        .get(key)
        ?.push({ script: firstVariedScript + all.indexOf(one), input: inputOf(one), result });
    for (const [probe, own] of Map.groupBy(fresh, (one) => one.probe)) {
      for (const one of own) add(todayKey, one, one.before);
      for (const one of own) add(finder.solution.key, one, one.after);
      for (const { context, code, solution } of versions.filter((one) => one !== finder)) {
        const rows = await observeSteadily(probe, { ...context.head, tree: code }, context.base);
        const resultOf = ({ label }: SeenDifference) => rows.find(({ input }) => input === label);
        for (const one of own) add(solution.key, one, resultOf(one)?.result ?? null);
      }
    }
  }
  return { cells, regressions };
}

export type Evidence = Awaited<ReturnType<typeof gatherEvidence>>;

export async function gatherEvidence(contenders: readonly Contender[], { onStep }: CheckMeans) {
  const byKey = Map.groupBy(contenders, ({ solution }) => solution.key);
  const versions = [...byKey.values()].flatMap((same) => same.slice(0, 1));
  onStep?.("running everybody's tests on everybody's code");
  const shared: SharedSuite[] = [];
  for (const author of contenders) {
    const own = await shareSuite(author, versions);
    if (own) shared.push(own);
  }
  onStep?.("comparing the candidates with today's code");
  const { cells, regressions } = await shareCalls(versions);

  const passesToday = (suite: string, name: string): boolean =>
    suite === existingSuite ||
    shared.some((one) => one.suite.key === suite && one.runs.get(todayKey)?.passed.includes(name));
  const known: KnownFaults = {
    isRegression: ({ input, result }) =>
      regressions.some(
        (one) => inputOf(one) === input && (one.after === result || !isWorkingResult(result)),
      ),
    // A rival's test may pin the fault. An old one is outdated if a rewritten form of it passes.
    isFault: ({ suite, name, versions: keys }) =>
      suite === existingSuite &&
      !shared.some(
        ({ runs }) =>
          !runs.get(todayKey)?.passed.includes(name) &&
          keys.every((key) => runs.get(key)?.passed.includes(name)),
      ),
  };
  return {
    versions,
    known,
    passesToday,
    solutions: contenders.map((one): Solution => {
      const { suite } = shared.find(({ author }) => author === one) ?? {};
      return { ...one.solution, ...(suite && { suite }) };
    }),
    cellsOf: (key: string): readonly Cell[] => cells.get(key) ?? [],
    /** An existing test that it breaks is listed once, although the suites have it too. */
    runsOf({ solution, broken }: Contender): readonly SuiteRun[] {
      const existing = broken.map((one) => ({ ...one, error: `It passes today.\n${one.error}` }));
      const names = new Set(broken.map(({ name }) => name));
      const others = shared.map(({ suite, runs }) => {
        const { passed = [], failed = [] } = runs.get(solution.key) ?? {};
        const own = failed.filter(({ name }) => !names.has(name)).slice(0, casesMax);
        return { suite: suite.key, passed, failed: own };
      });
      return [{ suite: existingSuite, passed: [], failed: existing }, ...others];
    },
    /** Whether it passes all of some tests that today's code fails. */
    passesNewTests: (key: string): boolean =>
      shared.some(({ suite, runs }) => suite.red && runs.get(key)?.failed.length === 0),
  };
}
