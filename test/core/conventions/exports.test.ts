// Which symbols of a file need documentation.
import { expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { exportsOf } from "../../../src/core/conventions/model/documentation.ts";
import { pathAt, treeOf } from "../patch/trees.ts";

it("leaves out the methods of a private Go type", async () => {
  const tree = treeOf({
    "a.go": "package a\ntype reader int\nfunc (r reader) Read() {}\nfunc (f File) Read() {}\n",
  });
  expect(exportsOf(tree, pathAt("a.go"), await openSyntax())).toMatchObject([
    { name: "File.Read" },
  ]);
});
