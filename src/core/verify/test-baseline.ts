// The baseline of the tests, and what a run shows beside it: new cases, and what fails that did not
// before.
import { without } from "../kernel.ts";
import { supportedLanguages } from "../../languages/table.ts";
import { failuresOf, withoutRepeatNumber, type TestReport } from "../test-output/reader.ts";
import { clipText } from "../text/clip.ts";
import { readFailures } from "./test-report.ts";
import { namesWith, readableLines } from "./usable-test-command.ts";

/** What the base's own tests say before a change: their statuses, and which are flaky. */
export interface Baseline extends TestReport {
  /**
   * Tests that decide nothing, and are not in `tests`: their result varied between runs of the
   * base, or `withTestsSetAside` has added them, as for one that fails only under load.
   */
  readonly flaky: readonly string[];
  /** The exit code of the first run, if known. */
  readonly code?: number | null;
}

/** The baseline as one run of the base shows it: nothing is known to be flaky. */
export const baselineOf = (report: TestReport): Baseline => ({ ...report, flaky: [] });

/**
 * The baseline after another run of the base: tests that differ, or that only one run has, decide
 * nothing. Complete only where both runs are, by the same runner.
 */
export function steadyBaseline(first: TestReport | Baseline, second: TestReport): Baseline {
  const known = "flaky" in first ? first.flaky : [];
  const names = new Set([...first.tests.keys(), ...second.tests.keys()]);
  const differs = (name: string): boolean => first.tests.get(name) !== second.tests.get(name);
  const flaky = [...new Set([...known, ...[...names].filter(differs)])];
  const tests = new Map([...first.tests].filter(([name]) => !differs(name)));
  const complete = first.complete && second.complete && first.runner === second.runner;
  return { ...first, tests, complete, flaky };
}

/** The baseline in which these tests decide nothing. */
export function withTestsSetAside(base: Baseline, names: readonly string[]): Baseline {
  if (names.length === 0) return base;
  const tests = new Map(base.tests);
  for (const name of names) tests.delete(name);
  return { ...base, tests, flaky: [...base.flaky, ...names] };
}

const extensions = supportedLanguages
  .filter(({ testing }) => testing.namesStartWithFile)
  .flatMap(({ grammars }) => Object.values(grammars).flatMap((one) => one.extensions));
const file = new RegExp(`^\\S+\\.(?:${extensions.join("|")})(?: > |::|#)`, "u");
const wordsOf = (name: string): string =>
  ` ${name
    .replace(file, "")
    .replace(/::|[\s>›./[\]()]+/gu, " ")
    .trim()} `;

/** Whether a test is one that a brief names: by whole words, and never by its file. */
export const isOutdated = (name: string, outdated: readonly string[]): boolean =>
  outdated.some((one) => wordsOf(name).includes(wordsOf(one)));

export const withoutFile = (name: string): string => name.replace(file, "");

/** A test's name without its parameters and its number: the rows of one table share it. */
const tableOf = (name: string): string => withoutRepeatNumber(name).replace(/\[.*\]$|#?\d+$/u, "");

/**
 * Tests of the baseline that are rightly absent after test files were edited: outdated ones, those
 * that run in another file now, and rows that got other numbers in a table that has grown.
 */
export function retiredIn(
  base: TestReport,
  after: TestReport,
  outdated: readonly string[],
): readonly string[] {
  const [before, now] = [base, after].map(({ tests }) => Map.groupBy(tests.keys(), tableOf));
  const grown = (name: string): boolean =>
    (now?.get(tableOf(name))?.length ?? 0) > (before?.get(tableOf(name))?.length ?? 0);
  const absent = [...base.tests.keys()].filter((name) => !after.tests.has(name));
  const fresh = [...after.tests].filter(([name, is]) => !base.tests.has(name) && is !== "skipped");
  const arrived = Map.groupBy(fresh, ([name]) => withoutFile(name));
  // Each arrival is used up, so one new test cannot excuse two absent ones of the same name.
  const takeArrival = (name: string) => arrived.get(withoutFile(name))?.pop() !== undefined;
  return absent.filter((name) => isOutdated(name, outdated) || grown(name) || takeArrival(name));
}

/** The passing tests that differ from these absent ones only in numbers, such as the time. */
export function renamedIn(base: TestReport, after: TestReport, names: readonly string[]) {
  const shapeOf = (name: string): string => name.replace(/\d+/gu, "0");
  const shapes = new Set(names.filter((name) => !after.tests.has(name)).map(shapeOf));
  if (shapes.size === 0) return [];
  return namesWith(after, "passed").filter(
    (name) => !base.tests.has(name) && shapes.has(shapeOf(name)),
  );
}

export interface CaseChanges {
  /** Tests that ran and that the baseline does not have. */
  readonly fresh: readonly string[];
  /** Tests that fail, and did not on the base. */
  readonly failed: readonly string[];
  /** Tests that passed on the base, and are absent or skipped now. */
  readonly lost: readonly string[];
}

/** @param retired names that may be absent. */
export function casesOf(
  base: Baseline,
  after: TestReport,
  retired: readonly string[] = [],
): CaseChanges {
  const names = without([...after.tests.keys()], base.flaky);
  const now = (name: string) => after.tests.get(name) ?? "skipped";
  const passed = [...base.tests.keys()].filter((name) => base.tests.get(name) === "passed");
  return {
    fresh: names.filter((name) => !base.tests.has(name) && now(name) !== "skipped"),
    failed: names.filter((name) => now(name) === "failed" && base.tests.get(name) !== "failed"),
    lost: without(passed, retired).filter((name) => now(name) === "skipped"),
  };
}

/** Whether a runner reports this name as failed only as the group of a test that fails. */
export const isFailedGroup = (group: string, failed: readonly string[]): boolean =>
  failed.some((name) => name.startsWith(`${group} > `) || name.startsWith(`${group}/`));

const noise = [
  /^\s*(?:[✓✔√] |ok \d|$)/u,
  ...supportedLanguages.flatMap((one) => one.testing.noise ?? []),
];

const noiseBlocks = supportedLanguages.flatMap((one) => one.testing.noiseBlock ?? []);

const withoutNoise = (text: string): string =>
  readableLines(noiseBlocks.reduce((rest, block) => rest.replace(block, ""), text))
    .filter((line) => !noise.some((pattern) => pattern.test(line)))
    .join("\n");

/** The end of a command's output, without passed tests and the runner's own stack frames. */
export function tailOf(output: string, charsMax = 1500): string {
  const text = withoutNoise(output);
  return text.length <= charsMax ? text : text.slice(-charsMax).replace(/^.*\n(?=\s*\S)/u, "");
}

/** What the runner says about each of these failed tests. */
export function errorsOf(report: TestReport, output: string, names: readonly string[]) {
  const failures = readFailures(report, output);
  return names.map((name) => {
    const said = failuresOf(failures, withoutRepeatNumber(name)).slice(0, 3);
    const error = said.map(({ text }) => clipText(withoutNoise(text), 700)).join("\n");
    return { name, error: error || tailOf(output, 700) };
  });
}

/** The packages that fail to compile only after a change. */
export const newlyUnbuilt = (base: TestReport, { unbuilt = [] }: TestReport): readonly string[] =>
  unbuilt.filter((name) => !base.unbuilt?.includes(name));
