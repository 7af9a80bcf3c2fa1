// The Flex tier and its fallback, the chosen effort, and what a stream without output is charged.
import { expect, it } from "vitest";
import { flexBusy, flexBusyError, flexLacking } from "../../../lab/provider/refusals.ts";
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
const onlyStandard =
  (refuse: () => Response): Answering =>
  (body) =>
    body.service_tier === "flex" ? refuse() : servedAt();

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
  const tiers = () => sent.map((body) => body.service_tier ?? "none");
  return { sent, clock, model, ask, tiers };
}

const standardPrice = 100 * 2 + 600 * 0.1 + 300 * 2.5 + 50 * 10;
const costing = (microUsd: number) => ({ kind: "answered", usage: { microUsd } });

it("books the tier that the reply names, and reserves the standard price", async () => {
  const [flex, standard] = [serving(asAsked), serving(asAsked, { QUORUM_MODEL_TIER: "standard" })];
  expect(await flex.ask()).toMatchObject(costing(standardPrice / 2));
  expect(await standard.ask()).toMatchObject(costing(standardPrice));
  expect(await serving(() => servedAt("default")).ask()).toMatchObject(costing(standardPrice));
  expect([flex.tiers(), standard.tiers()]).toEqual([["flex"], ["default"]]);
  expect(flex.model.costMax(prompt, draw)).toBe(standard.model.costMax(prompt, draw));
  expect([flex.model.prices?.(0).output, standard.model.prices?.(0).output]).toEqual([5, 10]);
});

it("does not keep a person waiting for the slower tier", async () => {
  const { ask, tiers } = serving(asAsked);
  await ask({ isAwaited: true });
  expect(tiers()).toEqual(["default"]);
});

it.each([
  ["a rate limit", () => refusal(429, "Rate limit reached")],
  ["an error in the stream", () => streamOf([{ type: "error", message: "It failed" }])],
])("falls back in the same call for %s, and tries again later", async (_, refuse) => {
  const { ask, tiers, clock } = serving(onlyStandard(refuse));
  expect(await ask()).toMatchObject(costing(standardPrice));
  await ask();
  clock.advance(300_000);
  await ask();
  expect(tiers()).toEqual(["flex", "default", "default", "flex", "default"]);
});

it("lowers no estimate before a reply of any worker has shown the discount", async () => {
  const [one, other] = [serving(asAsked), serving(asAsked)];
  expect(one.model.prices?.(0).output).toBe(10);
  await one.ask();
  other.model.learned?.(draw, one.model.learned?.(draw));
  expect(other.model.prices?.(0).output).toBe(5);
});

it.each([undefined, "Invalid service_tier argument"])(
  "remembers a model that lacks it (%s), and still names the standard tier",
  async (words) => {
    const { ask, tiers, clock, model } = serving(onlyStandard(() => flexLacking(words)));
    await ask();
    clock.advance(300_000);
    await ask();
    expect([tiers(), model.prices?.(0).output]).toEqual([["flex", "default", "default"], 10]);
  },
);

it.each([400, 403, 404, 500])(
  "names no tier to a server that refuses it with %i",
  async (status) => {
    const { ask, tiers } = serving((body) =>
      body.service_tier ? refusal(status, "Unknown parameter: 'service_tier'.") : servedAt(),
    );
    expect(await ask()).toMatchObject({ kind: "failed", retryAfterMs: 0 });
    expect(await ask()).toMatchObject(costing(standardPrice));
    expect(tiers()).toEqual(["flex", "default", "none"]);
  },
);

it("gives up nothing else for a server that refuses the tier without a reason", async () => {
  const { ask, sent } = serving(
    (body) => (body.service_tier ? refusal(400, "Bad request") : servedAt()),
    { QUORUM_MODEL_TIER: "standard" },
  );
  for (const _ of [1, 2]) await ask();
  expect(await ask()).toMatchObject(costing(standardPrice));
  expect({ ...sent[2], service_tier: "default" }).toEqual(sent[0]);
});

it("keeps the tier that a server has taken, whatever an error's words", async () => {
  const error = { message: "flex layout.png has no service_tier", param: "input[0].content" };
  const { ask, tiers, sent, clock } = serving((body) =>
    [2, 3].includes(sent.length)
      ? Response.json({ error }, { status: 400 })
      : asAsked(body, AbortSignal.any([])),
  );
  await ask();
  await ask();
  clock.advance(300_000);
  await ask();
  expect(tiers()).toEqual(["flex", "flex", "default", "flex"]);
});

it("reserves the standard price again once a reply has it", async () => {
  const { ask, model, sent } = serving(() => servedAt(sent.length === 1 ? "fast" : "default"));
  const reserved = model.costMax(prompt, draw);
  for (const _ of [1, 2]) await ask();
  expect(model.costMax(prompt, draw)).toBe(reserved);
});

it.each(["fast", "priority"])(
  "books and then reserves double if %s serves a call",
  async (tier) => {
    const { ask, model } = serving(() => servedAt(tier), { QUORUM_MODEL_TIER: "standard" });
    const reserved = model.costMax(prompt, draw);
    expect(await ask()).toMatchObject(costing(2 * standardPrice));
    expect(model.costMax(prompt, draw) / reserved).toBeCloseTo(2);
    expect(model.prices?.(0).output).toBe(20);
  },
);

it.each([
  ["chat", "gpt-6.1-sol", "default"],
  ["chat", "openai/gpt-6.1-sol", "default"],
  ["chat", "openai/gpt-oss-120b", "none"],
  ["anthropic", "claude-sonnet-5-5", "standard_only"],
  ["anthropic", "kimi-k3", "none"],
])("names the tier over %s for %s: %s", async (api, name, tier) => {
  const { ask, tiers } = serving(asAsked, { QUORUM_MODEL_API: api, QUORUM_MODEL: name });
  await ask();
  expect(tiers()).toEqual([tier]);
});

it("books a tenth more for a workspace that Anthropic serves in one region", async () => {
  const usage = { input_tokens: 1000, output_tokens: 0, inference_geo: "us" };
  const { ask } = serving(() => Response.json({ stop_reason: "end_turn", content: [], usage }), {
    QUORUM_MODEL_API: "anthropic",
  });
  expect(await ask()).toMatchObject(costing(2200));
});

const failedBusy = { status: "failed", error: flexBusyError, output: [] };

it.each([
  [1, flexBusy, ["flex", "flex"]],
  [1, () => streamOf([{ type: "error", error: flexBusyError }]), ["flex", "flex"]],
  [1, () => streamOf([{ type: "response.failed", response: failedBusy }]), ["flex", "flex"]],
  [3, () => refusal(429, "Resource Unavailable"), ["flex", "flex", "flex", "flex"]],
  [4, flexBusy, ["flex", "flex", "flex", "flex", "default"]],
])("waits a little for a tier that is busy %i times, and uses it again", async (...row) => {
  const [times, refuse, asked] = row;
  const { ask, tiers, clock, sent } = serving((body) =>
    sent.length <= times ? refuse() : servedAt(body.service_tier),
  );
  const ticking = setInterval(() => clock.advance(500));
  const price = asked.includes("default") ? standardPrice : standardPrice / 2;
  expect(await ask().finally(() => clearInterval(ticking))).toMatchObject(costing(price));
  clock.advance(300_000);
  await ask();
  expect(tiers()).toEqual([...asked, "flex"]);
});

it("gives a stalled call up after 15 minutes, and then uses the standard tier", async () => {
  const waits: boolean[] = [];
  const { ask, tiers, clock } = serving((body, signal) => {
    if (body.service_tier !== "flex") return servedAt();
    queueMicrotask(() => {
      clock.advance(899_000);
      waits.push(!signal.aborted);
      clock.advance(1000);
    });
    return new Promise((_, reject) => signal.addEventListener("abort", reject));
  });
  const stalled = { because: expect.stringContaining("stalled"), usage: { outputTokens: 16_100 } };
  expect(await ask()).toMatchObject(stalled);
  expect(await ask()).toMatchObject(costing(standardPrice));
  expect([waits, tiers()]).toEqual([[true], ["flex", "default"]]);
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
  "billing_not_active",
  "usage_limit_exceeded",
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

it("takes an error's code before its words", async () => {
  const error = { code: "invalid_api_key", message: "See your quota and rate limits." };
  const sample = await serving(() => streamOf([{ type: "error", error }])).ask();
  expect(sample).toMatchObject({ lasting: true, because: expect.stringContaining("the key") });
});

it("takes a rate limit in a stream for one, although its type is the general one", async () => {
  const error = { type: "invalid_request_error", message: "Rate limit reached, try again in 2s" };
  const { ask } = serving(() => streamOf([{ type: "error", error }]), {
    QUORUM_MODEL_TIER: "standard",
  });
  expect(await ask()).toMatchObject({ isBusy: true, retryAfterMs: 2000 });
});

it.each([50_000, 200_000])("charges a failed reply the %i tokens that it counts", async (input) => {
  const usage = { input_tokens: input, output_tokens: 50 };
  const failed = { status: "failed", error: { message: "It failed" }, output: [], usage };
  const events = [
    { type: "response.output_item.added" },
    { type: "response.failed", response: failed },
  ];
  const sample = await serving(() => streamOf(events)).ask({}, large);
  expect(sample.usage?.inputTokens).toBe(input);
});

it("charges a first call that breaks before any output for its words, not its bytes", async () => {
  const sample = await serving(() => streamOf(responseEvents.slice(0, 1))).ask({}, large);
  expect(sample.usage?.inputTokens).toBeGreaterThan(80_000);
  expect(sample.usage?.microUsd).toBeLessThan(210_000);
});

it("charges only the counted input for an overload before any output", async () => {
  const start = {
    ...messageEvents[0],
    message: { usage: { input_tokens: 100_000, output_tokens: 1 } },
  };
  const overload = { type: "error", error: { type: "overloaded_error", message: "Overloaded" } };
  const { ask } = serving(() => streamOf([start, overload]), { QUORUM_MODEL_API: "anthropic" });
  const usage = { inputTokens: 100_000, outputTokens: 0, microUsd: 200_000 };
  expect(await ask({}, large)).toMatchObject({ kind: "failed", usage });
});

it.each([
  [[0], 0],
  [[0, 1], 16_100],
  [[0, 2], 16_100],
])("charges a stream that breaks after the events %j %i of output", async (sent, outputTokens) => {
  const { ask } = serving(() => streamOf(responseEvents.filter((_, n) => sent.includes(n))));
  expect(await ask({}, large)).toMatchObject({ kind: "failed", usage: { outputTokens } });
});
