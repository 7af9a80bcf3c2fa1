// A change's own recipe: what it is installed from, its test command, and its ported tests.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { TestReport, TestStatus } from "../../../src/core/test-output/reader.ts";
import { changesToInstall, testCommandFor } from "../../../src/core/verify/own-recipe.ts";
import { comparableReport } from "../../../src/core/verify/ported-tests.ts";
import { testCandidates } from "../../../src/core/verify/test-command-order.ts";
import { treeOf } from "../patch/trees.ts";
import { unit } from "../run/facts.ts";

it("installs from the change's manifests, and from none of its code", () => {
  const base = { "Cargo.toml": "[package]", "src/lib.rs": "old" };
  const tree = treeOf({
    "Cargo.toml": '[package]\n[[bin]]\npath = "tools/shop.rs"',
    "src/lib.rs": "new",
    "src/other.rs": "new",
    "tools/shop.rs": "new",
    "member/Cargo.toml": "[package]",
    "member/src/lib.rs": "new",
    "tests/fixtures/a/Cargo.toml": "[package]",
    ".quorum-probe/package.json": "{}",
  });
  const changes = changesToInstall(treeOf(base), tree);
  expect(changes.map(({ path, entry }) => [path, entry?.content !== ""])).toEqual([
    ["Cargo.toml", true],
    ["member/Cargo.toml", true],
    ["member/src/lib.rs", false],
    ["tools/shop.rs", false],
  ]);
  expect(changesToInstall(treeOf(base), treeOf({ ...base, "src/a.rs": "" }))).toEqual([]);
});

const withRunner = (test: string, more = {}) =>
  treeOf({
    "package.json": JSON.stringify({
      scripts: { test },
      devDependencies: { [test]: "1" },
      ...more,
    }),
    "test/a.test.js": "",
  });

it.each([
  ["another runner", null, withRunner("vitest"), undefined, /vitest/u],
  ["another description", null, withRunner("jest", { description: "a" }), undefined, /jest/u],
  ["a command in the settings", "npx jest", withRunner("vitest"), undefined, /^npx jest$/u],
  ["a command in the plan", "npx jest", withRunner("vitest"), "npx vitest", /^npx vitest$/u],
  ["the base", "npx jest", withRunner("jest"), "npx vitest", /^npx jest$/u],
])("finds the test command for %s", (_, test, tree, planned, expected) => {
  const [base, settings] = [withRunner("jest"), { ...defaultConfig, test }];
  const [found] = testCandidates(base, settings);
  assert(found !== undefined, "the base has a command");
  const units = [{ ...unit("u1"), files: ["package.json"], ...(planned && { test: planned }) }];
  expect(testCommandFor(found, base, tree, { settings, units }).command).toMatch(expected);
});

const reportOf = (runner: string, tests: Record<string, TestStatus>): TestReport => ({
  runner,
  complete: true,
  tests: new Map(Object.entries(tests)),
});
const sides = (before: string, after: string, manifest = "new") => ({
  base: treeOf({ "setup.cfg": "old", "tests/test_a.py": before }),
  tree: treeOf({ "setup.cfg": manifest, "tests/test_a.py": after }),
});

it("knows ported tests by their titles, and names those that no longer run", () => {
  const before = reportOf("unittest", {
    "tests.test_a.Shop.testAddsTax": "passed",
    "tests.test_a.Shop.test_rounds": "passed",
    "tests.test_a.Cart.test_rounds": "passed",
    "tests.test_a.Cart.test_red": "failed",
    "tests.test_a.Cart.test_empty": "passed",
  });
  const after = reportOf("pytest", {
    "tests/test_a.py::test_adds_tax": "failed",
    "tests/test_a.py::TestCart::test_rounds": "passed",
    "tests/test_a.py::test_red": "failed",
    "tests/test_a.py::test_empty": "skipped",
  });
  const { report, gone } = comparableReport(before, after, sides("a", "a"));
  expect(Object.fromEntries(report.tests)).toEqual({
    "tests/test_a.py::test_adds_tax": "passed",
    "tests/test_a.py::TestCart::test_rounds": "passed",
    "tests/test_a.py::test_red": "failed",
  });
  expect(gone).toHaveLength(2);
  expect(gone).toContain("tests.test_a.Cart.test_empty");
});

it.each([
  ["only the configuration changes", sides("a\n", "a\n"), false],
  ["tests are only added", sides("a\n", "a\nb\n"), false],
  ["no protected file changes", sides("a\n", "b\n", "old"), false],
  ["both change", sides("a\n", "b\n"), true],
])("lets a test of the same runner go if %s: %s", (_, change, mayGo) => {
  const before = reportOf("pytest", { a: "passed", b: "passed" });
  const { report } = comparableReport(before, reportOf("pytest", { a: "passed" }), change);
  expect(report.tests.has("b")).toBe(!mayGo);
});
