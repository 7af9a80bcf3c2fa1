// A source file that is not UTF-8 is a text like any other, and keeps the bytes that nobody edits.
import { describe, expect, it } from "vitest";
import { checkOutFiles } from "../../../src/core/checkout/files.ts";
import { applyEdits, treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { editsBetween } from "../../../src/core/patch/between.ts";
import { diffOf } from "../../../src/core/patch/diff.ts";
import type { Edit } from "../../../src/core/patch/edit.ts";
import { bytesOf, readContent } from "../../../src/core/text/file-content.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { treeDigest } from "../../../src/engine/tree/digest.ts";
import { changesBetween, mergeTrees } from "../../../src/engine/tree/merge.ts";
import { changesWith, numberLines } from "../../../src/core/editor/model/numbered-patch.ts";
import { applyStyle } from "../../../src/features/formatting/model.ts";
import { pathAt, treeOf } from "../patch/trees.ts";
import { judge } from "../red-flags/reading.ts";

const path = pathAt("src/a.js");

/** Each character of `bytes` stands for one byte, here and in `storedIn`. */
const treeWith = (bytes: string): Tree =>
  treeOf({ [path]: { mode: "100644", ...readContent(Buffer.from(bytes, "latin1")) } });
const storedIn = (tree: Tree): string =>
  Buffer.from(bytesOf(tree.get(path) ?? { content: "" })).toString("latin1");
const utf8 = (text: string): string => Buffer.from(text).toString("latin1");
const replace = (old: string, now: string): Edit => ({ kind: "replace", path, old, new: now });
const flagsBetween = (before: Tree, after: Tree) =>
  judge({}, {}, { before, changes: changesBetween(before, after) });

const code = "const a = 1;\n\n\nconst b = 2;\n";
const everyHighByte = String.fromCharCode(...Array.from({ length: 128 }, (_, n) => 128 + n));

describe.each([
  ["Latin-1", "// Gr\xf6\xdfe\n"],
  ["Windows-1252 with a CRLF", "// \x93\x80\x94\r\n"],
  ["Shift-JIS", "// \x93\xfa\x96\x7b\x8c\xea\x81\x42\n"],
  ["UTF-8 with a stray byte", `// ${utf8("é → ü")} \xe9\n`],
  ["an encoding that uses every byte", `// ${everyHighByte}\n`],
])("a file in %s", (_, comment) => {
  const [old, now] = [comment + code, comment + code.replace("1", "3")];
  const base = treeWith(old);

  it("keeps its other bytes in an edit, in the sandbox and in its digest", () => {
    const after = treeAfterEdits(base, [replace("a = 1", "a = 3")]);
    expect(storedIn(after)).toBe(now);
    const checkedOut = new Map(checkOutFiles(after)).get(path)?.content ?? "";
    expect(Buffer.from(checkedOut).toString("latin1")).toBe(now);
    const raw = treeOf({ [path]: { mode: "100644", content: Buffer.from(now, "latin1") } });
    expect(treeDigest(after)).toBe(treeDigest(raw));
  });

  it("has a diff, and raises no red flag when it gains letters", () => {
    const after = treeWith(now + comment);
    expect(diffOf(base, changesBetween(base, after))).toContain("-const a = 1;\n+const a = 3;");
    expect(flagsBetween(base, after)).toEqual([]);
  });

  it("gives what a command changed as a small edit", () => {
    const edits = editsBetween(base, treeWith(now));
    expect(edits).toEqual([replace("const a = 1;\n", "const a = 3;\n")]);
  });

  it.each([
    ["made", treeOf({}), base],
    ["converted to UTF-8", base, treeWith(utf8(old))],
    ["converted from UTF-8", treeWith(utf8(old)), base],
    ["left with ASCII alone", base, treeWith(code)],
  ])("is exact when a command has %s it", (_how, before, after) => {
    const made = treeAfterEdits(before, editsBetween(before, after));
    expect(storedIn(made)).toBe(storedIn(after));
    expect(changesBetween(made, after)).toEqual([]);
  });

  it("is divided into commits", () => {
    const patch = numberLines(
      base,
      changesBetween(base, treeWith(now.replace("b = 2", "b = 4"))),
      [],
    );
    const [first] = changesWith(patch, (number) => number <= 2);
    expect(storedIn(treeOf({ [path]: first?.entry ?? "" }))).toBe(now);
  });

  it("is merged, also with a side that has converted it", () => {
    const ours = treeWith(old.replace("b = 2", "b = 4"));
    for (const theirs of [now, utf8(old)]) {
      const { tree, conflicts } = mergeTrees(base, ours, treeWith(theirs));
      expect([storedIn(tree), conflicts]).toEqual([theirs.replace("b = 2", "b = 4"), []]);
    }
  });
});

describe("the letters of a file that is not UTF-8", () => {
  const base = treeWith(`// Größe\n${code}`);

  it.each([
    ["an edit", [replace("Größe", "Maße für é")]],
    [
      "a rewrite",
      [
        { kind: "delete", path },
        { kind: "create", path, text: `// Maße für é\n${code}` },
      ],
    ],
  ] as const)("are saved in its encoding by %s", (_, edits) => {
    expect(storedIn(treeAfterEdits(base, edits))).toBe(`// Maße für é\n${code}`);
  });

  it.each(["→", "語", "😀", "€", "\uFFFD"])("cannot include %s in Latin-1", (char) => {
    expect(applyEdits(base, [{ kind: "append", path, text: `// ${char}\n` }])).toMatchObject({
      error: expect.stringContaining(`its encoding cannot hold the character "${char}"`),
    });
  });

  it("can include a euro sign where the file shows that it is in Windows-1252", () => {
    const after = treeAfterEdits(treeWith("// \x93a\x94\n"), [replace("“a”", "“€”")]);
    expect(storedIn(after)).toBe("// \x93\x80\x94\n");
  });

  it("are not converted without a line in the diff", () => {
    const changes = changesBetween(base, treeWith(utf8(`// Größe\n${code}`)));
    expect(diffOf(base, changes)).toContain("old encoding windows-1252\nnew encoding utf-8");
  });

  it("are kept from formatters", async () => {
    const tool = { name: "f", source: "", extensions: null, probe: ":", format: "f" };
    const draft = { base, tree: base, paths: [path], isAhead: false };
    const result = await applyStyle([tool], draft, () => Promise.reject(new Error("it ran")));
    expect(result.edits).toEqual([]);
  });

  it.each([
    ["syntax", "function ( {\n"],
    ["invisible", `// ${utf8("\u202E")}\n`],
  ])("do not hide what raises the red flag %s", (id, added) => {
    expect(flagsBetween(base, treeWith(storedIn(base) + added)).join()).toContain(id);
  });
});

it.each([
  ["a NUL", "\xe9\0"],
  ["control characters", "\xff\xd8\xff\xe0\x10JFIF\x01"],
  ["the head of a PNG", "\x89PNG\r\n\x1a\nIHDR"],
  ["the mark of UTF-16", "\xff\xfe\xe5\x65"],
])("takes a file with %s for binary", (_, bytes) => {
  expect(readContent(Buffer.from(bytes, "latin1")).content).toBeInstanceOf(Uint8Array);
});
