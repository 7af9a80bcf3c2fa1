// Whether a tree still has a unit's work, whatever its history.
import { expect, it } from "vitest";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { fileStepOf, findMissingUnits } from "../../../src/features/final-pull-request/model.ts";
import { treeOf } from "../../core/patch/trees.ts";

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
  const others = stepsBetween(history[0] ?? {}, head).filter(({ path }) =>
    history.every((files) => !(path in files)),
  );
  return findMissingUnits(steps, treeOf(head), others);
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
