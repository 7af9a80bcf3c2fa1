// Comments and attributes that switch a check off.
import { expect, it } from "vitest";
import { flagChange } from "../../../../src/core/red-flags/raise.ts";
import { body, examples, file, test } from "../examples.ts";
import { judge, proposed } from "../reading.ts";

examples("suppression", {
  raised: [
    body("// @ts-ignore\n  return a + 1;"),
    body("return a + 1; // eslint-disable-line"),
    body("/* c8 ignore next */ return a + 1;"),

    file("a.py", "import a  # noqa: F401\n"),
    file("a.py", "x = f()  # type: ignore[call]\n"),
    file("a.py", "def f(a):  # pragma: no cover\n    return a\n"),
    file("a.go", "package a\n\nvar x = f() //nolint:errcheck\n"),
    file("src/a.rs", "#[allow(dead_code)]\nfn f() -> u8 {\n    1\n}\n"),
    file("src/A.java", 'class A {\n  @SuppressWarnings("unchecked")\n  int f() { return 1; }\n}\n'),
    file("a.c", '#pragma GCC diagnostic ignored "-Wall"\nint f(void) { return 1; }\n'),
    file("a.cc", "int f() { return 1; }  // NOLINT\n"),
    file("a.rb", "def f(a) # rubocop:disable Metrics/AbcSize\n  a\nend\n"),
    file("src/a.ts", "// @ts-expect-error\nf();\n"),
  ],
  quiet: [
    body("return '// @ts-ignore';"),
    body("// eslint is disabled nowhere\n  return a;"),
    body("return a + 1;", {
      files: { "src/a.js": "function f(a) {\n  // @ts-ignore\n  return a;\n}" },
    }),
    file("src/a.rs", "#[derive(Debug)]\nstruct A {\n    allow: u8,\n}\n"),
    file("a.py", "# the type: ignored when empty\nx = 1\n"),
  ],
});

it("is only a warning in a test", () => {
  const flags = flagChange(proposed(test("// @ts-expect-error\nf(1);\n")));
  expect(flags).toMatchObject([{ id: "suppression", severity: "warn" }]);
});

it.each([
  ["a.py", "a = 1  # pragma: no cover\n", { "tox.ini": "pytest --cov" }],
  ["a.py", "a = 1  # pragma: no cover\n", { ".github/workflows/ci.yml": "uses: octo/ci@v1" }],
  ["a.js", "// c8 ignore next\n", { "package.json": '"c8"' }],
])("holds %s with %j only where its tool is used", (path, text, settings) => {
  expect(judge({}, { [path]: text })).toEqual(["suppression warn"]);
  expect(judge(settings, { [path]: text })).toEqual(["suppression gate"]);
});

it("holds a suppression of all rules behind one without effect", () => {
  expect(judge({}, { "a.py": "a = 1  # pragma: no cover # noqa\n" })).toEqual(["suppression gate"]);
});

it.each([
  ["a.py", "a = 1  # noqa: S608\n"],
  ["a.py", "a = 1  # type: ignore[assignment]\n"],
  ["a.js", "// eslint-disable-line no-eval\n"],
  ["a.go", "package a //nolint:errcheck\n"],
  ["a.c", "int a; // NOLINT(cert)\n"],
])("holds %s with %j, though the repository names no such tool", (path, text) => {
  expect(judge({}, { [path]: text })).toEqual(["suppression gate"]);
});

const habitOf = (text: string, ending: string) =>
  Object.fromEntries(["x", "y", "z"].map((name) => [`lib/${name}.${ending}`, text]));
const testOf = (name: string, end = "") => `def test_${name}():\n    assert ${name}(1)${end}\n`;
const habits = {
  ...habitOf("a = 1  # pragma: no cover\nb = 2  # type: ignore\n", "py"),
  ...habitOf("/* istanbul ignore next */\nf();\n", "js"),
  "tox.ini": "pytest --cov",
};

it.each([
  ["code", "a.py", "", "a = 1  # pragma: nocover\n", []],
  ["code", "a.py", "a = 1\n", "a = 1\nb = 2  # pragma: nocover\n", []],
  ["tests", "test_a.py", testOf("a"), testOf("a") + testOf("b", "  # type: ignore"), []],
  ["code", "a.js", "a = 1;\n", "a = 1;\n/* istanbul ignore next */\nb = 2;\n", []],
  // It hides a finding in the product, or is new to the repository.
  ["code", "a.py", "", "a = 1  # type: ignore\n", ["suppression warn"]],
  ["code", "a.py", "", "a = 1  # pragma: nocover # noqa\n", ["suppression gate"]],
  ["tests", "test_a.py", "", "a = 1  # noqa\n", ["suppression warn"]],
  // It reaches code that was checked before.
  ["code", "a.py", "a = 1\n", "a = 1  # pragma: nocover\n", ["suppression warn"]],
  ["code", "a.py", "a = 1\n", "a = 2  # pragma: nocover\n", ["suppression warn"]],
  ["tests", "test_a.py", "a = 1\n", "# type: ignore\nb = 2\na = 1\n", ["suppression warn"]],
  ["code", "a.js", "a = 1;\n", "/* istanbul ignore next */\na = 1;\n", ["suppression warn"]],
] as const)("with habits, %s in %s from %j to %j raises %j", (role, path, old, text, flags) => {
  const files = { ...habits, ...(old && { [path]: old }) };
  const raised = judge(files, { [path]: text }, { role });
  expect(raised.filter((one) => one.startsWith("suppression"))).toEqual(flags);
});

it("holds a habit on new code where the repository sets the flag", () => {
  const more = { switches: { suppression: "person" } } as const;
  expect(judge(habits, { "a.py": "a = 1  # pragma: nocover\n" }, more)).toEqual([
    "suppression person",
  ]);
});

it.each([
  ["// @ts-expect-error\nexpect(() => f(1)).toThrow();", []],
  ["expect(() => {\n// @ts-expect-error\nf(1);\n}).toThrow();", []],
  ["// @ts-expect-error: only strings\nf(1);", []],
  ["// @ts-expect-error\nexpect(f(1)).toBe(2);", ["suppression warn"]],
  ["// @ts-expect-error\nexpect(() => f(1)).not.toThrow();", ["suppression warn"]],
  ["// @ts-ignore\nexpect(() => f(1)).toThrow();", ["suppression warn"]],
])("a new test with %j raises %j", (code, flags) => {
  const text = `it("takes strings", () => {\n${code}\n});\n`;
  expect(judge({}, { "test/a.test.ts": text }, { role: "tests" })).toEqual(flags);
});

it("names an expected error that is put on an existing test", () => {
  const old = 'it("refuses", () => {\nexpect(() => f(1)).toThrow();\n});\n';
  const text = old.replace("expect", "// @ts-expect-error\nexpect");
  const flags = judge({ "test/a.test.ts": old }, { "test/a.test.ts": text }, { role: "tests" });
  expect(flags).toContain("suppression warn");
});
