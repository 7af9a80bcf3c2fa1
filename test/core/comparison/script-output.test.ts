// Rows are read from marked lines only, and stay comparable when they are cut.
import { expect, it } from "vitest";
import {
  matchesSteady,
  readRows,
  reportsError,
  steadyPart,
} from "../../../src/core/comparison/script-output.ts";
import { rowMark } from "../../../src/languages/scripts.ts";

const say = (kind: string, text: string) => `${rowMark}${kind} ${JSON.stringify(text)}\n`;
const row = (input: string, result: string) => say("input", input) + say("result", result);

it("separates rows from other output and numbers equal inputs", () => {
  expect(readRows(`hello\n${row("a", "1")}${row("a", "x\ny")}${say("end", "")}`)).toEqual({
    rows: [
      { input: "a", result: "1" },
      { input: "a #2", result: "x\\ny" },
    ],
    ended: true,
    noise: "hello",
  });
});

it.each([
  ["load()", "throws OSError: /tmp/tmpab_12x/a.csv", "throws OSError: /tmp/…/a.csv"],
  ["tool", "exits with code 1, prints /tmp/tmp.Zk3q0a", "exits with code 1, prints /tmp/…"],
  ['load("/tmp/prices.csv")', "throws E: /tmp/prices.csv", "throws E: /tmp/prices.csv"],
  ["logFile()", "/tmp/server.log", "/tmp/server.log"],
])("drops the name of a temporary file only from a failure: %s", (input, result, read) => {
  expect(readRows(row(input, result)).rows).toEqual([{ input, result: read }]);
});

it("says what became of unfinished rows", () => {
  const { rows, ended } = readRows(`${say("input", "a")}${say("input", "b")}${rowMark}result "cu`);
  expect(rows.map((one) => one.result)).toEqual(["crashed the process", "did not end in time"]);
  expect(ended).toBe(false);
});

it("keeps its limits without making different texts equal", () => {
  const long = "x".repeat(3000);
  const output = Array.from({ length: 70 }, (_, i) => row(long, `${long}${i}`)).join("");
  const { rows, noise } = readRows(`${output}${long}!`);
  expect(new Set(rows.map((one) => one.input)).size).toBe(60);
  expect(new Set(rows.map((one) => one.result)).size).toBe(60);
  expect(rows.every((one) => one.input.length === 300 && one.result.length === 2000)).toBe(true);
  expect(noise).toBe(`${"x".repeat(1199)}!`);
});

it.each([
  ["1700000000001", "1700000000001", "1700000000001"],
  ["<Token at 0x7f01ab>", "<Token at 0x7f02cd>", "<Token at …>"],
  ["throws KeyError: 1400000001", "throws KeyError: 1400000002", "throws KeyError: …"],
  ["throws os.Error: /tmp/a", "throws os.Error: /tmp/b", "throws os.Error"],
  ["prints /tmp/tmpab_12x.py:1", "prints /tmp/tmp9zk3q0.py:1", "prints /tmp/…:1"],
  ["1, prints /tmp/tmpab_12x", "2, prints /tmp/tmp9zk3q0", null],
  ["panics: a", "panics: b", "panics"],
  ["throws TypeError: a", "throws RangeError: a", null],
  ["1700000000001", "1700000000002", null],
  ["item 1", "item 2", null],
])("keeps of the two runs %j and %j the part %j", (first, second, part) => {
  expect(steadyPart(first, second)).toBe(part);
  expect(matchesSteady(first, part ?? undefined)).toBe(part !== null);
});

it.each([
  ['exits with code 2, prints "no"', true],
  ["HTTP 404", true],
  ["[ 2, 'usage: tool' ]", true],
  [String.raw`'{\n  "status": "error"}'`, true],
  ["{ ok: false }", true],
  ["'ValueError: no'", true],
  ["{ error: null, value: 1 }", false],
  ["{ errors: [] }", false],
  ["(0, '0 errors')", false],
  ["[1, 2]", false],
])("takes %s for a reported error: %s", (result, expected) => {
  expect(reportsError(result)).toBe(expected);
});
