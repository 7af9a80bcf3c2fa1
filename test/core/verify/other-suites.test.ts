// Which suites a test command leaves out, and which changes touch them.
import { expect, it } from "vitest";
import { findOtherSuites, suitesTouchedBy } from "../../../src/core/verify/other-suites.ts";
import { treeOf } from "../patch/trees.ts";
import { job, workflow } from "../recipe/repository.ts";

const files = {
  "server/app.py": "",
  "tests/test_app.py": "def test_a(): pass",
  "web/package.json": "{}",
  "web/src/cart.test.js": 'test("a", () => {});',
};
const suitesOf = (given: Record<string, string>, command = "pytest", runner = "pytest") =>
  findOtherSuites(treeOf(given), "", { test: { command, source: "" }, report: { runner } });

it.each([
  ["web/lib/cart.ts", 1],
  ["web/src/Cart.vue", 1],
  ["web/src/cart.test.js", 1],
  ["web/README.md", 0],
  ["web/examples/a.js", 0],
  ["server/static/menu.js", 0],
  ["server/app.py", 0],
])("counts the suites that pytest leaves out for %s", (path, count) => {
  expect(suitesTouchedBy([path], suitesOf(files))).toHaveLength(count);
});

it.each([
  ["pytest && cd web && npm test", "pytest"],
  ["npm test", "jest+pytest"],
  ["./unknown", "junit"],
])("finds none for `%s` with a report of %s", (command, runner) => {
  expect(suitesOf(files, command, runner)).toEqual([]);
});

it.each(["vendor/a", "examples/a", "tests/fixtures/a"])("finds none in %s", (folder) => {
  expect(suitesOf({ [`${folder}/a.test.js`]: 'test("a", () => {});' })).toEqual([]);
});

it.each([
  ["npm run lint", false],
  ["cd web && npm test", true],
])("knows whether a workflow with `%s` runs the suite", (step, isInWorkflows) => {
  const ci = workflow({ a: job(["pytest"]), b: job([step]) });
  expect(suitesOf({ ...files, ".github/workflows/ci.yml": ci })).toEqual([
    { example: "web/src/cart.test.js", folder: "web", isInWorkflows },
  ]);
});
