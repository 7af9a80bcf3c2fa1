// What one action makes of what GitHub shows.
import { describe, expect, it } from "vitest";
import { hub } from "../../../lab/simulate/hub.ts";
import { random } from "../../../lab/simulate/random.ts";
import { simulatedRepository } from "../../../lab/simulate/repository.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { mergeUnit } from "../../../src/engine/actions/pull-request.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { openTrees } from "../../../src/engine/tree/trees.ts";
import {
  commit,
  next,
  opened,
  passed,
  planOf,
  plus,
  readyUnit,
  unit,
} from "../../core/run/facts.ts";

const plan = planOf(unit("u1"), unit("u2", ["u1"]));
/** Opened at 0, with a quiet time of a minute; its unit is about to be merged. */
const ready = plus(opened(plan), ...readyUnit(0, commit("a")), passed(0, commit("a")));

/** The merge, performed at an instant on a GitHub that shows no run branch. */
async function mergedWithoutLine(now: number): Promise<readonly Event[]> {
  const sleep = async (): Promise<void> => {};
  const faults = { api: 0, count: () => {} };
  const github = hub(0);
  const repository = simulatedRepository({
    hub: github,
    random: random("perform"),
    faults,
    bug: null,
    now: () => now,
    sleep,
    happened: () => {},
  });
  github.move("unit", null, github.commit(new Map(), [], "quorum"), 0, "quorum");
  const pull = { head: "unit", base: ready.branch.name, title: "", body: "", draft: false };
  expect(await repository.propose(pull)).toEqual({ ok: true, value: 100 });
  const due = next(ready, now).find((action) => action.kind === "merge");
  if (due?.kind !== "merge") throw new Error("nothing is to be merged");
  const trees = openTrees({ repository: () => repository });
  return mergeUnit(due, { run: ready, trees, github: repository, now: () => now });
}

describe("a run branch that GitHub does not show", () => {
  it("is looked for again while reads may still lag behind its opening", async () => {
    const merging = mergedWithoutLine(59_999);
    await expect(merging).rejects.toThrow(/does not show the target branch yet/);
    await expect(merging).rejects.toBeInstanceOf(OutsideError);
  });

  it("is lost once it was opened long enough ago", async () => {
    expect(await mergedWithoutLine(60_000)).toEqual([
      { kind: "branchMoved", at: 60_000, head: null },
    ]);
  });
});
