// Tests within tests, and titles that are not one line of text.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readFailures, readReport } from "../../../src/core/verify/test-report.ts";

describe("subtests of pytest", () => {
  const output = readFileSync(new URL("outputs/pytest-subtests.txt", import.meta.url), "utf8");

  it.each([1, 900])("described in %i characters fail a test that is called passed", (chars) => {
    const report = readReport(output.replaceAll("[x]", `[${"x".repeat(chars)}]`));
    expect(report.complete).toBe(true);
    expect(Object.fromEntries(report.tests)).toEqual({
      "test_a.py > T > test_bad": "failed",
      "test_a.py > T > test_good": "passed",
      "test_a.py > T > test_skip": "passed",
      "test_a.py > test_fixture": "failed",
    });
  });

  it("that are counted as failed and not named leave the report incomplete", () => {
    expect(readReport(output.replace(/^SUBFAILED\[x.*\n/mu, "")).complete).toBe(false);
  });

  it("say why under the name of their test, also below a title that fills its line", () => {
    const [first] = readFailures(readReport(output), output.replace(/_{3,}/gu, "_"));
    expect(Object.values(first ?? {})).toContain("T > test_bad");
  });
});

it("a title of jest with a line break, or an empty one, does not rename later tests", () => {
  const tests = "PASS a.js\n  s\n    ✓ two\nlines (6 ms)\n    ✓ \n    ✓ last\n\n";
  const report = readReport(`${tests}Test Suites: 1 passed, 1 total\nTests: 3 passed, 3 total\n`);
  expect([...report.tests.keys()]).toEqual(["a.js > s > two", "a.js > s > ", "a.js > s > last"]);
  expect(report.complete).toBe(true);
});

it("reads long vitest titles with carriage returns, alike whatever their duration", () => {
  const summary = " Test Files  1 passed (1)\n  Tests  1 passed (1)";
  const reportOf = (length: number, ms: number) =>
    readReport(` ✓ a.test.ts > \r${"x".repeat(length)} ${ms}ms\n\n${summary}`);
  for (const length of [470, 482, 5000]) {
    expect(reportOf(length, 1).complete).toBe(true);
    expect(reportOf(length, 1)).toEqual(reportOf(length, 234));
  }
});
