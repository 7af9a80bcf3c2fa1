// Where a copy from a package may stand, and what counts as its origin.
import { hash } from "node:crypto";
import { expect, it } from "vitest";
import { candidatesIn, readCopies } from "../../../src/features/third-party-files/model.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const content = "// A library.\n".repeat(10);
const base = treeOf({
  "app/__init__.py": "",
  "app/core.py": "a = 1\n",
  "app/static/logo.svg": "<svg/>",
  "src/util.ts": "export {};\n",
  "src/shapes/index.js": "export {};\n",
  "server/main.go": "package main\n",
  "vendor/old.min.js": "f();",
});
const candidatesAt = (path: string) =>
  candidatesIn(base, [{ path: pathAt(path), entry: { mode: "100644", content } }]);

it.each([
  "app/static/ui/bundle.js",
  "app/static/logo.png",
  "app/six.py",
  "src/util.min.js",
  "third_party/lib/lib.go",
  "vendor/old.min.js",
])("lets a copy stand at %s", (path) => {
  expect(candidatesAt(path)).toHaveLength(1);
});

it.each([
  ["replaces our code", "app/core.py"],
  ["hides a module beside it", "src/util.js"],
  ["hides a folder beside it", "src/shapes.js"],
  ["hides a module with its folder", "app/core/__init__.py"],
  ["hides a module as a compiled one", "app/core.so"],
  ["hides an installed module", "pytest.py"],
  ["hides an installed package", "pytest/__main__.py"],
  ["hides an installed package for Node", "src/node_modules/vitest/index.js"],
  ["is compiled with our code", "server/init.go"],
  ["is a test", "test/a.test.js"],
  ["controls a tool", "vitest.config.js"],
])("takes no file for a copy that %s", (_why, path) => {
  expect(candidatesAt(path)).toEqual([]);
});

const originOf = (path: string, ...files: readonly string[]) => {
  const output = files.map((one) => `${hash("sha256", content)}  ${one}\n`).join("");
  return readCopies(base, candidatesAt(path), output)[0]?.origin;
};

it.each([
  ["./node_modules/.pnpm/ui@1.0.0/node_modules/ui/a.js", "ui/a.js"],
  ["./.venv/lib/python3.13/site-packages/ui/static/a.js", "ui/static/a.js"],
  ["/home/u/.gems/ruby/3.3.0/gems/ui-1.0/a.js", "ui-1.0/a.js"],
  ["/home/u/go/pkg/mod/example.com/ui@v1.0.0/a.js", "example.com/ui@v1.0.0/a.js"],
  ["/home/u/.cargo/registry/src/index-1/ui-1.0.0/a.js", "ui-1.0.0/a.js"],
  ["./build/a.js", undefined],
])("reads the origin of %s", (file, origin) => {
  expect(originOf("static/a.js", file)).toBe(origin);
});

it("takes the repository's own code for no package, even where it is installed", () => {
  expect(originOf("static/a.js", "./node_modules/own/util.ts", "./src/util.ts")).toBeUndefined();
});

it("lets only a file of the same name replace a vendored one", () => {
  expect(originOf("vendor/old.min.js", "./node_modules/ui/other.js")).toBeUndefined();
  expect(originOf("vendor/old.min.js", "./node_modules/ui/old.min.js")).toBe("ui/old.min.js");
});
