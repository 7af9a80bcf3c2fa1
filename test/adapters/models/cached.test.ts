// Input that a server took from its cache: counted, priced, and shown.
import { expect, it } from "vitest";
import { recordUsage, thinkingLog } from "../../../src/adapters/models/call-cost.ts";
import { countCompletion } from "../../../src/adapters/models/chat-completions.ts";
import { auditFiles } from "../../../src/core/report/audit.ts";
import { caching } from "../../engine/caching.ts";
import { stage } from "../../engine/stage.ts";
import { manualClock } from "./manual-clock.ts";
import { prompt, settings } from "./questions.ts";

function usageOf(counts: object, env: Record<string, string> = { QUORUM_PRICE_CACHED: "0.5" }) {
  const model = {
    setting: settings(env).models[0],
    thinking: thinkingLog(() => 10, manualClock()),
    surcharge: 1,
    hasServedFlex: false,
  };
  return recordUsage(
    countCompletion({ usage: { completion_tokens: 5, ...counts } }),
    prompt,
    model,
  );
}

const details = (cached_tokens: unknown) => ({ prompt_tokens_details: { cached_tokens } });

it.each([
  { prompt_tokens: 100, ...details(80) },
  { prompt_tokens: 100, prompt_cache_hit_tokens: 80 },
  { prompt_tokens: 100, ...details(80), cache_read_input_tokens: 80 },
  { prompt_tokens: 20, cache_read_input_tokens: 80 },
  { prompt_tokens: 20, ...details(80), total_tokens: 105 },
])("counts and prices cached input once: %j", (counts) => {
  expect(usageOf(counts)).toEqual({
    inputTokens: 100,
    cachedInputTokens: 80,
    outputTokens: 5,
    microUsd: 20 * 2 + 80 * 0.5 + 5 * 10,
  });
});

it.each([{}, { QUORUM_PRICE_CACHED: "7" }])("never charges more than for input: %j", (env) => {
  expect(usageOf({ prompt_tokens: 100, ...details(80) }, env)?.microUsd).toBe(100 * 2 + 5 * 10);
});

it.each([null, -3, "80", 0])("takes a count of %j for none", (count) => {
  expect(usageOf({ prompt_tokens: 100, ...details(count) })).toStrictEqual({
    inputTokens: 100,
    outputTokens: 5,
    microUsd: 250,
  });
});

it("adds up over a run, and is shown in the status comment and the audit", async () => {
  const one = stage({ model: caching });
  await one.play();
  const { calls } = one.run().spend;
  const [all, cached] = [1000, 600].map((each) => (each * calls).toLocaleString("en-US"));
  const line = `${all} input tokens (${cached} cached)`;
  const audit = auditFiles(one.run(), [], []);
  expect(one.github.comments.map(({ body }) => body).join()).toContain(line);
  expect(audit.get("report.md")).toContain(line);
  expect(audit.get("summary.json")).toContain(`"cachedInputTokens": ${600 * calls}`);
});
