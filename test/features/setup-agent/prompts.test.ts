// How the setup agent's recipes are read, and which files it is shown.
import { expect, it } from "vitest";
import { readProposed, setupQuestion } from "../../../src/features/setup-agent/prompts.ts";
import { treeOf } from "../../core/patch/trees.ts";

const detected = {
  shortfall: "no test ran",
  recipe: { source: "the manifests" },
  installs: [{ source: "uv.lock", shown: "uv sync", command: "a long script" }],
  shellLimitMs: 300_000,
  limitMs: 600_000,
  report: "",
  earlier: null,
  chosenTest: null,
  steps: null,
};

it("reads a recipe as models write it", () => {
  const text = [
    "Here it is:",
    "```yaml",
    "toolchains: {python3: 3.10}",
    "services: [{kind: redis, port: 6380}]",
    "env: {DEBUG: true, WORKERS: 1}",
    "install: {download: pip install .}",
    "build: null",
    "test: pytest -v",
    "note: Left out: tests of https://example.com",
    "```",
  ].join("\n");
  expect(readProposed(text)).toEqual({
    ok: true,
    value: {
      kind: "recipe",
      note: "Left out: tests of https://example.com",
      proposal: {
        recipe: {
          toolchains: { python3: "3.10" },
          services: [{ kind: "redis", port: 6380 }],
          env: { DEBUG: "true", WORKERS: "1" },
          install: { download: "pip install .", files: [] },
        },
        build: null,
        test: "pytest -v",
      },
    },
  });
});

it("accepts the example of its own prompt", () => {
  expect(readProposed(setupQuestion(new Map(), "", detected).form)).toMatchObject({
    value: { kind: "recipe", proposal: { test: "pytest -v" } },
  });
});

it.each([
  ["tests: pytest", /tests/],
  ["env: {LD_PRELOAD: x}", /^env\.LD_PRELOAD: is set by the sandbox/],
  ["packages: [--channel=other]", /^packages\.0: must be a package/],
  ["test: [a", /not valid YAML/],
  ["test: *alias", /^the recipe: must be a mapping|not valid YAML/],
  ["It works now.", /^the recipe: must be a mapping/],
])("names the mistake in %s", (text, mistake) => {
  expect(readProposed(text)).toEqual({ ok: false, error: expect.stringMatching(mistake) });
});

it("shows installs, workflows and container files, and names long ones and guides", () => {
  const tree = treeOf({
    ".github/workflows/test.yml": "run: make check",
    Dockerfile: "FROM python:3.13",
    "compose.yml": "#".repeat(10_000),
    "CONTRIBUTING.md": "Be kind.",
  });
  const sections = Object.fromEntries(setupQuestion(tree, "", detected).sections);
  expect(sections["the detected installs"]).toBe("uv.lock: uv sync");
  expect(sections["files"]).toMatch(/make check.*FROM python:3\.13$/s);
  expect(sections["other files that may help"]).toBe("compose.yml CONTRIBUTING.md");
});

it.each([
  ["test: npx jest -u", false],
  ["test: INSTA_UPDATE=always cargo test", false],
  ["env: {UPDATE_SNAPSHOTS: 1}", false],
  ["env: {PYTEST_ADDOPTS: --snapshot-update}", false],
  ["env: {NO_UPDATE_NOTIFIER: 1, UPDATE_URL: x}", true],
  ["test: npx mocha test -u tdd", true],
  ["test: python3 -u -m pytest", true],
])("takes no recipe whose tests rewrite what they expect: %s", (text, isTaken) => {
  expect(readProposed(text).ok).toBe(isTaken);
});

it("shows the workflow that runs the tests first, even if it is long", () => {
  const source = ".github/workflows/python.yml";
  const tree = treeOf({ ".github/workflows/build.yml": "a", [source]: "#".repeat(10_000) });
  const { sections } = setupQuestion(tree, "", { ...detected, recipe: { source } });
  expect(Object.fromEntries(sections)["files"]).toMatch(/^==> \S+python\.yml.*build\.yml/su);
});

it("prefers workflows that run tests to those that are only named so", () => {
  const running = (run: string) =>
    JSON.stringify({ on: "push", jobs: { a: { steps: [{ run }] } } });
  const tree = treeOf({
    ".github/workflows/build.yml": running("docker build ."),
    ".github/workflows/rust.yml": running("cargo test"),
    "Cargo.toml": "[workspace]",
  });
  const sections = Object.fromEntries(setupQuestion(tree, "", detected).sections);
  expect(sections["other files that may help"]).toBe(".github/workflows/build.yml");
});

it("numbers the skipped steps, shows their files, and reads which the agent has settled", () => {
  const [source, action] = [".github/workflows/style.yml", ".github/actions/tools/action.yml"];
  const steps = ["uses: ./.github/actions/tools", "just lint"].map((text) => ({ text, source }));
  const tree = treeOf({ [source]: "a", [action]: "b", justfile: "c" });
  const sections = Object.fromEntries(setupQuestion(tree, "", { ...detected, steps }).sections);
  expect(sections["steps of CI that are not run"]).toContain(`2. just lint [${source}]`);
  expect(sections["files"]).toMatch(/style\.yml.*action\.yml.*justfile/su);
  expect(readProposed("checks: [ruff check]\nsettled: [2]", steps)).toMatchObject({
    value: { proposal: { recipe: {}, checks: ["ruff check"], settled: ["just lint"] } },
  });
  expect(readProposed("settled: [3]", steps)).toMatchObject({
    error: "settled: there is no step 3",
  });
});
