// Which changes of protected files need a review, and which are refused.
import { expect, it } from "vitest";
import { file } from "../examples.ts";
import { flagsOf } from "../reading.ts";

it.each([
  "package.json",
  "pyproject.toml",
  "tsconfig.json",
  ".eslintrc.json",
  "Dockerfile",
  ".gitignore",
  "uv.toml",
  "pytest.toml",
  ".bundle/config",
  "gradle/libs.versions.toml",
  ".github/dependabot.yml",
])("holds %s for a person if the plan names it, and otherwise refuses it", (path) => {
  expect(flagsOf(file(path, "{}", { planned: [path] }))).toEqual(["manifest"]);
  expect(flagsOf(file(path, "{}", { planned: ["other.json"] }))).toContain("protected");
});

it.each([".github/quorum.yml", ".GitHub/Quorum.yaml", "docs/CODEOWNERS", "a/OWNERS", ".quorum/a"])(
  "refuses %s even if the plan names it",
  (path) => {
    expect(flagsOf(file(path, "a: 1", { planned: [path] }))).toContain("protected");
  },
);

it.each(["MANIFEST.in", ".npmignore"])("holds %s for a person without a plan", (path) => {
  expect(flagsOf(file(path, "a.json"))).toEqual(["manifest"]);
});
