// The versions that mise and asdf pin count for every language that reads them.
import { expect, it } from "vitest";
import { supportedLanguages } from "../../src/languages/table.ts";
import { treeOf } from "../core/patch/trees.ts";

const manifests = {
  "pyproject.toml": '[project]\nrequires-python = ">=3.10"\n',
  "package.json": "{}",
  "pom.xml": "<project/>",
  "a.gemspec": "",
};

it.each([
  ["mise.toml", '[tools]\npython = "3.12.4"', "python3", "3.12"],
  [".mise.toml", '[tools]\npython = ["3.11", "3.12"]', "python3", "3.11"],
  [".config/mise/config.toml", '[tools]\npython = { version = "3.12" }', "python3", "3.12"],
  [".tool-versions", "nodejs 22\npython\t3.12.1 3.11.0\n", "python3", "3.12"],
  [".mise.toml", '[tools]\nnode = "22"', "node", "22"],
  ["mise.toml", '[tools]\njava = "temurin-21"', "java", "21"],
  ["mise.toml", '[tools]\n"core:ruby" = "3.3.1"', "ruby", "3.3"],
])("%s with %j pins %s to %s", (source, text, name, range) => {
  const tree = treeOf({ ...manifests, [source]: text });
  const needs = supportedLanguages.flatMap(({ tooling }) => tooling?.toolchains?.(tree) ?? []);
  expect(needs.find(({ program }) => program === name)?.version).toMatchObject({ range, source });
});
