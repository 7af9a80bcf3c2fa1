// Starting a project: choosing a starter, its approval, and its unit.
import { expect, it } from "vitest";
import { parse } from "yaml";
import { commandRefusalOf } from "../../../src/core/report/command-replies.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { commandsOf } from "../../../src/core/run/test-commands.ts";
import { controlTree } from "../../../src/core/verify/forged-reports.ts";
import {
  hasNoCode,
  packagesFor,
  placeAfterSetup,
  readSetupUnit,
  readVersion,
  starters,
  withStarter,
} from "../../../src/features/new-project/model.ts";
import { importSection, starterRule } from "../../../src/features/new-project/prompts.ts";
import { workflowOf } from "../../../src/features/new-project/report.ts";
import { readText } from "../../../src/languages/manifests.ts";
import { treeOf } from "../../core/patch/trees.ts";
import {
  briefed,
  fold,
  line,
  branchOpened,
  maintainer,
  next,
  planOf,
  plus,
  startedWith,
  stateOf,
  unit,
} from "../../core/run/facts.ts";

function setupOf(text: string) {
  const read = readSetupUnit(`starter: ${text}`);
  if (!read.ok || !read.value?.starter) throw new Error(`no starter in ${text}`);
  return { ...read.value, starter: read.value.starter };
}

const empty = (ciRoute: "none" | "units" = "none") =>
  fold(startedWith({ sandboxed: true, detectsTests: true, ciRoute, vote: { replan: true } }), {
    kind: "baseTested",
    at: 0,
    tests: 0,
    because: "no command",
    withoutCode: true,
  });
const proposed = (text: string) =>
  plus(empty(), briefed(planOf(setupOf(text), { ...unit("u1"), needs: ["u0"] })));
const approve = (...packages: string[]) =>
  ({ kind: "approved", at: 0, by: maintainer, packages }) as const;

it.each([
  ["docs/spec.md", true],
  ["LICENSE", true],
  ["document/core/conf.py", true],
  ["docs/requirements.txt", true],
  ["src/docs/conf.py", false],
  ["Main.hs", false],
  ["package.json", false],
])("a repository with %s has no code: %s", (path, expected) => {
  expect(hasNoCode(treeOf({ "README.md": "", [path]: "" }))).toBe(expected);
});

it.each(["cobol a", "go", "go ../a", 'rust a"b', "javascript a\npackage: user/repo"])(
  "refuses the starter %j",
  (text) => {
    expect(readSetupUnit(`starter: ${text}`).ok).toBe(false);
  },
);

it.each(starters)(
  "$id keeps existing files, and has a control and a workflow",
  ({ id, manifest }) => {
    const before = treeOf({ "README.md": "mine", ".gitignore": "own" });
    const tree = withStarter(before, setupOf(`${id} my-lib`).starter, "77");
    expect(readText(tree, "README.md")).toBe("mine");
    expect(readText(tree, ".gitignore")).toMatch(/^own\n./);
    expect(readText(tree, manifest)).toMatch(/(?:>=|go |rust-version = ")77\b/);
    expect(controlTree(tree)).not.toBeNull();
    const workflow = workflowOf({ ...proposed(`${id} my-lib`), merged: 1 }) ?? "";
    expect(parse(workflow).jobs.test.steps.at(-1).run).toContain("test");
  },
);

it.each([
  ["go", "go version go1.27.3 linux/amd64", "2027-01-10", "1.27.0"],
  ["go", "go version go1.26.0 linux/amd64", "2027-01-10", "1.26.0"],
  ["javascript", "v26.15.1", "2029-04-01", "26"],
  ["javascript", "v25.2.0", "2027-01-10", "24"],
  ["javascript", "v27.0.0", "2030-01-10", "27"],
  ["python", "Python 3.11.2", "2027-09-01", "3.11"],
  ["rust", "rustc 1.100.0 (0a1b2c3d4 2026-11-12)", "2027-01-10", "1.100"],
])("%s names the version of %j on %s", (id, output, day, value) => {
  const { starter } = setupOf(`${id} a`);
  expect(readVersion(starter, output, Date.parse(day))).toEqual({ ok: true, value });
});

it.each([
  ["go", "go version go1.26.9 linux/amd64", "2027-03-01", "Go 1.27.0"],
  ["go", "go version go1.27.9 linux/amd64", "2027-09-01", "Go 1.28.0"],
  ["javascript", "v20.19.0", "2027-01-10", "Node.js 22"],
  ["javascript", "v22.20.0", "2027-05-10", "Node.js 24"],
  ["javascript", "v26.15.1", "2029-05-10", "Node.js 27"],
  ["python", "Python 3.9.2", "2027-01-10", "Python 3.11"],
  ["python", "Python 3.11.2", "2027-11-01", "Python 3.12"],
  ["rust", "", "2027-01-10", "Rust 1.85"],
])("%s does not start with %j on %s", (id, output, day, needed) => {
  expect(readVersion(setupOf(`${id} a`).starter, output, Date.parse(day))).toMatchObject({
    error: expect.stringContaining(`${needed} or newer`),
  });
});

it("takes the types of the Node.js that runs the tests", () => {
  const { starter, packages = [] } = setupOf("typescript a");
  const versions = packagesFor(starter, packages, "26").map(({ name, version }) => [name, version]);
  expect(Object.fromEntries(versions)).toMatchObject({ typescript: "7", "@types/node": "26" });
});

it("refuses tests that the starter's command would not run", () => {
  expect(
    placeAfterSetup(setupOf("typescript a"), [{ ...unit("u1"), tests: ["tests/a.ts"] }]).ok,
  ).toBe(false);
});

it.each([
  ["python", "tests/parser/", true],
  ["typescript", "test/parser", true],
  ["rust", "tests/parser/", false],
])("a %s part may keep its tests in %s: %s", (id, folder, isRun) => {
  const part = { ...unit("u1"), child: true, tests: [folder] } as const;
  expect(placeAfterSetup(setupOf(`${id} a`), [part]).ok).toBe(isRun);
});

it("waits, even in auto mode, for one approval that names the starter and every package", () => {
  const run = proposed("javascript a\npackage: left 1");
  expect(statusComment(run)).toMatch(/`\/quorum approve javascript left`[^]*Test runner/);
  for (const partial of [approve(), approve("left"), approve("javascript")]) {
    expect(commandRefusalOf(run, partial)).toContain("approved by name");
    expect(plus(run, partial).phase.kind).toBe("approval");
  }
  expect(commandRefusalOf(run, approve("javascript", "left"))).toBeNull();
  const due = next(plus(run, approve("javascript", "left"), branchOpened), 0);
  expect(due.filter((one) => "unit" in one)).toMatchObject([{ kind: "prepareFiles" }]);
});

it("verifies the setup with the recorded command, and asks no model if it fails", () => {
  const run = plus(proposed("go a"), approve("go"), branchOpened);
  const event = {
    kind: "filesPrepared",
    at: 0,
    unit: 0,
    attempt: 1,
    onto: line,
    files: [],
  } as const;
  const test = { command: "recorded", source: "", build: null };
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const findings = { test, counts, red: [], lines: [], warnings: [] };
  const after = plus(run, { ...event, because: null, findings });
  expect(commandsOf(after).test).toBe("recorded");
  expect(next(after, 0).filter((one) => "unit" in one)).toMatchObject([{ kind: "verify" }]);
  expect(stateOf(plus(run, { ...event, because: "no go" }), 0).phase.kind).toBe("blocked");
});

it("leaves a brief without a starter to CI, and fails without CI", () => {
  const brief = briefed(planOf(unit("u1")));
  expect(plus(empty("units"), brief)).toMatchObject({
    baseTests: { kind: "ciOnly", cause: "no command" },
    final: { isOfOnlyUnit: true },
  });
  expect(plus(empty(), brief).phase).toEqual({ kind: "failed", because: "no command" });
});

it("tells agents how the project's files import", () => {
  const { plan } = proposed("typescript my-lib");
  expect(starterRule).toContain("imports end in .js");
  expect(importSection(plan)[1]).toContain("imports end in .js");
  expect(importSection(planOf(unit("u1")))[1]).toBe("");
});
