// A try beside the baseline: which cases are new, which files run, which type errors count.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { TestReport, TestStatus } from "../../../src/core/test-output/reader.ts";
import { deletionsToNarrow } from "../../../src/core/verify/affected-tests.ts";
import {
  baselineOf,
  casesOf,
  errorsOf,
  isOutdated,
  retiredIn,
  tailOf,
} from "../../../src/core/verify/test-baseline.ts";
import { readReport } from "../../../src/core/verify/test-report.ts";
import { newTypeErrors, typeCommand } from "../../../src/core/verify/type-check.ts";
import { treeOf } from "../patch/trees.ts";

const report = (tests: Readonly<Record<string, TestStatus>>): TestReport => ({
  runner: "tap",
  complete: true,
  tests: new Map(Object.entries(tests)),
});
const passing = (...names: readonly string[]) =>
  report(Object.fromEntries(names.map((name) => [name, "passed"])));

describe("cases", () => {
  it("are new, failed or lost; what is red or flaky on the base is none of them", () => {
    const base = report({ a: "passed", b: "passed", c: "passed", old: "passed", red: "failed" });
    const after = report({
      a: "failed",
      b: "skipped",
      red: "failed",
      x: "passed",
      y: "failed",
      z: "skipped",
      odd: "failed",
    });
    expect(casesOf({ ...baselineOf(base), flaky: ["odd"] }, after, ["old"])).toEqual({
      fresh: ["x", "y"],
      failed: ["a", "y"],
      lost: ["b", "c"],
    });
  });

  it.each([
    ["a.py > T > test_up[1]", "T::test_up", true],
    ["round > rounds -2.5 up", "round rounds -2.5 up", true],
    ["TestA > one", "TestA/one", true],
    ["test_upper", "test_up", false],
    ["a > b", ".", false],
  ])("are outdated by whole words: %s, %s", (name, named, is) => {
    expect(isOutdated(name, [named])).toBe(is);
  });

  it("may be absent when outdated, or renumbered in a table that grew", () => {
    const base = passing("old", "other", "t[a-0]", "u[0]", "u[1]");
    expect(retiredIn(base, passing("t[b-0]", "t[a-1]", "u[0]"), ["old"])).toEqual([
      "old",
      "t[a-0]",
    ]);
  });

  it.each(["node-tap", "node-spec", "vitest", "jest", "mocha", "pytest", "rspec", "minitest"])(
    "have their own errors with %s",
    (runner) => {
      const output = readFileSync(new URL(`outputs/red-${runner}.txt`, import.meta.url), "utf8");
      const read = readReport(output);
      const names = [...read.tests.keys()].filter((name) => /own.typo$/u.test(name));
      expect(errorsOf(read, output, names)).toMatchObject([
        { error: expect.stringMatching(/^(?:Reference|Name|NoMethod)Error/u) },
      ]);
    },
  );

  it("are told without colours, passed tests and the runner's frames", () => {
    expect(tailOf("✓ a\n\u001b[31mboom\u001b[0m\n\n  at f (node:x:1)\n  at g (a.js:1)")).toBe(
      "boom\n  at g (a.js:1)",
    );
  });
});

describe("narrowing", () => {
  const [a, b, c] = ["tests/test_a.py", "tests/test_b.py", "tests/test_c.py"];
  const tree = treeOf({
    [a]: 'read("data/plan.sql")',
    [b]: "def test_old(): pass",
    [c]: "import test_b",
    "tests/conftest.py": "",
    "a.py": "",
  });

  it.each([
    ["leaves out other test files only", a, [], "pytest", [b, c]],
    ["keeps what the wanted file imports", c, [], "pytest", [a]],
    ["keeps what the command names", a, [], `pytest ${b}`, [c]],
    ["keeps the file of an outdated test", a, ["T::test_old[1]"], "pytest", [c]],
    ["keeps all where an outdated test is not found", a, ["generated"], "pytest", []],
    ["keeps the files that name a fixture", "tests/data/plan.sql", [], "pytest", [b, c]],
    ["keeps all for a fixture that none names", "tests/conftest.py", [], "pytest", []],
    ["keeps all in a compiled language", "a_test.go", [], "go test", []],
  ])("%s", (_, wanted, outdated, command, gone) => {
    const deletions = deletionsToNarrow({ base: tree, tree }, [wanted], outdated, command);
    expect(deletions.map(({ path }) => path)).toEqual(gone);
  });

  it.each([
    [
      "a Go package",
      { "a/x_test.go": "", "a/y_test.go": "", "b/z_test.go": "func TestZed(" },
      [["a/x_test.go"], []],
      ["b/z_test.go"],
    ],
    [
      "the Go package of a subtest",
      { "a/x_test.go": "", "b/z_test.go": "func TestZed(" },
      [[], ["m/b > TestZed > with_a_space"]],
      ["a/x_test.go"],
    ],
    [
      "a file whose neighbours are named like its words",
      { "test/main.ts": "test('retry', f)", "test/retry.ts": "import test from 'ava';" },
      [["test/main.ts"], []],
      ["test/retry.ts"],
    ],
    [
      "the file that names a fixture without its ending",
      { [a]: "calendars.leap_year", [b]: "" },
      [["tests/leap_year.ics", "tests/unread.ics"], []],
      [b],
    ],
  ] as const)("narrows to %s", (_, files, [wanted, names], gone) => {
    const base = treeOf(files);
    const deletions = deletionsToNarrow({ base, tree: base }, wanted, names, "");
    expect(deletions.map(({ path }) => path)).toEqual(gone);
  });

  it("finds an outdated test that the change has removed", () => {
    const after = treeOf({ [a]: "", [b]: "def test_new(): pass", [c]: "" });
    const gone = deletionsToNarrow({ base: tree, tree: after }, [b], ["test_old"], "pytest");
    expect(gone.map(({ path }) => path)).toEqual([a, c]);
  });

  it("knows JavaScript test files by their cases, and keeps their helpers", () => {
    const files = { "test/x.js": 'it("1")', "test/y.js": 'it("2")', "test/support.js": "" };
    const base = treeOf(files);
    const gone = deletionsToNarrow({ base, tree: base }, ["test/x.js"], [], "mocha");
    expect(gone.map(({ path }) => path)).toEqual(["test/y.js"]);
  });
});

describe("the type check", () => {
  const error = (line: number, name: string) =>
    `a.ts(${line},1): error TS2304: Cannot find name '${name}'.`;

  it("runs where TypeScript is configured and changed", () => {
    const tree = treeOf({ "tsconfig.json": "{}" });
    expect(typeCommand(tree, ["a.tsx"])).toContain("--noEmit");
    expect([typeCommand(tree, ["a.md"]), typeCommand(treeOf({}), ["a.ts"])]).toEqual([null, null]);
  });

  it("builds the projects that the settings only refer to", () => {
    const tree = treeOf({ "tsconfig.json": '{ "files": [], "references": [{ "path": "app" }] }' });
    expect(typeCommand(tree, ["app/a.ts"])).toContain("--build");
  });

  it("does not count an error of the base that moved", () => {
    expect(newTypeErrors(`${error(5, "x")}\n${error(6, "y")}`, error(1, "x"))).toEqual([
      error(6, "y"),
    ]);
  });
});

it.each(["test/parse.js > ", "tests/parse.py::", "test/parse.rb#"])(
  "calls no test outdated for its file %s",
  (file) => {
    expect(isOutdated(`${file}keeps`, ["parse"])).toBe(false);
    expect(isOutdated("keeps", [`${file}keeps`])).toBe(true);
  },
);
