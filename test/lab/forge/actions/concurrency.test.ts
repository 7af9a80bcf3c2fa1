// Which jobs of a concurrency group run.
import { describe, expect, it } from "vitest";
import { makeGroups } from "../../../../lab/forge/actions/concurrency.ts";
import type { Concurrency } from "../../../../lab/forge/actions/workflow.ts";

/** All jobs arrive while the first one runs. */
async function arrive(count: number, more: Partial<Concurrency>) {
  const groups = makeGroups();
  const rule = { group: "one", queue: "single", "cancel-in-progress": false, ...more } as const;
  const first = Promise.withResolvers<void>();
  const order: string[] = [];
  const cancels = Array.from({ length: count }, () => new AbortController());
  const ends = cancels.map((cancel, i) =>
    groups.inTurn({ ...rule, group: i % 2 ? "ONE" : "one" }, cancel, async () => {
      order.push(`start ${i}`);
      await first.promise;
      order.push(`end ${i}`);
    }),
  );
  first.resolve();
  await Promise.all(ends);
  return { order, cancelled: cancels.flatMap(({ signal }, i) => (signal.aborted ? [i] : [])) };
}

const inOrder = (...jobs: number[]) => jobs.flatMap((i) => [`start ${i}`, `end ${i}`]);

describe("a concurrency group", () => {
  it("keeps only the newest pending job", async () => {
    expect(await arrive(4, {})).toEqual({ order: inOrder(0, 3), cancelled: [1, 2] });
  });

  it("keeps 100 pending jobs with `queue: max`, and cancels later ones", async () => {
    const order = inOrder(...Array(101).keys());
    expect(await arrive(103, { queue: "max" })).toEqual({ order, cancelled: [101, 102] });
  });

  it("cancels the running job if told to, and waits for its end", async () => {
    const ended = await arrive(2, { "cancel-in-progress": true });
    expect(ended).toEqual({ order: inOrder(0, 1), cancelled: [0] });
  });
});
