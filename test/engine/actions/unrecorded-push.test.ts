// A push whose response is lost while the run branch moves.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import type { Sha } from "../../../src/core/kernel.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { patch, planOf, stateOf } from "../../core/run/facts.ts";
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

it.each([
  ["with a sandbox", true],
  ["without a sandbox", false],
])("a lost push that then conflicts is not taken for a person's, %s", async (_, sandboxed) => {
  let isLost = false;
  const one: Stage = stage({
    terms: { sandboxed },
    // The first attempt also creates the file that a person is about to push.
    agents: (inner) => ({
      ...inner,
      async sample(action, place, call) {
        const answer = await inner.sample(action, place, call);
        const isFirst = action.unit === 0 && action.attempt === 1 && action.task.role === "code";
        if (answer.kind !== "code" || !isFirst) return answer;
        return { ...answer, edits: [...answer.edits, ...patch("ours", "person.md").edits] };
      },
    }),
    repository: (inner) => ({
      ...inner,
      async commit(draft) {
        const result = await inner.commit(draft);
        if (isLost) return result;
        isLost = true;
        pushOnto(one, "quorum/7-aaaa");
        throw new OutsideError("lost", { outcome: "unknown" });
      },
    }),
  });
  await one.play(30 * minute);
  expect(stateOf(one.run(), 0)).toMatchObject({ attempt: 2, phase: { kind: "merged" } });
  expect(one.summary()).toMatchObject({ phase: { kind: "done" }, merged: 2 });
});
