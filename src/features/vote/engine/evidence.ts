// The rows of a vote that need no model: the existing tests, everybody's tests, and the calls on
// which any candidate differs from today.
import { harnessOfProbe, stopsWorking } from "../../../core/comparison/given-probe.ts";
import { missingNameIn, setupFor } from "../../../core/comparison/pasteable-calls.ts";
import { isWorkingResult, notReached, unsteady } from "../../../core/comparison/script-output.ts";
import type { Suite, SuiteRun } from "../../../core/election/election.ts";
import { withChanges } from "../../../core/tree.ts";
import { shortList } from "../../../core/verify/compare-reports.ts";
import { causeIn, namesWith, type Trial } from "../../../core/verify/usable-test-command.ts";
import { observeSteadily } from "../../../engine/agents/examining/run-probes.ts";
import { leavesIn } from "../../../engine/agents/solving/test-runs-in-tries.ts";
import type { SeenDifference } from "../../check/engine/observe.ts";
import { comparePublicNames } from "../../check/engine/public-names.ts";
import { failuresOf, runTestFiles } from "../../check/engine/tests.ts";
import { judgeFailure } from "../../check/engine/varied-findings.ts";
import { varyTests } from "../../check/engine/varied-tests.ts";
import type { VoteRow } from "../model/result.ts";
import { allCases, type Row } from "../model/standings.ts";
import { ownTestFiles, patchOf, type Contender, type Field } from "./admit.ts";
import { sidesOf, subjectsAmong } from "./examined-patches.ts";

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

/** One author's tests: those that pass on its code, and its new ones that fail there. */
async function shareSuite(author: Contender) {
  const { context } = author;
  const { tests } = context.changes;
  if (tests.length === 0 || context.suites.head === null) return null;
  const files = ownTestFiles(context);
  const tryOn = ({ context: own, code }: Contender) =>
    runTestFiles("head", withChanges(code, tests), files, own);
  const own = await tryOn(author);
  if (!own) return null;
  const isNew = (name: string) => context.suites.base?.trial.report.tests.has(name) === false;
  const failing = namesWith(own.report, "failed").filter(isNew);
  if (failing.length > 0) {
    context.doubts.push(`${author.name} fails tests of its own: ${shortList(failing)}.`);
  }
  const cases = [...namesWith(own.report, "passed"), ...failing];
  if (cases.length === 0) return null;
  const patch = { ...patchOf(tests, context), cases };
  const withTests = withChanges(context.base.tree, tests);
  const before = await runTestFiles("base", withTests, files, context);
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

/** Each version's search is short, because what any of them finds runs on all. */
async function findDifferences(finder: Contender) {
  const onStep = (step: string) => finder.context.onStep?.(`${step} on ${finder.name}`);
  const context = { ...finder.context, isQuick: true, agent: null, onStep };
  const { gone, reachable } = await comparePublicNames(context);
  const { seen, expected } = await varyTests(context, reachable);
  const calls = [...gone, ...seen]
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, callsMax)
    .map((one) => ({ ...one, finder }));
  const expects = (failure: string) => judgeFailure(failure, expected, context).kind === "asked";
  return { calls, expects };
}

/** The probe that came with the vote, if any. */
export function givenProbeOf(versions: Field["versions"]) {
  const { givenProbe, base } = versions[0].context;
  if (!givenProbe) return null;
  const harness = harnessOfProbe(givenProbe, base.tree, subjectsAmong(versions, base.tree));
  return { harness, script: givenProbe.script };
}

type SharedCall = Pick<SeenDifference, "probe" | "label" | "call" | "before"> & {
  readonly setup: readonly string[];
  /** What a search has seen already. */
  readonly found?: SeenDifference & { readonly finder: Contender };
};

/** A version may have rows that today's code does not reach. */
async function givenCalls(versions: Field["versions"]): Promise<readonly SharedCall[]> {
  const probe = givenProbeOf(versions);
  if (!probe) return [];
  const { base } = sidesOf(versions[0]);
  const sides = [base, ...versions.map((one) => sidesOf(one).head)];
  const runs = await Promise.all(sides.map((side) => observeSteadily(probe, side, base)));
  const calls = new Map(runs.flat().map(({ input, call = input }) => [input, call]));
  return [...calls].map(([label, call]) => {
    const { result = notReached } = runs[0]?.find(({ input }) => input === label) ?? {};
    return { probe, label, call, setup: setupFor(call, probe.script), before: result ?? unsteady };
  });
}

/** The given probe and each version's differences from today, on every version. */
export async function callRows(versions: Field["versions"]): Promise<readonly Row[]> {
  const searches: Awaited<ReturnType<typeof findDifferences>>[] = [];
  for (const one of versions) searches.push(await findDifferences(one));
  const alike = Map.groupBy(
    searches.flatMap(({ calls }) => calls),
    inputOf,
  );
  const varied = [...alike.values()].flatMap(([found]) =>
    found ? { ...found, call: inputOf(found), setup: [], found } : [],
  );
  async function resultOn(version: Contender, { probe, label, found }: SharedCall) {
    if (found?.finder === version) return found.after;
    const { base, head } = sidesOf(version);
    const row = (await observeSteadily(probe, head, base)).find(({ input }) => input === label);
    return row ? row.result : found ? null : notReached;
  }
  const isRegression = ({ found, call, before }: SharedCall, result: string): boolean =>
    found
      ? (alike.get(call) ?? []).some(
          ({ byRule, after }) =>
            byRule?.kind === "regression" && (after === result || !isWorkingResult(result)),
        )
      : stopsWorking(before, result) && !searches.some(({ expects }) => expects(result));
  const rows: Row[] = [];
  for (const one of [...(await givenCalls(versions)), ...varied]) {
    const texts = await Promise.all(versions.map((version) => resultOn(version, one)));
    // If all fail it, the issue may well ask for that.
    const isShared = texts.every((text) => text !== null && isRegression(one, text));
    const results = resultsBy(versions, (_, i) => {
      const text = texts[i] ?? null;
      return text === null ? null : { text, isWrong: !isShared && isRegression(one, text) };
    });
    rows.push({ setup: one.setup, call: one.call, today: one.before, results });
  }
  return rows;
}

export const resultsBy = (
  versions: readonly Contender[],
  resultOf: (version: Contender, i: number) => VoteRow["results"][number],
): Row["results"] => new Map(versions.map((one, i) => [one.solution.key, resultOf(one, i)]));

/** Runs everybody's tests on everybody's code. */
export async function shareSuites(authors: readonly Contender[], versions: readonly Contender[]) {
  const shared: SharedSuite[] = [];
  for (const author of authors) {
    const own = await shareSuite(author);
    for (const version of versions) await own?.runOn(version);
    if (own) shared.push(own);
  }
  return shared;
}

/** One for each existing test that some version breaks. */
export function brokenRows(
  versions: readonly Contender[],
  isExcused: (name: string, key: string) => boolean,
): readonly Row[] {
  const names = new Set(versions.flatMap(({ broken }) => broken.map(({ name }) => name)));
  return [...names].map((name) => {
    const results = resultsBy(versions, ({ broken, passed, solution }) => {
      if (passed.has(name)) return { text: "passes", isWrong: false };
      const fails = broken.some((one) => one.name === name);
      return fails ? { text: "fails", isWrong: !isExcused(name, solution.key) } : null;
    });
    return { test: "existing", setup: [], call: `the test "${name}"`, today: "passes", results };
  });
}

/** Whether a test failed for lack of a name that its author made up. */
function lacksOwnName(error: string, { solution, context }: Contender): boolean {
  const name = missingNameIn(error);
  const isIn = (text: string): boolean => !!name && text.split(/[^\w$]+/u).includes(name);
  const [old, added] = [/^[- ].*/gmu, /^\+.*/gmu].map((lines) =>
    solution.diff.match(lines)?.some(isIn),
  );
  return !!added && !old && !isIn(context.description);
}

/** Tests that do not load probably use a name from their author's code, and have no row. */
export function broughtRows(versions: readonly Contender[], { author, runs, today }: SharedSuite) {
  const names = new Set([...runs.values()].flatMap(({ failed }) => failed.map(({ name }) => name)));
  names.delete(allCases);
  return [...names].map((name): Row => {
    const endIn = (run?: SuiteRun | null) =>
      run?.failed.some((one) => one.name === name)
        ? "fails"
        : run?.passed.includes(name) && "passes";
    const results = resultsBy(versions, ({ solution }) => {
      const run = runs.get(solution.key);
      const { error = "" } = run?.failed.find((one) => one.name === name) ?? {};
      const text = endIn(run);
      return text && (solution.key === author.solution.key || !lacksOwnName(error, author))
        ? { text, isWrong: false }
        : null;
    });
    const call = `the new test "${name}"`;
    const isRewritten = author.broken.some((one) => one.name === name);
    const origin = { test: "brought", author: author.name, isRewritten } as const;
    return { ...origin, setup: [], call, today: endIn(today) || "?", results };
  });
}
