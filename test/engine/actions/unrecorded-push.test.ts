// A push whose response is lost while the run branch moves.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import type { Sha } from "../../../src/core/kernel.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { planOf } from "../../core/run/facts.ts";
import { pushOnto } from "../pushing.ts";
import { minute, stage, type Stage } from "../stage.ts";

it.each([
  ["first push", 1],
  ["rebase", 2],
])("a lost %s needs no person", async (_, parents) => {
  let isLost = false;
  /** The first read after the lost push still shows the branch as it was. */
  const lagging = new Map<string, Sha | null>();
  const one: Stage = stage({
    plan: planOf(unit("u1"), unit("u2"), unit("u3", ["u1"]), unit("u4", ["u2"])),
    repository: (inner) => ({
      ...inner,
      async head(branch) {
        const old = lagging.get(branch) ?? null;
        return lagging.delete(branch) ? old : inner.head(branch);
      },
      async commit(draft) {
        const result = await inner.commit(draft);
        if (isLost) return result;
        pushOnto(one, "quorum/7-aaaa");
        if (draft.parents.length !== parents) return result;
        isLost = true;
        lagging.set(draft.branch, draft.expected);
        throw new OutsideError("lost", { outcome: "unknown", retryAfterMs: 5 * minute });
      },
    }),
  });
  await one.play(30 * minute);
  expect(isLost).toBe(true);
  expect(one.summary()).toMatchObject({ phase: { kind: "done" }, merged: 4 });
  expect(one.violations()).toEqual([]);
});
