// Which test files stay beside one that runs.
import { expect, it } from "vitest";
import { withNeeded } from "../../../src/core/verify/needed-tests.ts";
import { pathAt, treeOf } from "../patch/trees.ts";

function neededBy(path: string, text: string, others: readonly string[]) {
  const tree = treeOf({ [path]: text, ...Object.fromEntries(others.map((one) => [one, ""])) });
  return withNeeded([pathAt(path)], [...tree.keys()], tree).slice(1);
}

const [slow, nested] = ["tests/test_load.py", "tests/api/test_load/test_one.py"];

it.each([
  ["from api.test_load import test_one\ndef test_load_all(): pass", [nested]],
  ["from api.test_load import test_one\nimport test_load", [slow, nested]],
  ["from tests.test_load import make", [slow]],
  ["from renamed.test_load import make", [slow]],
])("tells a package from a test file of its name in %j", (text, needed) => {
  expect(neededBy("tests/test_a.py", text, [slow, nested])).toEqual(needed);
});

it.each([
  ['import assert from "node:assert/strict";', false],
  ['require(name); it("is strict", f);', false],
  ['import { make } from "./strict";', true],
  ['require(join(__dirname, "strict"));', true],
  ['for (const one of ["strict", "loose"]) require("./" + one);', true],
  ['require("node:child_process").execSync("node strict");', true],
  ['require(__dirname + "/strict");', true],
  ['require("node:child_process").fork("strict.js", []);', true],
  ['require("node:child_process").spawn("node", ["strict"]);', true],
])("keeps a script that is named like a word for %j: %s", (text, isNeeded) => {
  const others = ["test/strict.js"];
  expect(neededBy("test/a.js", text, others)).toEqual(isNeeded ? others : []);
});
