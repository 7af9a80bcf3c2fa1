// A paid model behind a gateway's alias is counted as soon as a reply gives it away.
import { describe, expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { dayLimits } from "../../../src/adapters/models/settings.ts";
import { DayLedger } from "../../../src/engine/budget/daily-limits.ts";
import { memoryDays } from "../../../src/engine/stores.ts";
import * as given from "./exchanges/streams.ts";
import { manualClock } from "./manual-clock.ts";
import { draw, prompt, settings } from "./questions.ts";

interface Shown {
  readonly model?: string;
  readonly usage?: object;
  readonly headers?: Record<string, string>;
}

/** Puts the name and the cost wherever a reply or an event has a place for them. */
function showing(part: object, shown: Shown): object {
  const inner = Object.entries(part).map(([key, value]: [string, object | null]) => {
    if (value && key === "usage") return [key, { ...value, ...shown.usage }];
    return [key, value && ["response", "message"].includes(key) ? showing(value, shown) : value];
  });
  const isReply = ["choices", "output", "content"].some((key) => key in part);
  return { ...Object.fromEntries(inner), ...(isReply && { model: shown.model ?? "smart" }) };
}

function gateway(api: string, reply: object | object[], shown: Shown, env = {}) {
  const chosen = settings({
    OPENAI_BASE_URL: "http://localhost:4000/v1",
    QUORUM_MODEL: "smart",
    QUORUM_MODEL_API: api,
    QUORUM_PRICE_IN: "",
    QUORUM_PRICE_OUT: "",
    ...env,
  });
  const clock = manualClock();
  const day = new DayLedger(memoryDays(), dayLimits(chosen), () => clock.now());
  const respond = async () =>
    Array.isArray(reply)
      ? new Response(given.asStream(reply.map((one: object) => showing(one, shown))), {
          headers: { ...given.eventStream, ...shown.headers },
        })
      : Response.json(showing(reply, shown), { headers: { ...shown.headers } });
  const model = openModel(chosen, clock, day, undefined, respond);
  const charge = async () => (await model.sample(prompt, draw)).usage?.microUsd;
  return { model, day, charge };
}

const listPrice = 100 * 2 + 600 * 0.1 + 300 * 2.5 + 50 * 10;

describe.each<[string, string, object | object[]]>([
  ["chat", "plain", given.chatCompletion],
  ["chat", "streamed", given.chatChunks],
  ["responses", "plain", given.response],
  ["responses", "streamed", given.responseEvents],
  ["anthropic", "plain", given.message],
  ["anthropic", "streamed", given.messageEvents],
])("over %s, a %s reply", (api, _, reply) => {
  const ownKey = { cost: 0.001, is_byok: true, cost_details: { upstream_inference_cost: 0.02 } };

  it.each<[Shown, number]>([
    [{ model: "gpt-6.2-sol" }, listPrice],
    [{ headers: { "x-litellm-model-name": "anthropic/claude-sonnet-5-6" } }, listPrice],
    [{ model: "gpt-99" }, 700 * 10 + 300 * 12.5 + 50 * 50],
    [{ usage: { cost: 0.0004 } }, 400],
    [{ headers: { "x-litellm-response-cost": "4e-04" } }, 400],
    [{ usage: ownKey }, 21_000],
    [{ model: "gpt-6.2-sol", usage: { cost: 0.5 } }, 500_000],
    [{ model: "gpt-6.2-sol", usage: { cost: 0.0001 } }, listPrice],
  ])("with %j is charged %d, and the next call is reserved", async (shown, microUsd) => {
    const { model, day, charge } = gateway(api, reply, shown);
    expect(model.costMax(prompt, draw)).toBe(0);
    expect([await charge(), await charge()]).toEqual([microUsd, microUsd]);
    expect(day.today("microUsd")).toBe(2 * microUsd);
    expect(model.costMax(prompt, draw)).toBeGreaterThan(0);
  });

  it.each<Shown>([
    {},
    { model: "/models/Qwen3-32B-Q4_K_M.gguf" },
    { model: "openai/gpt-oss-20b", usage: { cost: 0 } },
    { usage: { cost: null }, headers: { "x-litellm-response-cost": "None" } },
    { headers: { "x-litellm-model-name": "ollama_chat/deepseek-r1" } },
  ])("with %j stays free", async (shown) => {
    const { model, charge } = gateway(api, reply, shown);
    expect([await charge(), model.costMax(prompt, draw)]).toEqual([0, 0]);
  });
});

const paid = { model: "gpt-6.2-sol", usage: { cost: 0.5 } };

it("keeps the prices that the operator has set", async () => {
  const env = { QUORUM_PRICE_IN: "0", QUORUM_PRICE_OUT: "0" };
  expect(await gateway("chat", given.chatChunks, paid, env).charge()).toBe(0);
});

it("raises a price that was assumed for an alias on another machine", async () => {
  const env = { OPENAI_BASE_URL: "https://gateway.example.test/v1" };
  const { charge } = gateway("chat", given.chatChunks, { model: "gpt-6.2-astra" }, env);
  expect(await charge()).toBe(4 * listPrice);
});

it("charges a stream that broke off after it named its model", async () => {
  expect(await gateway("chat", given.chatChunks.slice(0, 1), paid).charge()).toBeGreaterThan(0);
});

it("stops at the day's budget", async () => {
  const { model, charge } = gateway("chat", given.chatChunks, paid, { QUORUM_DAY_USD: "0.5" });
  await charge();
  expect(await model.sample(prompt, draw)).toMatchObject({
    because: expect.stringContaining("QUORUM_DAY_USD"),
  });
});

it("tells the price to a worker that has seen no reply", async () => {
  const [first, second] = [1, 2].map(() => gateway("chat", given.chatChunks, paid));
  await first?.charge();
  second?.model.learned?.(draw, first?.model.learned?.(draw));
  expect(second?.model.prices?.(0).output).toBe(10);
});
