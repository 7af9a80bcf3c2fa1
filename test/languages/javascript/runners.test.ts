// Recordings of JavaScript runners. In each, one test prints without ending its line.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { failuresOf } from "../../../src/core/test-output/reader.ts";
import { isOutdated, tailOf } from "../../../src/core/verify/test-baseline.ts";
import { controlTree } from "../../../src/core/verify/forged-reports.ts";
import { readFailures, readReport } from "../../../src/core/verify/test-report.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const output = (name: string): string =>
  readFileSync(new URL(`../../core/verify/outputs/js-${name}.txt`, import.meta.url), "utf8");

const vitest = ["prints", "expected failure", "retried", "repeated"];

describe.each([
  ["vitest", "a.test.mjs > ", "suite > ", vitest],
  ["vitest-json", "a.test.mjs > ", "suite > ", vitest],
  ["jest", "./a.test.cjs > ", "suite > ", vitest.slice(0, 3)],
  ["jest-json", "a.test.cjs > ", "suite > ", vitest.slice(0, 3)],
  ["mocha", "", "suite > ", ["prints"]],
  ["mocha-json", "a.test.cjs > ", "suite > ", ["prints"]],
  ["node", "", "suite > ", ["prints"]],
  ["node-tap", "", "suite > ", ["prints"]],
  ["ava", "", "", vitest.slice(0, 2)],
  ["ava-tap", "", "", vitest.slice(0, 2)],
  ["tap", "a.test.cjs > ", "suite > ", ["prints > writes"]],
  ["tape", "", "suite > ", ["prints > writes"]],
])("%s", (name, file, suite, passed) => {
  const text = output(name);
  const report = readReport(text);
  const broken = `${file}${suite}breaks`;

  it("names every test", () => {
    expect(Object.fromEntries(report.tests)).toEqual({
      ...Object.fromEntries(passed.map((one) => [file + one, "passed"])),
      [`${file}${suite}adds`]: "passed",
      [broken]: "failed",
      [`${file}${suite}left out`]: "skipped",
    });
    expect(report.complete).toBe(true);
    expect([...report.tests.keys()].filter((one) => isOutdated(one, ["breaks"]))).toEqual([broken]);
  });

  it("gives both values of the failed comparison", () => {
    const [failure] = failuresOf(readFailures(report, text), broken);
    expect(failure?.text).toMatch(/zebra.*\n.*yak|yak.*\n.*zebra/su);
  });

  // Tests can print a whole spec report into Node's own, so a second one is never trusted.
  if (name === "node") return;

  it("sums two reports", () => {
    const { tests, complete } = readReport(text + text);
    expect([tests.size, complete]).toEqual([2 * report.tests.size, true]);
    expect(tests.get(`${broken} #2`)).toBe("failed");
  });
});

it.each(["vitest-json", "jest-json", "mocha-json"])("%s is incomplete if cut or wrong", (name) => {
  expect(readReport(output(name).slice(0, -20)).complete).toBe(false);
  const miscounted = output(name).replace(/("numFailedTests":|"failures": )1/u, "$1 0");
  expect(readReport(miscounted).complete).toBe(false);
});

it("reads the indented report of Vitest before version 1, and keeps it from agents", () => {
  const compact = output("vitest-json");
  const indented = compact.replace(/\{"numTotalTestSuites".*/u, (line) =>
    JSON.stringify(JSON.parse(line), null, 2),
  );
  expect(readReport(indented.replace(/^.*↓.*$/gmu, ""))).toEqual(readReport(compact));
  expect(readReport(indented.slice(0, -20)).complete).toBe(false);
  expect(tailOf(indented)).toBe(tailOf(compact));
});

it("counts a file that does not load as a failed test, and keeps JSON from agents", () => {
  const text = output("vitest-unloaded");
  const [failure] = failuresOf(readFailures(readReport(text), text), "b.test.mjs");
  expect(readReport(text).tests.get("b.test.mjs")).toBe("failed");
  expect(failure?.text).toContain("./gone.js");
  expect(tailOf(text)).not.toContain("assertionResults");
});

it.each(["passed", "skipped"])(
  "counts a file whose hook fails beside a %s test as failed",
  (status) => {
    const assertionResults = [{ ancestorTitles: [], title: "adds", status }];
    const testResults = [{ name: "a.test.js", status: "failed", assertionResults }];
    const sums = { numTotalTestSuites: 1, numTotalTests: 1, numFailedTests: 0 };
    const { tests } = readReport(JSON.stringify({ ...sums, testResults }));
    expect(Object.fromEntries(tests)).toEqual({
      "a.test.js > adds": status,
      "a.test.js": "failed",
    });
  },
);

it.each(["ava", "ava-tap"])("%s keeps its names when a second file adds prefixes", (name) => {
  const prefixed = output(name).replace(/ (adds|breaks)/gu, " unit › a › $1");
  expect(readReport(prefixed)).toEqual(readReport(output(name)));
});

it("finds where ava's message begins in the line of a failed test", () => {
  const text = output("ava").replace("[fail]: breaks", "$& Error thrown in test");
  expect(readReport(text).tests.get("breaks")).toBe("failed");
});

it("reads TAP with very long titles and values", () => {
  const text = output("tape").replace(/adds|zebra/gu, "x".repeat(2000));
  expect(readReport(text)).toMatchObject({ complete: true, tests: { size: 4 } });
});

it("adds the control to a file of node-tap", () => {
  const tree = controlTree(treeOf({ "test/a.js": 't.test("adds", async () => {});\n' }));
  expect(tree?.get(pathAt("test/a.js"))?.content).toContain('t.test("quorum control"');
});
