// What particular model servers respond, and what Quorum sends them next.
import { readFileSync } from "node:fs";
import { afterEach, describe, expect, it } from "vitest";
import { z } from "zod";
import { openModel } from "../../../src/adapters/models/model.ts";
import { selfCheck } from "../../../src/adapters/models/self-check.ts";
import { nock } from "../../nock.ts";
import {
  endings,
  lastingFailures,
  rateLimits,
  refusedFields,
  refusedImages,
  refusedLimits,
} from "./exchanges/built.ts";
import { prompts } from "./exchanges/prompts.ts";
import { manualClock } from "./manual-clock.ts";
import { completion, draw, host, picture, prompt, saying, settings } from "./questions.ts";

afterEach(() => nock.cleanAll());

const fine = { status: 200, body: completion(saying("ok"), { usage: null }) };

/** Gives the responses in turn, then a good one. */
function serving(...responses: readonly { status: number; body: unknown }[]) {
  const sent: unknown[] = [];
  const queue = [...responses, fine];
  nock(host)
    .post("/v1/chat/completions")
    .times(queue.length)
    .reply(async (request: Request) => {
      const { status, body } = queue.shift() ?? fine;
      sent.push(await request.json());
      return [status, JSON.stringify(body), { "content-type": "application/json" }];
    });
  const clock = manualClock();
  const model = openModel(settings(), clock, null);
  const ask = (asked = prompt, seed = 7) => model.sample(asked, { ...draw, seed, effort: "low" });
  return { sent, clock, model, ask };
}

describe("built, not recorded", () => {
  it.each(refusedFields)("%s refuses a field with %i", async (_, status, body, field) => {
    const { ask, sent } = serving({ status, body });
    expect(await ask()).toMatchObject({ kind: "failed", retryAfterMs: 0 });
    expect(await ask()).toMatchObject({ text: "ok" });
    expect(sent[0]).toHaveProperty(field);
    expect(sent[1]).not.toHaveProperty(field);
  });

  it.each(refusedImages)(
    "%s refuses images with %i, and is told of them",
    async (_, status, body) => {
      const { ask, sent } = serving({ status, body }, fine);
      const shown = { ...prompt, images: [picture] };
      expect(await ask(shown)).toMatchObject({ kind: "failed", retryAfterMs: 0 });
      expect(await ask(shown)).toMatchObject({ text: "ok", imagesLeftOut: true });
      const other = { ...prompt, images: [{ ...picture, base64: "AAAA" }] };
      expect(await ask(other)).not.toHaveProperty("imagesLeftOut");
      const bodies = sent.map((one) => JSON.stringify(one));
      expect(bodies.map((one) => one.includes("image_url"))).toEqual([true, false, true]);
      expect(bodies[1]).toContain("Image totals.png cannot be shown to you.");
    },
  );

  it.each(refusedLimits)("%s refuses the output limit with %i", async (_, status, body, limit) => {
    const { ask, sent } = serving({ status, body });
    const raised = { ...prompt, outputTokensMax: 32_000 };
    expect(await ask(raised)).toMatchObject({ kind: "failed", retryAfterMs: 0 });
    await ask(raised);
    expect(sent[1]).toHaveProperty("max_tokens", limit);
  });

  it.each(rateLimits)("%s limits the rate with %i", async (_, status, body, retryAfterMs) => {
    const sample = await serving({ status, body }).ask();
    expect(sample).toEqual({
      kind: "failed",
      because: expect.any(String),
      retryAfterMs,
      isBusy: true,
    });
  });

  it.each(lastingFailures)("%s is not waited for after %i", async (_, status, body, text) => {
    const sample = await serving({ status, body }).ask();
    expect(sample).toMatchObject({ lasting: true, because: expect.stringContaining(text) });
  });

  it.each(endings)(
    "%s ends one answer with %i and gives the next",
    async (_, status, body, end) => {
      const { ask } = serving({ status, body });
      const rest = { kind: "answered", text: expect.any(String), usage: expect.any(Object) };
      expect(await ask()).toEqual({ ...rest, ...end });
      expect(await ask()).toMatchObject({ text: "ok" });
    },
  );
});

describe("a refusal without a reason", () => {
  const refusal = { status: 400, body: { error: { message: "Bad request" } } };

  it("is tried again unchanged", async () => {
    const { ask, sent } = serving(refusal);
    expect(await ask()).not.toHaveProperty("lasting");
    expect(await ask()).toMatchObject({ text: "ok" });
    expect(sent[1]).toEqual(sent[0]);
  });

  it("costs a new server first the field that it mentions", async () => {
    const mention = { status: 400, body: { error: { message: "we take no stream" } } };
    const { ask, sent } = serving(mention, mention);
    for (const _ of [1, 2, 3]) await ask();
    expect(sent[2]).toHaveProperty("reasoning_effort");
    expect(sent[2]).not.toHaveProperty("stream");
  });

  it("of a new server leads to the plainest request, and then to a person", async () => {
    const { ask, sent } = serving(refusal, refusal, refusal, refusal);
    for (const _ of [1, 2, 3]) expect(await ask()).not.toHaveProperty("lasting");
    const because = expect.stringContaining("(400: Bad request); check QUORUM_MODEL");
    expect(await ask()).toMatchObject({ lasting: true, because });
    expect(Object.keys(Object(sent[3]))).toEqual([
      "model",
      "messages",
      "max_tokens",
      "temperature",
      "seed",
    ]);
  });

  it.each([
    "Invalid `signature` in `thinking` block",
    "Item 'rs_1' of type 'reasoning' was provided without its required following item.",
    "Unknown error in the input stream",
  ])("costs no field for the words of: %s", async (message) => {
    const { ask, sent } = serving({ status: 400, body: { error: { message } } });
    for (const _ of [1, 2]) await ask();
    expect(sent[1]).toEqual(sent[0]);
  });

  it("of two samples with one prompt has not recurred", async () => {
    const { ask } = serving(fine, refusal, refusal);
    await ask();
    for (const seed of [1, 2]) expect(await ask(prompt, seed)).not.toHaveProperty("lasting");
  });

  it("leads the self-check to a plainer request, too", async () => {
    const { model, sent } = serving(refusal, refusal, refusal, refusal);
    expect(await selfCheck(model)).toMatchObject({ ok: false });
    expect(sent).toHaveLength(4);
    expect(sent[3]).not.toHaveProperty("stream");
  });

  it("gets back the fields whose absence did not help", async () => {
    const { ask, sent } = serving(refusal, refusal, refusal, refusal);
    for (const _ of [1, 2, 3, 4, 5]) await ask();
    expect(sent[4]).toEqual(sent[0]);
  });

  it("of a server that has answered another worker costs it no field", async () => {
    const { model: other, ask: askOther } = serving();
    await askOther();
    const { model, ask } = serving(refusal, refusal);
    model.learned?.(draw, other.learned?.(draw));
    await ask();
    expect(await ask()).toMatchObject({ lasting: true });
    expect(model.learned?.(draw).unsupported).toEqual([]);
  });

  it("with status 404 of a server that has answered is tried once more", async () => {
    const missing = { ...refusal, status: 404 };
    const { ask } = serving(fine, missing, missing);
    await ask();
    expect(await ask()).not.toHaveProperty("lasting");
    expect(await ask()).toMatchObject({ lasting: true });
  });

  it("of a server that has answered costs it no field", async () => {
    const { ask, sent } = serving(fine, refusal, refusal);
    for (const _ of [1, 2]) await ask();
    expect(await ask()).toMatchObject({ lasting: true });
    await ask();
    expect(sent[3]).toEqual(sent[0]);
  });
});

function recorded(name: string) {
  const one = z.object({ status: z.number(), body: z.unknown() });
  const text = readFileSync(`${import.meta.dirname}/exchanges/${name}.json`, "utf8");
  return z.object({ fits: one, long: one, conversation: one }).parse(JSON.parse(text));
}

describe("recorded", () => {
  const truncated = { because: expect.stringMatching(/truncated .* OLLAMA_CONTEXT_LENGTH/) };

  it("llama.cpp refuses what exceeds its context", async () => {
    const { fits, long, conversation } = recorded("llama-cpp");
    const { ask } = serving(fits, long, conversation);
    expect(await ask(prompts.fits)).toMatchObject({ kind: "answered" });
    const because = expect.stringContaining("raise llama-server's --ctx-size");
    expect(await ask(prompts.long)).toMatchObject({ tooLong: true, because });
    expect(await ask(prompts.conversation)).toMatchObject({ tooLong: true });
  });

  it("Ollama truncates a long prompt, which is not sent again for five minutes", async () => {
    const { ask, sent, clock } = serving(recorded("ollama").long);
    const paid = { completed: true, usage: { inputTokens: 1024 } };
    expect(await ask(prompts.long)).toMatchObject({ ...truncated, ...paid, retryAfterMs: 0 });
    expect(await ask(prompts.long)).toMatchObject({ ...truncated, tooLong: true });
    expect(sent).toHaveLength(1);
    clock.advance(300_000);
    expect(await ask(prompts.long)).toMatchObject({ text: "ok" });
  });

  it("Ollama drops the question from a conversation that outgrows its context", async () => {
    const { fits, conversation } = recorded("ollama");
    const { ask } = serving(fits, conversation);
    expect(await ask(prompts.fits)).toMatchObject({ kind: "answered" });
    expect(await ask(prompts.conversation)).toMatchObject(truncated);
  });
});

describe("a low token count", () => {
  const counting = (usage: object) => ({ status: 200, body: completion(saying("ok"), { usage }) });
  const { user: long } = prompts.long;

  it.each([
    ["never changes", { prompt_tokens: 700 }, long],
    ["is zero", { prompt_tokens: 0 }, long],
    ["leaves out the cache", { prompt_tokens: 9, cache_read_input_tokens: 2500 }, long],
    ["is for ruled lines", { prompt_tokens: 1024 }, `        ${"-".repeat(72)}\n`.repeat(500)],
  ])("that %s is no truncation", async (_, usage, user) => {
    const { ask } = serving(counting({ prompt_tokens: 700 }), counting(usage));
    await ask();
    expect(await ask({ ...prompt, user })).toMatchObject({ text: "ok" });
  });
});
