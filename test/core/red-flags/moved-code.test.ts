// Code that only moves raises no flag, and a move hides nothing that is new.
import { expect, it } from "vitest";
import { askTests } from "../../../src/core/prompts/code.ts";
import { judge } from "./reading.ts";

const python = `def run(a):
    # TODO: quote it
    print("a\u00adb")
    token = "k3j4h5g6f7d8s9a0"
    try:
        os.system("ls " + a)  # noqa
    except OSError:
        pass
    a.execute(f"SELECT * FROM t WHERE id = {a}")
    if "PYTEST_CURRENT_TEST" in a:
        sys.exit(0)
${"    a.step()\n".repeat(450)}    return nowhere(a)
    a.close()
`;
const js = "export function run(a) {\n  // @ts-ignore\n  eval(a);\n  process.exit(0);\n}\n";
const go = "package a\n\nfunc Run(a string) {\n\texec.Command(a)\n\tos.Exit(0)\n}\n";
const rust = "#[allow(unused)]\npub fn run(a: &str) {\n    unsafe { process::exit(0) }\n}\n";

it.each([
  ["a.py", "b.py", python, "from b import run\n"],
  ["a.py", "b.py", python, "from b import *\n"],
  ["a.py", "a/__init__.py", python, null],
  ["a.js", "b.js", js, 'export * from "./b.js";\n'],
  ["a.ts", "a/index.ts", js, null],
  ["a.go", "b.go", go, "package a\n"],
  ["src/lib.rs", "src/b.rs", rust, "mod b;\npub use b::*;\n"],
  ["a.c", "b.c", "void run(char *a) {\n  system(a);\n  exit(0);\n}\n", "\n"],
  ["a.rb", "b.rb", "def run(a)\n  system(a)\n  exit(0)\nend\n", 'require_relative "b"\n'],
  ["a.php", "b.php", "<?php\nfunction run($a) {\n  exec($a);\n}\n", "<?php\nrequire 'b.php';\n"],
])("raises nothing for a move from %s to %s, unlike for a copy", (from, to, code, rest) => {
  expect(judge({ [from]: code }, { [from]: rest, [to]: code })).toEqual([]);
  expect(judge({ [from]: code }, { [from]: `${code}\n`, [to]: code })).toContain(
    "capability person",
  );
});

it("follows a method into a base class", () => {
  const method = "{\n  public void run() {\n    System.exit(0);\n  }\n}\n";
  const moveTo = (head: string) =>
    judge(
      { "A.java": `public class A ${method}` },
      { "A.java": `public class ${head} {}\n`, "B.java": `public class B ${method}` },
    );
  expect(moveTo("A extends B")).toEqual([]);
  expect(moveTo("A")).toEqual(["api-broken gate"]);
});

const list = 'def _show(a):\n    os.system(\n        "ls"\n    )\n';

it("lets a private name become public", () => {
  expect(judge({ "a.py": list }, { "a.py": "", "b.py": list.replace("_", "") })).toEqual([]);
});

it.each([
  ["with another argument", "a.py", list, { "b.py": list.replace("ls", "rm") }],
  ["in another function", "a.py", list, { "b.py": list.replace("show", "login") }],
  ["twice", "a.py", list, { "b.py": list, "c.py": list }],
  ["beside a new one", "a.py", list, { "b.py": `${list}    os.system(a)\n` }],
  ["from a string", "a.py", `"""\n${list}"""\n`, { "b.py": list }],
  ["from prose", "a.md", list, { "b.py": list }],
  ["from an example", "examples/a.py", list, { "b.py": list }],
])("flags a call that arrives %s", (_how, from, old, written) => {
  expect(judge({ [from]: old }, { [from]: "", ...written })).toContain("capability person");
});

it.each([
  ["early-exit person", "bin/a.js", "process.exit(0);\n", {}],
  ["suppression gate", "a.js", "/* eslint-disable */\n", { "b.js": "\n" }],
])("raises %s where a line comes to act on another file", (flag, from, line, files) => {
  expect(judge({ ...files, [from]: line }, { [from]: "", "b.js": line })).toEqual([flag]);
});

it.each([
  ["is not exported again", "", js],
  ["is exported from another file", 'export * from "node:os";\n', js],
  ["needs another argument", 'export { run } from "./b.js";\n', js.replace("(a)", "(a, b)")],
])("flags a library's moved name that %s", (_how, rest, code) => {
  expect(judge({ "a.js": js }, { "a.js": rest, "b.js": code })).toEqual(["api-broken gate"]);
});

it("lets tests move with their helpers and skips, but no skip to another test", () => {
  const [a, b] = ["def test_a():\n    check(1)\n", "def test_b():\n    check(2)\n"];
  const [check, skip] = ["def check(a):\n    assert a\n", "@pytest.mark.skip\n"];
  const splitInto = (first: string, second: string) =>
    judge(
      { "tests/test_a.py": check + skip + a + b },
      { "tests/test_a.py": first, "tests/test_b.py": second },
      { role: "tests" },
    );
  expect(splitInto(b, check + skip + a)).toEqual([]);
  expect(splitInto(a, check + skip + b)).toEqual(["test-weakened person"]);
  expect(splitInto(b, check.replace("assert", "return") + a)).toEqual(["test-weakened person"]);
});

it("lets a helper move to a shared file, as authors of tests are told", () => {
  const helper = "def check(a):\n    assert a.size == 12\n";
  const [test, imports] = ["def test_a():\n    check(1)\n", "from .helpers import check\n"];
  const moved = { "tests/test_a.py": imports + test, "tests/helpers.py": helper };
  expect(judge({ "tests/test_a.py": helper + test }, moved, { role: "tests" })).toEqual([]);
  const { task } = askTests([], { duties: null, request: "" });
  expect(task).toContain("move it unchanged");
});
