// Reads mocha's JSON or spec reporter: suites by indentation, failures numbered, counts at the end.
import { failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import {
  collect,
  nested,
  numberIn,
  onlyMatch,
  type Reader,
  type Status,
} from "../../core/test-output/reader.ts";
import { inTurn, rangesOf } from "../../core/test-output/in-turn.ts";
import { failuresIn, mochaDocuments, reportOf } from "./json-reports.ts";

const test = /^((?: {2})+)(?:([✓✔√])|(-)|(\d+)\)) (.+?)(?: \(\d+ms\))?$/u;
const summary = /^ {2}(\d+) passing \(\d+\w+\)$/u;
/** What a test printed without ending its line. */
const printed = /^\S.*?(?=(?: {2})+(?:[✓✔√]|\d+\)) )/u;
const suite = /^((?: {2})+)(\S.*)$/u;

/** Suites are plain lines at even indentation; counts of passing, pending, failing must agree. */
const readText: Reader = (lines) => {
  const passing = onlyMatch(lines, summary);
  if (!passing) return null;
  const found = collect();
  let path: string[] = [];
  for (const text of lines.slice(0, passing.index)) {
    const match = test.exec(text.replace(printed, ""));
    const opened = match ?? suite.exec(text);
    if (!opened) continue;
    path = path.slice(0, (opened[1] ?? "").length / 2 - 1);
    if (match) found.add([...path, match[5] ?? ""], statusOf(match));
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

function statusOf(match: RegExpExecArray): Status {
  if (match[2] !== undefined) return "passed";
  return match[3] === undefined ? "failed" : "skipped";
}

/** Below `n failing`: a number, the suites and the name in lines of their own, up to a colon. */
const whyText: FailureReader = (lines) => {
  const start = lines.findIndex((line) => /^ {2}\d+ failing$/u.test(line));
  if (start < 0) return [];
  const numbered = /^ {2}\d+\) (.*)$/u;
  return parts(
    lines.slice(start + 1),
    (line) => numbered.exec(line)?.[1] ?? null,
    () => false,
  ).map(({ head, lines: own }) => {
    if (head.endsWith(":")) return failure(head.slice(0, -1), own);
    const last = own.findIndex((line) => line.endsWith(":"));
    const path = [head, ...own.slice(0, last + 1).map((line) => line.trim())];
    return failure(path.join(nested).replace(/:$/u, ""), own.slice(last + 1));
  });
};

/** A report ends at the first two empty lines after its counts and its last failure. */
function reports(lines: readonly string[]) {
  let lastFailure: string | null = null;
  let isEnding = false;
  return rangesOf(lines, (i) => {
    const line = lines[i] ?? "";
    const failing = /^ {2}(\d+) failing$/u.exec(line);
    if (failing) [lastFailure, isEnding] = [`  ${failing[1]}) `, false];
    if (summary.test(line) || (lastFailure !== null && line.startsWith(lastFailure))) {
      [lastFailure, isEnding] = [null, true];
    }
    if (!isEnding || line !== "" || lines[i - 1] !== "") return false;
    isEnding = false;
    return true;
  });
}

const readTexts = inTurn(readText, reports);

export const readMocha: Reader = (lines, whole) =>
  reportOf("mocha", mochaDocuments(whole)) ?? readTexts(lines, whole);

export const whyMocha: FailureReader = (lines, whole) =>
  failuresIn(mochaDocuments(whole), whyText(lines, whole));
