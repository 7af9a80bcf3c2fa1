// Changes of several files: what counts as added, what is a test, and what the model is told.
import { describe, expect, it } from "vitest";
import { flagChange } from "../../../src/core/red-flags/raise.ts";
import { restoreProtectedFiles } from "../../../src/core/verify/forged-reports.ts";
import { treeOf } from "../patch/trees.ts";
import { body, f, file, lines, test } from "./examples.ts";
import { flagsOf, proposed } from "./reading.ts";

const edited = (path: string, old = f, files = {}) =>
  file(path, old.replace("return a", "return a + 1"), { files: { [path]: old, ...files } });

describe("a change of several files", () => {
  it("raises a flag once, with each file and the fix", () => {
    const change = body("debugger;", { also: { "b.js": "debugger;\n" } });
    expect(flagChange(proposed(change)).map(({ detail }) => detail)).toEqual([
      "src/a.js: debugger is new; b.js: debugger is new. Remove it.",
    ]);
  });

  it("is not blamed for what a file had", () => {
    const old = `${f}// TODO\n// @ts-ignore\ndebugger;\nfunction g() {}\ntry { g(); } catch {}\n`;
    expect(flagsOf(edited("a.js", old))).toEqual([]);
    expect(flagsOf({ ...edited("a.js", old), text: `// @ts-ignore\n${old}` })).toEqual([
      "suppression",
    ]);
  });

  it("may move code and delete source, but not a licence", () => {
    const long = lines(40, "a.g");
    const files = { "a.js": long, LICENSE: "MIT" };
    expect(flagsOf(file("b.js", f, { files, also: { "a.js": null } }))).toEqual([]);
    expect(flagsOf(file("a.js", f, { files, also: { "b.js": long } }))).toEqual([]);
    expect(flagsOf(file("b.js", f, { files, also: { LICENSE: null } }))).toEqual(["licence"]);
  });

  it("may use joiners only where a script needs them", () => {
    expect(flagsOf(file("fa.txt", "\u0645\u06cc\u200c\u0631\u0648\u0645"))).toEqual([]);
    expect(flagsOf(file("en.txt", "a\u200cb"))).toEqual(["invisible"]);
  });
});

describe("a name alone", () => {
  it.each(["src/ab-test.js", "spec/a.js", "src/build/a.js", "build/a.js"])(
    "leaves %s source",
    (path) => {
      expect(flagsOf(edited(path))).toEqual([]);
      expect(
        restoreProtectedFiles(treeOf({ [path]: f }), treeOf({ [path]: "1" }), []).restored,
      ).toEqual([]);
    },
  );

  it("counts with a second sign, which the answer cannot remove", () => {
    const files = { "src/ab-test.js": "test('a', () => {});" };
    expect(flagsOf(file("src/ab-test.js", f, { files }))).toEqual(["test-touched"]);
    expect(flagsOf(edited("spec/a.js", f, { "spec/a.spec.js": "" }))).toEqual(["test-touched"]);
    expect(flagsOf(edited("build/a.js", f, { ".gitignore": "/build\n" }))).toEqual(["file-kind"]);
    expect(flagsOf(edited("src/build/a.js", `// @generated\n${f}`))).toEqual([
      "file-kind",
      "generated",
    ]);
  });
});

describe("existing tests", () => {
  const up = "it('rounds up', () => { equal(f(1), 2); });";
  const down = "it('rounds down', () => { equal(g(3), 4); });";
  const suite = (...tests: string[]) => `describe('f', () => {\n${tests.join("\n")}\n});\n`;
  const old = suite(up, down);

  it.each(["rounds up", "f rounds up", "test/a.test.js > f > rounds up"])(
    "may change where the brief names %s",
    (name) => {
      const flags = (...tests: string[]) =>
        flagsOf({ ...test(suite(...tests), old), outdated: [name] });
      expect(flags(down)).toEqual([]);
      expect(flags(up.replace("2", "7"), down)).toEqual([]);
      expect(flags(up)).toEqual(["test-weakened"]);
      expect(flags(up, down.replace("equal", "h"))).toEqual(["test-weakened"]);
      expect(flags(up, down.replace("4", "7"))).toEqual(["expectation"]);
    },
  );

  it("go with their file only when all are outdated", () => {
    const deleted = { ...test("", old), also: { "test/a.test.js": null } };
    expect(flagsOf({ ...deleted, outdated: ["", "rounds up"] })).toEqual(["test-weakened"]);
    expect(flagsOf({ ...deleted, outdated: ["rounds"] })).toEqual([]);
  });

  it.each([
    ["test/a.test.js", "it.each([[1, 2], §[3, 4]])('f', (a, b) => equal(f(a), b));", "[5, 6], "],
    ["test_a.py", "@parametrize('a', [1, §2])\ndef test_f(a):\n    assert f(a)\n", "7, "],
    ["a_test.go", 'package a\n\nvar rows = []row{{"a", 1}, §{"b", 2}}\n', '{"", 3}, '],
    ["test/a.snap", "a\n§b\n", "c\n"],
  ])("may get more rows in %s", (path, text, row) => {
    expect(flagsOf(test(text.replace("§", row), text.replace("§", ""), path))).toEqual([]);
  });
});
