// What an examiner sees of one probe: each result once, and differences first.
import { expect, it } from "vitest";
import { readRows } from "../../../src/core/comparison/script-output.ts";
import { sideBySideText } from "../../../src/core/comparison/side-by-side.ts";

const ran = (name: string, ...results: readonly string[]) => ({
  ...readRows(""),
  name,
  ended: true,
  rows: results.map((result, i) => ({ input: `f(${i})`, result })),
});

it("puts the calls on which versions differ before changed and unchanged ones", () => {
  const versions = [ran("A", "0", "10", "2"), ran("B", "0", "10", "20")];
  const parts = sideBySideText(ran("today", "0", "1", "2"), versions).split(/\n?# .*\n/u);
  expect(parts.slice(1)).toEqual([
    "#3 f(2)\n  today A: 2\n  B: 20",
    "#2 f(1)\n  today: 1\n  A B: 10",
    "#1 f(0)\n  0",
  ]);
});

it("leaves out that today's code lacks what is called", () => {
  const today = ran("today", "throws Error: Cannot find module './a.js'");
  expect(sideBySideText(today, [ran("A", "1")])).toBe("# Not as today\n#1 f(0)\n  1");
});

it("says first on which version the probe stopped", () => {
  const stopped = { ...ran("A"), ended: false, noise: "out of memory" };
  expect(sideBySideText(ran("today", "1"), [stopped])).toMatch(/^It stops early on A:\nout of/u);
});

it("does not call a row unchanged that ends on no side", () => {
  const late = "did not end in time";
  expect(sideBySideText(ran("today", late), [ran("A", late)])).toMatch(/^# Not compared/u);
});

it("shows today's repeated error only once, and keeps the last of many long rows", () => {
  const results = (text: string) => Array.from({ length: 60 }, (_, i) => `${text} ${i}`);
  const today = ran("today", ...results("throws SyntaxError: unexpected token near the word try"));
  const text = sideBySideText(today, [ran("A", ...results("x".repeat(1500)))], 11);
  expect(text.match(/SyntaxError/gu)).toHaveLength(1);
  expect(text).not.toContain("# As today");
  expect(text).toContain("#70 f(59)");
  expect(text.length).toBeLessThanOrEqual(24_000);
});
