// A model call whose worker is gone: the run pays for it and asks again, without a failure.
import { expect, it } from "vitest";
import { retriesMax } from "../../src/core/run/failed-action-retries.ts";
import type { Model } from "../../src/engine/ports.ts";
import { payingForCode } from "./paying.ts";
import { stage } from "./stage.ts";

it("charges lost model calls and uses up no retries for them", async () => {
  const usage = { inputTokens: 10, outputTokens: 1, microUsd: 9 };
  const lost = { kind: "failed", because: "gone", retryAfterMs: null, usage } as const;
  const losses = 5 * retriesMax;
  let calls = 0;
  const model = (inner: Model): Model => ({
    ...inner,
    async sample(prompt, draw) {
      calls += 1;
      return calls > losses ? await inner.sample(prompt, draw) : { ...lost, isWorkerLost: true };
    },
  });
  const one = stage({ agents: payingForCode, model });
  await one.play();
  expect(one.run().phase.kind).toBe("done");
  expect(one.run().spend.spent).toBe(losses * 9 + (calls - losses) * 7);
  const events = [...one.journal.read(one.started.run)].flat();
  expect(events.filter(({ kind }) => kind === "actionFailed")).toEqual([]);
});
