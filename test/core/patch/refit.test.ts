// A patch on a branch that has moved.
import { expect, it } from "vitest";
import type { Edit } from "../../../src/core/patch/edit.ts";
import { refitEdits, rejectedText } from "../../../src/core/patch/refit.ts";
import { pathAt, treeOf } from "./trees.ts";

const [a, b] = [pathAt("a.txt"), pathAt("b.txt")];
const tree = treeOf({ "a.txt": "one\ntwo\n", "b.txt": "theirs\n" });
const shout = (old: string): Edit => ({ kind: "replace", path: a, old, new: old.toUpperCase() });

it("keeps the edits around one that no longer applies", () => {
  expect(refitEdits(tree, ["one", "gone", "two"].map(shout))).toEqual({
    kept: [shout("one"), shout("two")],
    rejected: [shout("gone")],
  });
});

it("neither deletes the source of a failed move nor edits the file in its way", () => {
  const edits: Edit[] = [
    { kind: "copy", from: a, path: b },
    { kind: "delete", path: a },
    { kind: "append", path: b, text: "more\n" },
  ];
  expect(refitEdits(tree, edits)).toEqual({ kept: [], rejected: edits });
});

it("names a rejected file that has no text form", () => {
  const edit: Edit = { kind: "put", path: a, mode: "100644", content: "", over: null };
  expect(rejectedText(refitEdits(tree, [edit]).rejected)).toBe("a.txt was replaced as a whole.");
});
