// Reads the output of a test command as named tests, or its exit code where it names none.
import { supportedLanguages } from "../../languages/table.ts";
import type { Runner, TestTime } from "../../languages/testing.ts";
import { memoizeWeakly } from "../kernel.ts";
import { isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { junitFilesIn, splitAtJunit } from "../test-output/junit.ts";
import {
  failuresMax,
  plainLines,
  shortLines,
  sumReports,
  withoutAddresses,
  type TestFailure,
  type TestReport,
} from "../test-output/reader.ts";
import { fileNameOf, type Tree } from "../tree.ts";
import type { SandboxOutcome } from "./sandbox-port.ts";

/** The test runners of all languages. Every output is offered to each of them. */
export const runners: readonly Runner[] = supportedLanguages.flatMap(
  ({ testing }) => testing.runners,
);

/** The last line of an output that `long-output.ts` has shortened. */
export const condensedNote =
  "[Only the report of this output, and the text of its failures, is kept.]";

const unknownReport: TestReport = { runner: "unknown", tests: new Map(), complete: false };

function reportLines(output: string): readonly string[] {
  const { printed, reports } = splitAtJunit(output);
  return plainLines(reports ?? printed);
}

/**
 * Reads what a test command printed, by the table of runners.
 * @returns the named tests; an empty, incomplete report where no runner's own summary is found.
 * An incomplete summary that names no test yields to one that does. Never throws.
 */
export function readReport(output: string): TestReport {
  const { printed, reports } = splitAtJunit(output);
  // Each file may come from another runner, whose reader would hide the other files.
  return reports === null
    ? readText(printed)
    : (sumReports(junitFilesIn(reports).flatMap(readFile)) ?? unknownReport);
}

/** XML that is no report, such as that of coverage, is left out. */
const readFile = (text: string): readonly TestReport[] =>
  /<testsuite/u.test(text) ? [readText(text)] : [];

function readText(output: string): TestReport {
  const whole = plainLines(output);
  const lines = shortLines(whole);
  const all = runners.flatMap(({ id, read, none }): readonly TestReport[] => {
    const report = read(lines, whole);
    if (report !== null) return [report];
    const empty = none !== undefined && lines.some((text) => none.test(text));
    return empty ? [{ runner: id, tests: new Map(), complete: true }] : [];
  });
  const replaced = runners.flatMap(({ id, replaces = [] }) =>
    all.some(({ runner, tests }) => runner === id && tests.size > 0) ? replaces : [],
  );
  const read = all.filter(({ runner }) => !replaced.includes(runner));
  // In a shortened output, a summary without tests may be that of tests which were left out.
  const isCondensed = output.endsWith(`${condensedNote}\n`);
  const telling = read.filter((one) => isCondensed || one.tests.size > 0 || one.complete);
  if (telling.length > 1) return sumReports(telling) ?? unknownReport;
  const [report] = telling.length > 0 ? telling : read;
  return report && (telling.length === 1 || read.length === 1) ? report : unknownReport;
}

/**
 * Why the tests of a report failed.
 * @param output what the report was read from.
 * @returns at most 500; none where the runner is not known or says nothing. Never throws.
 */
export function readFailures({ runner }: TestReport, output: string): readonly TestFailure[] {
  const whole = reportLines(output);
  const lines = shortLines(whole);
  return runners
    .filter(({ id }) => runner.split("+").includes(id))
    .flatMap(({ why }) => why(lines, whole))
    .slice(0, failuresMax)
    .map((one) => ({ ...one, test: withoutAddresses(one.test) }));
}

/** How long each test took; empty where the runner does not tell. */
export const readTimes = ({ runner }: TestReport, output: string): readonly TestTime[] =>
  runners.find(({ id }) => id === runner)?.timesIn?.(reportLines(output)) ?? [];

// Evidence from a test command that names no tests: its exit code counts as one test.

/** The runner of such a report. */
export const exitCodeRunner = "exit code";
/** The only test of such a report. */
export const wholeCommand = "the test command";

/** Every try of a unit is compared with one outcome of the base, which lists the whole suite. */
/** A build may run a test runner too, whose summary says nothing about the suite. */
const reportOf = memoizeWeakly(
  (outcome: { readonly output: string; readonly setupChars?: number }) =>
    readReport(outcome.output.slice(outcome.setupChars ?? 0)),
);

/** What a run of the test command says, by the evidence that the base allowed. */
export function readOutcome(
  outcome: Exclude<SandboxOutcome, { readonly kind: "unavailable" }>,
  byExitCode = false,
): TestReport {
  if (!byExitCode) return reportOf(outcome);
  if (outcome.kind === "limit")
    return { runner: exitCodeRunner, tests: new Map(), complete: false };
  const status = outcome.code === 0 ? "passed" : "failed";
  return { runner: exitCodeRunner, tests: new Map([[wholeCommand, status]]), complete: true };
}

/** A syntax error in every language. */
export const plantedFault = ") a planted fault (\n";

/**
 * The tree with a syntax error in place of all its code, on which a command that tests anything
 * must fail. Tests, build files and the files that the command names stay as they are.
 */
export function withPlantedFault(tree: Tree, command: string): Tree {
  const words = new Set(command.split(/[^\w.+-]+/u));
  const planted = new Map(tree);
  for (const [path, entry] of tree) {
    if (typeof entry.content !== "string" || entry.mode === "120000") continue;
    const isNamed = words.has(fileNameOf(path));
    if (isNamed || isTestPath(path, tree) || isProtectedPath(path)) continue;
    planted.set(path, { ...entry, content: plantedFault });
  }
  return planted;
}

/** A command that prints this may have looked for the output of a build that was left out. */
export const missesFile = new RegExp(
  "Cannot find (?:module|package)|ENOENT|No such file|No module named|" +
    "(?:Failed|Unable) to (?:resolve|load)|: not found",
  "u",
);
