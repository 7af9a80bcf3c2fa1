// A merge whose answer is lost, and whose commit another unit sees first.
import { expect, it } from "vitest";
import { OutsideError } from "../../src/engine/ports.ts";
import { stateOf } from "../core/run/facts.ts";
import { minute, stage, type Stage } from "./stage.ts";

it("is adopted, although the unit's edits do not apply on top of themselves", async () => {
  const one: Stage = stage({
    repository: (inner) => ({
      ...inner,
      async merge(pass) {
        const done = await inner.merge(pass);
        if (!done.ok) return done;
        const moved = { kind: "branchMoved", at: one.time.now(), head: done.value } as const;
        await one.engine().tell(one.started.run, moved);
        throw new OutsideError("the answer was lost", { outcome: "unknown" });
      },
    }),
  });
  await one.play(60 * minute);
  expect(stateOf(one.run(), 0)).toMatchObject({ attempt: 1, phase: { kind: "merged" } });
  expect(one.violations()).toEqual([]);
});
