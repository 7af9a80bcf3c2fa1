// Numbered patches, the trees that some of their lines make, and the editor's answer.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { withChanges, type Path, type Tree } from "../../../src/core/tree.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import {
  changesWith,
  countLines,
  digestOfLines,
  numberedText,
  numberLines,
  swapsFileAndFolder,
} from "../../../src/core/editor/model/numbered-patch.ts";
import { joinCommits, linesUpToCommit } from "../../../src/core/editor/model/series.ts";
import { readCommits } from "../../../src/core/editor/prompts.ts";
import { treeOf } from "../patch/trees.ts";

const patchOf = (base: Tree, after: Tree, generated: readonly string[] = []) =>
  numberLines(base, changesBetween(base, after), generated as readonly Path[]);

const text = fc.array(fc.constantFrom("a\n", "b\n", "c\r\n", "\n", "d")).map((all) => all.join(""));
const tree = fc.dictionary(fc.constantFrom("x", "y", "z"), text).map((files) => treeOf(files));
const ranges = fc.array(fc.tuple(fc.nat(30), fc.nat(30)), { maxLength: 3 });
const commits = fc.array(
  ranges.map((lines) => ({ subject: "s", body: "", lines })),
  { minLength: 1, maxLength: 4 },
);

it("ends with exactly the patched tree, whatever the commits name", async () => {
  await fc.assert(
    fc.property(tree, tree, commits, (base, after, all) => {
      const last = changesWith(patchOf(base, after), linesUpToCommit(all, all.length - 1));
      expect(changesBetween(after, withChanges(base, last))).toEqual([]);
    }),
    { seed: 1 },
  );
});

it.each([
  [[1, 2], "A\nb\nc"],
  [[3, 4], "a\nb\nC\n"],
  [[5], "a\nb\nc\nd"],
])("makes a file of the lines %j", (numbers, content) => {
  const patch = patchOf(treeOf({ x: "a\nb\nc" }), treeOf({ x: "A\nb\nC\nd" }));
  const [change] = changesWith(patch, (number) => numbers.includes(number));
  expect(change?.entry?.content).toBe(content);
});

it("gives a deleted or generated file one number, and counts only what people read", () => {
  const base = treeOf({ a: "1\n2\n", c: "0\n1\n2\n3\n4\n5\n6\n7\n8\n9\n" });
  const after = treeOf({ b: "made\n", c: "1\n2\n3\n4\n5\n6\n7\n8\n9\nx\n" });
  const patch = patchOf(base, after, ["b"]);
  expect(countLines(patch)).toBe(4);
  expect(numberedText(patch).split("\n\n")).toEqual([
    "== a is deleted, under the number 1, and counts as 2 lines",
    "== b changes as a whole, under the number 2, and counts as 0 lines",
    "== c, numbers 3-4\n3-0\n 1\n 2\n 3\n…\n 7\n 8\n 9\n4+x",
  ]);
});

it("keeps its digest where only other lines have changed", () => {
  const digestOf = (rest: string, added: string) =>
    digestOfLines(patchOf(treeOf({ x: rest }), treeOf({ x: rest + added })));
  expect(digestOf("a\n", "c\n")).toBe(digestOf("a\nb\n", "c\n"));
  expect(digestOf("a\n", "c\n")).not.toBe(digestOf("a\n", "d\n"));
});

it("notices a file that becomes a folder", () => {
  expect(swapsFileAndFolder(patchOf(treeOf({ x: "a" }), treeOf({ "x/y": "a" })))).toBe(true);
  expect(swapsFileAndFolder(patchOf(treeOf({ x: "a" }), treeOf({ xy: "a" })))).toBe(false);
});

it("joins a commit with the next under the subject of the larger", () => {
  const all = readCommits("commit: A\nlines: 1\ncommit: B\nwhy: For b.\nlines: 2-9\ncommit: C");
  expect(joinCommits(all, [1, 8, 3], (at) => at !== 0)).toEqual([
    { subject: "B", body: "For b. A.", lines: [...(all[0]?.lines ?? []), [2, 9]] },
    all[2],
  ]);
});

it("reads an untidy answer", () => {
  const answer = [
    "Here are 2 commits.",
    "1. **Commit 1:** Add `x`.",
    "- why: It was",
    "missing in 3 places.",
    "- lines: `1–4`, 7,",
    "  9..12",
    "",
    "That makes 8 lines.",
    "commit:",
    "commit: Use it",
  ].join("\r\n");
  const [first, ...rest] = readCommits(answer);
  expect(first).toMatchObject({ subject: "Add `x`", body: "It was missing in 3 places." });
  expect(first?.lines.join(" ")).toBe("1,4 7,7 9,12");
  expect(rest).toEqual([{ subject: "Use it", body: "", lines: [] }]);
});

it("keeps a moved file one move, whichever of its lines a commit takes", () => {
  const text = "one\ntwo\nthree\nfour\n";
  const patch = patchOf(
    treeOf({ a: text, b: "x\n" }),
    treeOf({ "c/a": `${text}five\n`, d: "x\n" }),
  );
  const contentsOf = (number: number) =>
    changesWith(patch, (one) => one === number).map(({ path, entry }) => [path, entry?.content]);
  expect([1, 2, 3].map((number) => Object.fromEntries(contentsOf(number)))).toEqual([
    { a: undefined, "c/a": text },
    { a: undefined, "c/a": `${text}five\n` },
    { b: undefined, d: "x\n" },
  ]);
  expect([contentsOf(3).length, countLines(patch)]).toEqual([2, 2]);
});
