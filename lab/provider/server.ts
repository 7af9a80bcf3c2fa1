// A hosted provider on a simulated clock, with its own token count, cache, rate limits and bill.
import { hash } from "node:crypto";
import type { Api } from "../../src/adapters/models/providers.ts";
import type { Clock } from "../../src/engine/ports.ts";
import { random } from "../simulate/random.ts";
import { eventsOfReply, readRequest, type Tokens } from "./protocols.ts";
import { charsPerToken, nextCall, type Workload } from "./script.ts";

export interface ProviderTerms {
  readonly api: Api;
  readonly workload: Workload;
  /** Anthropic counts uncached input, and allows a fifth as much output. Others count all. */
  readonly tokensPerMinute: number;
  /**
   * `refuses` sends status 429 but no headers about its limits. `queues` starts each call at the
   * first moment that they allow, which no client can beat.
   */
  readonly atLimit: "announces" | "refuses" | "queues";
  /** What each refusal names in place of the true wait. */
  readonly retryAfterSeconds?: number;
  /** The shares of calls that miss the cache, and whose stream breaks off. */
  readonly missShare?: number;
  readonly breakShare?: number;
}

const minuteMs = 60_000;
const [firstTokenMs, outputTokenMs] = [2000, 15];
const requestsPerMinute = 500;

/** The list prices of both default models, in millionths of a dollar. */
const priceOf = ({ cacheRead, cacheWrite, output }: Tokens): number =>
  0.1 * cacheRead + 2.5 * cacheWrite + 10 * output;

/** A limit per minute that refills evenly. `*` in its header stands for the three parts. */
function openBucket(header: string, max: number, use: (tokens: Tokens) => number, clock: Clock) {
  let fullAt = 0;
  const resetMs = (): number => Math.max(0, fullAt - clock.now());
  const msFor = (tokens: Tokens): number => (Math.min(max, use(tokens)) * minuteMs) / max;
  return {
    waitMs: (tokens: Tokens) => Math.ceil(resetMs() + msFor(tokens) - minuteMs),
    take: (tokens: Tokens) => void (fullAt = clock.now() + resetMs() + msFor(tokens)),
    headers(): [string, string][] {
      const remaining = Math.max(0, Math.floor(max * (1 - resetMs() / minuteMs)));
      const reset = header.startsWith("anthropic")
        ? new Date(clock.now() + resetMs()).toISOString()
        : `${Math.ceil(resetMs()) / 1000}s`;
      const parts = Object.entries({ limit: max, remaining, reset });
      return parts.map(([part, value]) => [header.replace("*", part), String(value)]);
    },
  };
}

function openBuckets({ api, tokensPerMinute: max }: ProviderTerms, clock: Clock) {
  if (api === "anthropic") {
    return [
      openBucket("anthropic-ratelimit-requests-*", requestsPerMinute, () => 1, clock),
      openBucket("anthropic-ratelimit-input-tokens-*", max, (one) => one.cacheWrite, clock),
      openBucket("anthropic-ratelimit-output-tokens-*", max / 5, (one) => one.output, clock),
    ];
  }
  return [
    openBucket("x-ratelimit-*-requests", requestsPerMinute, () => 1, clock),
    openBucket("x-ratelimit-*-tokens", max, (one) => one.cacheRead + one.cacheWrite, clock),
  ];
}

function prefixesOf(parts: readonly string[]) {
  let [key, tokens] = ["", 0];
  return parts.map((part) => ({
    key: (key = hash("sha1", key + part)),
    tokens: (tokens += Math.ceil(part.length / charsPerToken)),
  }));
}

export function openProvider(terms: ProviderTerms, clock: Clock) {
  const { api, workload, atLimit, missShare = 0, breakShare = 0 } = terms;
  const buckets = openBuckets(terms, clock);
  const cachedUntil = new Map<string, number>();
  const cacheMs = (api === "anthropic" ? 5 : 30) * minuteMs;
  const luck = random("provider");
  const bill = { microUsd: 0, inputTokens: 0, calls: 0, refusals: 0, broken: 0 };
  const announced = () =>
    Object.fromEntries(atLimit === "announces" ? buckets.flatMap((one) => one.headers()) : []);

  function refuse(waitMs: number): Response {
    bill.refusals += 1;
    const error = { type: "rate_limit_error", message: "Too many tokens per minute." };
    const seconds = terms.retryAfterSeconds ?? Math.ceil(waitMs / 1000);
    const headers = { ...announced(), "retry-after": String(seconds) };
    return Response.json({ error }, { status: 429, headers });
  }

  const fetcher: typeof fetch = async (_url, init) => {
    const { parts, outputMax } = readRequest(init?.body);
    const prefixes = prefixesOf(parts);
    const input = prefixes.at(-1)?.tokens ?? 0;
    const cached = prefixes.findLast(({ key }) => (cachedUntil.get(key) ?? 0) > clock.now());
    const cacheRead = luck.chance(missShare) ? 0 : (cached?.tokens ?? 0);
    const output = Math.min(outputMax, workload.outputTokens);
    const tokens = { cacheRead, cacheWrite: input - cacheRead, output };
    const waitMs = Math.max(0, ...buckets.map((one) => one.waitMs(tokens)));
    if (waitMs > 0 && atLimit !== "queues") return refuse(waitMs);

    for (const bucket of buckets) bucket.take(tokens);
    const headers = { ...announced(), "content-type": "text/event-stream" };
    const breaks = luck.chance(breakShare);
    bill.microUsd += priceOf(tokens);
    bill.inputTokens += input;
    bill.calls += 1;
    bill.broken += Number(breaks);
    await new Promise<void>((resolve) => clock.at(clock.now() + waitMs + firstTokenMs, resolve));
    for (const { key } of prefixes) cachedUntil.set(key, clock.now() + cacheMs);
    const call = output < workload.outputTokens ? null : nextCall(parts, workload);
    const events = eventsOfReply[api](call, tokens).slice(0, breaks ? 1 : undefined);
    return new Response(streamEvents(events, output * outputTokenMs, clock), { headers });
  };
  return { fetcher, bill };
}

/** The first event comes at once, and the others when the model has finished. */
function streamEvents(events: readonly object[], ms: number, clock: Clock) {
  const [first, ...others] = events.map((one) => Buffer.from(`data: ${JSON.stringify(one)}\n\n`));
  return new ReadableStream({
    start(stream) {
      stream.enqueue(first);
      clock.at(clock.now() + ms, () => {
        for (const chunk of others) stream.enqueue(chunk);
        stream.close();
      });
    },
  });
}
