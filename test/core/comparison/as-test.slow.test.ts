// Scripts run in the sandbox with what the repository's own tests have.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { filePrefix } from "../../../src/core/comparison/coverage.ts";
import { harnessFor } from "../../../src/core/comparison/harness.ts";
import { wholeSetupFor } from "../../../src/core/comparison/pasteable-calls.ts";
import { readRowMarkers, watchRows } from "../../../src/core/comparison/row-coverage.ts";
import { readRows } from "../../../src/core/comparison/script-output.ts";
import { assert } from "../../../src/core/kernel.ts";
import { crashedText, timedOutText } from "../../../src/languages/scripts.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";
import { quickGo } from "./quick-go.ts";

let sandbox: OpenSandbox;

const fails = (command: string): boolean => spawnSync("sh", ["-c", command]).status !== 0;

/** The sandbox has the system's Python. */
const lacksPytest = fails("/usr/bin/python3 -c 'import pytest'");

/** The folders of an installed package and of all that it needs. */
function foldersOf(name: string): readonly string[] {
  const folder = `node_modules/${name}`;
  if (!existsSync(folder)) return [];
  const own = JSON.parse(readFileSync(`${folder}/package.json`, "utf8"));
  const needed = Object.keys({ ...own.dependencies, ...own.optionalDependencies });
  return [folder, ...needed.flatMap(foldersOf)];
}

/** Runs the example import of the first file, then the statements, then the calls. */
async function run(files: Record<string, string>, statements: string[], calls: string[], env = {}) {
  const tree = treeOf(files);
  const harness = harnessFor(tree, Object.keys(files));
  assert(harness !== null, "the language has a harness");
  const example = harness.language === "Go" ? "" : harness.setupExample;
  const script = harness.scriptOf([example, ...statements].join("\n"), calls);
  const job = { ...watchRows(harness.job(tree, script)), project: projectWith(tree), env };
  const { output } = finished(await sandbox.run({ ...job, limitMs: 150_000 }));
  const { rows, ended } = readRows(output);
  expect(ended, output).toBe(true);
  return { results: rows.map(({ result }) => result), markers: readRowMarkers(output) };
}

/** Like a marker of coverage, it runs once until the runtime resets it. */
const marker = `"".trim.quorum7 ??= !process.getBuiltinModule("fs").mkdirSync("${filePrefix}7");`;

const vitestProject = {
  "web/src/a.ts": `import { host } from "~/host"; import { b } from "./b";
export function f() { ${marker} return [host(), b, RATE]; }`,
  "web/src/b.ts": 'export const b = "real";',
  "web/src/host.ts": 'throw new Error("no host");',
  "web/checks/a.spec.ts": "",
  "web/browser/a.test.ts": "",
  "web/setup.ts": `import { vi, beforeEach } from "vitest";
vi.mock("~/host", () => ({ host: () => "mock" }));
beforeEach(() => { globalThis.RATE = 2; vi.useFakeTimers(); });`,
  "web/vitest.config.mjs": `export default {
  resolve: { alias: { "~": import.meta.dirname + "/src" } },
  test: { include: ["checks/*.spec.ts"], setupFiles: "setup.ts" },
};`,
};

/** Like jest, it gives a test its own built-in classes and its own `require`. */
const jestStandIn = `const vm = require("vm"), fs = require("fs"), path = require("path");
const load = (file) => vm.runInContext(fs.readFileSync(file, "utf8"), context);
const context = vm.createContext({
  process, jest: {}, module: {}, test: (_, run) => run(),
  require: (name) => load(path.join("__tests__", name)),
});
load("__tests__/" + process.argv[2] + ".js");`;

it("suggests the runner only where tests have a set-up, and starts it only if imported", () => {
  const plain = treeOf({ "package.json": '{ "scripts": { "test": "vitest run" } }' });
  expect(harnessFor(plain, ["a.js"])?.setupExample).not.toContain("vitest");
  expect(harnessFor(plain, ["a.js"])?.instructions).toContain('import "vitest";');
  const tree = treeOf(vitestProject);
  const script = `show(() => parse('import "vitest"'));`;
  expect(harnessFor(tree, ["web/src/a.ts"])?.job(tree, script).command).toContain("show.cjs");
});

it("keeps the runner, mocks and imported effects for a row that runs by itself", () => {
  const setup = ['import { vi } from "vitest";', 'import "./rules";', 'vi.mock("./b");'];
  expect(wholeSetupFor("f()", [...setup, "show(() => f());"].join("\n"))).toEqual(setup);
});

describe.skipIf(!isolates)("a script", { timeout: 180_000 }, () => {
  beforeAll(async () => {
    const folders = [...new Set(["vitest", "vite"].flatMap(foldersOf))];
    const installed = [{ language: "javascript", folders, summary: "", inputs: [] }] as const;
    const local = { path: process.cwd(), origin: null, installed, read: () => null };
    sandbox = await opened({ slots: 1, local });
  }, 60_000);
  afterAll(() => sandbox.close());

  it("has vitest's aliases, set-up and mocks, and survives a loop", async () => {
    const setup = ['import { g } from "./new";', 'vi.mock("./web/src/b", () => ({\n  b: 1,\n}));'];
    const calls = ["f()", "g()", "for (;;);", "console.log(1)", '(await import("~/a")).f()'];
    const { results, markers } = await run(vitestProject, setup, calls);
    expect(results).toEqual([
      '["mock", 1, 2]',
      "throws Error: Cannot find module './new'",
      "did not end in time",
      'undefined, prints "1\\n"',
      '["mock", 1, 2]',
    ]);
    expect([1, 2, 5].map((row) => markers.get(row))).toEqual([[7], [], [7]]);
  });

  it("may change folders in vitest, and leaves no worker behind after a hang", async () => {
    const files = {
      "a.js": "export function folder() { return process.cwd(); }",
      "test/a.test.js": "",
      "test/b.spec.js": "",
      "setup.js": 'process.chdir("test");',
      "vitest.config.mjs": 'export default { test: { setupFiles: "setup.js" } };',
    };
    const setup = ['import fs from "node:fs";', 'import { readFile } from "node:fs/promises";'];
    const calls = [
      "folder()",
      'if (!fs.existsSync("pid")) fs.writeFileSync("pid", `${process.pid}`); for (;;);',
      '/\\) [^Z]/.test(await readFile(`/proc/${await readFile("pid")}/stat`).catch(String))',
      'process.kill(process.pid, "SIGSEGV")',
      'process.chdir(".."); folder()',
    ];
    const { results } = await run(files, setup, calls);
    expect(results).toEqual(['"/w/test"', timedOutText, "false", crashedText, '"/w"']);
  });

  it("shows the values and markers of a test with globals of its own", async () => {
    const files = {
      "a.js": `module.exports = () => { ${marker} return typeof test; };`,
      "__tests__/a.js": "",
      "jest.config.json": '{ "setupFiles": [] }',
      "package.json": '{ "name": "jest", "bin": "run.js", "exports": { "./*": "./*" } }',
      "run.js": jestStandIn,
    };
    const values = "[new Map([[1, /a/]]), [1].values(), new (class A {})(), new RangeError('a')]";
    const { results, markers } = await run(files, [], ["lib()", "lib()", values]);
    expect(results.slice(1)).toEqual([
      '"function"',
      "[Map([[1, /a/]]), Iterator([1]), A {}, RangeError: a]",
    ]);
    expect(markers.get(2)).toEqual([7]);
  });

  it.skipIf(lacksPytest)("has pytest's paths and fixtures", async () => {
    const files = {
      "a.py": "import host, extra\ndef f(n): return host.rate * n",
      "vendor/extra.py": "",
      "pytest.ini": "[pytest]\npythonpath = vendor",
      "tests/test_a.py": "",
      "tests/helpers.py": "three = 3",
      "tests/conftest.py": `import sys, types, pytest
sys.modules["host"] = types.SimpleNamespace(rate=2)
@pytest.fixture
def five(): return 5`,
    };
    const calls = ["a.f(helpers.three)", "a.f(fixture('five'))", "print(1)"];
    const { results } = await run(files, ["import pytest, helpers"], calls);
    expect(results).toEqual(["6", "10", 'None, prints "1\\n"']);
  });

  it.skipIf(lacksPytest).each(["test_*", "check_*"])(
    "runs where pytest collects only %s",
    async (pattern) => {
      const files = { "a.py": "n = 1", "pytest.ini": `[pytest]\npython_functions = ${pattern}` };
      expect((await run(files, ["import pytest"], ["a.n"])).results).toEqual(["1"]);
    },
  );

  it.skipIf(lacksPytest)("gets the first value of a parametrized fixture", async () => {
    const files = {
      "a.py": "",
      "conftest.py": `import pytest
@pytest.fixture(params=[3, 1])
def size(request): return request.param
def pytest_collection_modifyitems(items): items.reverse()`,
    };
    const { results } = await run(files, ["import pytest", "n = fixture('size')"], ["n"]);
    expect(results).toEqual(["3"]);
  });

  describe.skipIf(lacksPytest)("with a database", () => {
    // Like pytest-django, this creates tables only if a collected test declares `db`.
    const files = {
      "a.py": "tables = {}",
      "pytest.ini": "[pytest]\naddopts = -x -m quick",
      "conftest.py": `import a, pytest
@pytest.fixture
def db(request):
    if any("db" in one.fixturenames for one in request.session.items): a.tables["items"] = []
@pytest.fixture
def item(db): a.tables["items"].append(1)
@pytest.fixture
def broken(): raise ValueError("no")`,
    };
    const count = 'len(a.tables["items"])';

    it("has the test database", async () => {
      const { results } = await run(files, ["import pytest", 'fixture("db")'], [count]);
      expect(results).toEqual(["0"]);
    });

    it("loses only the rows of a fixture that is missing or fails", async () => {
      const calls = ['fixture("absent")', 'fixture("broken")', 'fixture("item")', count];
      const { results } = await run(files, ["import pytest"], calls);
      const missing = expect.stringContaining("throws FixtureLookupError");
      expect(results).toEqual([missing, "throws ValueError: no", "None", "1"]);
    });
  });

  it.skipIf(fails("go version"))("sees a Go package as its tests do", async () => {
    const files = {
      "a/a.go": "package a\nfunc double(n int) int { return 2 * n }",
      "a/a_test.go": 'package a\nimport "testing"\nfunc three(t *testing.T) int { return 3 }',
      "go.mod": "module example.test/m\ngo 1.12",
    };
    const calls = ["double(three(t))", "g()", "os.Getwd()"];
    const { results } = await run(files, ["package a"], calls, quickGo);
    expect(results).toEqual(["6", "does not compile: undefined: g", '("/w/a", nil)']);
  });
});
