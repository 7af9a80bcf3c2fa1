// Values as large as the limits allow pass through patterns, calls and argument lists.
import { expect, it, onTestFinished } from "vitest";
import { readRows } from "../../src/core/comparison/script-output.ts";
import { applyEdits } from "../../src/core/patch/apply.ts";
import { editsBetween } from "../../src/core/patch/between.ts";
import { casesOf, steadyBaseline } from "../../src/core/verify/test-baseline.ts";
import { readFailures, readReport } from "../../src/core/verify/test-report.ts";
import { job, treeOf } from "../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../adapters/sandbox/opened.ts";

/** One character beyond Latin-1 makes a pattern use far more stack for the whole text. */
const longLine = `✓${"a".repeat(15_000_000)}`;
/** More than one call takes as arguments. */
const many = Array.from({ length: 200_000 }, (_, i) => i + 1);

it("reads a row of 15 MB", () => {
  const output = `@@quorum-row input "a"\n@@quorum-row result "throws Error: ${longLine}"\n`;
  expect(readRows(output).rows).toEqual([{ input: "a", result: expect.stringMatching(/digest/u) }]);
});

it("reads a JUnit failure whose message and text have 15 MB each", () => {
  const failure = `<failure message="${longLine}">${longLine}</failure>`;
  const test = `<testcase name="t">${failure}<system-out>a</system-out></testcase>`;
  const output = `<testsuite tests="1" failures="1">${test}</testsuite>`;
  const report = readReport(output);
  expect(report).toMatchObject({ complete: true, tests: new Map([["t", "failed"]]) });
  expect(readFailures(report, output)).toMatchObject([{ test: "t" }]);
});

it("reads a failure of ctest that has printed 15 MB", () => {
  const failure = `<failure message=""/><system-out>${longLine}\nwrong sum</system-out>`;
  const test = `<testcase name="t">${failure}</testcase>`;
  const output = `<testsuite tests="1" failures="1">${test}</testsuite>`;
  expect(readFailures(readReport(output), output)).toMatchObject([{ test: "t" }]);
});

it("reads 200,000 tests of one suite", () => {
  const tests = many.map((n) => `    ok ${n} - t${n}\n`).join("");
  const output = `TAP version 13\n# Subtest: s\n${tests}    1..${many.length}\nok 1 - s\n1..1\n`;
  expect(readReport(output).tests.size).toBe(many.length);
});

it("compares suites of 200,000 tests whose names differ in each run", () => {
  const [first, second] = ["a", "b"].map((run) => ({
    runner: "tap",
    complete: true,
    tests: new Map(many.map((n) => [`${run}${n}`, "failed"] as const)),
  }));
  const changes = first && second && casesOf(steadyBaseline(first, second), second);
  expect(changes).toEqual({ fresh: [], failed: [], lost: [] });
});

it("makes an edit of 200,000 added lines", () => {
  const before = treeOf({ "a.csv": "n\n" });
  const after = treeOf({ "a.csv": `n\n${many.join("\n")}\n` });
  const applied = applyEdits(before, editsBetween(before, after));
  expect(applied.ok).toBe(true);
});

it.runIf(isolates)("runs a setup and a command that list 20,000 paths", async () => {
  const sandbox = await opened({ slots: 1 });
  onTestFinished(() => sandbox.close());
  const paths = many.slice(0, 20_000).map((n) => `'./src/module-${n}.js'`);
  const count = `/bin/sh -c 'echo $#' sh ${paths.join(" ")}`;
  const outcome = finished(await sandbox.run(job(`${count}; exit 3`, { setup: count })));
  expect(outcome).toMatchObject({ code: 3, output: "20000\n20000\n" });
});
