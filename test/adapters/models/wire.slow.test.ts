// Against a real socket: servers that are silent or slow, cut the line, never end, or are away.
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, describe, expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { dayLimits } from "../../../src/adapters/models/settings.ts";
import { DayLedger } from "../../../src/engine/budget/daily-limits.ts";
import { inputTokensMax } from "../../../src/engine/budget/tokens.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { memoryDays, type DayStore } from "../../../src/engine/stores.ts";
import { asStream, eventStream, messageEvents } from "./exchanges/streams.ts";
import { manualClock } from "./manual-clock.ts";
import { completion, draw, prompt, saying, settings, unreadMicroUsd } from "./questions.ts";

let server: Server | null = null;

afterEach(async () => {
  const open = server;
  server = null;
  if (!open) return;
  open.closeAllConnections();
  await new Promise((done) => open.close(done));
});

type Handle = (request: IncomingMessage, reply: ServerResponse) => void;

async function listen(handle: Handle): Promise<string> {
  const started = createServer((request, reply) => {
    request.resume();
    request.on("end", () => handle(request, reply));
  });
  server = started;
  await new Promise<void>((done) => started.listen(0, "127.0.0.1", done));
  return `http://127.0.0.1:${(started.address() as AddressInfo).port}/v1`;
}

const at = (url: string, more: Record<string, string> = {}) =>
  settings({ OPENAI_BASE_URL: url, ...more });
const head = { "content-type": "application/json" };

describe("a model server", () => {
  it("that never answers is given up at the deadline, and the line is cut", async () => {
    const clock = manualClock();
    let gone = false;
    const closed = Promise.withResolvers<void>();
    const url = await listen((request) => {
      request.socket.on("close", () => {
        gone = true;
        closed.resolve();
      });
      clock.advance(600_000);
    });
    const model = openModel(at(url), clock, null);
    const sample = await model.sample(prompt, draw);
    expect(sample).toMatchObject({
      kind: "failed",
      because: "small: no answer within 600 s (QUORUM_MODEL_TIMEOUT_SECONDS)",
      usage: { microUsd: unreadMicroUsd },
    });
    await closed.promise;
    expect(gone).toBe(true);
  });

  it("is waited for no longer once Quorum ends: what it may cost stays counted", async () => {
    const ended = new AbortController();
    const url = await listen(() => ended.abort());
    const clock = manualClock();
    const model = openModel(at(url), clock, null);
    const ask = () => model.sample(prompt, draw, ended.signal);
    const because = "small: Quorum was stopped before an answer came";
    expect(await ask()).toMatchObject({
      kind: "failed",
      because,
      usage: { microUsd: unreadMicroUsd },
    });
    expect(await ask()).not.toHaveProperty("usage");
    expect(clock.waiting()).toBe(0);
  });

  it("that drips its answer is given up at the same deadline", async () => {
    const clock = manualClock();
    const url = await listen((_, reply) => {
      reply.writeHead(200, head);
      reply.write('{"choices":', () => clock.advance(600_000));
    });
    const sample = await openModel(at(url), clock, null).sample(prompt, draw);
    expect(sample).toMatchObject({
      kind: "failed",
      because: "small: no answer within 600 s (QUORUM_MODEL_TIMEOUT_SECONDS)",
    });
  });

  it("that cuts the line, before or during its answer, has answered nothing", async () => {
    const clock = manualClock();
    let calls = 0;
    const url = await listen((request, reply) => {
      calls += 1;
      if (calls === 1) request.socket.destroy();
      else {
        reply.writeHead(200, { ...head, "content-length": "1000" });
        reply.write(JSON.stringify(completion(saying("ok"))), () => request.socket.destroy());
      }
    });
    const model = openModel(at(url), clock, null);
    for (const _ of [1, 2]) {
      const sample = await model.sample(prompt, draw);
      expect(sample).toMatchObject({ kind: "failed", retryAfterMs: null });
      expect(sample).not.toHaveProperty("lasting");
    }
    expect(calls).toBe(2);
  });

  it("that sends without end is cut at 1 MiB", async () => {
    const closed = Promise.withResolvers<void>();
    const url = await listen((request, reply) => {
      request.socket.on("close", () => closed.resolve());
      reply.writeHead(200, head);
      const block = "x".repeat(65_536);
      const more = (): void => {
        while (!reply.destroyed && reply.write(block));
        reply.once("drain", more);
      };
      more();
    });
    const sample = await openModel(at(url), manualClock(), null).sample(prompt, draw);
    expect(sample).toMatchObject({ kind: "answered", finish: "length", text: "" });
    await closed.promise;
  });

  it("that is away is named with the reason, and costs nothing", async () => {
    const url = await listen(() => undefined);
    server?.close();
    const sample = await openModel(at(url), manualClock(), null).sample(prompt, draw);
    const because: unknown = expect.stringContaining("ECONNREFUSED");
    expect(sample).toMatchObject({ kind: "failed", because });
    expect(sample.usage).toBeUndefined();
  });

  it("gets no more calls at once than configured", async () => {
    let underWay = 0;
    let most = 0;
    const replies: ServerResponse[] = [];
    const url = await listen((_, reply) => {
      underWay += 1;
      most = Math.max(most, underWay);
      replies.push(reply);
      if (replies.length < 2) return;
      for (const waiting of replies.splice(0)) {
        underWay -= 1;
        waiting.writeHead(200, head).end(JSON.stringify(completion(saying("ok"))));
      }
    });
    const model = openModel(at(url, { QUORUM_MODEL_CONCURRENCY: "2" }), manualClock(), null);
    const drawn = await Promise.all(Array.from({ length: 6 }, () => model.sample(prompt, draw)));
    expect(drawn.map((s) => s.kind)).toEqual(Array.from({ length: 6 }, () => "answered"));
    expect(most).toBe(2);
  });
});

describe("a streamed answer", () => {
  const anthropic = { QUORUM_MODEL_API: "anthropic" };

  /** A model whose calls are answered by the test, through the responses in `open`. */
  async function streaming(env: Record<string, string> = {}) {
    const open: ServerResponse[] = [];
    const url = await listen((_, reply) => void open.push(reply.writeHead(200, eventStream)));
    const clock = manualClock();
    return { open, clock, model: openModel(at(url, { ...anthropic, ...env }), clock, null) };
  }

  const question = (own: string) => ({
    ...prompt,
    user: "x".repeat(5000) + own,
    sharedChars: 5000,
  });
  const [start, rest] = [asStream(messageEvents.slice(0, 1)), asStream(messageEvents.slice(1))];

  it("lets the other samples of its question start once their prefix is in the cache", async () => {
    const { open, model } = await streaming();
    const samples = ["a", "b", "c"].map((own) => model.sample(question(own), draw));
    // Another question is not held back, and shows that the others had their chance.
    samples.push(model.sample(prompt, draw));
    await expect.poll(() => open.length).toBe(2);
    for (const reply of open) reply.write(start);
    await expect.poll(() => open.length).toBe(4);
    for (const [i, reply] of open.entries()) reply.end(i < 2 ? rest : start + rest);
    for (const sample of samples) expect(await sample).toMatchObject({ kind: "answered" });
  });

  it("holds them back for at most 15 seconds", async () => {
    const { open, model, clock } = await streaming();
    const samples = ["a", "b"].map((own) => model.sample(question(own), draw));
    await expect.poll(() => open.length).toBe(1);
    clock.advance(15_000);
    await expect.poll(() => open.length).toBe(2);
    for (const reply of open) reply.end(start + rest);
    await Promise.all(samples);
  });

  it.each([
    [{}, 599, { kind: "answered" }],
    [{}, 600, { because: "small: no answer within 600 s (QUORUM_MODEL_TIMEOUT_SECONDS)" }],
    [{ QUORUM_MODEL_TIMEOUT_SECONDS: "600" }, 599, { kind: "failed" }],
  ])("with %j and a pause of %i s after its start gives %j", async (env, seconds, expected) => {
    const { open, model, clock } = await streaming(env);
    const [sample] = ["a", "b"].map((own) => model.sample(question(own), draw));
    await expect.poll(() => open.length).toBe(1);
    clock.advance(10_000);
    open[0]?.write(start);
    // The second sample starts when the first has heard from the server.
    await expect.poll(() => open.length).toBe(2);
    clock.advance(seconds * 1000);
    open[0]?.end(rest);
    expect(await sample).toMatchObject(expected);
  });
});

const accountOf = (days: DayStore, url: string, env: Record<string, string>) =>
  new DayLedger(days, dayLimits(at(url, env)), () => Date.parse("2026-11-24T12:00:00Z"));

describe("the day's tokens", () => {
  const good: Handle = (_, response) =>
    void response.writeHead(200, head).end(JSON.stringify(completion(saying("ok"))));

  it("are counted beside its money, and given back where one of both does not reach", async () => {
    const days = memoryDays();
    const url = await listen(good);
    const most = inputTokensMax(prompt) + prompt.outputTokensMax;
    const env = { QUORUM_DAY_TOKENS: String(most + 10), QUORUM_PRICE_IN: "1" };
    const account = accountOf(days, url, env);
    const model = openModel(at(url, env), manualClock(), account);
    expect(await model.sample(prompt, draw)).toMatchObject({ kind: "answered" });
    const taken = account.today("tokens");
    expect(taken).toBe(20 + 5);
    expect(days.read("2026-11-24 tokens")).toBeGreaterThanOrEqual(20 + 5);
    const spent = account.today("microUsd");
    expect(spent).toBeGreaterThan(0);
    expect(await model.sample(prompt, draw)).toMatchObject({
      kind: "failed",
      because: expect.stringContaining("(QUORUM_DAY_TOKENS)"),
      retryAfterMs: 12 * 3_600_000,
    });
    expect([account.today("microUsd"), account.today("tokens")]).toEqual([spent, taken]);
  });
});

describe("the day's money", () => {
  const spend = async (limit: number, reply: Handle) => {
    const clock = manualClock();
    const days = memoryDays();
    let calls = 0;
    const url = await listen((request, response) => {
      calls += 1;
      reply(request, response);
    });
    const ledger = new DayLedger(days, { microUsd: limit, tokens: null }, () => clock.now());
    const model = openModel(at(url), clock, ledger);
    const sample = await model.sample(prompt, draw);
    const most = model.costMax(prompt, draw);
    await ledger.release();
    return { sample, most, calls, spent: days.read("2026-11-24") };
  };
  const good: Handle = (_, response) =>
    void response.writeHead(200, head).end(JSON.stringify(completion(saying("ok"))));

  it("is set aside before the call and settled to what it cost", async () => {
    const { spent, calls } = await spend(1e6, good);
    expect([calls, spent]).toEqual([1, 90]);
  });

  it("that does not reach stops the call and says until when", async () => {
    const { sample, calls, spent } = await spend(50, good);
    expect(sample).toMatchObject({ kind: "failed", retryAfterMs: 12 * 3_600_000 });
    expect([calls, spent]).toEqual([0, 0]);
  });

  it("comes back after a refusal, and stays spent when nobody knows", async () => {
    const refused = await spend(1e6, (_, response) => void response.writeHead(500).end());
    expect(refused.spent).toBe(0);
    const cut = await spend(1e6, (request) => void request.socket.destroy());
    expect(cut.spent).toBe(unreadMicroUsd);
  });

  it("that cannot be counted stops the call, and never costs an answer its place", async () => {
    const clock = manualClock();
    const full = new OutsideError("the disk is full", { outcome: "none" });
    const url = await listen(good);
    const drawnFrom = (days: DayStore) =>
      openModel(at(url), clock, accountOf(days, url, {})).sample(prompt, draw);
    const fails = () => Promise.reject(full);
    const unreserved = await drawnFrom({ ...memoryDays(), reserve: fails });
    expect(unreserved).toMatchObject({ kind: "failed", because: "the disk is full" });
    const unsettled = await drawnFrom({ ...memoryDays(), add: fails });
    expect(unsettled).toMatchObject({ kind: "answered", text: "ok" });
  });
});
