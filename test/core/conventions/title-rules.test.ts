// How a repository's commits name their issue, and the rules of linters that only its CI installs.
import { expect, it } from "vitest";
import { lintCommandFor } from "../../../src/core/conventions/model/message-rules.ts";
import {
  formatTitle,
  titleFormOf,
  usualIssueMark,
} from "../../../src/core/conventions/model/titles-and-scopes.ts";
import { treeOf } from "../patch/trees.ts";

it.each([
  ["fix(#N): tidy", "(#N)"],
  ["[#N] Tidy", "[#N] "],
  ["gh-N: Tidy", "gh-N: "],
  ["Tidy (#N)", undefined],
])("learns from commits like %j how to name the issue", (form, mark) => {
  const history = ["7", "8", "19"].map((n) => ({
    message: form.replace("N", n),
    author: "Ann",
    isMerge: false,
  }));
  expect(usualIssueMark(history)).toBe(mark);
});

const workflow = (step: string) => ({
  ".github/workflows/ci.yml": `jobs: {a: {steps: [${step}]}}\n`,
});

it.each([
  { "commitlint.config.js": "export default { extends: ['@commitlint/config-conventional'] };" },
  { ".github/commitlint.config.mjs": "export default { extends: ['@acme/commitlint-config'] };" },
  { ".commitlintrc.yml": "extends: ['@acme/rules']" },
  workflow("uses: wagoid/commitlint-github-action@v6"),
])("begins no subject with a capital where commitlint is not installed: %j", (files) => {
  const form = titleFormOf(treeOf(files), []);
  const change = { titles: [], refs: ["src/url.js"], adds: false };
  expect(
    ["Keep zeros", "URL ports stay"].map((one) => form && formatTitle(form, one, change)),
  ).toEqual(["fix: keep zeros", "fix: url ports stay"]);
});

it.each(["cz.toml", ".cz.json", "cz.yaml"])("finds Commitizen by %s", (path) => {
  expect(lintCommandFor(treeOf({ [path]: "" }), ["Add it"])).toContain("cz check");
});
