// Which new files of a candidate are an agent's experiments.
import { expect, it } from "vitest";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { findScratch } from "../../../src/features/vote/model/scratch.ts";
import { withFiles } from "../../../src/languages/supervisor.ts";

type Files = Readonly<Record<string, string>>;

const test = "def test_it():\n    assert True\n";
const nested: Files = { "shop/cart.py": "x = 1\n", "tests/test_cart.py": test };
const fix = { "shop/cart.py": "x = 2\n" };

function scratchOf(files: Files, { before = nested, issue = "" } = {}) {
  const base = withFiles(new Map(), before);
  return findScratch(base, changesBetween(base, withFiles(base, files)), issue).toSorted();
}

it("finds scripts, tests and trial projects in the top folder", () => {
  const scratch = { "debug.py": "", "test_project/conf.py": "", "test_repro.py": test };
  expect(scratchOf({ ...fix, ...scratch })).toEqual(Object.keys(scratch));
});

it.each<[string, Files, Parameters<typeof scratchOf>[1]?]>([
  ["a module that the change imports", { "shop/cart.py": "import money\n", "money.py": "" }],
  ["what that imports", { "shop/cart.py": "import a\n", "a.py": "import b\n", "b.py": "" }],
  [
    "what hides a module in use",
    { ...fix, "json.py": "" },
    { before: { ...nested, "shop/a.py": "import json\n" } },
  ],
  ["a script that the issue names", { ...fix, "migrate.py": "" }, { issue: "Add migrate.py." }],
  ["what a tool loads by its name", { ...fix, "conftest.py": "", "vite.config.js": "" }],
  ["a file of a Go package", { ...fix, "round.go": "" }],
  ["a script that is the whole change", { "report.py": "" }],
  [
    "a test beside the others",
    { ...fix, "test_new.py": test },
    { before: { ...nested, "test_a.py": test } },
  ],
])("keeps %s", (_, files, terms) => {
  expect(scratchOf(files, terms)).toEqual([]);
});
