// Several reports in one output, and the dialects of JUnit XML.
import { describe, expect, it } from "vitest";
import { judgeTestReport } from "../../../src/core/verify/compare-reports.ts";
import { baselineOf } from "../../../src/core/verify/test-baseline.ts";
import { readFailures, readReport } from "../../../src/core/verify/test-report.ts";

const suite = (counts: string, ...cases: readonly string[]): string =>
  `<testsuite ${counts}>${cases.join("")}</testsuite>\n`;
const test = (name: string, inside = ""): string => `<testcase name="${name}">${inside}</testcase>`;
const tap = "ok 1 - a\n1..1\n";
const green = suite('tests="1"', test("a"));
const red = suite('tests="1" failures="1"', test("a", '<failure message="wrong"/>'));
const statuses = (output: string) => {
  const { tests, complete } = readReport(output);
  return complete ? Object.fromEntries(tests) : null;
};

describe("runners that run in turn", () => {
  it("are summed, with equal names kept apart", () => {
    expect(statuses(tap + red)).toEqual({ a: "passed", "a #2": "failed" });
    expect(readFailures(readReport(tap + red), tap + red)[0]?.text).toContain("wrong");
  });

  it("are incomplete if one is", () => {
    expect(statuses(tap + suite('tests="2"', test("b")))).toBeNull();
  });

  it.each([
    ["the same runners", tap + green, tap + green, "passed"],
    ["a runner less", tap + green, tap, "failed"],
    ["a printed report beside a failure", green, tap + red, "failed"],
    ["a printed report beside an empty one", green, tap + suite('tests="0"'), "failed"],
    ["a printed document before the real one", green, green + red, "failed"],
  ])("judge a change with %s", (_, before, after, kind) => {
    const ran = { ...readReport(after), code: 0 };
    expect(judgeTestReport(baselineOf(readReport(before)), ran, []).kind).toBe(kind);
  });
});

describe("JUnit XML", () => {
  it("counts skipped tests beside disabled ones", () => {
    const cases = [test("a", "<skipped/>"), '<testcase name="b" status="disabled"/>'];
    expect(statuses(suite('tests="2" skipped="1" disabled="1"', ...cases))).toEqual({
      a: "skipped",
      b: "skipped",
    });
    expect(statuses(suite('tests="2" skipped="1"', ...cases))).toBeNull();
  });

  it("takes the last result of a test that was rerun", () => {
    const cases = [test("a", "<flakyFailure/>"), test("b", "<failure/><rerunFailure/>"), test("c")];
    expect(statuses(suite('tests="2" failures="1"', ...cases))).toEqual({
      a: "passed",
      b: "failed",
      c: "passed",
    });
  });

  it("gives names without terminal codes", () => {
    const name = "&#27;[31mit&#x27;s&#27;[0m \u001b]8;;file:a\u0007red\u001b]8;;\u0007\u001b[?25h";
    expect(statuses(suite('tests="1"', test(name)))).toEqual({ "it's red": "passed" });
  });
});
