// Diffs for ballots, and the files that they leave out.
import { expect, it } from "vitest";
import { isBuildOutput, numberedDiff } from "../../../src/core/comparison/readable-diff.ts";
import { compareTrees } from "../../../src/core/comparison/undo-one-edit.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { treeOf } from "../patch/trees.ts";

it("numbers each kept and added line as the new file has it", () => {
  const lines = Array.from({ length: 20 }, (_, i) => `line ${i + 1}\n`);
  const changed = lines.toSpliced(17, 1, "++ b\n").toSpliced(1, 0, "@@ -1 +7\n", "\n");
  const [base, head] = [treeOf({ a: lines.join("") }), treeOf({ a: changed.join("") })];
  const diff = numberedDiff(base, changesBetween(base, head));
  const numbered = [...diff.matchAll(/^(\d+) [ +](.*)/gmu)];
  expect(numbered.map(([, n]) => Number(n)).join()).toBe("1,2,3,4,5,6,17,18,19,20,21,22");
  for (const [, n, text] of numbered) expect(changed[Number(n) - 1]).toBe(`${text}\n`);
  expect(diff).toContain("\n   -line 18\n");
});

const banner = "// @generated\nf();\n";

it.each([
  ["dist/a.js", "f();", "g();", true],
  ["packages/a/dist/a.js", "f();", "g();", true],
  ["web/a.min.js", "f();", "g();", true],
  ["lib/a.js", banner, `${banner}g();`, true],
  ["lib/a.js", null, "g();".repeat(2000), true],
  ["src/dist/normal.js", "f();", "g();", false],
  ["build/plan.js", "f();", "g();", false],
  ["dist/hidden.js", null, "g();", false],
  ["lib/hidden.js", "f();", banner, false],
])("knows whether a program wrote %s: %#", (path, before, after, isBuilt) => {
  const [base, head] = [
    treeOf(before === null ? {} : { [path]: before }),
    treeOf({ [path]: after }),
  ];
  expect(changesBetween(base, head).map((one) => isBuildOutput(base, one))).toEqual([isBuilt]);
  expect(compareTrees(base, head, [...head.keys()]).lines.size).toBe(isBuilt ? 0 : 1);
});
