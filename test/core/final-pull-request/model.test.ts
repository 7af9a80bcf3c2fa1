// Whether a tree still has a unit's work, whatever its history.
import { expect, it } from "vitest";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { fileStepOf, findMissingUnits } from "../../../src/core/final-pull-request/model.ts";
import { treeOf } from "../patch/trees.ts";

type Files = Readonly<Record<string, string>>;

const stepsBetween = (before: Files, after: Files) =>
  changesBetween(treeOf(before), treeOf(after)).map(({ path }) =>
    fileStepOf(treeOf(before), treeOf(after), path),
  );

/** @param history the files before the first unit, and after each. A third is an amendment. */
function missingIn(head: Files, ...history: readonly Files[]) {
  const steps = history.slice(1).map((after, unit) => {
    return { unit, isAmendment: unit > 1, files: stepsBetween(history[unit] ?? {}, after) };
  });
  return findMissingUnits(steps, treeOf(head), stepsBetween(history[0] ?? {}, head));
}

const inch = "export function inch(x) {\n  return x * 2.54;\n}\n";
const base = { "src/limit.js": "export const limit = 9;\n" };
const first = { ...base, "src/inch.js": inch, "test/inch.test.js": "a();\nb();\nc();\nd();\n" };
const second = { ...first, "src/limit.js": "export const limit = 10;\n" };
const { "src/inch.js": _gone, ...withoutInch } = second;

it.each<[string, Files, readonly number[]]>([
  ["has the same files", second, []],
  ["is reset to the base", base, [0, 1]],
  ["has reverted the second unit", first, [1]],
  ["has only the tests of the first unit", withoutInch, [0]],
  ["has moved a file", { ...withoutInch, "lib/length.js": inch }, []],
  ["is formatted anew", { ...second, "src/inch.js": inch.replaceAll(" ", "\t") }, []],
  ["has edited a new line", { ...second, "src/inch.js": inch.replace("2.54", "factor") }, []],
  ["has rewritten a fix", { ...second, "src/limit.js": "export const limit = 11;\n" }, []],
])("a branch that %s lacks the units %j", (_, head, missing) => {
  expect(missingIn(head, base, first, second)).toEqual(missing);
});

it("keeps work that an amendment rewrote, but not work that it took out", () => {
  const rewritten = { ...second, "src/inch.js": "export const inch = (x) => x * 2.54;\n" };
  expect(missingIn(rewritten, base, first, second, rewritten)).toEqual([]);
  expect(missingIn(base, base, first, second, rewritten)).toEqual([0, 1]);
  expect(missingIn(withoutInch, base, first, second, withoutInch)).toEqual([0]);
  expect(missingIn(first, base, first, second, first)).toEqual([1]);
});

it("keeps work that a later unit has deleted", () => {
  expect(missingIn(withoutInch, base, first, withoutInch)).toEqual([]);
});

it("notices the loss of a change that only reorders lines", () => {
  const [before, after] = [{ "a.js": "a();\nb();\n" }, { "a.js": "b();\na();\n" }];
  expect([missingIn(after, before, after), missingIn(before, before, after)]).toEqual([[], [0]]);
});

const slug = "def slug(s):\n    t = s.lower()\n    return t.replace(' ', '-')\n";
const plain = { "a.py": "x = 1\n", "b.py": "y = 2\n" };
const withSlug = { ...plain, "a.py": `x = 1\n${slug}` };
const withBoth = { ...withSlug, "b.py": "y = 3\n" };

it("keeps work that was moved into a file which other work has changed", () => {
  const moved = { ...plain, "b.py": `y = 3\n${slug}` };
  expect(missingIn(moved, plain, withSlug, withBoth)).toEqual([]);
  expect(missingIn(moved, plain, withSlug, withBoth, moved)).toEqual([]);
});

it.each(["a.py", "b.py"] as const)("keeps work whose variable has another name in %s", (path) => {
  const renamed = { ...plain, [path]: plain[path] + slug.replace(/\bt\b/gu, "text") };
  expect(missingIn(renamed, plain, withSlug)).toEqual([]);
});

it.each([
  ["", "guard(v)", "guard(v)  # It may be empty.", []],
  ["", "guard(v)", "guard(v) /* It may be empty. */", []],
  ["", "guard(v)", "log(w)", [0]],
  ["if i < size:", "if i <= size:", "if i <= size:  # The end counts.", []],
  ["if i < size:", "if i <= size:", "if i < size:", [0]],
  ["if i < size:", "if i <= size:", "if i < size:  # The end does not count.", [0]],
])("a fix from %j to %j that now reads %j lacks the units %j", (old, fix, now, missing) => {
  const having = (line: string) => ({ "a.py": `x = 1\n${line}\n` });
  expect(missingIn(having(now), having(old), having(fix))).toEqual(missing);
});

it("does not take the similar lines of other work for those that were dropped", () => {
  const similar = slug.replace("slug", "snake").replace("'-'", "'_'");
  const [beside, apart] = [{ "a.py": `x = 1\n${similar}` }, { "b.py": `y = 2\n${similar}` }];
  const together = { ...plain, "a.py": `x = 1\n${slug}${similar}` };
  expect(missingIn({ ...plain, ...beside }, plain, withSlug, together)).toEqual([0]);
  expect(missingIn({ ...plain, ...apart }, plain, withSlug, { ...withSlug, ...apart })).toEqual([
    0,
  ]);
});

it("sees the revert of a fix to a line that an earlier unit wrote", () => {
  const fixed = { ...withSlug, "a.py": withSlug["a.py"].replace("lower", "casefold") };
  expect(missingIn(withSlug, plain, withSlug, fixed)).toEqual([1]);
});
