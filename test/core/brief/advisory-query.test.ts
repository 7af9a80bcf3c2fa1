// Which version of a new package is looked up.
import { expect, it } from "vitest";
import { advisoryQuery } from "../../../src/features/new-packages/model.ts";
import { treeOf } from "../patch/trees.ts";
import { wanted } from "../run/answers.ts";

function asked(text: string, content: string, old = "") {
  const one = wanted(text);
  const before = treeOf({ [one.manifest]: old });
  const query = advisoryQuery(one, before, [{ path: one.manifest, entry: { content } }]);
  return query && `${query.ecosystem} ${query.versions.join()}`;
}

it.each([
  ["@a/b 1 in package.json", '"node_modules/@a/b": {\n  "version": "1.2.3",', "npm 1.2.3"],
  ["@a/b in package.json", "packages:\n\n  '@a/b@1.2.3':\n  '@a/bc@2.0.0':", "npm 1.2.3"],
  ["b in package.json", "packages:\n\n  /b@1.2.3(c@2.0.0):", "npm 1.2.3"],
  ["b in package.json", 'b@^1.0.0:\n  version "1.2.3"', "npm 1.2.3"],
  ["b in package.json", '"b@npm:^1.0.0":\n  version: 1.2.3', "npm 1.2.3"],
  ["A_b in pyproject.toml", '[[package]]\nname = "a-b"\nversion = "2.1"', "pip 2.1"],
  ["b in Cargo.toml", '[[package]]\nname = "b"\nversion = "0.3.0"', "rust 0.3.0"],
  ["a.io/b in go.mod", "require (\n\ta.io/b v1.4.0\n\ta.io/b/c v2.0.0\n)", "go 1.4.0"],
  ["b in Gemfile", "  specs:\n    b (1.5.0-x86_64-linux)\n      b (>= 1)", "rubygems 1.5.0"],
  ["g:b 1.0 in pom.xml", "", "maven 1.0"],
  ["b in requirements.txt", "b\n", null],
])("finds %s in %j", (text, content, query) => expect(asked(text, content)).toBe(query));

it("leaves out a version that other packages needed before", () => {
  const old = 'name = "b"\nversion = "1.0.0"\n';
  expect(asked("b in Cargo.toml", old + old.replace("1.0", "2.0"), old)).toBe("rust 2.0.0");
});
