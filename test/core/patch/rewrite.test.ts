// Edits that are derived from two texts.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { editsForText } from "../../../src/core/patch/between.ts";
import { parsePath, textAt } from "../../../src/core/tree.ts";
import { treeOf } from "./trees.ts";

const path = parsePath("a");
assert(path !== null, "a is a path");
const rewritten = (from: string, to: string, onto = from) =>
  textAt(treeAfterEdits(treeOf({ a: onto }), editsForText(treeOf({ a: from }), path, to)), path);

it("gives exactly the wanted text, however often lines repeat", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "a\n", "b\n", "\n") });
  const property = fc.property(text, text, (from, to) => {
    expect(rewritten(from, to)).toBe(to);
  });
  await fc.assert(property, { numRuns: 2000 });
});

it("still applies after the file changed elsewhere", () => {
  expect(rewritten("a\nb\nc\n", "a\nB\nc\n", "x\nb\ny\n")).toBe("x\nB\ny\n");
});

it("keeps the file's line endings", () => {
  expect(rewritten("a\r\nb\r\n", "a\nB\n")).toBe("a\r\nB\r\n");
  expect(editsForText(treeOf({ a: "a\n" }), path, "a\r\n")).toEqual([]);
});
