// Which formatters and linters a repository uses.
import { expect, it } from "vitest";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { probeStyle, styleTools, warningConcerns } from "../../../src/features/formatting/model.ts";
import { treeOf } from "../../core/patch/trees.ts";

const code = Object.fromEntries("js py go rs rb c java".split(" ").map((one) => [`a.${one}`, ""]));
const toolsIn = (files: Record<string, string>, settings = {}) =>
  styleTools(treeOf({ ...code, ...files }), settings);
const script = (lint: string) => ({ "package.json": JSON.stringify({ scripts: { lint } }) });
const step = (run: string) => ({ ".github/workflows/ci.yml": `jobs: {a: {steps: [run: ${run}]}}` });
const hooks = (list: string) => ({ ".pre-commit-config.yaml": `repos: [{hooks: [${list}]}]` });

it.each([
  [script("eslint . && npx prettier -c src"), "prettier,eslint"],
  [script("CI=1 ./node_modules/.bin/xo; standard | snazzy"), "xo,standard"],
  [script("standard-version && echo prettier"), ""],
  [{ "biome.json": "{}", ".oxlintrc.json": "{}" }, "biome,oxlint"],
  [{ "docs/.prettierrc": "" }, ""],
  [hooks("id: ruff-check, id: black"), "black,ruff check"],
  [hooks("id: ruff-format, id: blacken-docs"), "ruff format"],
  [{ "setup.cfg": "[flake8]\n[isort]\n" }, "isort,flake8"],
  [{ "tox.ini": "deps =\n  black\ncommands = flake8 src\n" }, "flake8"],
  [step("uv run ruff format --check"), "ruff format"],
  [step("pip install black"), ""],
  [step("python -m mypy --strict src"), "mypy"],
  [{ "mypy.ini": "[mypy]\nfiles = src\n" }, "mypy"],
  [{ "mypy.ini": "[mypy]\n", ...hooks("id: mypy") }, ""],
  [{ "go.mod": "", Makefile: "lint:\n\t@go vet ./...\n" }, "gofmt,go vet"],
  [step("cargo +nightly fmt --check && cargo clippy"), "rustfmt,clippy"],
  [{ ".rubocop.yml": "", ".clang-format": "" }, "clang-format,rubocop"],
  [{ "pom.xml": "<groupId>com.diffplug.spotless</groupId>" }, "spotless"],
])("finds in %j: %s", (files, names) => {
  expect(
    toolsIn(files)
      .map(({ name }) => name)
      .join(),
  ).toBe(names);
});

it("keeps the options that decide the style, and no others", () => {
  const [tool] = toolsIn(script(`prettier -c --no-semi --config "a/b.json" --tab-width $N src`));
  expect(tool?.format).toContain(') --no-semi --config a/b.json --write "$@"');
});

it("runs mypy on what the repository checks, which may leave out the tests", () => {
  const [tool] = toolsIn(step("mypy --install-types --non-interactive --strict -p shop"));
  expect(tool?.lint).toContain("mypy --strict -p shop ");
  expect(tool?.lint).not.toContain("$@");
});

it("lets the settings replace either kind or turn it off", () => {
  const files = script("eslint . && prettier -c .");
  expect(toolsIn(files)[1]?.lint).toContain("--fix");
  expect(toolsIn(files, { format: false })).toMatchObject([
    { lint: expect.not.stringContaining("--fix") },
  ]);
  expect(toolsIn(files, { format: "fmt {files}", lint: false })).toMatchObject([
    { format: 'fmt "$@"' },
  ]);
  expect(parseConfig("format: off\nlint: false")).toMatchObject({
    value: { format: false, lint: false },
  });
  expect(parseConfig("lint: [a]")).toMatchObject({ error: ["lint: must be a command, or false"] });
});

it("runs no job in a repository without tools", async () => {
  const found = await probeStyle(treeOf(code), {}, () => Promise.reject(new Error("ran")), String);
  expect(found).toEqual({ tools: [], lines: [], warnings: [] });
});

it("warns about a formatter that cannot run only where it reads the code", async () => {
  const warningsFor = async (file: string) => {
    const tree = treeOf({ ...hooks("id: prettier"), "README.md": "", [file]: "" });
    return (await probeStyle(tree, {}, () => Promise.resolve(""), String)).warnings;
  };
  expect(await warningsFor("a.py")).toEqual([]);
  const [warning = ""] = await warningsFor("a.js");
  expect(["a.js", "a.py"].map((path) => warningConcerns(warning, [path]))).toEqual([true, false]);
});
