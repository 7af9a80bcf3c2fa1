// Reports of the runners for compiled languages: reruns, modules, and tests that print.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { errorsOf, tailOf } from "../../../src/core/verify/test-baseline.ts";
import { readReport } from "../../../src/core/verify/test-report.ts";
import { causeIn } from "../../../src/core/verify/usable-test-command.ts";

const output = (name: string): string =>
  readFileSync(new URL(`outputs/${name}.txt`, import.meta.url), "utf8");

function testsOf(text: string) {
  const report = readReport(text);
  expect(report.complete).toBe(true);
  return Object.fromEntries(report.tests);
}

const errorOf = (text: string, name: string) => errorsOf(readReport(text), text, [name])[0]?.error;

describe("Maven and Gradle", () => {
  const ran = {
    "CoreTest > breaks": "failed",
    "CoreTest > flaky": "passed",
    "AppTest > prints": "passed",
    "AppTest > named": "passed",
  };

  it.each(["surefire-modules-junit", "surefire-miscounted"])("%s names each test once", (name) => {
    expect(testsOf(output(name))).toEqual({
      ...ran,
      "CoreTest > assumes": "skipped",
      "CoreTest > disabled": "skipped",
      "AppTest > Inner > adds": "passed",
    });
  });

  it("the plain format counts the last attempt of a test", () => {
    expect(testsOf(output("surefire-modules"))).toEqual({ ...ran, "AppTest > adds": "passed" });
  });

  it("text beside XML is not counted again", () => {
    const xml = output("surefire-modules-junit");
    const both = output("surefire-modules") + xml.slice(xml.indexOf("<?xml"));
    expect(readReport(both)).toEqual(readReport(xml));
  });

  it("Gradle's reports of all projects are read", () => {
    expect(Object.keys(testsOf(output("gradle")))).toHaveLength(7);
    const error = errorOf(output("gradle"), "CoreTest > breaks()");
    expect(error).toContain("expected: <3> but was: <2>");
    expect(error).toContain("CoreTest.java:9");
  });
});

describe("ctest", () => {
  it.each(["ctest-newest", "ctest-junit"])("%s has the same results as older text", (name) => {
    expect(testsOf(output(name))).toEqual(testsOf(output("ctest")));
  });

  it("sums several runs, with the short summary of CMake 4", () => {
    const tests = testsOf(output("ctest-newest-green") + output("ctest"));
    expect(Object.keys(tests)).toHaveLength(9);
  });

  it("explains a failure by the program's output or its signal", () => {
    expect(errorOf(output("ctest-junit"), "breaks")).toMatch(/^Failed\n.*forged/u);
    expect(errorOf(output("ctest-junit"), "crashes")).toBe("Subprocess aborted");
  });
});

describe("cargo test", () => {
  it.each(["cargo-prints", "cargo-prints-parallel"])("%s is read despite its output", (name) => {
    expect(testsOf(output(name))).toEqual({
      "adder > src/lib.rs > breaks": "failed",
      "adder > src/lib.rs > prints": "passed",
      "plain > tests/plain.rs": "failed",
      "adder > doc-tests > src/lib.rs - say": "passed",
      "adder > doc-tests > src/lib.rs - say #2": "skipped",
    });
  });

  it("a failing test cannot print its own result", () => {
    expect(readReport(output("cargo-prints").replace("a line", "ok")).complete).toBe(false);
  });
});

describe("go test -json", () => {
  const printing = output("go-json-prints");

  it.each([
    ["long output without a line end", printing.replaceAll("no line end", "x".repeat(900))],
    ["a long name", printing.replaceAll("TestTop", `Test${"x".repeat(900)}`)],
  ])("counts a test with %s", (_, text) => {
    expect(Object.values(testsOf(text))).toEqual(["passed", "passed", "passed"]);
  });

  it("shows compiler errors as text", () => {
    const text = output("go-json-unbuilt");
    expect(testsOf(text)).toEqual(testsOf(output("go-unbuilt")));
    expect(causeIn(text)).toBe("inner/inner.go:2:9: undefined: y");
    expect(tailOf(text)).toContain("\ninner/inner.go:2:9: undefined: y\n");
  });
});

it("adds Cargo's reason to its error", () => {
  const text = "error: failed to parse manifest\n\nCaused by:\n  it needs nightly\n  See the book";
  expect(causeIn(text)).toBe("error: failed to parse manifest: it needs nightly");
});

it("adds the line that an error announces with a colon", () => {
  expect(causeIn("Error: the build failed:\n  no entry\n  See the log")).toBe(
    "Error: the build failed: no entry",
  );
});

it("takes the end of a traceback for the cause, whatever the exception is called", () => {
  const frames = '  File "app.py", line 3, in load\n    if missing(name):\n';
  const text = `Traceback (most recent call last):\n${frames}app.BadSetup: Set a key\nSee the log`;
  expect(causeIn(text)).toBe("app.BadSetup: Set a key");
});

it("does not blame the report that a failed runner has not written", () => {
  const text = "The database is down.\ncat: /tmp/pytest.xml: No such file or directory";
  expect(causeIn(text)).toBe("The database is down.");
});
