// A loud suite keeps its report, and the text of its failures, in a small part of its output.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { openCondenser } from "../../../src/core/verify/long-output.ts";
import { readFailures, readReport } from "../../../src/core/verify/test-report.ts";

const recorded = (name: string): string =>
  readFileSync(new URL(`outputs/${name}.txt`, import.meta.url), "utf8");

const noise = "connecting to the database, attempt 7\n".repeat(1000);
/** These use up what is kept around failures. */
const failures = `ERROR ${"refused ".repeat(60)}\n`.repeat(4500);

function condense(output: string, chunkChars = 1000): string {
  const condenser = openCondenser("c0ffee", 20_000);
  for (let at = 0; at < output.length; at += chunkChars)
    condenser.add(output.slice(at, at + chunkChars));
  return condenser.end();
}

const event = (of: string, text: string): string =>
  `${JSON.stringify({ Action: "output", Package: of, Output: text })}\n`;

describe("a condensed output", () => {
  it.each([
    "cargo",
    "go",
    "go-json",
    "go-json-prints",
    "go-json-unbuilt",
    "gradle",
    "js-ava-tap",
    "js-jest-json",
    "js-mocha-json",
    "js-node",
    "js-node-tap",
    "js-tape",
    "js-vitest-json",
    "minitest",
    "pytest",
    "pytest-9-xml",
    "pytest-xdist",
    "rspec-json",
    "unittest",
  ])("has the report of %s, also where no line around a failure is kept", (name) => {
    const report = readReport(recorded(name));
    const short = condense(failures + noise + recorded(name) + noise);
    expect(report.tests.size).toBeGreaterThan(0);
    expect(readReport(short)).toEqual(report);
    expect(short.split("attempt 7").length).toBeLessThan(200);
  });

  it("keeps what a failing test of Go has printed, and keeps packages apart", () => {
    const printed = (of: string) => noise.split(/(?<=\n)/u).map((line) => event(of, line));
    const output = [
      event("a", "=== RUN   TestA\n"),
      event("b", "=== RUN   TestB\n"),
      ...printed("a"),
      ...printed("b"),
      event("b", "    b_test.go:3: got 1, want 2\n"),
      event("a", "no line end"),
      event("a", "--- PASS: TestA (0.00s)\n"),
      event("b", "--- FAIL: TestB (0.00s)\n"),
      event("a", "PASS\n"),
      event("b", "FAIL\tb\t0.1s\n"),
      event("a", "ok  \ta\t0.1s\n"),
    ].join("");
    const short = condense(output);
    expect(readReport(short)).toEqual({ ...readReport(output), complete: true });
    expect(short).toContain("got 1, want 2\n--- FAIL: TestB");
    expect(readFailures(readReport(short), short)).toMatchObject([{ test: "TestB" }]);
    expect(short.length).toBeLessThan(output.length / 10);
  });

  it.each(["mocha", "jest-verbose", "rspec", "test-unit", "vitest-verbose", "ctest", "surefire"])(
    "is incomplete if it lacks the tests of %s, beside another runner's",
    (name) => {
      const short = condense(failures + noise + recorded(name) + noise + recorded("cargo-green"));
      expect(readReport(short).complete).toBe(false);
    },
  );

  it("takes no XML or JSON in a log for a report", () => {
    const short = condense(`${noise}<?xml version="1.0"?><a/>\n{\n  a: 1 }\n${noise}`);
    expect(short.length).toBeLessThan(noise.length / 4);
  });

  it("counts each package against the limit", () => {
    const events = Array.from({ length: 4000 }, (_, i) => event(`p${i}`, "x"));
    expect(openCondenser("c0ffee", 10_000).add(events.join(""))).toBeGreaterThan(32 * 2 ** 20);
  });

  it("leaves out what tests have printed into JUnit's XML", () => {
    const xml = `<testsuite name="a" tests="1">\n<testcase name="b"/>\n<system-out><![CDATA[\n${noise}]]></system-out>\n</testsuite>\n`;
    expect(condense(xml)).not.toContain("attempt");
    expect(readReport(condense(xml))).toMatchObject({ complete: true, tests: { size: 1 } });
  });

  it("keeps the line that ends the setup", () => {
    expect(condense(`${noise}built c0ffee\n${noise}`)).toContain("\nbuilt c0ffee\n");
  });

  it("does not collect a line without an end", () => {
    expect(condense(".".repeat(1_000_000), 100).length).toBeLessThan(40_000);
  });
});
