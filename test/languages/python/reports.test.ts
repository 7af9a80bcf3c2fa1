// Recorded reports of pytest 9, and outputs that hold several runs.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readJunit } from "../../../src/core/test-output/junit.ts";
import { errorsOf, isOutdated } from "../../../src/core/verify/test-baseline.ts";
import { readReport } from "../../../src/core/verify/test-report.ts";

const recorded = (name: string) =>
  readFileSync(new URL(`../../core/verify/outputs/${name}.txt`, import.meta.url), "utf8");
const full = (name: string) => `test_nine.py > ${name}`;

describe.each(["xml", "verbose-xml", "log", "prints", "summary"])("pytest 9 with %s", (form) => {
  const output = recorded(`pytest-9-${form}`);

  it("names every test once", () => {
    const report = readReport(output);
    expect(Object.fromEntries(report.tests)).toEqual({
      "test_unloadable.py": "failed",
      [full("test_logs")]: "passed",
      [full("test_rows[a - b]")]: "passed",
      [full("test_rows[<&>]")]: "failed",
      [full("test_subs")]: "failed",
      [full("test_passes_then_errs")]: "failed",
      [full("test_fails_then_errs")]: "failed",
      [full("test_retried")]: "passed",
      [full("test_expected")]: "skipped",
      [full("Old > test_bad")]: "failed",
      // The XML does not tell a skipped subtest from a skipped test.
      [full("Old > test_partly_skipped")]: form.endsWith("xml") ? "skipped" : "passed",
    });
    expect(report).toMatchObject({ runner: "pytest", complete: true });
  });

  it("says why tests failed", () => {
    const errors = errorsOf(readReport(output), output, [
      "test_unloadable.py",
      full("Old > test_bad"),
    ]);
    expect(errors.map(({ error }) => error.split("\n")[0])).toEqual([
      "ModuleNotFoundError: No module named 'absent_module'",
      "AssertionError: 0 != 1",
    ]);
  });
});

it.each([
  ["its end", "</testsuites>"],
  ["a failure", /<failure[^]*?<\/failure>/],
  ["the name of an interrupted test", ' classname="test_nine" name="test_logs"'],
])("XML without %s is incomplete", (_, part) => {
  expect(readReport(recorded("pytest-9-xml").replace(part, "")).complete).toBe(false);
});

it("does not take a file's name for an outdated test", () => {
  const names = [...readReport(recorded("pytest-9-xml")).tests.keys()];
  expect(
    names.filter((name) => isOutdated(name, ["test_nine", "test_nine.py::Old::test_bad"])),
  ).toEqual([full("Old > test_bad")]);
});

it.each([
  ["pytest-green", "pytest-9-log"],
  ["pytest-junit", "pytest-9-xml"],
  ["unittest-green", "unittest"],
])("adds up %s and %s, unless the second is cut off", (one, other) => {
  const [first, second] = [recorded(one), recorded(other)];
  const both = readReport(first + second);
  expect(both.complete).toBe(true);
  expect(both.tests.size).toBe(readReport(first).tests.size + readReport(second).tests.size);
  expect(readReport(first + second.slice(0, -200)).complete).toBe(false);
});

it("reads the XML of pytest 5, whatever sessions its tests print", () => {
  const inner = "=== test session starts ===\ntest_x.py::test_y FAILED\n=== 1 failed in 0.01s ===";
  const report = readReport(
    '<?xml version="1.0" encoding="utf-8"?><testsuites>' +
      '<testsuite errors="0" failures="0" name="pytest" skipped="0" tests="1">' +
      '<testcase classname="test_plugin" file="test_plugin.py" name="test_runs">' +
      `<system-out>\n${inner}\n</system-out></testcase></testsuite></testsuites>`,
  );
  expect([[...report.tests], report.complete]).toEqual([
    [["test_plugin.py > test_runs", "passed"]],
    true,
  ]);
});

it("reads the count of skipped tests as pytest 3 spells it", () => {
  const lines = [
    '<testsuite tests="1" skips="1">',
    '<testcase name="a"><skipped/></testcase>',
    "</testsuite>",
  ];
  expect(readJunit(lines, lines)?.complete).toBe(true);
});
