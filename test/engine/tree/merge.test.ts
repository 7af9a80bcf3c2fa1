// Which files of two trees merge, and which conflict.
import { expect, it } from "vitest";
import { mergeTrees } from "../../../src/engine/tree/merge.ts";
import { treeOf } from "../../core/patch/trees.ts";

const common = treeOf({ a: "1\n", b: "1\n" });

it("takes what each side added, changed or deleted", () => {
  const merged = mergeTrees(common, treeOf({ a: "2\n", b: "1\n", c: "" }), treeOf({ a: "1\n" }));
  expect(merged).toEqual({ tree: treeOf({ a: "2\n", c: "" }), conflicts: [] });
});

it.each([
  ["changed by both", { a: "2\n" }, { a: "3\n" }, "a", true],
  ["changed here and deleted there", { a: "2\n" }, {}, "a", false],
  ["deleted here and changed there", {}, { a: "2\n" }, "a", false],
  ["a folder there", { c: "" }, { "c/d": "" }, "c", false],
  ["below a file there", { "c/d": "" }, { c: "" }, "c/d", false],
])("has a conflict in a file that is %s", (_, ours, theirs, path, isText) => {
  expect(mergeTrees(common, treeOf(ours), treeOf(theirs)).conflicts).toEqual([{ path, isText }]);
});

it("keeps either side's change of the executable bit in a file that both changed", () => {
  const executable = (content: string) => treeOf({ a: { mode: "100755", content }, b: "1\n" });
  const edited = treeOf({ a: "2\n", b: "1\n" });
  const merged = { tree: executable("2\n"), conflicts: [] };
  expect(mergeTrees(common, executable("1\n"), edited)).toEqual(merged);
  expect(mergeTrees(common, edited, executable("1\n"))).toEqual(merged);
});
