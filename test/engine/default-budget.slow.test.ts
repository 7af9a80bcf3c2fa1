// The default budget is enough for an ordinary issue at the default model's list prices.
import { afterEach, expect, it } from "vitest";
import { fullVote } from "../../lab/panels.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { manualClock } from "../adapters/models/manual-clock.ts";
import { settings } from "../adapters/models/questions.ts";
import { planOf } from "../core/run/facts.ts";
import { nock } from "../nock.ts";
import { stage } from "./stage.ts";

afterEach(() => nock.cleanAll());

it("covers 23 calls or more that each read 12,000 new tokens and write 6,000", async () => {
  const input_tokens_details = { cache_write_tokens: 12_000 };
  nock("https://api.openai.com")
    .persist()
    .post("/v1/responses")
    .reply(200, {
      status: "completed",
      output: [{ type: "message", content: [{ text: "right" }] }],
      usage: { input_tokens: 12_000, input_tokens_details, output_tokens: 6000 },
    });
  const unset = {
    OPENAI_BASE_URL: "",
    QUORUM_MODEL: "",
    QUORUM_PRICE_IN: "",
    QUORUM_PRICE_OUT: "",
  };
  const chosen = settings({ ...unset, QUORUM_MODEL_TOKENS_PER_MINUTE: "100000000" });
  const model = openModel(chosen, manualClock(), null);
  const size = {
    user: "word ".repeat(9600),
    outputTokensMax: defaultConfig.limits.outputTokensMax,
  };
  const calls = new Set<Promise<unknown>>();
  const one = stage({
    plan: planOf(unit("u1")),
    config: { budget: defaultConfig.budget, vote: fullVote },
    busy: () => (calls.size > 0 ? Promise.all(calls) : null),
    agents: (usual) => ({
      ...usual,
      sample: (action, place, call) =>
        usual.sample(action, place, (prompt) => call({ ...prompt, ...size })),
    }),
    model: () => ({
      ...model,
      sample(...asked) {
        const call = model.sample(...asked);
        calls.add(call);
        return call.finally(() => calls.delete(call));
      },
    }),
  });
  await one.play();
  const { phase, spend } = one.run();
  expect(phase.kind).toBe("done");
  expect(spend.calls).toBeGreaterThanOrEqual(23);
  expect(spend.spent).toBe(spend.calls * (12_000 * 2.5 + 6000 * 10));
});
