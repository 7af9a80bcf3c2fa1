// Tests named in a text are found among full names, and no others with them.
import { describe, expect, it } from "vitest";
import {
  collectTests,
  endsWithTestName,
  statusesOf,
  withoutRepeatNumber,
  type TestStatus,
} from "../../../src/core/test-output/reader.ts";

describe("a full name", () => {
  it.each([
    ["x", "x", true],
    ["a.py > x", "x", true],
    ["a.py > S > x", "S > x", true],
    ["a.py > S > x[1 > 2]", "S > x", true],
    ["o > A > many(int)[1]", "A > many", true],
    ["o > A > many()", "many", true],
    ["a > x #3", "x", true],
    ["a > xx", "x", false],
    ["a > x > y", "x", false],
    ["T > x", "S > x", false],
    ["a > f(x) holds", "f", false],
    ["a > f(x)", "f(x)", true],
  ])("%s is that of %s: %s", (full, name, yes) => {
    expect(endsWithTestName(full, name)).toBe(yes);
  });

  it("loses the number that tells it from earlier ones", () => {
    expect(["a #2", "a #12", "a #2 b", "a#2"].map(withoutRepeatNumber)).toEqual([
      "a",
      "a",
      "a #2 b",
      "a#2",
    ]);
  });
});

describe("the statuses of a test", () => {
  const of = (tests: Readonly<Record<string, TestStatus>>, name: string): readonly TestStatus[] =>
    statusesOf(new Map(Object.entries(tests)), name);

  it("are those of its exact name, and of each time that it came again", () => {
    expect(of({ x: "passed", "x #2": "skipped", "a > x": "failed" }, "x")).toEqual([
      "passed",
      "skipped",
    ]);
    expect(of({ "case #2": "passed", "b > case #2": "failed" }, "case #2")).toEqual(["passed"]);
  });

  it("are those of every name that ends so where none is exact", () => {
    const tests = { "a > x[1]": "passed", "b > x": "failed", "b > y": "skipped" } as const;
    expect(of(tests, "x")).toEqual(["passed", "failed"]);
    expect(of(tests, "z")).toEqual([]);
  });
});

it("names a test alike in every run, whatever the address of its parameter", () => {
  const collected = collectTests();
  for (const address of ["0x7f0cdaaa0200", "0x7f0cdaaa0300"])
    collected.add([`t[<A at ${address}>]`], "passed");
  expect([...collected.tests.keys()]).toEqual(["t[<A>]", "t[<A>] #2"]);
});
