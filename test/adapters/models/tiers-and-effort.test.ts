// The Flex tier and its fallback, the chosen effort, and what a stream without output is charged.
import { expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { parseModelSettings } from "../../../src/adapters/models/settings.ts";
import type { Draw, Prompt } from "../../../src/core/prompts/prompt.ts";
import {
  asStream,
  eventStream,
  messageEvents,
  response,
  responseEvents,
} from "./exchanges/streams.ts";
import { manualClock } from "./manual-clock.ts";
import { draw, key, prompt, settings } from "./questions.ts";

interface Body {
  readonly service_tier?: string;
  readonly reasoning?: { readonly effort: string };
  readonly max_output_tokens: number;
}
type Answering = (body: Body, signal: AbortSignal) => Response | Promise<Response>;

const streamOf = (events: readonly object[]) =>
  new Response(asStream(events), { headers: eventStream });
const servedAt = (tier = "default") =>
  streamOf([{ type: "response.completed", response: { ...response, service_tier: tier } }]);
const refusal = (status: number, message: string) =>
  Response.json({ error: { message } }, { status });
const asAsked: Answering = (body) => servedAt(body.service_tier);

function serving(answer: Answering, env: Record<string, string> = {}) {
  const [sent, clock] = [[] as Body[], manualClock()];
  const usual = { QUORUM_MODEL: "gpt-6.1-sol", QUORUM_MODEL_API: "responses" };
  const chosen = settings({ ...usual, QUORUM_MODEL_TIER: "flex", ...env });
  const model = openModel(chosen, clock, null, undefined, async (_, init) => {
    const body: Body = JSON.parse(init?.body as string);
    sent.push(body);
    return answer(body, init?.signal ?? AbortSignal.any([]));
  });
  const ask = (how: Partial<Draw> = {}, asked: Prompt = prompt) =>
    model.sample(asked, { ...draw, effort: "medium", ...how });
  const tiers = () => sent.map((body) => body.service_tier ?? "standard");
  return { sent, clock, model, ask, tiers };
}

const standardPrice = 100 * 2 + 600 * 0.1 + 300 * 2.5 + 50 * 10;
const costing = (microUsd: number) => ({ kind: "answered", usage: { microUsd } });

it("books the tier that the reply names, and reserves the standard price", async () => {
  const [flex, standard] = [serving(asAsked), serving(asAsked, { QUORUM_MODEL_TIER: "standard" })];
  expect(await flex.ask()).toMatchObject(costing(standardPrice / 2));
  expect(await standard.ask()).toMatchObject(costing(standardPrice));
  expect(await serving(() => servedAt("default")).ask()).toMatchObject(costing(standardPrice));
  expect([flex.tiers(), standard.tiers()]).toEqual([["flex"], ["standard"]]);
  expect(flex.model.costMax(prompt, draw)).toBe(standard.model.costMax(prompt, draw));
  expect([flex.model.prices?.(0).output, standard.model.prices?.(0).output]).toEqual([5, 10]);
});

it("does not keep a person waiting for the slower tier", async () => {
  const { ask, tiers } = serving(asAsked);
  await ask({ isAwaited: true });
  expect(tiers()).toEqual(["standard"]);
});

it.each([
  ["a rate limit", () => refusal(429, "Rate limit reached")],
  ["an error in the stream", () => streamOf([{ type: "error", message: "It failed" }])],
])("falls back in the same call for %s, and tries again later", async (_, refuse) => {
  const { ask, tiers, clock } = serving((body) => (body.service_tier ? refuse() : servedAt()));
  expect(await ask()).toMatchObject(costing(standardPrice));
  await ask();
  clock.advance(300_000);
  await ask();
  expect(tiers()).toEqual(["flex", "standard", "standard", "flex", "standard"]);
});

it("remembers a model without it, and then estimates at the standard price", async () => {
  const { ask, tiers, clock, model } = serving((body) =>
    body.service_tier ? refusal(400, "Invalid service_tier argument") : servedAt(),
  );
  await ask();
  clock.advance(300_000);
  await ask();
  expect([tiers(), model.prices?.(0).output]).toEqual([["flex", "standard", "standard"], 10]);
});

it.each([
  [3, ["flex", "flex", "flex", "flex"], standardPrice / 2],
  [4, ["flex", "flex", "flex", "flex", "standard"], standardPrice],
])("waits a little for a tier that is busy %i times", async (times, asked, price) => {
  const { ask, tiers, clock, sent } = serving((body) =>
    sent.length <= times ? refusal(429, "Resource Unavailable") : servedAt(body.service_tier),
  );
  const ticking = setInterval(() => clock.advance(500));
  expect(await ask().finally(() => clearInterval(ticking))).toMatchObject(costing(price));
  expect(tiers()).toEqual(asked);
});

it("gives a stalled call up, charges it, and then uses the standard tier", async () => {
  const { ask, tiers, clock } = serving((body, signal) => {
    if (!body.service_tier) return servedAt();
    queueMicrotask(() => clock.advance(180_000));
    return new Promise((_, reject) => signal.addEventListener("abort", reject));
  });
  const stalled = { because: expect.stringContaining("stalled"), usage: { outputTokens: 16_100 } };
  expect(await ask()).toMatchObject(stalled);
  expect(await ask()).toMatchObject(costing(standardPrice));
  expect(tiers()).toEqual(["flex", "standard"]);
});

it("uses it by default only where nobody waits, and names a wrong value", () => {
  const env = { OPENAI_API_KEY: key, QUORUM_MODEL: "a,b" };
  const tiersOf = (more: object, usual?: "flex") => {
    const read = parseModelSettings({ ...env, ...more }, {}, usual);
    return read.ok ? read.value.models.map(({ tier }) => tier) : read.error;
  };
  expect(tiersOf({})).toEqual(["standard", "standard"]);
  expect(tiersOf({ QUORUM_MODEL_TIER: ", Standard" }, "flex")).toEqual(["flex", "standard"]);
  expect(tiersOf({ QUORUM_MODEL_TIER: "cheap" })).toEqual([
    expect.stringMatching(/^QUORUM_MODEL_TIER has an unknown value.*`flex` or `standard`/u),
  ]);
});

it.each<[Partial<Draw>, string, number]>([
  [{ effort: "medium" }, "max", 64_100],
  [{ effort: "low" }, "low", 16_100],
  [{ effort: "medium", isEffortChosen: true }, "medium", 16_100],
])("turns %j into %s for a model at max, with room to reason", async (how, effort, limit) => {
  const { ask, sent, model } = serving(asAsked, { QUORUM_MODEL_EFFORT: "max" });
  await ask(how);
  expect([sent[0]?.reasoning?.effort, sent[0]?.max_output_tokens]).toEqual([effort, limit]);
  expect(model.usageMax?.(prompt, { ...draw, ...how }).outputTokens).toBe(limit);
});

it("lowers a high effort where the budget leaves no room for reasoning", async () => {
  const { ask, sent } = serving(asAsked, { QUORUM_MODEL_EFFORT: "max" });
  await ask({}, { ...prompt, hasNoReasoningRoom: true });
  expect(sent[0]?.reasoning?.effort).toBe("medium");
});

it("steps down to the highest effort that the model has", async () => {
  const { ask, sent } = serving(
    ({ reasoning }) =>
      reasoning?.effort === "high" ? servedAt() : refusal(400, "Unsupported 'reasoning.effort'"),
    { QUORUM_MODEL_EFFORT: "max", QUORUM_MODEL_TIER: "standard" },
  );
  for (const _ of [1, 2, 3]) await ask();
  expect(sent.map(({ reasoning }) => reasoning?.effort)).toEqual(["max", "xhigh", "high"]);
});

it.each([
  "credit_balance_exhausted",
  "project_spend_limit_exceeded",
  "organization_usage_limit_exceeded",
])("takes %s in a stream for a used-up quota", async (code) => {
  const error = { code, message: "No." };
  const failed = { type: "response.failed", response: { status: "failed", error, output: [] } };
  for (const events of [[{ type: "error", error }, failed], [failed]]) {
    const sample = await serving(() => streamOf(events)).ask();
    expect(sample).toMatchObject({ lasting: true, because: expect.stringContaining("quota") });
  }
});

const large = { ...prompt, user: "word ".repeat(80_000) };

it("charges only the counted input for an overload before any output", async () => {
  const start = {
    ...messageEvents[0],
    message: { usage: { input_tokens: 100_000, output_tokens: 1 } },
  };
  const overload = { type: "error", error: { type: "overloaded_error", message: "Overloaded" } };
  const { ask } = serving(() => streamOf([start, overload]), { QUORUM_MODEL_API: "anthropic" });
  const usage = { inputTokens: 100_000, outputTokens: 0, microUsd: 200_000 };
  expect(await ask({}, large)).toMatchObject({ kind: "faltered", usage });
});

it.each([
  [[0], 0],
  [[0, 1], 16_100],
  [[0, 2], 16_100],
])("charges a stream that breaks after the events %j %i of output", async (sent, outputTokens) => {
  const { ask } = serving(() => streamOf(responseEvents.filter((_, n) => sent.includes(n))));
  expect(await ask({}, large)).toMatchObject({ kind: "faltered", usage: { outputTokens } });
});
