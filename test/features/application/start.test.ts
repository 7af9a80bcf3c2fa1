// Which trees start with the plan's command.
import { expect, it } from "vitest";
import type { Tree } from "../../../src/core/tree.ts";
import { plannedStartOf } from "../../../src/features/application/engine/start.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";

const files = ["package.json", "main.js"];
const base = treeOf({ "package.json": "old" });
const second = treeOf({ "package.json": "both servers" });
const replaced = treeOf({ "package.json": "new", "main.js": "" });

function startsOf(needs: readonly string[], today: Tree) {
  const run = opened(planOf(unit("u1"), { ...unit("u2", needs), files, start: "node main.js" }));
  const trees = { at: async () => base, forAgents: async () => today };
  return Promise.all([base, second, replaced].map((tree) => plannedStartOf(run, trees, tree)));
}

it("starts only the unit's own work with it, even if earlier work changed its files", async () => {
  expect(await startsOf([], second)).toEqual([undefined, undefined, "node main.js"]);
});

it("starts nothing with the command of a unit that has not begun", async () => {
  expect(await startsOf(["u1"], base)).toEqual([undefined, undefined, undefined]);
});
