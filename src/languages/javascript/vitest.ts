// Reads vitest's JSON or verbose reporter; its default one does not name tests that pass.
import { failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import {
  collect,
  lineMax,
  nested,
  numberIn,
  onlyMatch,
  type Reader,
  type Status,
} from "../../core/test-output/reader.ts";
import { inTurn, rangesOf } from "../../core/test-output/in-turn.ts";
import { failuresIn, jestDocuments, nameMax, reportOf } from "./json-reports.ts";

const test = /^(?:\S.*?)? ([✓✔×↓□]) (.+)$/su;
/** Duration, retries, repeats and memory use, which differ between runs. */
const measured = /(?: \(re\w+ x\d+\))*(?: \d+ ?ms(?: \(re\w+ x\d+\))*)?(?: \d+ MB heap used)?$/u;
const summary = /^ +Tests {2}(.+) \((\d+)\)$/u;

/** Lines are `file > suite > name`; blocks that a test printed are skipped; counts must agree. */
const readText: Reader = (lines, whole) => {
  const end = lines.findIndex((text) => /^⎯| +Test Files {2}/u.test(text));
  if (end === -1) return null;
  const found = collect();
  let printed = false;
  for (const line of whole.slice(0, end)) {
    const text = line.slice(0, lineMax);
    if (/^(stdout|stderr) \| /u.test(text)) printed = true;
    if (text === "") printed = false;
    const [, glyph = "", name = ""] = test.exec(text) ?? [];
    if (!printed && name.includes(nested))
      found.add([name.replace(measured, "").slice(0, nameMax)], statusOf(glyph));
  }
  const hit = onlyMatch(lines, summary)?.match;
  const text = hit?.[1] ?? "";
  const complete =
    hit !== undefined &&
    found.tests.size === Number(hit[2]) &&
    found.counts.passed ===
      numberIn(/(\d+) passed/u.exec(text)) + numberIn(/(\d+) expected fail/u.exec(text)) &&
    found.counts.failed === numberIn(/(\d+) failed/u.exec(text));
  return { runner: "vitest", tests: found.tests, complete };
};

function statusOf(glyph: string): Status {
  if (glyph === "✓" || glyph === "✔") return "passed";
  return glyph === "×" ? "failed" : "skipped";
}

/** Each failure opens with ` FAIL  file > suite > name`; several tests may share one error. */
const whyText: FailureReader = (lines) => {
  const start = lines.findIndex((line) => /^⎯+ Failed (?:Tests|Suites) \d+ ⎯+$/u.test(line));
  if (start < 0) return [];
  const named = (line: string): string | null =>
    / ?FAIL {2}(?:\|[^|]*\| )?(.+)$/u.exec(line)?.[1] ?? null;
  const found = parts(lines.slice(start), named, (line) => /^⎯+\[\d+\/\d+\]⎯$/u.test(line));
  let shared: readonly string[] = [];
  const fromLast = found.toReversed().map(({ head, lines: own }) => {
    if (own.length > 0) shared = own;
    return failure(head, shared);
  });
  return fromLast.toReversed();
};

const readTexts = inTurn(readText, (lines) =>
  rangesOf(lines, (i) => summary.test(lines[i - 1] ?? "")),
);

export const readVitest: Reader = (lines, whole) =>
  reportOf("vitest", jestDocuments(whole, "vitest")) ?? readTexts(lines, whole);

export const whyVitest: FailureReader = (lines, whole) =>
  failuresIn(jestDocuments(whole, "vitest"), whyText(lines, whole));
