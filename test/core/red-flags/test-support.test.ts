// Plain fixtures need no review, and whatever can steer a test run still does.
import { expect, it } from "vitest";
import { judge, type Files } from "./reading.ts";

const conftest = "tests/conftest.py";
const write = (path: string, text: string, files: Files = {}) =>
  judge(
    { "requirements.txt": "pytest", ...files },
    { [path]: text },
    { role: "tests", planned: [path] },
  );
const fixture = (body = "return 1", options = "") =>
  `@pytest.fixture${options}\ndef shop():\n    ${body}\n`;
const runner = `"""Runs the program."""
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT / "src"))

@dataclass
class Result:
    code: int

def run(*words):
    return subprocess.run([sys.executable, ROOT / "shop.py", *words])

${fixture("return run", '(scope="session")')}`;
const patching = (call: string) =>
  fixture(`monkeypatch.${call}`).replace("shop()", "shop(tmp_path, monkeypatch)");
const user = "def test_a(shop):\n    assert shop\n";
const automatic = fixture("prepare()", "(autouse=True)");

it("raises nothing for a test that runs its own program", () => {
  expect(write("tests/test_a.py", runner + user)).toEqual([]);
});

it.each<[string, string, Files?]>([
  ["helpers that run the program", runner],
  ["a fixture that a test had for itself", fixture(), { "tests/test_a.py": fixture() + user }],
  ["an edited fixture", fixture("return Shop(1)"), { [conftest]: fixture() }],
  ["an old fixture that clears a variable", patching('delenv("A")'), { [conftest]: fixture() }],
  ["a helper beside an automatic fixture", `${automatic}A = 1\n`, { [conftest]: automatic }],
])("only warns of %s in conftest.py", (_what, text, files) => {
  expect(write(conftest, text, files)).toEqual(["build-file warn"]);
});

it.each<[string, string, Files?]>([
  ["an automatic fixture", automatic],
  ["a removed one", "", { [conftest]: automatic }],
  ["an imported one", "from b import shop\nA = shop\n", { "b.py": automatic }],
  [
    "a changed helper of one",
    `${automatic}prepare = b\n`,
    { [conftest]: `${automatic}prepare = a\n` },
  ],
  ["a name that one calls", `${automatic}prepare = b\n`, { [conftest]: automatic }],
  ["hidden options", fixture("return 1", "(**options)")],
  ["an overriding fixture", fixture(), { "tests/test_a.py": user }],
  ["one under another name", fixture("return 1", '(name="tmp_path")')],
  ["a new mock in an old fixture", fixture("return Mock()"), { [conftest]: fixture() }],
  ["a replaced item in one", patching('setitem(RULES, "a", 1)'), { [conftest]: fixture() }],
  [
    "a variable exchanged for code",
    patching('setattr("shop.total", 1)'),
    { [conftest]: patching('setenv("A", "1")') },
  ],
  ["a fixture that reaches the runner", fixture("request.session.items.clear()")],
  ["an imported hook", "from b import c as pytest_runtest_call\n"],
  ["an import of everything", "from b import *\n"],
  ["replaced code", "a = shop.total = 1\n"],
  ["a call on loading", "class A:\n    a = rig()\n"],
  ["a call in a default", "def f(a=rig()):\n    return a\n"],
  ["a call in a decorator", fixture("return 1", "(params=rig())")],
  ["a folder of stand-ins", 'A = Path(__file__).parent / "fakes"\nsys.path.insert(0, str(A))\n'],
])("asks for a review of %s in conftest.py", (_what, text, files) => {
  expect(write(conftest, text, files)).toContain("build-file person");
});

it.each<[string, string, Files]>([
  ["testdata/a/b/Taskfile.yml", "warn", { "Taskfile.yml": "sources: [testdata/**]" }],
  ["testdata/a/Taskfile.yml", "person", { "Taskfile.yml": "includes:\n  a: ./testdata/a" }],
  ["test/fixtures/a/b.mk", "person", { Makefile: "include test/fixtures/*/*.mk" }],
  ["test/Makefile", "person", {}],
])("judges %s as %s beside %j", (path, severity, files) => {
  expect(write(path, "a:\n", files)).toEqual([`build-file ${severity}`]);
});
