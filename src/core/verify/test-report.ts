// Test-runner output as named tests.
import { failuresMax, type Failure } from "../test-output/failure.ts";
import { plainLines, shortLines, type Report } from "../test-output/reader.ts";
import { sumOf } from "../test-output/in-turn.ts";
import { filesIn, splitAtJunit } from "../test-output/junit-file.ts";
import { runners } from "./runners.ts";

export type { Report, Status } from "../test-output/reader.ts";

const nothing: Report = { runner: "unknown", tests: new Map(), complete: false };

function reportLines(output: string): readonly string[] {
  const { printed, reports } = splitAtJunit(output);
  return plainLines(reports ?? printed);
}

/**
 * Reads what a test command printed, by the table of runners.
 * @returns the named tests; an empty, incomplete report where no runner's own summary is found.
 * An incomplete summary that names no test yields to one that does. Never throws.
 */
export function readReport(output: string): Report {
  const { printed, reports } = splitAtJunit(output);
  // Each file may come from another runner, whose reader would hide the other files.
  return reports === null
    ? readText(printed)
    : (sumOf(filesIn(reports).flatMap(readFile)) ?? nothing);
}

/** XML that is no report, such as that of coverage, is left out. */
const readFile = (text: string): readonly Report[] =>
  /<testsuite/u.test(text) ? [readText(text)] : [];

function readText(output: string): Report {
  const whole = plainLines(output);
  const lines = shortLines(whole);
  const all = runners.flatMap(({ id, read, none }): readonly Report[] => {
    const report = read(lines, whole);
    if (report !== null) return [report];
    const empty = none !== undefined && lines.some((text) => none.test(text));
    return empty ? [{ runner: id, tests: new Map(), complete: true }] : [];
  });
  const replaced = runners.flatMap(({ id, replaces = [] }) =>
    all.some(({ runner, tests }) => runner === id && tests.size > 0) ? replaces : [],
  );
  const read = all.filter(({ runner }) => !replaced.includes(runner));
  const telling = read.filter((report) => report.tests.size > 0 || report.complete);
  if (telling.length > 1) return sumOf(telling) ?? nothing;
  const [report] = telling.length > 0 ? telling : read;
  return report && (telling.length === 1 || read.length === 1) ? report : nothing;
}

/**
 * Why the tests of a report failed.
 * @param output what the report was read from.
 * @returns at most 500; none where the runner is not known or says nothing. Never throws.
 */
export function readFailures({ runner }: Report, output: string): readonly Failure[] {
  const whole = reportLines(output);
  const lines = shortLines(whole);
  return runners
    .filter(({ id }) => runner.split("+").includes(id))
    .flatMap(({ why }) => why(lines, whole))
    .slice(0, failuresMax);
}
