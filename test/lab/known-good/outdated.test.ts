// The scripted brief names the existing tests whose lines a commit changes.
import { expect, it } from "vitest";
import { changedTests } from "../../../lab/known-good/outdated.ts";

it.each([
  ['describe("a", () => {\n  it("rounds", () => {\n    f(1);\n  });\n});', 3, ["rounds"]],
  ['it.each([\n  [1, 2],\n])("adds %s to a number", () => {});', 2, ["to a number"]],
  ['@mark.parametrize("x", [\n    1,\n])\ndef test_one(x):\n    pass', 2, ["test_one"]],
  ["class TestA:\n    def test_a(self):\n        f()\n\n        g()", 5, ["test_a"]],
  [
    "var rows = []int{\n\t1,\n}\nfunc TestA(t *T) {\n\tf(rows)\n}\nfunc TestB(t *T) {}",
    2,
    ["TestA"],
  ],
  ["exports[`table > is wide 1`] = `\nabc\n`;", 1, ["table > is wide"]],
  ['import { a } from "a";\nit("imports", () => import("a"));', 1, []],
])("finds the test in %j at line %d", (text, line, names) => {
  expect(changedTests(text, [line])).toEqual(names);
});
