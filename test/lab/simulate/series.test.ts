// The checks on a series of commits notice each broken promise.
import { expect, it } from "vitest";
import { hub, standsAt } from "../../../lab/simulate/hub.ts";
import { notePassed, seriesViolations } from "../../../lab/simulate/series.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";

const withAppendices = (...numbers: readonly number[]): Tree =>
  treeOf(Object.fromEntries(numbers.map((n) => [`a.appendix${n}`, "right\n".repeat(140)])));

const [first, second, whole] = [withAppendices(1), withAppendices(1, 2), withAppendices(1, 2, 3)];
const another: Tree = new Map([...whole, ...treeOf({ b: "right" })]);

function violationsAfter(pushes: readonly (readonly Tree[])[]): readonly string[] {
  const github = hub(0);
  const world = { verified: new Set<string>(), testedSteps: new Set<string>(), count: () => {} };
  for (const tree of [first, second, whole]) notePassed(world, tree);
  const base = github.commit(new Map(), [], "person");
  for (const trees of pushes) {
    const from = standsAt(github, "u1");
    let head = from ?? base;
    for (const tree of trees) head = github.commit(tree, [head], "quorum");
    github.move("u1", from, head, 0, "quorum");
  }
  return seriesViolations(github, world);
}

it("accepts tested steps that end in the verified tree, and a later correction", () => {
  expect(violationsAfter([[first, second, whole], [another]])).toEqual([]);
});

it.each([
  ["that is cut short", [[first, second]], "does not end in a verified tree"],
  ["that ends in another tree", [[first, another]], "does not end in a verified tree"],
  ["with an untested step", [[withAppendices(2), whole]], "did not pass its tests"],
  [
    "that is pushed twice",
    [
      [first, whole],
      [first, whole],
    ],
    "got a series twice",
  ],
])("notices a series %s", (_, pushes, says) => {
  expect(violationsAfter(pushes)).toEqual([expect.stringContaining(says)]);
});
