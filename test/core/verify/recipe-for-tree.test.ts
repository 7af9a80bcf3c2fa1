// Which parts of the base's recipe a change outdates.
import { expect, it } from "vitest";
import { recipeForTree } from "../../../src/core/verify/recipe-for-tree.ts";
import { recipeShape, type RecipeFields } from "../../../src/core/recipe/recipe.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";

type Files = Record<string, string>;

function fit(recipe: RecipeFields, before: Files, after: Files, chosen?: RecipeFields) {
  const [base, tree] = [treeOf(before), treeOf(after)];
  return recipeForTree(recipe, base, { ...projectWith(base), manifests: tree }, tree, chosen);
}

const python = (range: string) => ({
  "a.py": "",
  "pyproject.toml": `[project]\nrequires-python = "${range}"\n`,
});
const node = (range: string) => ({ "package.json": JSON.stringify({ engines: { node: range } }) });
const nvm = (version: string) => ({ "package.json": "{}", ".nvmrc": version });
const go = (version: string) => ({ "go.mod": `module a\ngo ${version}\n` });
const rust = (channel: string) => ({
  "Cargo.toml": "",
  "rust-toolchain.toml": `[toolchain]\nchannel = "${channel}"\n`,
});
const pyenv = (version: string) => ({ ...python(">=3.8"), ".python-version": version });

it.each<[string, string, Files, Files, string]>([
  ["python3", "3.9", python(">=3.9"), python(">=3.10"), ">=3.10.0 <3.11.0"],
  ["python3", ">=3.9 <=3.12", python(">=3.9"), python(">=3.10"), ">=3.9.0 <3.13.0 >=3.10.0"],
  ["python3", "3.9", pyenv("3.9"), pyenv("3.13"), ">=3.13.0 <3.14.0"],
  ["node", "20", node(">=20"), node(">=26"), ">=26.0.0 <27.0.0"],
  ["node", "20.11", nvm("20"), nvm("26"), ">=26.0.0 <27.0.0"],
  ["node", "22", nvm("22"), nvm("20"), ">=20.0.0 <21.0.0"],
  ["node", "*", nvm("20"), nvm("26"), "*"],
  ["go", ">=1.21", go("1.21"), go("1.25"), ">=1.21.0 >=1.25.0"],
  ["cargo", "1.70", rust("1.70"), rust("nightly"), "*"],
  // The recipe overrules what the base states, and the change says nothing new about that.
  ["python3", "3.11", pyenv("3.7"), { ...pyenv("3.7"), "tox.ini": "" }, "3.11"],
])("moves %s %s with the manifests: %j, then %j", (program, pinned, before, after, range) => {
  const recipe = { toolchains: { [program]: pinned } };
  const fitted = fit(recipe, before, after);
  expect(fitted).toEqual({ toolchains: { [program]: range } });
  // A child run stores it.
  expect(recipeShape.parse(fitted)).toEqual(fitted);
  expect(fit(recipe, before, before)).toEqual(recipe);
  expect(fit(recipe, before, after, recipe)).toEqual(recipe);
});

it.each<[string, readonly string[], string, boolean]>([
  ["make deps", ["dev.txt"], "dev.txt", false],
  ["pip install -r ./dev.txt", [], "dev.txt", false],
  ["make deps", ["ci"], "ci/a.txt", false],
  ["make deps", ["*.txt"], "dev.txt", true],
  ["make ci", ["dev.txt"], "ci/a.txt", true],
])("an install by `%s` from %j, once %s is deleted, stays: %s", (download, files, gone, stays) => {
  const recipe = { env: { A: "1" }, install: { download, files } };
  const before: Files = { "dev.txt": "", "base.txt": "", "ci/a.txt": "" };
  const { [gone]: _deleted, ...after } = before;
  expect(fit(recipe, before, after)).toEqual(stays ? recipe : { env: recipe.env });
  expect(fit(recipe, before, after, recipe)).toEqual(recipe);
});
