// Which documents a program or its tests may read.
import { expect, it } from "vitest";
import { isOnlyForPeople } from "../../../src/core/context/documents.ts";
import { treeOf } from "../patch/trees.ts";

type Case = readonly [string, Readonly<Record<string, string>>];

it.each<Case>([
  ["src/prompts/x.md", { "src/load.js": "read(folder, name);" }],
  ["app/about/page.mdx", { "app/layout.tsx": "" }],
  ["content/a.mdx", { "src/a.js": 'read(join("content", `${slug}.mdx`));' }],
  ["README.md", { "test/a.test.js": 'read("../README.md");' }],
  ["README.md", { "src/lib.rs": '#![doc = include_str!("../README.md")]' }],
  ["README.rst", { "tox.ini": "commands = pytest README.rst" }],
  ["docs/a.md", { "pyproject.toml": `addopts = "--doctest-glob='*.md'"` }],
  ["docs/a.md", { "conftest.py": 'Sybil(patterns=["*.md"])' }],
])("takes %s to be read beside %j", (path, files) => {
  expect(isOnlyForPeople(path, treeOf({ [path]: "", ...files }))).toBe(false);
});

it.each<Case>([
  ["README.md", { "pyproject.toml": 'readme = "README.md"', "setup.py": 'open("README.md")' }],
  ["README.md", { "src/a.js": '// See `README.md`.\nfail("Read README.md first");' }],
  ["docs/a.md", { "src/a.js": 'link("https://example.com/docs/a.md");' }],
  ["docs/a.md", { "src/a.js": 'route("/docs");', "docs/conf.py": 'suffix = ".md"' }],
  ["docs/a.md", { "src/a.js": 'glob("**/*.md");', "package.json": '"format": "prettier *.md"' }],
  ["packages/a/README.md", { "packages/a/index.js": "" }],
  ["CHANGELOG.md", { "scripts/release.js": 'read("CHANGELOG.md");' }],
  ["rfcs/first.md", { "src/a.js": "" }],
])("takes %s to be only for people beside %j", (path, files) => {
  expect(isOnlyForPeople(path, treeOf({ [path]: "", ...files }))).toBe(true);
});
