// Which test files a change can touch, by the imports in the engine's index.
import { describe, expect, it } from "vitest";
import {
  affectedTests,
  caseFilesIn,
  partWith,
  testsNear,
  type TimedSuite,
} from "../../../src/core/verify/affected-tests.ts";
import { openIndexes, withoutPauses } from "../../../src/engine/tree/indexes.ts";
import { pathOf, syntax, treeOf } from "../context/repository.ts";

type Files = Readonly<Record<string, string>>;

async function affected(files: Files, ...changed: string[]) {
  const tree = treeOf({ ...Object.fromEntries(changed.map((path) => [path, ""])), ...files });
  const index = await openIndexes(syntax, withoutPauses).of(treeOf(files));
  return affectedTests(index, tree, changed.map(pathOf))?.toSorted() ?? null;
}

const js = {
  "package.json": '{ "name": "@acme/shop" }',
  "src/round.ts": "export const round = 1;",
  "src/price/index.ts": 'import {\n  round,\n} from "../round.js";',
  "src/names.ts": "export const names = [];",
  "test/round.test.ts": 'import { round } from "../src/round";',
  "test/price.test.ts": 'const price = require("../src/price");',
  "test/names.test.ts": 'import { it } from "vitest";\nimport "@/names";',
};

it("follows imports through other files, folders and aliases", async () => {
  expect(await affected(js, "src/round.ts")).toEqual(["test/price.test.ts", "test/round.test.ts"]);
  expect(await affected(js, "src/names.ts", "CHANGELOG.md")).toEqual(["test/names.test.ts"]);
});

it("never leaves out a file with a test's name that source or a helper imports", () => {
  const test = "def test_a():\n    pass\n";
  const tree = treeOf({
    "shop/testutils/__init__.py": "from shop.testutils.test_file import Case",
    "shop/testutils/test_file.py": "class Case: pass",
    "tests/conftest.py": "from .test_base import fixture",
    "tests/test_base.py": test,
    "tests/test_cart.py": test,
    "tests/unittest_price.py": test,
  });
  expect(caseFilesIn(tree)).toEqual(["tests/test_cart.py", "tests/unittest_price.py"]);
});

it.each(["tap", "tape", "uvu"])("tells a file of %s from its helper", (runner) => {
  const start = `const t = require("${runner}");\n`;
  const tree = treeOf({
    "tests/test-parse.js": `${start}t.equal(1, 1);`,
    "tests/common.js": `${start}module.exports = () => t.pass();`,
  });
  expect(caseFilesIn(tree)).toEqual(["tests/test-parse.js"]);
});

it("keeps one of many files called test.ts, and the one that it imports", () => {
  const paths = Array.from("abcdefg").map((name) => pathOf(`src/${name}/test.ts`));
  const texts = paths.map((path) => [path, 'import { clock } from "../lib/test";']);
  const tree = treeOf({ ...Object.fromEntries(texts), "src/a/test.ts": 'import "../b/test";' });
  expect(partWith(paths.slice(0, 1), paths, tree, "vitest run").files).toEqual(paths.slice(0, 2));
});

it.each([
  ["../lib/site", 1],
  ["../test/site", 2],
  ["./site", 2],
])("tells by the path %s whether a test needs the test file of that name", (from, count) => {
  const tree = treeOf({ "test/post.js": `require("${from}");`, "test/site.js": "" });
  const all = ["test/post.js", "test/site.js"].map((one) => pathOf(one));
  expect(partWith(all.slice(0, 1), all, tree, "mocha").files).toHaveLength(count);
});

it("leaves out a snapshot file with its test", () => {
  const snapshots = ["round", "price"].map((name) => `test/__snapshots__/${name}.test.ts.snap`);
  const tree = treeOf({ ...js, ...Object.fromEntries(snapshots.map((path) => [path, ""])) });
  const part = partWith([pathOf("test/round.test.ts")], caseFilesIn(tree), tree, "jest");
  expect([part.all, part.deletions.map(({ path }) => path).toSorted()]).toEqual([
    3,
    [snapshots[1], "test/names.test.ts", "test/price.test.ts"],
  ]);
});

it("includes a test file that is new or changed", async () => {
  const tests = ["test/new.test.ts", "test/round.test.ts"];
  expect(await affected(js, ...tests)).toEqual(tests);
});

it.each([
  'import "../src/names"; import "@acme/shop";',
  'import "../src/names"; require("..");',
  'import "../src/names"; import "../dist/bundle.js";',
  'import "../src/names"; await import(`../src/${name}`);',
  'import "../src/names"; require("../src/" + name);',
  'import "../src/names"; import "node:child_process";',
])("includes a test whose reach is unknown: %s", async (text) => {
  const files = { ...js, "test/other.test.ts": text };
  expect(await affected(files, "src/round.ts")).toContain("test/other.test.ts");
});

it("leaves out a test that imports nothing of the repository", async () => {
  const files = { ...js, "test/other.test.ts": 'import "node:fs";' };
  expect(await affected(files, "src/round.ts")).not.toContain("test/other.test.ts");
});

const py = {
  "shop/__init__.py": "",
  "shop/rounding.py": "",
  "shop/price.py": "from . import (\n    rounding,\n)\n",
  "shop/names.py": "",
  "tests/test_price.py": "def test_a():\n    from shop.price import total\n",
  "tests/test_names.py": "import shop.names as n\n",
};

it("follows Python's imports, and a package's own file", async () => {
  expect(await affected(py, "shop/rounding.py")).toEqual(["tests/test_price.py"]);
  expect(await affected(py, "shop/__init__.py")).toHaveLength(2);
});

it.each([
  ["a data file changes", js, ["src/round.ts", "src/rates.json"]],
  ["only documentation changes", js, ["README.md"]],
  ["no test imports the change", js, ["src/spare.ts"]],
  ["a fixture imports it", { ...py, "tests/conftest.py": "import shop.names" }, ["shop/names.py"]],
  ["code loads without imports", { "test/a_test.rb": 'require "a"' }, ["lib/a.rb"]],
])("knows nothing where %s", async (_, files, changed) => {
  expect(await affected(files, ...changed)).toBeNull();
});

describe("the tests near a change", () => {
  const filler = Array.from({ length: 9 }, (_, i) => [
    `tests/test_${i}.py`,
    "import shop\nbuy()\n",
  ]);
  const files = { ...Object.fromEntries(filler), "tests/test_z.py": "import shop\nrefund" };
  const before = "def buy():\n    pass\ndef refund():\n    return 1\n";
  function near(
    baseMs: number,
    affected: readonly string[] | null,
    path = "shop/core.py",
    names: string[] = [],
    times: TimedSuite["times"] = [],
  ) {
    const base = treeOf({ ...files, [path]: before });
    const tree = treeOf({ ...files, [path]: before.replace("1", "2") });
    return testsNear({ base, tree, changed: [pathOf(path)] }, affected, { baseMs, names, times });
  }

  it("are the affected ones of a quick suite, up to half of it", () => {
    const few = ["tests/test_1.py", "tests/test_2.py", "tests/test_3.py"];
    expect([near(900, few), near(900, null)]).toEqual([few, ["tests/test_z.py"]]);
    expect(near(900, Object.keys(files))).toHaveLength(5);
  });

  it("leave out even the nearest file if it takes minutes, but not if it has many cases", () => {
    const few = ["tests/test_1.py", "tests/test_2.py"];
    const names = [...Array.from({ length: 9 }, (_, i) => `${few[0]} > t${i}`), `${few[1]} > t`];
    const times = names.map((name) => ({ name, time: 1 }));
    expect(near(200_000, few, "shop/core.py", names, times)).toEqual([few[1]]);
    expect(near(200_000, few, "shop/core.py", names)).toEqual([few[0]]);
  });

  it("are those of the changed package, unless it has none", () => {
    const tests = ["a/test/x.test.js", "b/test/x.test.js"];
    const paths = ["a", "b", "c"].flatMap((one) => [`${one}/package.json`, `${one}/x.js`]);
    const tree = treeOf(Object.fromEntries([...paths, ...tests].map((path) => [path, "{}"])));
    const nearTo = (path: string) =>
      testsNear({ base: tree, tree, changed: [pathOf(path)] }, tests, { baseMs: 6000 });
    expect([nearTo("b/x.js"), nearTo("c/x.js")]).toEqual([[tests[1]], [tests[0]]]);
  });

  it("leave out a short file that generates most of the cases", () => {
    const names = Array.from({ length: 50 }, (_, i) => `tests/test_0.py > test_buy[${i}]`);
    const chosen = near(60_000, Object.keys(files), "shop/core.py", names);
    expect(chosen).toEqual(["tests/test_z.py", "tests/test_1.py"]);
  });

  it("are fewer where a fifth of the suite would take minutes", () => {
    expect(near(600_000, Object.keys(files))).toEqual(["tests/test_z.py"]);
  });

  it("are a fifth of a slow suite, first those that name the changed function", () => {
    expect(near(60_000, Object.keys(files))).toEqual(["tests/test_z.py", "tests/test_0.py"]);
    expect(near(60_000, null)).toEqual(["tests/test_z.py"]);
    expect(near(60_000, null, "NOTES.md")).toEqual([]);
  });
});

it("can leave out tests with JSX that are not named like tests", () => {
  const tree = treeOf({
    "test/box.tsx": 'test("a", f);',
    "test/render.tsx": "export const a = 1;",
  });
  expect(caseFilesIn(tree)).toEqual(["test/box.tsx"]);
});

it("takes no snapshot of node-tap for a test file that can be left out", () => {
  const tree = treeOf({ "test/a.test.js": "", "tap-snapshots/test/a.test.js.test.cjs": "" });
  expect(caseFilesIn(tree)).toEqual(["test/a.test.js"]);
});
