// The simulations notice a run of the whole suite that no failure has bought.
import { expect, it } from "vitest";
import { watchWholeSuites } from "../../../lab/simulate/whole-suites.ts";
import { treeOf } from "../../core/patch/trees.ts";

const [right, wrong] = [treeOf({ "a.txt": "right" }), treeOf({ "a.txt": "wrong" })];
const step = treeOf({ "a.txt": "right", "a.txt.appendix1": "right" });

it.each([
  ["a repeat after a pass", "test", [right, right], ["twice on one tree"]],
  ["a repeat after a failure", "test", [right, wrong, right], []],
  ["a step of a series", "test", [step], ["on a step"]],
  ["an agent's command", "test only mine", [step, right, right], []],
])("judges %s", async (_, command, trees, expected) => {
  const found: string[] = [];
  const sandbox = watchWholeSuites(
    {
      run: async ({ tree }) => ({
        kind: "finished",
        code: Number(tree === wrong),
        output: "",
        ms: 1,
      }),
    },
    (what) => found.push(what),
  );
  for (const tree of trees) await sandbox.run({ tree, command, limitMs: 1 });
  expect(found).toEqual(expected.map((words) => expect.stringContaining(words)));
});
