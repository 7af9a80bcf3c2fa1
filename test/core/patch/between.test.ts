// Edits that are derived from two trees.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { applyEdits } from "../../../src/core/patch/apply.ts";
import { editsBetween } from "../../../src/core/patch/between.ts";
import { changedLines, diffOf } from "../../../src/core/patch/diff.ts";
import type { Edit } from "../../../src/core/patch/edit.ts";
import { readEdits, writeEdits } from "../../../src/core/patch/format.ts";
import { toBytes } from "../../../src/core/text/encoding.ts";
import { bytesOf, readContent } from "../../../src/core/text/file-content.ts";
import { withChanges, type Entry, type Tree } from "../../../src/core/tree.ts";
import { treeOf } from "./trees.ts";

function applied(tree: Tree, edits: readonly Edit[]) {
  const changes = applyEdits(tree, JSON.parse(JSON.stringify(edits)) as Edit[]);
  return changes.ok ? withChanges(tree, changes.value) : changes.error;
}

const stored = (tree: Tree | string) =>
  typeof tree === "string"
    ? tree
    : new Map([...tree].map(([path, entry]) => [path, [entry.mode, ...bytesOf(entry)]]));

const binary = (...bytes: number[]): Entry => ({ mode: "100644", content: Uint8Array.from(bytes) });
const script = (content: string): Entry => ({ mode: "100755", content });

it("gives exactly the other tree, also after a journal has stored the edits", async () => {
  const unit = fc.constantFrom("a", "a\n", "b\n", "b\r\n", "\n", "\r", "\uFEFF", "#!/bin/sh\n");
  const text = fc.string({ unit, maxLength: 8 });
  const bytes = fc.uint8Array({ maxLength: 2 }).map((some) => Uint8Array.from([255, ...some]));
  const entry: fc.Arbitrary<Entry> = fc
    .tuple(
      fc.constantFrom("100644", "100644", "100644", "100755", "120000"),
      fc.oneof(text, text, text, text, bytes),
    )
    .map(([mode, content]) => ({ mode, ...readContent(toBytes(content)) }));
  const tree = fc
    .dictionary(fc.constantFrom("a", "a/b", "b", "bin/b"), entry)
    .filter((files) => !("a" in files && "a/b" in files))
    .map(treeOf);
  const property = fc.property(tree, tree, (before, after) => {
    expect(stored(applied(before, editsBetween(before, after)))).toEqual(stored(after));
  });
  await fc.assert(property, { numRuns: 4000 });
});

it("still applies where a CRLF file has changed elsewhere", () => {
  const edits = editsBetween(treeOf({ a: "1\r\n2\r\n3" }), treeOf({ a: "1\r\ntwo\r\n3" }));
  expect(applied(treeOf({ a: "0\r\n2\r\n4" }), edits)).toEqual(treeOf({ a: "0\r\ntwo\r\n4" }));
});

it("states a move, with what changes in the moved file", () => {
  const before = treeOf({ "old.js": "first line\nsecond line\nx\n", gone: "other\n" });
  expect(editsBetween(before, treeOf({ "new.js": "first line\nsecond line\ny\n" }))).toEqual([
    { kind: "delete", path: "gone" },
    { kind: "copy", path: "new.js", from: "old.js" },
    { kind: "delete", path: "old.js" },
    { kind: "replace", path: "new.js", old: "x\n", new: "y\n" },
  ]);
});

it("never overwrites a binary file that somebody else has changed", () => {
  const edits = editsBetween(treeOf({ a: binary(255) }), treeOf({ a: binary(254) }));
  expect(applied(treeOf({ a: binary(253) }), edits)).toBe("a has changed since it was edited.");
  expect(editsBetween(treeOf({ a: binary(255) }), treeOf({ a: binary(255) }))).toEqual([]);
});

it("states a mode alone, in edits and as text", () => {
  const edits = editsBetween(treeOf({ run: "a\n" }), treeOf({ run: script("a\n") }));
  expect(writeEdits(edits)).toBe("@@ run mode 755");
  for (const text of ["@@ run mode 755", "@@ run mode 100755", "@@ run chmod +x"]) {
    expect(readEdits(text)).toEqual({ ok: true, value: edits });
  }
  expect(applied(treeOf({ run: "b\n" }), edits)).toEqual(treeOf({ run: script("b\n") }));
});

it("shows modes, links and binary files in a diff", () => {
  const before = treeOf({ run: "a\n" });
  const link: Entry = { mode: "120000", content: "run" };
  const after = treeOf({ run: script("a\n"), "a.png": binary(255), link });
  const changes = [...after].map(([path, entry]) => ({ path, entry }));
  expect(diffOf(before, changes).split("\n")).toEqual([
    "diff --git a/run b/run",
    "old mode 100644",
    "new mode 100755",
    "Binary file a.png is added",
    "diff --git a/link b/link",
    "new file mode 120000",
    "--- /dev/null",
    "+++ b/link",
    "@@ -0,0 +1,1 @@",
    "+run",
    "\\ No newline at end of file",
  ]);
  expect(changedLines(before, changes)).toBe(1);
});
