// What the readers of test runners' output return, and the helpers that they share: for results,
// failures, test names, and output with several runs.
import { withoutCodes } from "../text/sanitize.ts";

export type TestStatus = "passed" | "failed" | "skipped";

/** The named tests of one run of a test command. */
export interface TestReport {
  /** The id of the runner, those of several joined by `+`, or `unknown`. */
  readonly runner: string;
  /** Full name (`suite > name`) to status; a name seen again gets ` #2`, ` #3`, … in order. */
  readonly tests: ReadonlyMap<string, TestStatus>;
  /** The report ends as its runner ends it, and its own counts agree with the tests read. */
  readonly complete: boolean;
  /** Packages that do not compile, if the runner goes on without them. */
  readonly unbuilt?: readonly string[];
}

/**
 * Reads the lines of one runner; null when they do not carry that runner's own summary.
 * @param lines the output with overlong lines replaced, so that a pattern never sees more than
 * `lineMax` characters.
 * @param whole the unshortened lines, for formats such as JSON and XML.
 */
export type ReportReader = (
  lines: readonly string[],
  whole: readonly string[],
) => TestReport | null;

/** Characters; a longer line names no test. */
export const lineMax = 500;

/** What joins suite and test in a full name. */
export const nameSeparator = " > ";

/** Lines without terminal codes; a lone carriage return stays, so that it cannot hide text. */
export function plainLines(output: string): readonly string[] {
  return withoutCodes(output).split(/\r?\n/u);
}

/** The lines that patterns may see; one that is too long becomes an ellipsis. */
export const shortLines = (lines: readonly string[]): readonly string[] =>
  lines.map((text) => (text.length > lineMax ? "…" : text));

/** A parameter that prints as `<Foo at 0x7f0c>` would rename its test in every run. */
export const withoutAddresses = (name: string): string =>
  name.replace(/ at 0x[\da-f]{6,16}>/gu, ">");

/** Collects statuses by name and counts them. */
export function collectTests() {
  const tests = new Map<string, TestStatus>();
  const times = new Map<string, number>();
  const counts = { passed: 0, failed: 0, skipped: 0 };
  return {
    tests,
    counts,
    add(path: readonly string[], status: TestStatus): void {
      const name = withoutAddresses(withoutCodes(path.join(nameSeparator)));
      const time = (times.get(name) ?? 0) + 1;
      times.set(name, time);
      tests.set(time === 1 ? name : `${name} #${time}`, status);
      counts[status] += 1;
    },
  };
}

/** The one match of a pattern among lines, with its index; null when there is none or several. */
export function onlyMatch(lines: readonly string[], pattern: RegExp) {
  const hits = lines.flatMap((line, index) => {
    const match = pattern.exec(line);
    return match ? [{ index, match }] : [];
  });
  const [hit] = hits;
  return hits.length === 1 && hit ? hit : null;
}

/** The number in a capture group; 0 when the group is absent. */
export const numberIn = (match: RegExpExecArray | null | undefined, group = 1): number =>
  Number(match?.[group] ?? 0);

// Failures: what a runner says about each test that failed.

export interface TestFailure {
  /** The test as this part of the report names it: often without its file or its suites. */
  readonly test: string;
  /**
   * The error's type and message first (`TypeError: f is not a function`), then its stack. Where
   * the runner itself tells failed assertions from errors, or prints no type for them, they begin
   * with `assertion: `.
   */
  readonly text: string;
}

/**
 * Reads why tests failed from the lines of one runner. A test may be named several times, because
 * what tests print can look like a failure. Callers must consider all of its entries.
 */
export type FailureReader = (
  lines: readonly string[],
  whole: readonly string[],
) => readonly TestFailure[];

/** Begins the text of a failure that the runner calls a failed assertion. */
export const assertionPrefix = "assertion: ";

/** The most failures that are read from one report. */
export const failuresMax = 500;
/** The most lines that are kept of one failure. */
export const linesMax = 60;
const charsMax = 4000;

/** At most 60 lines and 4,000 characters of a failure's text, without the indent of its first. */
export function testFailureOf(test: string, lines: readonly string[]): TestFailure {
  const from = lines.findIndex((line) => line.trim() !== "");
  const shown = from < 0 ? [] : lines.slice(from, from + linesMax);
  return {
    test: withoutCodes(test),
    text: withoutCodes(shown.join("\n")).trim().slice(0, charsMax),
  };
}

const flattenName = (name: string): string => name.replaceAll(nameSeparator, " ");

/** The failures whose names match the test most closely, and those of the tests nested in it. */
export function failuresOf(all: readonly TestFailure[], name: string): readonly TestFailure[] {
  const ways: readonly ((test: string) => boolean)[] = [
    (test) => flattenName(test) === flattenName(name),
    (test) => endsWithTestName(test, name) || endsWithTestName(name, test),
    (test) => flattenName(test).endsWith(` ${flattenName(name)}`),
  ];
  for (const way of ways) {
    const found = all.filter(({ test }) => way(test));
    if (found.length === 0) continue;
    const inside = (test: string): boolean =>
      found.some((outer) => test.startsWith(`${outer.test}${nameSeparator}`));
    return [...found, ...all.filter(({ test }) => inside(test))];
  }
  return [];
}

/**
 * Splits lines into blocks. Each runs from a line that `opens` to the next such line, or to one
 * that `ends`.
 */
export function splitBlocks<Head>(
  lines: readonly string[],
  opens: (line: string, i: number) => Head | null,
  ends: (line: string) => boolean,
): readonly { readonly head: Head; readonly lines: readonly string[] }[] {
  const list: { head: Head; lines: string[] }[] = [];
  let open: string[] | null = null;
  for (const [i, line] of lines.entries()) {
    const head = opens(line, i);
    if (head !== null) list.push({ head, lines: (open = []) });
    else if (ends(line)) open = null;
    else open?.push(line);
  }
  return list;
}

// Finds a test, as its source names it, among the full names that its runner prints.

/** A name without the ` #2` that `collectTests` adds to a repeated one. */
export const withoutRepeatNumber = (name: string): string => name.replace(/ #\d+$/u, "");

/**
 * The statuses of all tests with exactly this name. If there is none, a name may also have a file
 * or package before it and parameters after it: `a.py > x[1]`, `A > x(int)[1]`.
 * @param name `suite > name`, as the test's source has it.
 */
export function statusesOf(
  tests: ReadonlyMap<string, TestStatus>,
  name: string,
): readonly TestStatus[] {
  const all = [...tests];
  const same = all.filter(([full]) => full === name || withoutRepeatNumber(full) === name);
  const found = same.length > 0 ? same : all.filter(([full]) => endsWithTestName(full, name));
  return found.map(([, status]) => status);
}

/** Whether a runner's full name ends with the name from the source, parameters aside. */
export function endsWithTestName(full: string, name: string): boolean {
  const plain = withoutRepeatNumber(full);
  return [plain, plain.replace(/(?:\([^)]*\))?(?:\[[^\]]*\])?$/u, "")].some(
    (text) => text === name || text.endsWith(`${nameSeparator}${name}`),
  );
}

// Reads the output of a command that runs several packages or runners in turn.

/** The index ranges of the parts of an output. @param isStart whether a line begins a new part. */
export function rangesOf(lines: readonly string[], isStart: (i: number) => boolean) {
  const starts = [...lines.keys()].filter((i) => i === 0 || isStart(i));
  return starts.map((start, i) => [start, starts[i + 1] ?? lines.length] as const);
}

/** A reader of the sum of the parts' reports, which is complete if each of them is. */
export const readEachPart =
  (
    read: ReportReader,
    split: (lines: readonly string[]) => ReturnType<typeof rangesOf>,
  ): ReportReader =>
  (lines, whole) =>
    sumReports(
      split(lines).flatMap((range) => read(lines.slice(...range), whole.slice(...range)) ?? []),
    );

/**
 * The tests of all reports; null if there is none. A change must be reported by the same runners as
 * its base, so another runner's report that code prints beside the real one still fails it.
 */
export function sumReports(reports: readonly TestReport[]): TestReport | null {
  const [first] = reports;
  if (first === undefined || reports.length === 1) return first ?? null;
  const found = collectTests();
  for (const { tests } of reports) {
    for (const [name, status] of tests)
      found.add([tests.has(withoutRepeatNumber(name)) ? withoutRepeatNumber(name) : name], status);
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
export const readEachRun =
  (
    read: ReportReader,
    isLast: (line: string, i: number, lines: readonly string[]) => boolean,
    started: RegExp,
  ): ReportReader =>
  (lines, whole) => {
    const ends = lines.flatMap((line, i) => (isLast(line, i, lines) ? [i + 1] : []));
    const reports = ends.map((end, i) =>
      read(lines.slice(ends[i - 1], end), whole.slice(ends[i - 1], end)),
    );
    const sum = sumReports(reports.filter((report) => report !== null));
    if (sum === null) return null;
    const isCut =
      reports.includes(null) || lines.slice(ends.at(-1)).some((line) => started.test(line));
    return { ...sum, complete: sum.complete && !isCut };
  };
