// Tape reports assertions instead of tests, and does not catch what a test throws. Ava's plan is
// wrong once it gives up.
import { expect, it } from "vitest";
import { errorsOf, isOutdated } from "../../../src/core/verify/test-baseline.ts";
import { controlTree, seesFailure } from "../../../src/core/verify/forged-reports.ts";
import { readReport } from "../../../src/core/verify/test-report.ts";
import { pathAt, treeOf } from "../patch/trees.ts";

const failing = (n: number, actual: string): string =>
  `not ok ${n} should be equal\n  ---\n    operator: equal\n    actual:   ${actual}\n  ...`;
const points = [
  "TAP version 13",
  "# parses",
  "ok 1 should be equal",
  "# keeps #12",
  failing(2, "zebra"),
  "# prints",
  failing(3, "yak"),
].join("\n");
const output = `${points}\n\n1..3\n# tests 3\n# pass  1\n# fail  2\n`;
const report = readReport(output);
const names = ["parses", "keeps #12", "prints"].map((title) => `${title} > should be equal`);

it("names each assertion by the title of its test", () => {
  expect([report.complete, ...report.tests.keys()]).toEqual([true, ...names]);
  expect(names.map((name) => isOutdated(name, ["prints"]))).toEqual([false, false, true]);
});

it("finds each failure under that name", () => {
  const errors = errorsOf(report, output, names.slice(1));
  expect(errors.map(({ error }) => error.match(/zebra|yak/gu))).toEqual([["zebra"], ["yak"]]);
});

it.each(["test", "tape"])("adds the control to a file that calls it %s", (word) => {
  const tree = controlTree(treeOf({ "test/a.js": `${word}("parses", (t) => t.end());\n` }));
  expect(tree?.get(pathAt("test/a.js"))?.content).toContain(`${word}("quorum control"`);
});

it.each([0, 1])("sees the control end the run early, although the exit code stays %i", (code) => {
  const crashed = readReport(`${points}\n# quorum control\nError: control\n`);
  expect(seesFailure({ ...report, code }, { ...crashed, code })).toBe(true);
  expect(seesFailure({ ...report, code }, { ...report, code })).toBe(false);
});

it.each([
  ["is read although its plan counts tests that never ran", 1, true],
  ["is not believed with a passed test too many", 0, false],
])("a run that ava gave up %s", (_, passed, complete) => {
  const points = ["ok 1 - a › one", "not ok 2 - a › beforeEach hook for two"];
  const end = ["", "1..4", "# tests 4", `# pass ${passed}`, "# fail 3"];
  expect(readReport(["TAP version 13", ...points, ...end].join("\n")).complete).toBe(complete);
});

it("counts the tests as failed that are pending when ava's own reporter gives up", () => {
  const results = ["  ✔ a › one", "", "  ✘ Timed out while running tests", "", "  ◌ a › two"];
  const end = ["", "  ─", "", "  1 test passed", "  1 test remained pending after a timeout"];
  const { tests, complete } = readReport([...results, ...end].join("\n"));
  expect([Object.fromEntries(tests), complete]).toEqual([{ one: "passed", two: "failed" }, true]);
});
