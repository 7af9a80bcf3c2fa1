// Which packages a change updates, in the manifests and lockfiles of each format.
import { expect, it } from "vitest";
import { findUpdatedPackages } from "../../../src/core/comparison/updated-packages.ts";
import { pathOf, treeOf } from "../context/repository.ts";

const sources = {
  "src/time.js": 'import ms from "ms";\nimport "@acme/core/fp";\nimport "shop";',
  "shop/read.py": "import yaml\nimport shop.write",
  "test/time.test.js": 'import "mocha";',
};

it.each([
  ["package.json", '{"dependencies":{"left":"1.0.0","ms":"^V"}}', "ms", "src/time.js"],
  ["package.json", '{ "dependencies": { "@acme/core": "V" } }', "@acme/core", "src/time.js"],
  ["package-lock.json", '"node_modules/ms": {\n      "version": "V",', "ms", "src/time.js"],
  ["yarn.lock", 'ms@^2.0.0:\n  version "V"\n  resolved "ms-V.tgz"', "ms", "src/time.js"],
  ["requirements.txt", "click==8.0\nPyYAML==V\n", "PyYAML", "shop/read.py"],
  ["uv.lock", '[[package]]\nname = "pyyaml"\nversion = "V"', "pyyaml", "shop/read.py"],
  ["package.json", '{"devDependencies":{"ms":"1.0.0","mocha":"V"}}', null, null],
  ["package.json", '{"name":"shop","version":"V"}', null, null],
  ["pyproject.toml", '[project]\nname = "shop"\nversion = "V"', null, null],
])("reads %s with %j", (path, text, name, user) => {
  const at = (version: string) => treeOf({ ...sources, [path]: text.replaceAll("V", version) });
  expect(findUpdatedPackages(at("2.0.0"), at("2.1.3"), [pathOf(path)])).toEqual(
    name ? [{ name, users: [user] }] : [],
  );
});
