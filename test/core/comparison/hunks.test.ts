// The edits of a change, and undoing them.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { lineRanges } from "../../../src/core/comparison/changed-and-slow-calls.ts";
import {
  addedLines,
  compareTrees,
  findHunks,
  undoHunk,
} from "../../../src/core/comparison/undo-one-edit.ts";
import { textAt, type Path } from "../../../src/core/tree.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";

const path = "a.txt" as Path;
const treeOf = (text: string) => withFiles(new Map(), { [path]: text });

it("numbers the lines of each edit as they are after the change", () => {
  const hunks = findHunks(treeOf("a\nb\nc\nd\ne\n"), treeOf("a\nx\ny\nc\ne\n"), path);
  expect(hunks.map((one) => [one.line, addedLines(one), one.removed])).toEqual([
    [2, [2, 3], ["b\n"]],
    [5, [], ["d\n"]],
  ]);
});

it("compares code that is only named like a benchmark, an example or a setting", () => {
  const own = ["src/doc.js", "src/examples/a.js", "app/scripts/run.py", "src/app.config.ts"];
  const others = ["bench.js", "docs/conf.py", "a/examples/b.js", "vite.config.ts", "src/a.d.ts"];
  const head = withFiles(
    new Map(),
    Object.fromEntries([...own, ...others].map((one) => [one, "a"])),
  );
  const { lines } = compareTrees(new Map(), head, [...head.keys()]);
  expect(new Set(lines.keys())).toEqual(new Set(own));
});

it.each([
  ["if a:\n  gone\n  b\n", [2]],
  ["if a:\n  b\n  gone\nelse:\n  c\n", [2]],
  ["if a:\n  # gone\n  b\n", []],
  ["gone\nb\n", []],
])("lets a neighbour in the block stand for the removal in %j", (before, lines) => {
  const after = before.replace(/.*gone\n/u, "");
  expect(compareTrees(treeOf(before), treeOf(after), [path]).lines.get(path)).toEqual(lines);
});

it("gives the base when every edit is undone", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "b\n", "\n", "c\r\n") });
  const property = fc.property(text, text, (before, after) => {
    const hunks = findHunks(treeOf(before), treeOf(after), path);
    expect(
      textAt(
        hunks.reduceRight((tree, hunk) => undoHunk(tree, hunk), treeOf(after)),
        path,
      ),
    ).toBe(before);
  });
  await fc.assert(property, { seed: 1 });
});

it("joins neighbouring lines", () => {
  expect(lineRanges([1, 3, 4, 5, 9, 10])).toBe("1, 3-5, 9-10");
});
