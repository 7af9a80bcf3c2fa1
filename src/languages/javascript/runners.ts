// Reads ava's default reporter. Its `--tap` output is read as TAP.
import { failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import { collect, numberIn, type Reader, type Status } from "../../core/test-output/reader.ts";
import { withoutAvaFile } from "../../core/test-output/tap-dialects.ts";

const test = /^ {2}(✔(?: \[expected fail\])?|✘ \[[\w ]+\]:|- \[(?:skip|todo)\]) (.+)$/u;
const count = /^ {2}(\d+) (?:tests? (passed|failed|skipped|todo)|(known) failures?)$/u;
const rule = "  ─";

/** Ava counts passed tests only when none failed. */
export const readAva: Reader = (lines) => {
  const counts = lines.map((line) => count.exec(line)).filter((one) => one !== null);
  if (counts.length === 0 || !lines.includes(rule)) return null;
  const sum = (...words: readonly string[]): number =>
    counts
      .filter((one) => words.includes(one[2] ?? one[3] ?? ""))
      .reduce((total, one) => total + numberIn(one), 0);
  const titles = headings(lines);
  const found = collect();
  for (const line of lines) {
    const [, mark, text = ""] = test.exec(line) ?? [];
    if (mark === undefined) continue;
    const status = statusOf(mark);
    const name =
      status === "failed" ? titleIn(text, titles) : text.replace(/ \([\d. ms]+s\)$/u, "");
    found.add([withoutAvaFile(name)], status);
  }
  const { passed, failed, skipped } = found.counts;
  const complete =
    failed === sum("failed") &&
    skipped === sum("skipped", "todo") &&
    (failed > 0 || passed === sum("passed", "known"));
  return { runner: "ava", tests: found.tests, complete };
};

function statusOf(mark: string): Status {
  if (mark.startsWith("✔")) return "passed";
  return mark.startsWith("✘") ? "failed" : "skipped";
}

const isHeading = (lines: readonly string[], i: number): boolean =>
  lines[i - 1] === "" && (lines[i - 2] === rule || lines[i - 2] === "") && lines[i] !== "";

const headings = (lines: readonly string[]): ReadonlySet<string> =>
  new Set(lines.filter((_, i) => isHeading(lines, i)).map((line) => line.trim()));

/** A failed test's line goes on with its message. Only its heading shows where the title ends. */
const titleIn = (text: string, titles: ReadonlySet<string>): string =>
  text
    .split(" ")
    .map((_, i, words) => words.slice(0, i + 1).join(" "))
    .findLast((title) => titles.has(title)) ?? text;

export const whyAva: FailureReader = (lines) =>
  parts(
    lines,
    (line, i) => (isHeading(lines, i) && !count.test(line) ? line.trim() : null),
    (line) => line === rule,
  ).map((part) => failure(withoutAvaFile(part.head), part.lines));
