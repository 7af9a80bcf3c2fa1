// Reads jest's JSON, or its verbose text: a header per file, with suites and tests under it.
import { asserted, failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import {
  collect,
  nested,
  numberIn,
  onlyMatch,
  type Reader,
  type Status,
} from "../../core/test-output/reader.ts";
import { inTurn, rangesOf } from "../../core/test-output/in-turn.ts";
import { failuresIn, jestDocuments, reportOf } from "./json-reports.ts";

const header = /^(?: *|\S.*?)(?:PASS|FAIL) {1,2}(\S.*?)(?: \(\d[^()]*\))?$/u;
const test = /^( {2,})([✓✔√✕×○✎]) (?:(?:skipped|todo) )?(.*?)(?: \(\d+(?:\.\d+)? m?s\))?$/u;
const summary = /^Tests: +(.+), (\d+) total$/u;

/** Only lines between a file's header and the next blank line are tests; counts must agree. */
const readText: Reader = (lines) => {
  if (!lines.some((text) => /^Test Suites: .* total$/u.test(text))) return null;
  const found = collect();
  let path: string[] | null = null;
  for (const text of lines) {
    const opened = header.exec(text);
    if (opened) {
      path = [opened[1] ?? ""];
      continue;
    }
    if (text.trim() === "" || text.trimStart().startsWith("●")) path = null;
    // At the margin stands the rest of a title with a line break, or what a test printed.
    if (path === null || !text.startsWith("  ")) continue;
    const match = test.exec(text);
    const depth = ((match?.[1] ?? /^ */u.exec(text)?.[0] ?? "").length / 2) | 0;
    path = path.slice(0, depth);
    if (match) found.add([...path, match[3] ?? ""], statusOf(match[2] ?? ""));
    else path.push(text.trim());
  }
  const hit = onlyMatch(lines, summary)?.match;
  const text = hit?.[1] ?? "";
  const complete =
    hit !== undefined &&
    found.tests.size === Number(hit[2]) &&
    found.counts.passed === numberIn(/(\d+) passed/u.exec(text)) &&
    found.counts.failed === numberIn(/(\d+) failed/u.exec(text));
  return { runner: "jest", tests: found.tests, complete };
};

function statusOf(glyph: string): Status {
  if (glyph === "○" || glyph === "✎") return "skipped";
  return glyph === "✕" || glyph === "×" ? "failed" : "passed";
}

const bullet = /^ {2}● (.+)$/u;

/** `● suite › name`, indented text below; jest names no type for assertions and plain errors. */
const whyText: FailureReader = (lines) =>
  parts(
    lines,
    (line) => bullet.exec(line)?.[1] ?? null,
    (line) => /^\S/u.test(line),
  ).map(({ head, lines: own }) => {
    const bare = own.map((line) => line.replace(/^ {4}/u, ""));
    const first = bare.find((line) => line.trim() !== "") ?? "";
    const typed = /^\w*Error\b.*:|^thrown: /u.test(first);
    const compared = bare.some((line) => /^(?:Expected|Received)\b/u.test(line));
    const assertion = /^(?:expect|assert)[(.]/u.test(first) || (!typed && compared);
    const name = head.replaceAll(" › ", nested);
    return failure(name, assertion ? [asserted, ...bare] : bare);
  });

const readTexts = inTurn(readText, (lines) =>
  rangesOf(lines, (i) => summary.test(lines[i - 1] ?? "")),
);

export const readJest: Reader = (lines, whole) =>
  reportOf("jest", jestDocuments(whole, "jest")) ?? readTexts(lines, whole);

export const whyJest: FailureReader = (lines, whole) =>
  failuresIn(jestDocuments(whole, "jest"), whyText(lines, whole));
