// Reads the output of ava, jest, mocha, `node --test` and vitest: each test's result, and why the
// failed ones failed.
import {
  assertionPrefix,
  collectTests,
  lineMax,
  nameSeparator,
  numberIn,
  onlyMatch,
  rangesOf,
  readEachPart,
  splitBlocks,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestReport,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import { readTap, whyTap, withoutAvaFile } from "../../core/test-output/tap.ts";
import type { Runner } from "../testing.ts";
import { nameMax, preferringJson } from "./json-reports.ts";

/** By the mark that starts the line of a result. Mocha numbers its failures instead. */
function statusOf(mark: string): TestStatus {
  if (/^[✓✔√]/u.test(mark)) return "passed";
  return /^[✕×✘✖\d]/u.test(mark) ? "failed" : "skipped";
}

// Ava's default reporter. Its `--tap` output is read as TAP.

const avaResult = /^ {2}(✔(?: \[expected fail\])?|✘ \[[\w ]+\]:|- \[(?:skip|todo)\]) (.+)$/u;
const avaCount = /^ {2}(\d+) (?:tests? (passed|failed|skipped|todo)|(known) failures?)$/u;
/** Tests that had not ended when ava gave up waiting. They count as failed. */
const avaPending = /^ {2}◌ (.+)$/u;
const avaPendingCount = /^ {2}(\d+) tests? remained pending after a timeout$/u;
const avaRule = "  ─";

/** Ava counts passed tests only when none failed. */
const readAva: ReportReader = (lines) => {
  const counts = lines.map((line) => avaCount.exec(line)).filter((one) => one !== null);
  if (counts.length === 0 || !lines.includes(avaRule)) return null;
  const sum = (...words: readonly string[]): number =>
    counts
      .filter((one) => words.includes(one[2] ?? one[3] ?? ""))
      .reduce((total, one) => total + numberIn(one), 0);
  const titles = headingsIn(lines);
  const found = collectTests();
  for (const line of lines) {
    const [, mark, text = ""] = avaResult.exec(line) ?? [];
    if (mark === undefined) continue;
    const status = statusOf(mark);
    const name =
      status === "failed" ? titleIn(text, titles) : text.replace(/ \([\d. ms]+s\)$/u, "");
    found.add([withoutAvaFile(name)], status);
  }
  const { passed, failed, skipped } = found.counts;
  const pending = lines.flatMap((line) => avaPending.exec(line)?.[1] ?? []);
  for (const name of pending) found.add([withoutAvaFile(name)], "failed");
  const pendingCounts = lines.map((line) => numberIn(avaPendingCount.exec(line)));
  const complete =
    pending.length === pendingCounts.reduce((total, count) => total + count, 0) &&
    failed === sum("failed") &&
    skipped === sum("skipped", "todo") &&
    (failed > 0 || passed === sum("passed", "known"));
  return { runner: "ava", tests: found.tests, complete };
};

const isHeading = (lines: readonly string[], i: number): boolean =>
  lines[i - 1] === "" && (lines[i - 2] === avaRule || lines[i - 2] === "") && lines[i] !== "";

const headingsIn = (lines: readonly string[]): ReadonlySet<string> =>
  new Set(lines.filter((_, i) => isHeading(lines, i)).map((line) => line.trim()));

/** A failed test's line goes on with its message. Only its heading shows where the title ends. */
const titleIn = (text: string, titles: ReadonlySet<string>): string =>
  text
    .split(" ")
    .map((_, i, words) => words.slice(0, i + 1).join(" "))
    .findLast((title) => titles.has(title)) ?? text;

const whyAva: FailureReader = (lines) =>
  splitBlocks(
    lines,
    (line, i) => (isHeading(lines, i) && !avaCount.test(line) ? line.trim() : null),
    (line) => line === avaRule,
  ).map((part) => testFailureOf(withoutAvaFile(part.head), part.lines));

// Jest's JSON, or its verbose text: a header per file, with suites and tests under it.

const jestHeader = /^(?: *|\S.*?)(?:PASS|FAIL) {1,2}(\S.*?)(?: \(\d[^()]*\))?$/u;
const jestResult = /^( {2,})([✓✔√✕×○✎]) (?:(?:skipped|todo) )?(.*?)(?: \(\d+(?:\.\d+)? m?s\))?$/u;
const jestSummary = /^Tests: +(.+), (\d+) total$/u;

/** Only lines between a file's header and the next blank line are tests; counts must agree. */
const readJestRun: ReportReader = (lines) => {
  if (!lines.some((text) => /^Test Suites: .* total$/u.test(text))) return null;
  const found = collectTests();
  let path: string[] | null = null;
  for (const text of lines) {
    const opened = jestHeader.exec(text);
    if (opened) {
      path = [opened[1] ?? ""];
      continue;
    }
    if (text.trim() === "" || text.trimStart().startsWith("●")) path = null;
    // An unindented line is the rest of a title with a line break, or what a test printed.
    if (path === null || !text.startsWith("  ")) continue;
    const match = jestResult.exec(text);
    const depth = ((match?.[1] ?? /^ */u.exec(text)?.[0] ?? "").length / 2) | 0;
    path = path.slice(0, depth);
    if (match) found.add([...path, match[3] ?? ""], statusOf(match[2] ?? ""));
    else path.push(text.trim());
  }
  const hit = onlyMatch(lines, jestSummary)?.match;
  const text = hit?.[1] ?? "";
  const complete =
    hit !== undefined &&
    found.tests.size === Number(hit[2]) &&
    found.counts.passed === numberIn(/(\d+) passed/u.exec(text)) &&
    found.counts.failed === numberIn(/(\d+) failed/u.exec(text));
  return { runner: "jest", tests: found.tests, complete };
};

const jestBullet = /^ {2}● (.+)$/u;

/** `● suite › name`, indented text below; jest names no type for assertions and plain errors. */
const jestFailuresIn: FailureReader = (lines) =>
  splitBlocks(
    lines,
    (line) => jestBullet.exec(line)?.[1] ?? null,
    (line) => /^\S/u.test(line),
  ).map(({ head, lines: own }) => {
    const bare = own.map((line) => line.replace(/^ {4}/u, ""));
    const first = bare.find((line) => line.trim() !== "") ?? "";
    const typed = /^\w*Error\b.*:|^thrown: /u.test(first);
    const compared = bare.some((line) => /^(?:Expected|Received)\b/u.test(line));
    const assertion = /^(?:expect|assert)[(.]/u.test(first) || (!typed && compared);
    const name = head.replaceAll(" › ", nameSeparator);
    return testFailureOf(name, assertion ? [assertionPrefix, ...bare] : bare);
  });

// Mocha's JSON, or its spec reporter: suites by indentation, failures numbered, counts at the end.

const mochaResult = /^((?: {2})+)([✓✔√-]|\d+\)) (.+?)(?: \(\d+ms\))?$/u;
const mochaSummary = /^ {2}(\d+) passing \(\d+\w+\)$/u;
/** What a test printed without a line break, in front of the next result. */
const printedPrefix = /^\S.*?(?=(?: {2})+(?:[✓✔√]|\d+\)) )/u;
const mochaSuite = /^((?: {2})+)(\S.*)$/u;

/** Suites are plain lines at even indentation; counts of passing, pending, failing must agree. */
const readMochaRun: ReportReader = (lines) => {
  const passing = onlyMatch(lines, mochaSummary);
  if (!passing) return null;
  const found = collectTests();
  let path: string[] = [];
  for (const text of lines.slice(0, passing.index)) {
    const match = mochaResult.exec(text.replace(printedPrefix, ""));
    const opened = match ?? mochaSuite.exec(text);
    if (!opened) continue;
    path = path.slice(0, (opened[1] ?? "").length / 2 - 1);
    if (match) found.add([...path, match[3] ?? ""], statusOf(match[2] ?? ""));
    else path.push(opened[2] ?? "");
  }
  const tail = lines.slice(passing.index);
  const countOf = (word: string): number =>
    numberIn(onlyMatch(tail, new RegExp(`^ {2}(\\d+) ${word}$`, "u"))?.match);
  const complete =
    found.counts.passed === numberIn(passing.match) &&
    found.counts.skipped === countOf("pending") &&
    found.counts.failed === countOf("failing");
  return { runner: "mocha", tests: found.tests, complete };
};

/** Below `n failing`: a number, the suites and the name in lines of their own, up to a colon. */
const mochaFailuresIn: FailureReader = (lines) => {
  const start = lines.findIndex((line) => /^ {2}\d+ failing$/u.test(line));
  if (start < 0) return [];
  const numbered = /^ {2}\d+\) (.*)$/u;
  return splitBlocks(
    lines.slice(start + 1),
    (line) => numbered.exec(line)?.[1] ?? null,
    () => false,
  ).map(({ head, lines: own }) => {
    if (head.endsWith(":")) return testFailureOf(head.slice(0, -1), own);
    const last = own.findIndex((line) => line.endsWith(":"));
    const path = [head, ...own.slice(0, last + 1).map((line) => line.trim())];
    return testFailureOf(path.join(nameSeparator).replace(/:$/u, ""), own.slice(last + 1));
  });
};

/** A report ends at the first two empty lines after its counts and its last failure. */
function mochaRunsIn(lines: readonly string[]) {
  let lastFailure: string | null = null;
  let isEnding = false;
  return rangesOf(lines, (i) => {
    const line = lines[i] ?? "";
    const failing = /^ {2}(\d+) failing$/u.exec(line);
    if (failing) [lastFailure, isEnding] = [`  ${failing[1]}) `, false];
    if (mochaSummary.test(line) || (lastFailure !== null && line.startsWith(lastFailure))) {
      [lastFailure, isEnding] = [null, true];
    }
    if (!isEnding || line !== "" || lines[i - 1] !== "") return false;
    isEnding = false;
    return true;
  });
}

// The spec reporter of `node --test`. What tests print could imitate the reporter's own lines.

const nodeResult =
  /^( *)([✔✖﹣⚠▶]) (.*?)(?: \([\d.]+ms\))?(?: # (SKIP|TODO|EXPECTED FAILURE|(?<=ms\) # ).).*)?$/u;
const nodeCountNames = ["tests", "suites", "pass", "fail", "cancelled", "skipped", "todo"] as const;

const readNodeSpec: ReportReader = (lines) => {
  const report = readNodeRun(lines);
  return report?.complete === false ? readNodeRun(lines.map(withoutPrinted)) : report;
};

/**
 * Drops text before a mark, and results without a duration. A printed result that has one stays,
 * and so does a real one that it would hide: together they exceed the summary's count.
 */
function withoutPrinted(text: string): string {
  const at = text.search(/(?: {2})*[✔✖﹣⚠▶ℹ] /u);
  const rest = at < 0 ? "" : text.slice(at);
  return /^ *[▶ℹ]| \([\d.]+ms\)| # SKIP/u.test(rest) ? rest : "";
}

/**
 * A suite opens with `▶`, its tests follow deeper, and it closes with its own mark. The reporter
 * passes on what tests print, so marks are believed only where a line starts with one, and only
 * when all lines together are as many as the one summary at the end counts.
 */
function readNodeRun(lines: readonly string[]): TestReport | null {
  const summaries = lines.flatMap((text, index) => (/^ℹ tests \d+$/u.test(text) ? [index] : []));
  const end = summaries.at(-1);
  if (end === undefined) return null;
  const summary = readNodeSummary(lines, end);
  const found = collectTests();
  const open: string[] = [];
  let closed = 0;
  let garbled = summaries.length !== 1;
  let closedFailed = false;
  for (const text of lines.slice(0, end)) {
    const match = nodeResult.exec(text);
    if (!match) {
      garbled ||= /[✔✖﹣▶]/u.test(text);
      continue;
    }
    const [, indent = "", mark = "", name = "", directive] = match;
    const depth = indent.length / 2;
    if (depth > open.length || !Number.isInteger(depth)) {
      garbled = true;
    } else if (mark === "▶") {
      garbled ||= depth !== open.length;
      open.push(name);
    } else if (depth === open.length - 1 && open.at(-1) === name) {
      open.pop();
      closed += 1;
      closedFailed ||= mark === "✖";
    } else {
      garbled ||= depth !== open.length;
      found.add([...open.slice(0, depth), name], directive ? "skipped" : statusOf(mark));
    }
  }
  const total = found.tests.size + closed;
  const failed = found.counts.failed > 0 || closedFailed;
  const agrees =
    summary !== null &&
    total === summary.tests + summary.suites &&
    failed === summary.fail + summary.cancelled > 0;
  return {
    runner: "node-spec",
    tests: found.tests,
    complete: agrees && !garbled && open.length === 0,
  };
}

/** The seven counts in their order, closed by the duration; null when any is missing. */
function readNodeSummary(lines: readonly string[], from: number) {
  const counts = nodeCountNames.map((key, offset) => {
    const match = /^ℹ (\w+) (\d+)$/u.exec(lines[from + offset] ?? "");
    return match?.[1] === key ? Number(match[2]) : null;
  });
  const [tests, suites, , fail, cancelled] = counts;
  const timed = /^ℹ duration_ms \d/u.test(lines[from + nodeCountNames.length] ?? "");
  if (!timed || counts.includes(null)) return null;
  return { tests: tests ?? 0, suites: suites ?? 0, fail: fail ?? 0, cancelled: cancelled ?? 0 };
}

/** Below `failing tests:` each failure opens with its place and its mark. */
const whyNodeSpec: FailureReader = (lines) => {
  const start = lines.findIndex((line) => line === "✖ failing tests:");
  if (start < 0) return [];
  const below = lines.slice(start + 1);
  const named = (line: string, i: number): string | null => {
    if (!/^test at .+:\d+:\d+$/u.test(below[i - 1] ?? "")) return null;
    return /^✖ (.*?)(?: \(\d+(?:\.\d+)?ms\))?$/u.exec(line)?.[1] ?? null;
  };
  return splitBlocks(below, named, (line) => /^test at .+:\d+:\d+$/u.test(line)).map((part) =>
    testFailureOf(part.head, part.lines),
  );
};

// Vitest's JSON, or its verbose reporter. The default one does not name tests that pass.

const vitestResult = /^(?:\S.*?)? ([✓✔×↓□]) (.+)$/su;
/** Duration, retries, repeats and memory use, which differ between runs. */
const measurements =
  /(?: \(re\w+ x\d+\))*(?: \d+ ?ms(?: \(re\w+ x\d+\))*)?(?: \d+ MB heap used)?$/u;
const vitestSummary = /^ +Tests {2}(.+) \((\d+)\)$/u;

/** Lines are `file > suite > name`; blocks that a test printed are skipped; counts must agree. */
const readVitestRun: ReportReader = (lines, whole) => {
  const end = lines.findIndex((text) => /^⎯| +Test Files {2}/u.test(text));
  if (end === -1) return null;
  const found = collectTests();
  let printed = false;
  for (const line of whole.slice(0, end)) {
    const text = line.slice(0, lineMax);
    if (/^(stdout|stderr) \| /u.test(text)) printed = true;
    if (text === "") printed = false;
    const [, glyph = "", name = ""] = vitestResult.exec(text) ?? [];
    if (!printed && name.includes(nameSeparator))
      found.add([name.replace(measurements, "").slice(0, nameMax)], statusOf(glyph));
  }
  const hit = onlyMatch(lines, vitestSummary)?.match;
  const text = hit?.[1] ?? "";
  const complete =
    hit !== undefined &&
    found.tests.size === Number(hit[2]) &&
    found.counts.passed ===
      numberIn(/(\d+) passed/u.exec(text)) + numberIn(/(\d+) expected fail/u.exec(text)) &&
    found.counts.failed === numberIn(/(\d+) failed/u.exec(text));
  return { runner: "vitest", tests: found.tests, complete };
};

/** Each failure opens with ` FAIL  file > suite > name`; several tests may share one error. */
const vitestFailuresIn: FailureReader = (lines) => {
  const start = lines.findIndex((line) => /^⎯+ Failed (?:Tests|Suites) \d+ ⎯+$/u.test(line));
  if (start < 0) return [];
  const named = (line: string): string | null =>
    / ?FAIL {2}(?:\|[^|]*\| )?(.+)$/u.exec(line)?.[1] ?? null;
  const found = splitBlocks(lines.slice(start), named, (line) => /^⎯+\[\d+\/\d+\]⎯$/u.test(line));
  let shared: readonly string[] = [];
  const fromLast = found.toReversed().map(({ head, lines: own }) => {
    if (own.length > 0) shared = own;
    return testFailureOf(head, shared);
  });
  return fromLast.toReversed();
};

/** A report ends with its summary. */
const runsUpTo = (summary: RegExp) => (lines: readonly string[]) =>
  rangesOf(lines, (i) => summary.test(lines[i - 1] ?? ""));

export const runners: readonly Runner[] = [
  {
    id: "node-spec",
    name: "node --test",
    command: "node --test",
    read: readNodeSpec,
    why: whyNodeSpec,
    reportLine: /[✔✖﹣⚠▶ℹ] /u,
    isExample: true,
  },
  {
    id: "tap",
    name: "TAP",
    command: "node --test --test-reporter=tap",
    read: readTap,
    why: whyTap,
    reportLine: new RegExp(
      String.raw`\bok \d|^ *(?:ok$|1\.\.\d|---$|\.\.\.$|# Subtest: )|` +
        String.raw`^(?:TAP version|# (?:tests|pass|fail|duration_ms) |# time=)`,
      "u",
    ),
  },
  {
    id: "vitest",
    name: "vitest",
    command: "vitest run --reporter=verbose",
    ...preferringJson(
      "vitest",
      readEachPart(readVitestRun, runsUpTo(vitestSummary)),
      vitestFailuresIn,
    ),
    none: /^No test files found, exiting with code \d$/u,
    isExample: true,
  },
  {
    id: "jest",
    name: "jest",
    command: "jest --verbose",
    ...preferringJson("jest", readEachPart(readJestRun, runsUpTo(jestSummary)), jestFailuresIn),
    // Vitest writes the same report.
    reportLine: /\{"num\w+TestSuites":/u,
    none: /^No tests found, exiting with code \d$/u,
  },
  {
    id: "mocha",
    name: "mocha",
    command: "mocha --reporter spec",
    ...preferringJson("mocha", readEachPart(readMochaRun, mochaRunsIn), mochaFailuresIn),
    none: /^Error: No test files found(?:: .*)?$/u,
  },
  { id: "ava", name: "ava", command: "ava --tap", read: readAva, why: whyAva },
];
