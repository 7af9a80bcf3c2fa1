// Reads the output of a command that runs several packages or runners in turn.
import { once } from "./names.ts";
import { collect, type Reader, type Report } from "./reader.ts";

/** The index ranges of the parts of an output. @param isStart whether a line begins a new part. */
export function rangesOf(lines: readonly string[], isStart: (i: number) => boolean) {
  const starts = [...lines.keys()].filter((i) => i === 0 || isStart(i));
  return starts.map((start, i) => [start, starts[i + 1] ?? lines.length] as const);
}

/** A reader of the sum of the parts' reports, which is complete if each of them is. */
export const inTurn =
  (read: Reader, split: (lines: readonly string[]) => ReturnType<typeof rangesOf>): Reader =>
  (lines, whole) =>
    sumOf(
      split(lines).flatMap((range) => read(lines.slice(...range), whole.slice(...range)) ?? []),
    );

/**
 * The tests of all reports; null if there is none. A change must be reported by the same runners as
 * its base, so another runner's report that code prints beside the real one still fails it.
 */
export function sumOf(reports: readonly Report[]): Report | null {
  const [first] = reports;
  if (first === undefined || reports.length === 1) return first ?? null;
  const found = collect();
  for (const { tests } of reports) {
    for (const [name, status] of tests)
      found.add([tests.has(once(name)) ? once(name) : name], status);
  }
  const size = reports.reduce((sum, { tests }) => sum + tests.size, 0);
  const complete = found.tests.size === size && reports.every((report) => report.complete);
  const runner = [...new Set(reports.map((report) => report.runner))].join("+");
  const unbuilt = reports.flatMap((report) => report.unbuilt ?? []);
  return { runner, tests: found.tests, complete, ...(unbuilt.length > 0 && { unbuilt }) };
}

/**
 * Applies a reader of one run to each run.
 * @param isLast whether a line ends a run.
 * @param started matches a line of a run that is under way: after the last end, one was cut off.
 */
export const eachRun =
  (
    read: Reader,
    isLast: (line: string, i: number, lines: readonly string[]) => boolean,
    started: RegExp,
  ): Reader =>
  (lines, whole) => {
    const ends = lines.flatMap((line, i) => (isLast(line, i, lines) ? [i + 1] : []));
    const reports = ends.map((end, i) =>
      read(lines.slice(ends[i - 1], end), whole.slice(ends[i - 1], end)),
    );
    const sum = sumOf(reports.filter((report) => report !== null));
    if (sum === null) return null;
    const isCut =
      reports.includes(null) || lines.slice(ends.at(-1)).some((line) => started.test(line));
    return { ...sum, complete: sum.complete && !isCut };
  };
