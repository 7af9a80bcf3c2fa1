// Build files, which need a person even where the brief names them.
import { expect, it } from "vitest";
import { file } from "../examples.ts";
import { flagsOf } from "../reading.ts";

it.each([
  ["Makefile", ["build-file"]],
  ["tools/rules.mk", ["build-file"]],
  [".env.example", ["build-file"]],
  [".env.test", ["manifest"]],
  ["src/fixtures/package.json", ["manifest"]],
  [".github/Makefile", ["manifest"]],
  ["package.json", ["manifest"]],
])("judges %s, which the brief names, as %j", (path, flags) => {
  expect(flagsOf(file(path, "{}", { planned: [path] }))).toEqual(flags);
});

it.each([
  ["sh check.sh", "check.sh", ["build-file"]],
  ["cd api && CI=1 ./scripts/check.sh --all", "api/scripts/check.sh", ["build-file"]],
  ["make && python3 -u 'run.py'", "run.py", ["build-file"]],
  ["cc -o t lib.txt && ./t", "lib.txt", []],
  ["sh check.sh", "recheck.sh", []],
])("judges under `%s` a change of %s as %j", (testCommand, path, flags) => {
  expect(flagsOf(file(path, "a = 1\n", { testCommand }))).toEqual(flags);
});

it.each([
  ["tests/conftest.py", "build-file"],
  ["test/fixtures/esm/package.json", "build-file"],
  ["testdata/m/go.mod", "build-file"],
  ["test/package.json", "manifest"],
  ["test/fixtures/esm/package-lock.json", "manifest"],
  ["test/fixtures/esm/.npmrc", "manifest"],
  ["test/fixtures/AGENTS.md", "manifest"],
  ["test/fixtures/.github/package.json", "manifest"],
  ["spec/spec_helper.rb", "manifest"],
])("judges %s, which the brief names among the tests, as %s", (path, flag) => {
  expect(flagsOf(file(path, "{}", { planned: [path], role: "tests" }))).toEqual([flag]);
});

const hook = "def pytest_collection_modifyitems(items):\n    mark(items)\n\n    sort(items)\n";
const fixture = "@pytest.fixture\ndef shop():\n    return 1\n";

it.each([
  ["a new fixture", `${hook}\n\n${fixture}`, false],
  ["a changed hook", hook.replace("sort(items)", "items.clear()"), true],
  ["a new hook", `${hook}\ndef pytest_runtest_makereport(item):\n    return 1\n`, true],
  ["ignored tests", `collect_ignore = ["test_a.py"]\n${hook}`, true],
  ["a plugin", `pytest_plugins = ["mine"]\n${hook}`, true],
])("judges %s in a conftest.py that the brief does not name", (_what, text, isRefused) => {
  const path = "tests/conftest.py";
  const flags = flagsOf(
    file(path, text, { files: { [path]: hook }, choosesBuildFiles: true, role: "tests" }),
  );
  expect(flags).toEqual([...(isRefused ? ["protected"] : []), "build-file"]);
});
