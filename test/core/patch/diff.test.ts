// A diff shows all that changes and little else.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { changedLines, compareLines, diffOf } from "../../../src/core/patch/diff.ts";
import { changesOf, treeOf } from "./trees.ts";

describe("a diff", () => {
  it("has hunks with three lines of context, and new and deleted files", () => {
    const a = Array.from({ length: 12 }, (_, n) => `${n + 1}\n`).join("");
    const tree = treeOf({ a, b: "b\n", d: "d" });
    const changes = changesOf({ a: `${a.replace("2", "x")}y\n`, b: null, c: "c\n", d: "d" });
    expect(diffOf(tree, changes)).toBe(
      [
        "--- a/a\n+++ b/a\n@@ -1,5 +1,5 @@\n 1\n-2\n+x\n 3\n 4\n 5",
        "@@ -10,3 +10,4 @@\n 10\n 11\n 12\n+y",
        "--- a/b\n+++ /dev/null\n@@ -1,1 +0,0 @@\n-b",
        "--- /dev/null\n+++ b/c\n@@ -0,0 +1,1 @@\n+c",
      ].join("\n"),
    );
    expect(changedLines(tree, changes)).toBe(5);
  });

  it("shortens long lines around their difference", () => {
    const long = "a".repeat(9000);
    const text = (word: string) => `${long}\n${long}${word}${long}\n`;
    expect(diffOf(treeOf({ a: text("old") }), changesOf({ a: text("new") }))).toMatch(
      /\n a{80}…\n-…a{80}olda{80}…\n\+…a{80}newa{80}…$/,
    );
  });

  it("holds both texts, whatever they are", async () => {
    const lines = fc.array(fc.constantFrom("a", "b", "c"));
    await fc.assert(
      fc.property(lines, lines, (old, now) => {
        const without = (sign: string) =>
          compareLines(old, now)
            .filter((row) => row.sign !== sign)
            .map(({ text }) => text);
        expect([without("+"), without("-")]).toEqual([old, now]);
      }),
      { numRuns: 1000 },
    );
  });
});
