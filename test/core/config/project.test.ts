// Which project an issue chooses, and what is installed, tested and formatted for it.
import { describe, expect, it } from "vitest";
import {
  chooseProject,
  projectHolding,
  settingsFor,
} from "../../../src/core/config/monorepo-projects.ts";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { assert } from "../../../src/core/kernel.ts";
import { dependenciesOf } from "../../../src/core/verify/dependencies.ts";
import { testCandidates } from "../../../src/core/verify/test-command-order.ts";
import { styleTools } from "../../../src/features/formatting/model.ts";
import { treeOf } from "../../adapters/github/memory.ts";

const needs = { dependencies: { a: "1" }, scripts: { test: "node --test" } };
const tree = treeOf({
  "package.json": JSON.stringify({ workspaces: ["packages/*"] }),
  "pnpm-lock.yaml": "",
  "packages/web/package.json": JSON.stringify(needs),
  "packages/web/src/a.js": "",
  "tool/package.json": JSON.stringify(needs),
  "tool/package-lock.json": "{}",
  "tool/a.js": "",
  "api/pyproject.toml": '[project]\nname = "api"\n',
  "api/uv.lock": "",
  "api/users.py": "",
  "plain/a.js": "",
});
const read = parseConfig(`
test: make all
format: fmt {files}
projects:
  web: {path: ./packages/web/}
  tool: {path: tool, setup: gen, test: check, lint: "vet {files}", budget: {runUsd: 1}}
  api: {path: api, format: false}
  plain: {path: plain}
  gone: {path: gone}
`);
assert(read.ok, "the settings are valid");
const config = read.value;

function chosen(body: string, ...labels: string[]) {
  const found = chooseProject(config, tree, { title: "Title", body, labels });
  return found.ok ? found.value?.name : found.error.kind;
}

it.each([
  [["tool/a.js", "tool/new.js", "README.md"], "tool"],
  [["tool/a.js", "shared/util.js"], undefined],
  [["tool/a.js", "api/users.py"], undefined],
  [["gone/new.js"], undefined],
  [[], undefined],
])("checks a change of %j in the project %s", (paths, name) => {
  expect(projectHolding(config, tree, paths)?.name).toBe(name);
});

function settingsOf(name: string) {
  const found = chooseProject(config, tree, { title: "", body: `Project: ${name}` });
  assert(found.ok && found.value !== null, "the project exists");
  return { ...settingsFor(config, found.value), project: found.value };
}

describe("the choice", () => {
  it.each([
    ["Project: API\n\nSee tool/a.js", "api"],
    ["It fails in `packages/web/src/a.js`.", "web"],
    ["```\nat f (C:\\repo\\tool\\a.js:3:1)\n```", "tool"],
    ["https://github.com/octo/hello/blob/main/api/users.py#L3", "api"],
    ["Somewhere in packages/web.", "web"],
    ["The api answers GET /api/orders with a tool", undefined],
    ["Both tool/a.js and api/users.py", undefined],
    ["Project: wbe", "unknown"],
    ["Project: constructor", "unknown"],
    ["Project: gone", "no folder"],
  ])("of %j is %s", (body, name) => expect(chosen(body)).toBe(name));

  it("can be a label, which must agree with a line", () => {
    expect(chosen("Project: web", "Project:Web")).toBe("web");
    expect(chosen("Project: web", "project:api")).toBe("contradiction");
  });

  it("is none where the settings have no projects", () => {
    const issue = { title: "", body: "Project: mine", labels: ["project:roadmap"] };
    expect(chooseProject({ ...config, projects: {} }, tree, issue)).toMatchObject({ value: null });
  });

  it.each(["../x", ".", "a/../b", ".git"])("cannot have the path %s", (path) => {
    expect(parseConfig(`projects: {a: {path: "${path}"}}`).ok).toBe(false);
  });
});

const installsIn = (folder: string) =>
  dependenciesOf({
    manifests: tree,
    install: { scripts: false },
    folder,
  }).flatMap(({ installs }) => installs);

it.each([
  ["packages/web", "pnpm-lock.yaml"],
  ["plain", "pnpm-lock.yaml"],
  ["tool", "tool/package-lock.json"],
  ["api", "api/uv.lock"],
])("installs %s from %s alone", (folder, lockfile) => {
  expect(installsIn(folder)).toMatchObject([
    { source: lockfile, inputs: expect.arrayContaining([lockfile]) },
  ]);
});

it("finds a project's virtual environment in its folder", () => {
  expect(installsIn("api")).toMatchObject([
    { env: { VIRTUAL_ENV: "/w/api/.venv" }, programs: expect.arrayContaining(["api/.venv/bin"]) },
  ]);
});

it.each([
  ["tool", "cd ./tool || exit; check"],
  ["web", "cd ./packages/web || exit; npm test"],
  ["plain", "make all"],
])("tests %s with %s", (name, command) => {
  expect(testCandidates(tree, settingsOf(name))[0]?.command).toBe(command);
});

it("takes a project's setup, budget and style commands before the repository's", () => {
  expect(settingsOf("tool")).toMatchObject({
    setup: "cd ./tool || exit; gen",
    budget: { runUsd: 1 },
  });
  const tools = (name: string) =>
    styleTools(tree, settingsOf(name)).map((tool) => [tool.name, tool.folder]);
  expect(tools("tool")).toEqual([
    ["vet {files}", "tool"],
    ["fmt {files}", undefined],
  ]);
  expect(tools("api")).toEqual([]);
});

it.each([
  [5, true],
  [30, false],
])("compiles the crates beside %i files of Python in advance: %s", (count, isCompiled) => {
  const sources = Array.from({ length: count }, (_, i) => [`a${i}.py`, ""] as const);
  const manifests = treeOf({ "Cargo.toml": "", "src/lib.rs": "", ...Object.fromEntries(sources) });
  const installs = dependenciesOf({ manifests, install: { scripts: false } }).flatMap(
    (one) => one.installs,
  );
  expect(installs.map(({ precompile }) => precompile !== undefined)).toEqual([isCompiled]);
});
