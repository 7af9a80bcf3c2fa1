// The source of a test framework is named like tests, and speaks of them.
import { expect, it } from "vitest";
import { isTestPath } from "../../../src/core/red-flags/test-and-protected-paths.ts";
import { treeOf } from "../patch/trees.ts";

const framework = "class Base:\n  failure = AssertionError\n";

it.each([
  [framework, "kit/runner.py", false],
  [framework, "kit/other_test.py", true],
  [`${framework}def test_it(): pass\n`, "kit/runner.py", true],
  ["assert f(1) == 2\n", "kit/runner.py", true],
])("takes %j, imported by %s, for a test: %s", (text, importer, isTest) => {
  const tree = treeOf({ "kit/base_test.py": text, [importer]: "from kit import base_test\n" });
  expect(isTestPath("kit/base_test.py", tree)).toBe(isTest);
});
