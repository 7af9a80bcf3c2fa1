// Edits land exactly where their old text is, and nothing else of a file moves.
import { describe, expect, it } from "vitest";
import { applyEdits } from "../../../src/core/patch/apply.ts";
import type { Edit } from "../../../src/core/patch/edit.ts";
import type { Entry } from "../../../src/core/tree.ts";
import { changesOf, pathAt, treeOf } from "./trees.ts";

const path = pathAt("a.txt");
const replace = (old: string, now = "x"): Edit => ({ kind: "replace", path, old, new: now });
const create: Edit = { kind: "create", path, text: "x\n" };

function after(file: string | Entry | null, ...edits: Edit[]): unknown {
  const changes = applyEdits(treeOf(file === null ? {} : { [path]: file }), edits);
  return changes.ok ? changes.value[0]?.entry?.content : changes.error;
}

describe("applying edits", () => {
  it("goes in order and takes new text literally", () => {
    expect(after("a b\n", replace("a"), replace("x b", "$&"))).toBe("$&\n");
    expect(after("a\nb\nc\n", replace("b", ""))).toBe("a\nc\n");
    expect(after("a\n", replace("a", "a"))).toBeUndefined();
  });

  it("keeps mixed line endings, the BOM and a missing final newline", () => {
    const file = "\uFEFFa\r\nb\nc\r\nd\ne\r\nf";
    expect(after(file, replace("a\nb\nc\nd", "a\nb\nn\nc\nD"))).toBe(
      "\uFEFFa\r\nb\nn\r\nc\r\nD\ne\r\nf",
    );
    expect(after("a\r\nb", { kind: "append", path, text: "c\n" })).toBe("a\r\nb\r\nc\r\n");
    expect(after("a\r\n", { kind: "delete", path }, create)).toBe("x\r\n");
  });

  it("changes several files and keeps their modes", () => {
    const tree = treeOf({ [path]: { mode: "100755", content: "a" }, b: "" });
    const edits: Edit[] = [
      replace("a"),
      { kind: "delete", path: pathAt("b") },
      { ...create, path: pathAt("c") },
    ];
    expect(applyEdits(tree, edits)).toEqual({
      ok: true,
      value: changesOf({ [path]: "x", b: null, c: "x\n" }, tree),
    });
  });

  it("names the file and what is wrong", () => {
    expect(after("a\na\n", replace("a"))).toMatch(/a.txt.*more than once.*lines 1 and 2/);
    expect(after("a", replace(""))).toMatch(/a.txt.*empty/);
    expect(after("a", create)).toMatch(/a.txt already exists/);
    expect(after(null, replace("a"))).toMatch(/a.txt does not exist/);
    expect(after({ mode: "120000", content: "a" }, replace("a"))).toMatch(/not a text file/);
  });

  it("shows the closest lines where the old text is not found", () => {
    expect(after("1\n2\n\treturn sum;\n4\n5\n", replace("  return sum"))).toMatch(
      /closest lines are 2-4.*\n2\n\treturn sum;\n4$/,
    );
  });

  it("shows an invisible character that keeps the old text from matching", () => {
    expect(after("no\u00a0way\n", replace("no way"))).toMatch(/no\\u00a0way\n.*invisible/su);
  });
});
