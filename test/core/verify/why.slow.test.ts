// Why tests failed is read from real outputs.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { failuresOf } from "../../../src/core/test-output/reader.ts";
import { readFailures, readReport } from "../../../src/core/verify/test-report.ts";

const output = (name: string): string =>
  readFileSync(new URL(`outputs/${name}.txt`, import.meta.url), "utf8");

const recorded = [
  ["red-node-spec", "red-node-tap", "red-vitest", "red-node-junit", "red-mocha", "red-jest"],
  ["red-pytest", "unittest", "red-go", "red-cargo", "red-rspec", "red-minitest"],
  ["surefire", "surefire-junit", "pytest-junit", "mocha-tap", "ctest"],
].flat();

describe("why tests failed", () => {
  it("begins with the error, for every failure of every runner", () => {
    const told = recorded.flatMap((name) =>
      readFailures(readReport(output(name)), output(name)).map(({ test, text }) =>
        `${name} | ${test} | ${text.split("\n", 1)[0]?.slice(0, 50)}`.trim(),
      ),
    );
    return expect(`${told.join("\n")}\n`).toMatchFileSnapshot("failures.txt");
  });

  it.each([
    ["GoogleTest", "failure message='a.cc:9&#x0A;Expected equality' type=''", "assertion"],
    [
      "PHPUnit",
      'failure type="PHPUnit\\Framework\\ExpectationFailedException"',
      "ExpectationFailed",
    ],
    [
      "PHPUnit",
      'error type="Error" message="Call to undefined function f()"',
      "undefined function f()",
    ],
    ["a runner that names no type", 'error message="lost"', "lost"],
  ])("is read from the XML of %s", (_, element, expected) => {
    const report = { runner: "junit", tests: new Map(), complete: true } as const;
    const text = `<testsuite><testcase classname="A" name="b"><${element}/></testcase></testsuite>`;
    const [one] = readFailures(report, text);
    expect(one?.test).toBe("A > b");
    expect(one?.text).toContain(expected);
  });

  it("is read for every way in which a text names a test", () => {
    const text = output("red-rspec");
    const all = readFailures(readReport(text), text);
    for (const name of ["wrong value", "adder > wrong value"]) {
      expect(failuresOf(all, name).map(({ test }) => test)).toEqual(["adder wrong value"]);
    }
    expect(failuresOf(all, "value")).toEqual(failuresOf(all, "wrong value"));
    expect(failuresOf(all, "alue")).toEqual([]);
  });

  it("is what failed inside a test too", () => {
    const text = output("red-go");
    const all = readFailures(readReport(text), text);
    expect(failuresOf(all, "TestTable").map(({ test }) => test)).toEqual([
      "TestTable",
      "TestTable > one",
    ]);
  });

  it("is bounded", () => {
    const long = `✖ failing tests:\n\ntest at a:1:1\n✖ a\n${"  x is not a function\n".repeat(9999)}`;
    const report = { runner: "node-spec", tests: new Map(), complete: true } as const;
    const [one] = readFailures(report, long);
    expect(one?.text.length).toBeLessThanOrEqual(4000);
  });
});
