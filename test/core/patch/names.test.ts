// Existing files may have any name; new ones get a portable name and their neighbours' mode.
import { expect, it } from "vitest";
import { parseRef } from "../../../src/core/context/parts.ts";
import { applyEdits } from "../../../src/core/patch/apply.ts";
import { readEdits } from "../../../src/core/patch/format.ts";
import { parseStoredPath, resolvePath, type Entry } from "../../../src/core/tree.ts";
import { pathAt, treeOf } from "./trees.ts";

const names = ["why?.js", "*/a.js", '"a"', "a\\b", "-1.txt", "a:10", "`a`?", "e\u0301/e\u0301.js"];
const tree = treeOf(Object.fromEntries(names.map((name) => [name, "a\n"])));

it.each(names)("%s can be read and edited, but not invented", (path) => {
  const reply = `@@ ${path} delete`;
  expect(readEdits(reply, tree)).toMatchObject({ value: [{ path }] });
  expect(readEdits(reply)).not.toMatchObject({ value: [{ path }] });
  expect(parseRef(`${path} 2-3`, tree)).toMatchObject({ path, range: { from: 2, to: 3 } });
  expect(parseRef(`${path}#f`, tree)).toMatchObject({ path, symbol: "f" });
});

it.each([
  ["é/é.js", "e\u0301/e\u0301.js"],
  ["é/new.js", "e\u0301/new.js"],
  ["*/new/b.js", "*/new/b.js"],
  ["*/*.js", null],
  ["*/../a", null],
])("resolves %s to %s", (text, path) => {
  expect(resolvePath(tree, text)).toBe(path);
});

it.each(["", "/a", "a/../b", "a/.GIT/b", ".g\u200cit/a", ".git\\a"])("never stores %j", (text) => {
  expect(parseStoredPath(text)).toBeNull();
});

it.each([
  ["tools/new", "#!/bin/sh\n", "100755"],
  ["lib/new", "#!/bin/sh\n", "100644"],
  ["other/new", "#!/bin/sh\n", "100644"],
  ["bin/new", "#!/bin/sh\n", "100755"],
  ["tools/new.rs", "#![no_std]\n", "100644"],
])("creates %s with %j as %s", (name, text, mode) => {
  const script: Entry = { mode: "100755", content: "#!/bin/sh\n" };
  const base = treeOf({ "tools/a": script, "lib/a": "#!/bin/sh\n", "lib/b": "#!/bin/sh\n" });
  const changes = applyEdits(base, [{ kind: "create", path: pathAt(name), text }]);
  expect(changes).toMatchObject({ value: [{ entry: { mode } }] });
});
