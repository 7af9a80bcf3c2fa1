// Agents hear of a file into which a program is piled, and of none in a grown repository.
import { expect, it } from "vitest";
import { findComparisonGap, piledFiles } from "../../../src/features/layout/model.ts";
import { rearrangeRule } from "../../../src/features/layout/prompts.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { ask, examining, fenced, patchOf, workplace } from "../../engine/agents/workplace.ts";

const codeOf = (lines: number): string =>
  Array.from({ length: lines }, (_, n) => `export const n${n} = ${n};\n`).join("");
const treeWith = (sizes: Record<string, number>) =>
  treeOf(Object.fromEntries(Object.entries(sizes).map(([path, lines]) => [path, codeOf(lines)])));
const grown = { "b.js": 900, "c.js": 900, "d.js": 900, "e.js": 900, "f.js": 900 };

it.each([
  ["a program in one file", { "a.js": 5 }, { "a.js": 500 }, ["a.js"]],
  ["a fix in such a file", { "a.js": 900 }, { "a.js": 930 }, []],
  ["new modules", { "a.js": 5 }, { "a.js": 20, "b.js": 250, "c.js": 250 }, []],
  ["many tests", { "a.js": 5 }, { "a.js": 50, "test/a.test.js": 900 }, []],
  ["vendored code", { "vendor/a.js": 500 }, { "vendor/a.js": 900 }, []],
  ["a grown repository", grown, { ...grown, "b.js": 1120 }, []],
])("judges %s", (_, before, after, piled) => {
  expect(piledFiles(treeWith(before), treeWith(after))).toEqual(piled);
});

it("offers a rearrangement only for a crowded file", () => {
  expect(rearrangeRule(treeWith({ "a.js": 500, "b.js": 50 }))).toContain("in a.js (500 lines).");
  expect(rearrangeRule(treeWith(grown))).toBe("");
});

it("tells the examiner once that its patch is piled into one file, and lets it stand", async () => {
  const place = workplace();
  const task = examining(patchOf(`@@ src/all.mjs new\n${fenced(codeOf(450))}`));
  const { answer, told } = await ask(place, task, "ANSWER\ntake: A", "ANSWER as it is");
  expect(told).toEqual([expect.stringContaining("src/all.mjs (450 lines)")]);
  expect(answer.kind).toBe("code");
});

it.each([
  [{ unchanged: 0, reachedPercent: 100 }, false],
  [{ unchanged: 30, reachedPercent: 49 }, false],
  [{ unchanged: 3, reachedPercent: 50 }, true],
  [{ unchanged: 9 }, false],
  [{ unchanged: 10 }, true],
])("takes %j as enough for a rearrangement: %s", (comparison, isEnough) => {
  expect(findComparisonGap(comparison) === "").toBe(isEnough);
});
