// Edits are read as models write them, and none is dropped silently.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Edit } from "../../../src/core/patch/edit.ts";
import { editForm, readEdits, writeEdits } from "../../../src/core/patch/format.ts";
import { pathAt } from "./trees.ts";

function read(text: string): readonly Edit[] | string {
  const edits = readEdits(text);
  return edits.ok ? edits.value : edits.error;
}
const block = (old = "a", now = "b") => `<<<<<<< old\n${old}\n=======\n${now}\n>>>>>>> new`;
const fenced = (text: string, language = "") => `\`\`\`${language}\n${text}\n\`\`\``;
const one = `@@ my file.js\n${block()}`;

describe("reading edits", () => {
  it("finds one of each kind in the prompt, and none in prose", () => {
    expect(read(editForm)).toMatchObject(
      ["replace", "create", "append", "delete", "mode"].map((kind) => ({ kind })),
    );
    expect(read("Nothing to do.")).toEqual([]);
  });

  it.each([
    `Here:\n${fenced(one)}\nDone.`,
    `**@@ ./my file.js**\nFirst:\n${fenced(block(), "js")}`,
    one.replace("old", "SEARCH").replace("new", "REPLACE"),
    one.replaceAll("\n", "\r\n"),
  ])("tolerates %j", (text) => {
    expect(read(text)).toEqual([{ kind: "replace", path: "my file.js", old: "a", new: "b" }]);
  });

  it.each([
    ["Changes\n=======", "Changes\n=======\n\nMore"],
    ["a", "License\n======="],
    ["Overview\n========", fenced("@@ b delete")],
  ])("keeps underlines and fences in %j and %j", (old, now) => {
    expect(read(`@@ a.rst\n${block(old, now)}\nAnd:\n${block()}`)).toMatchObject([
      { old, new: now },
      { old: "a" },
    ]);
  });

  it.each(["a", `a\n${fenced("b", "js")}\nc`, `a\n${fenced("b")}\n\n${fenced("c")}`])(
    "finds the end of the file %j",
    (text) => {
      const edit = `@@ a.md new\n${fenced(text)}`;
      for (const reply of [edit, fenced(edit), `${edit}\n\nRun:\n${fenced("make")}`]) {
        expect(read(reply)).toMatchObject([{ text: `${text}\n` }]);
      }
    },
  );

  it.each([
    [`${one}\n<<<<<<< old\na\n=======\nb`, /unfinished/],
    [`@@ a\n<<<<<<< old\na\n${one}`, /unfinished/],
    [`@@ a new\n\`\`\`\na\n@@ b new\n${fenced("b")}`, /unfinished/],
    [`${one}\na\n=======\nb\n>>>>>>> new`, /has no "<+ old"/],
    [`@@ a\n${fenced("a")}\n${one}`, /has no "<+ old"/],
    [`@@ a.md new\n# Title\n${fenced("a")}`, /fenced block directly below/],
    [`@@ a\n${block("a\n=======\nc")}`, /several/],
    [one.replace("=======\n", ""), /no "=======" line/],
    [block(), /names no file/],
    [`@@ a delete\n${block()}`, /names no file/],
    ["@@ ../a delete", /not a valid path/],
    ["@@ -1,2 +1,2 @@", /Unified diffs/],
  ])("says what is wrong with %j", (text, error) => {
    expect(read(text)).toMatch(error);
  });

  it.each(["new", "append"])("applies a block after `%s` to the same file", (kind) => {
    const edits = readEdits(`@@ a ${kind}\n${fenced("a")}\n${block()}`);
    expect(edits).toMatchObject({ value: [{ path: "a" }, { kind: "replace", path: "a" }] });
  });

  it("gives back whatever edits were written", async () => {
    const line = fc.constantFrom(
      "",
      " a",
      "````",
      "```js",
      "~~~",
      " ======",
      ...editForm.split("\n"),
    );
    const text = fc.array(line).map((lines) => lines.join("\n"));
    const path = fc.constantFrom("a.md", "b c.js", "what is new").map(pathAt);
    const edit: fc.Arbitrary<Edit> = fc.oneof(
      fc.record({ kind: fc.constant("replace"), path, old: text, new: text }),
      fc.record({ kind: fc.constantFrom("create", "append"), path, text }),
      fc.record({ kind: fc.constant("delete"), path }),
    );
    await fc.assert(
      fc.property(fc.array(edit), (edits) => {
        expect(read(writeEdits(edits))).toEqual(edits);
      }),
      { numRuns: 500 },
    );
  });
});
