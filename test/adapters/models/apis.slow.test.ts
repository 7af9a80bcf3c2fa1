// The three APIs behind the Model port: what each is sent, and that all are read alike.
import { afterEach, describe, expect, it, vi } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { readEvents } from "../../../src/adapters/models/wire.ts";
import type { Draw, Prompt } from "../../../src/core/prompts/prompt.ts";
import { openingMessages } from "../../../src/core/prompts/question.ts";
import { nock } from "../../nock.ts";
import { from } from "./exchanges/sources.ts";
import * as given from "./exchanges/streams.ts";
import { manualClock } from "./manual-clock.ts";
import { draw, host, key, picture, prompt, settings } from "./questions.ts";

afterEach(() => {
  nock.cleanAll();
  vi.unstubAllEnvs();
});

const { asStream, call } = given;
const json = { "content-type": "application/json" };
type Answer = readonly [status: number, body: object | string, headers?: Record<string, string>];

/** A model that is known, and so has prices for its cache, at a server that gives these answers. */
function serving(env: Record<string, string>, ...answers: readonly Answer[]) {
  const sent: { path: string; headers: Headers; body: Record<string, unknown> }[] = [];
  const chosen = settings({ QUORUM_MODEL: "gpt-6.1-sol", ...env });
  nock(new URL(chosen.models[0].access.baseUrl).origin)
    .post(() => true)
    .times(answers.length)
    .reply(async (request: Request) => {
      const { pathname, search } = new URL(request.url);
      const body: unknown = await request.json();
      const [status, answer, headers] = answers[sent.length] ?? [500, ""];
      sent.push({ path: pathname + search, headers: request.headers, body: Object(body) });
      if (typeof answer === "string") return [status, answer, headers ?? given.eventStream];
      return [status, JSON.stringify(answer), json];
    });
  const clock = manualClock();
  const model = openModel(chosen, clock, null);
  const how: Draw = { ...draw, effort: "medium" };
  return { sent, model, clock, how, ask: (asked: Prompt = full) => model.sample(asked, how) };
}

const tool = { name: "shell", description: "Runs it.", parameters: { type: "object" } };
const full: Prompt = {
  ...prompt,
  user: "The issue.\nYour angle.",
  sharedChars: "The issue.".length,
  images: [picture],
  tools: [tool],
};
const usage = {
  inputTokens: 1000,
  cachedInputTokens: 600,
  outputTokens: 50,
  microUsd: 100 * 2 + 600 * 0.1 + 300 * 2.5 + 50 * 10,
};

const [chat, responses, anthropic] = [
  { QUORUM_MODEL_API: "chat" },
  { QUORUM_MODEL_API: "responses" },
  { QUORUM_MODEL_API: "anthropic" },
];
const error = (message: string, more: object = {}) => ({ error: { message, ...more } });

describe.each([
  [chat, given.chatCompletion, given.chatChunks, error("Busy", { code: 503 })],
  [responses, given.response, given.responseEvents, { type: "error", code: null, message: "Busy" }],
  [anthropic, given.message, given.messageEvents, { type: "error", ...error("Busy") }],
])("%j", (api, body, events, midway) => {
  const answered = { kind: "answered", text: "Look first.", finish: "stop", calls: [call], usage };

  it("gives the same sample for a stream as for a plain answer", async () => {
    const { ask } = serving(api, [200, `${asStream(events)}data: [DONE]\n\n`], [200, body]);
    const streamed = await ask();
    expect(streamed).toMatchObject(answered);
    expect(await ask()).toEqual(streamed);
  });

  it("drops calls of tools that nobody offered", async () => {
    expect(await serving(api, [200, body]).ask(prompt)).not.toHaveProperty("calls");
  });

  it.each([
    ["ends early", [], "broke off"],
    ["ends in an error", [midway], "Busy"],
  ])("tries a stream again that %s, and charges the most output", async (_, end, words) => {
    const { ask, model, how } = serving(api, [200, asStream([...events.slice(0, 3), ...end])]);
    const sample = await ask();
    expect(sample).not.toHaveProperty("lasting");
    expect(sample).toMatchObject({
      kind: "failed",
      because: expect.stringContaining(words),
      retryAfterMs: null,
      usage: expect.objectContaining({ outputTokens: model.usageMax?.(full, how).outputTokens }),
    });
  });

  it.each<[number, string, object]>([
    [401, "check OPENAI_API_KEY", { lasting: true }],
    [404, "check QUORUM_MODEL", { lasting: true }],
    [529, "answered 529: No", { retryAfterMs: null }],
  ])("explains status %i", async (status, words, expected) => {
    const sample = await serving(api, [status, { type: "error", ...error("No") }]).ask(prompt);
    expect(sample).toMatchObject({ ...expected, because: expect.stringContaining(words) });
  });

  it.each(["invalid_request_error", "content_filter"])(
    "charges the most output for a stream that ends in %s",
    async (code) => {
      const stream = asStream([...events.slice(0, 3), { type: "error", ...error("No", { code }) }]);
      const { ask, model, how } = serving(api, [200, stream]);
      expect((await ask()).usage?.outputTokens).toBe(model.usageMax?.(full, how).outputTokens);
    },
  );

  it("hides a secret in the results of calls", async () => {
    const secret = `ghp_${"a1B2".repeat(9)}`;
    const { ask, sent } = serving(api, [200, body]);
    const calls = [{ ...call, arguments: `{"command":"${secret}"}`, result: secret }];
    await ask({ ...full, turns: [{ reply: "", calls, feedback: "" }] });
    expect(JSON.stringify(sent[0]?.body).match(/ghp_\w+/g)).toHaveLength(2);
    expect(JSON.stringify(sent[0]?.body)).not.toContain(secret);
  });
});

/** The second request of a conversation, after the model's call got its result. */
async function secondRequest(env: Record<string, string>, body: object) {
  const { ask, sent } = serving(env, [200, body], [200, body]);
  const first = await ask();
  if (first.kind !== "answered") throw new Error(first.kind);
  const calls = (first.calls ?? []).map((one) => ({ ...one, result: "a.js" }));
  const native = first.native && { native: first.native };
  await ask({ ...full, turns: [{ reply: first.text, calls, feedback: "", ...native }] });
  return sent[1];
}

const name = "Image totals.png:\n";
const dataUrl = "data:image/png;base64,iVBORw0K";

describe("a request", () => {
  it("for chat completions", async () => {
    const sent = await secondRequest(
      { OPENAI_BASE_URL: `${host}/v1?team=a` },
      given.chatCompletion,
    );
    expect(sent?.path).toBe("/v1/chat/completions?team=a");
    const parts = [
      { type: "text", text: name },
      { type: "image_url", image_url: { url: dataUrl } },
      { type: "text", text: "The issue." },
      { type: "text", text: "\nYour angle." },
    ];
    expect(sent?.body).toEqual({
      model: "gpt-6.1-sol",
      service_tier: "default",
      messages: [
        { role: "system", content: "Be brief." },
        { role: "user", content: parts },
        { role: "assistant", content: "Look first.", tool_calls: [given.toolCall] },
        { role: "tool", tool_call_id: call.id, content: "a.js" },
      ],
      tools: [{ type: "function", function: tool }],
      max_tokens: 100,
      temperature: 0.4,
      seed: 7,
      reasoning_effort: "medium",
      stream: true,
      stream_options: { include_usage: true },
    });
  });

  it("for the Responses API", async () => {
    const sent = await secondRequest({ OPENAI_BASE_URL: "" }, given.response);
    expect(sent?.path).toBe("/v1/responses");
    expect(sent?.headers.get("authorization")).toBe(`Bearer ${key}`);
    const content = [
      { type: "input_text", text: name },
      { type: "input_image", image_url: dataUrl, detail: "high" },
      { type: "input_text", text: "The issue.", prompt_cache_breakpoint: { mode: "explicit" } },
      { type: "input_text", text: "\nYour angle." },
    ];
    expect(sent?.body).toEqual({
      model: "gpt-6.1-sol",
      service_tier: "default",
      instructions: "Be brief.",
      input: [
        { role: "user", content },
        ...given.responseItems,
        { type: "function_call_output", call_id: call.id, output: "a.js" },
      ],
      tools: [{ type: "function", ...tool, strict: false }],
      max_output_tokens: 16_100,
      reasoning: { effort: "medium" },
      include: ["reasoning.encrypted_content"],
      prompt_cache_key: expect.stringMatching(/^\w{32}$/),
      store: false,
      stream: true,
    });
  });

  it("for Anthropic", async () => {
    const env = { OPENAI_BASE_URL: "", OPENAI_API_KEY: "sk-ant-0123456789", QUORUM_MODEL: "" };
    const sent = await secondRequest(env, given.message);
    expect(sent?.path).toBe("/v1/messages");
    expect(sent?.headers.get("authorization")).toBe(`Bearer ${env.OPENAI_API_KEY}`);
    expect(sent?.headers.get("anthropic-version")).toMatch(/^\d{4}-/);
    const cache_control = { type: "ephemeral" };
    const content = [
      { type: "text", text: name },
      { type: "image", source: { type: "base64", media_type: "image/png", data: picture.base64 } },
      { type: "text", text: "The issue.", cache_control },
      { type: "text", text: "\nYour angle." },
    ];
    expect(sent?.body).toEqual({
      model: "claude-sonnet-5-6",
      service_tier: "standard_only",
      system: "Be brief.",
      messages: [
        { role: "user", content },
        { role: "assistant", content: given.messageBlocks },
        { role: "user", content: [{ type: "tool_result", tool_use_id: call.id, content: "a.js" }] },
      ],
      tools: [{ name: "shell", description: "Runs it.", input_schema: tool.parameters }],
      max_tokens: 16_100,
      thinking: { type: "adaptive" },
      output_config: { effort: "medium" },
      cache_control,
      stream: true,
    });
  });

  it.each([
    [responses, given.response, '{"type":"function_call","call_id":"call_1"'],
    [
      anthropic,
      given.message,
      '{"type":"tool_use","id":"call_1","name":"shell","input":{"command"',
    ],
  ])("for %j has another model's calls without its reasoning", async (api, body, written) => {
    const { ask, sent } = serving(api, [200, body]);
    const native = { model: "other", json: '[{"type":"thinking","signature":"sealed"}]' };
    await ask({
      ...full,
      turns: [{ reply: "", calls: [{ ...call, result: "" }], native, feedback: "" }],
    });
    expect(JSON.stringify(sent[0]?.body)).toContain(written);
    expect(JSON.stringify(sent[0]?.body)).not.toContain("sealed");
  });

  it("for the Responses API has no reasoning that followed another history", async () => {
    const { ask, sent } = serving(responses, [200, given.response], [200, given.response]);
    const first = await ask();
    const native = first.kind === "answered" && first.native && { native: first.native };
    const turns = [{ reply: "", calls: [{ ...call, result: "" }], ...native, feedback: "" }];
    await ask({ ...full, user: "Another issue.", turns });
    expect(JSON.stringify(turns)).toContain("sealed");
    expect(JSON.stringify(sent[1]?.body)).not.toContain("sealed");
  });

  it("for OpenRouter marks the shared prefix", async () => {
    const { ask, sent } = serving({ OPENAI_BASE_URL: "openrouter.ai" }, [
      200,
      given.chatCompletion,
    ]);
    await ask({ ...full, images: [] });
    expect(JSON.stringify(sent[0]?.body)).toContain('"The issue.","cache_control"');
  });

  it("for an Azure deployment names it, whatever the model is called", async () => {
    const address =
      "https://a.openai.azure.com/openai/deployments/coder/chat/completions?api-version=1";
    const { ask, sent } = serving({ OPENAI_BASE_URL: address }, [200, given.response]);
    await ask();
    expect(sent[0]).toMatchObject({ path: "/openai/v1/responses", body: { model: "coder" } });
  });

  it("has its cache mark where the samples of a question begin to differ", () => {
    const asked = { task: "Do.", form: "x", sections: [["issue", "Text."]] } as const;
    const [a, b] = [0, 1].map((variant) =>
      openingMessages(asked, { nonce: "n", variant, replies: 1, tools: [], shellSeconds: 0 }),
    );
    expect(a?.user).not.toBe(b?.user);
    for (const one of [a, b])
      expect(one?.user.slice(0, one.sharedChars)).toBe("<issue n>\nText.\n</n>");
  });
});

describe("an ending", () => {
  const incomplete = (reason: string) => ({
    ...given.response,
    status: "incomplete",
    incomplete_details: { reason },
    output: given.responseItems.slice(0, 1),
  });
  const stoppedFor = (stop_reason: string) => ({ ...given.message, stop_reason });
  const said = (part: object, phase: string | null = null) => ({
    type: "message",
    phase,
    content: [part],
  });
  const saying = (...output: object[]) => ({ ...given.response, output });

  it.each<[Record<string, string>, object, object]>([
    [responses, incomplete("max_output_tokens"), { finish: "length", thinkingCutAt: 100 }],
    [responses, incomplete("content_filter"), { finish: "filter" }],
    [
      responses,
      saying(said({ type: "refusal", refusal: "No." })),
      { kind: "refused", text: "No." },
    ],
    [responses, saying(said({ text: "Well" }, "commentary"), said({ text: "A" })), { text: "A" }],
    [responses, { ...saying(), ...error("Stopped", { code: "bio_policy" }) }, { finish: "filter" }],
    [anthropic, stoppedFor("max_tokens"), { finish: "length" }],
    [anthropic, stoppedFor("refusal"), { finish: "filter" }],
    [anthropic, stoppedFor("model_context_window_exceeded"), { finish: "length" }],
    [anthropic, stoppedFor("schema_enforcement_failed"), { finish: "length" }],
    [anthropic, stoppedFor("not_invented_yet"), { finish: "length" }],
    [responses, incomplete("not_invented_yet"), { finish: "length" }],
  ])("of %j is named, and brings no calls (%#)", async (api, body, expected) => {
    const sample = await serving(api, [200, body]).ask();
    expect(sample).toMatchObject(expected);
    expect(sample).not.toHaveProperty("calls");
  });
});

describe("a server that lacks something", () => {
  it.each([
    [400, "registry.ollama.ai/library/gemma does not support tools"],
    [400, '"auto" tool choice requires --enable-auto-tool-choice and --tool-call-parser to be set'],
    [500, "tools param requires --jinja flag"],
    [404, "No endpoints found that support tool use."],
    [400, "Unrecognized request argument supplied: tools"],
  ])("gets tools as text after %i %s", async (status, message) => {
    const { ask, sent } = serving(chat, [status, error(message)], [200, given.chatCompletion]);
    const turns = [{ reply: "", calls: [{ ...call, result: "a.js" }], feedback: "" }];
    expect(await ask({ ...full, turns })).toMatchObject({ retryAfterMs: 0 });
    expect(await ask({ ...full, turns })).toMatchObject({ kind: "answered" });
    const body = JSON.stringify(sent[1]?.body);
    expect(body).not.toMatch(/"tool/);
    expect(body).toContain("a.js");
  });

  it(`gets a temperature in place of an effort, and no cache mark: ${from.openAiCache}`, async () => {
    const { ask, sent, model, how } = serving(
      responses,
      [400, error("Unsupported parameter: 'reasoning.effort' is not supported with this model.")],
      [400, error("prompt_cache_breakpoint is not supported on this model")],
      [200, given.response],
    );
    const before = model.costMax(full, how);
    for (const _ of [1, 2]) expect(await ask()).toMatchObject({ retryAfterMs: 0 });
    expect(await ask()).toMatchObject({ kind: "answered" });
    expect(sent[2]?.body).toMatchObject({ temperature: 0.4, max_output_tokens: 100 });
    expect(JSON.stringify(sent[2]?.body)).not.toMatch(/reasoning|prompt_cache/);
    expect(before - model.costMax(full, how)).toBe(16_000 * 10);
  });

  it.each([
    [responses, 401, "Missing scopes: api.responses.write", "/v1/responses"],
    [{ OPENAI_BASE_URL: host }, 404, "404 page not found", "/chat/completions"],
  ])(
    "is asked for chat completions under /v1 after %j gives %i",
    async (env, status, text, first) => {
      const { ask, sent } = serving(env, [status, error(text)], [200, given.chatCompletion]);
      expect(await ask()).not.toHaveProperty("lasting");
      expect(await ask()).toMatchObject({ kind: "answered" });
      expect(sent.map(({ path }) => path)).toEqual([first, "/v1/chat/completions"]);
    },
  );

  it("is asked for plain answers if its streams count no tokens", async () => {
    const uncounted = asStream(given.chatChunks.slice(0, -1));
    const { ask, sent } = serving(chat, [200, uncounted], [200, given.chatCompletion]);
    expect(await ask()).toMatchObject({ text: "Look first." });
    await ask();
    expect(sent[1]?.body).not.toHaveProperty("stream");
  });

  it("keeps its streams if only one lacked its counts", async () => {
    const [whole, cut] = [asStream(given.chatChunks), asStream(given.chatChunks.slice(0, -1))];
    const { ask, sent } = serving(chat, [200, whole], [200, cut], [200, whole]);
    for (const _ of [1, 2, 3]) await ask();
    expect(sent[2]?.body).toHaveProperty("stream", true);
  });

  it.each<[string, Answer]>([
    ["name no ending", [200, `${asStream(given.chatChunks.slice(0, 2))}data: [DONE]\n\n`]],
    ["are labelled as text", [200, asStream(given.chatChunks), { "content-type": "text/plain" }]],
  ])("is asked for plain answers if its streams %s", async (_, answer) => {
    const { ask, sent } = serving(chat, answer, [200, given.chatCompletion]);
    expect(await ask()).toMatchObject({ retryAfterMs: 0, usage: expect.any(Object) });
    await ask();
    expect(sent[1]?.body).not.toHaveProperty("stream");
  });

  it("is asked for chat completions if it refuses the Responses API without a reason", async () => {
    const refusal: Answer = [400, error("Model not supported")];
    const { ask, sent } = serving(responses, refusal, refusal, refusal, [
      200,
      given.chatCompletion,
    ]);
    for (const second of [1, 2, 3]) await ask({ ...prompt, user: `It has run for ${second} s.` });
    expect(await ask(prompt)).toMatchObject({ kind: "answered" });
    expect(sent[3]?.path).toBe("/v1/chat/completions");
  });

  it("is asked under /v1 after a web page, and as at first if nothing is there", async () => {
    const page: Answer = [200, "<!doctype html>", { "content-type": "text/html" }];
    const { ask, sent, clock } = serving({ OPENAI_BASE_URL: host }, page, page, page);
    await ask();
    expect(await ask()).toMatchObject({ lasting: true });
    clock.advance(60_000);
    await ask();
    expect(sent.map(({ path }) => path.startsWith("/v1"))).toEqual([false, true, false]);
  });
});

it("reads a gateway's error in a stream of the Responses API", async () => {
  const stream = `data: ${JSON.stringify(error("No", { code: 401 }))}\n\n`;
  expect(await serving(responses, [200, stream]).ask()).toMatchObject({ lasting: true });
});

it("takes a comment in a stream as a sign of life", async () => {
  const heard: unknown[] = [];
  const stream = new Response(": working\n\ndata: 1\n\n");
  expect(await readEvents(stream, (event) => void heard.push(event))).toEqual([1]);
  expect(heard).toEqual([null, 1]);
});

it("does not send Anthropic an empty block of text back", async () => {
  const content = [{ type: "text", text: "" }, ...given.messageBlocks];
  const sent = await secondRequest(anthropic, { ...given.message, content });
  expect(sent?.body).toHaveProperty("messages.1.content", given.messageBlocks);
});

it.each([
  [host, "secret"],
  ["https://gateway.example", null],
  ["", null],
])("sends ANTHROPIC_CUSTOM_HEADERS only to their own server: %s", async (address, expected) => {
  vi.stubEnv("ANTHROPIC_BASE_URL", address);
  vi.stubEnv("ANTHROPIC_CUSTOM_HEADERS", "X-Gateway-Key: secret\nAuthorization: Bearer other");
  const { ask, sent } = serving(anthropic, [200, given.message]);
  await ask();
  expect(sent[0]?.headers.get("x-gateway-key")).toBe(expected);
  expect(sent[0]?.headers.get("authorization")).toBe(`Bearer ${expected ? "other" : key}`);
});

it("prices the whole of a long call by its tier", async () => {
  const long = { ...given.response, usage: { input_tokens: 300_000, output_tokens: 10 } };
  const listPrices = { ...responses, QUORUM_PRICE_IN: "", QUORUM_PRICE_OUT: "" };
  const sample = await serving(listPrices, [200, long]).ask();
  expect(sample.usage?.microUsd).toBe(300_000 * 4 + 10 * 15);
});

it("counts cached tokens towards the tier of a long call", async () => {
  const input = { input_tokens: 300_000, input_tokens_details: { cached_tokens: 200_000 } };
  const long = { ...given.response, usage: { ...input, output_tokens: 10 } };
  const listPrices = { ...responses, QUORUM_PRICE_IN: "", QUORUM_PRICE_OUT: "" };
  const sample = await serving(listPrices, [200, long]).ask();
  expect(sample.usage?.microUsd).toBe(100_000 * 4 + 200_000 * 0.2 + 10 * 15);
});

it("asks for a key of one workspace where Anthropic misses the workspace", async () => {
  const env = { OPENAI_BASE_URL: "", OPENAI_API_KEY: "", ANTHROPIC_API_KEY: "sk-ant-0123456789" };
  const words =
    "anthropic-workspace-id is required when authenticating with an identity-linked key";
  expect(await serving(env, [400, error(words)]).ask()).toMatchObject({
    lasting: true,
    because: expect.stringMatching(/set ANTHROPIC_API_KEY to a key made for one workspace$/),
  });
});

it("names the key's variable as this user has it", async () => {
  const env = { OPENAI_BASE_URL: "", OPENAI_API_KEY: "", ANTHROPIC_API_KEY: "sk-ant-0123456789" };
  const sample = await serving(env, [401, error("invalid x-api-key")]).ask();
  expect(sample).toMatchObject({ because: expect.stringMatching(/check ANTHROPIC_API_KEY$/) });
});

it.each<[Record<string, string>, string, number, object, string | null]>([
  [responses, "", 200, { data: [{ id: "small", shutdown_date: "2027-01-14" }] }, "2027-01-14"],
  [responses, "", 200, { data: [{ id: "other", shutdown_date: "2027-01-14" }] }, null],
  [chat, "", 200, { data: [{ id: "small", expiration_date: "2027-02-01" }] }, "2027-02-01"],
  [chat, "", 404, error("No such route"), null],
  [anthropic, "/small", 200, { retires_at: "2027-03-01T00:00:00Z" }, "2027-03-01"],
  [anthropic, "/small", 200, { retires_at: null }, null],
])("reads the day of a shutdown from %j (%#)", async (api, path, status, body, day) => {
  const route = nock(host).get(`/v1/models${path}`).reply(status, body);
  expect(await openModel(settings(api), manualClock(), null).shutdownDate(0)).toBe(day);
  expect(route.isDone()).toBe(true);
});
