// The edits between two trees make the second of the first.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { editsBetween, treeAfter } from "../../../src/adapters/answer-book/patches.ts";
import { treeOf } from "../sandbox/job.ts";

it("turns any text files into any others", async () => {
  const text = fc.array(fc.constantFrom("a", "b", "", "  }", "=======")).map((l) => l.join("\n"));
  const tree = fc.dictionary(fc.constantFrom("a.js", "b.js"), text).map(treeOf);
  await fc.assert(
    fc.property(tree, tree, (a, b) => {
      expect(treeAfter(a, editsBetween(a, b))).toEqual(b);
    }),
  );
});

it("quotes only the surroundings of changes at both ends of a long file", () => {
  const middle = Array.from({ length: 500 }, (_, i) => `line ${i};\n`).join("");
  const around = (word: string) => treeOf({ "a.js": `${word}\n${middle}${word}\n` });
  expect(editsBetween(around("old"), around("new")).length).toBeLessThan(200);
});
