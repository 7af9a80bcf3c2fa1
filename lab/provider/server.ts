// A hosted provider on a simulated clock, with its own token count, cache, rate limits and bill.
import type { Api } from "../../src/adapters/models/providers.ts";
import type { Clock } from "../../src/engine/ports.ts";
import { random } from "../simulate/random.ts";
import { openCache } from "./cache.ts";
import { eventsOfReply, readRequest, type Tokens } from "./protocols.ts";
import { flexBusy, flexLacking } from "./refusals.ts";
import { nextReply, type Workload } from "./script.ts";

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
  /** The share of calls that the Flex tier refuses, and whether it never answers the others. */
  readonly flexRefusalShare?: number;
  readonly flexStalls?: boolean;
  /** The number of the one request for which the Flex tier is busy. */
  readonly flexBusyAt?: number;
  readonly lacksFlex?: boolean;
  /** The project's setting, which decides where a request names no tier. */
  readonly defaultTier?: "fast";
}

const minuteMs = 60_000;
const [firstTokenMs, outputTokenMs] = [2000, 15];
const requestsPerMinute = 500;
const flexRefusalMs = 3000;
const tierFactors: Readonly<Record<string, number>> = { flex: 0.5, fast: 2 };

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

const sleep = (ms: number, clock: Clock) =>
  new Promise<void>((resolve) => clock.at(clock.now() + ms, resolve));

const stall = (signal: AbortSignal | null | undefined) =>
  new Promise<never>((_, reject) => {
    signal?.addEventListener("abort", () => reject(new DOMException("Aborted", "AbortError")));
  });

export function openProvider(terms: ProviderTerms, clock: Clock) {
  const { api, workload, atLimit, missShare = 0, breakShare = 0, flexRefusalShare = 0 } = terms;
  const buckets = openBuckets(terms, clock);
  const cache = openCache((api === "anthropic" ? 5 : 30) * minuteMs, clock);
  const [luck, flexLuck] = [random("provider"), random("flex")];
  let requests = 0;
  const bill = {
    microUsd: 0,
    inputTokens: 0,
    uncachedTokens: 0,
    calls: 0,
    flexCalls: 0,
    refusals: 0,
    broken: 0,
  };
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
    const request = readRequest(init?.body);
    const tier = request.tier === "auto" ? (terms.defaultTier ?? "default") : request.tier;
    const isFlex = tier === "flex";
    requests += 1;
    if (isFlex && terms.lacksFlex) return flexLacking();
    if (isFlex && (flexLuck.chance(flexRefusalShare) || requests === terms.flexBusyAt))
      return sleep(flexRefusalMs, clock).then(flexBusy);
    if (isFlex && terms.flexStalls) return stall(init?.signal);
    const { input, cached, keep } = cache.lookUp(request);
    const cacheRead = luck.chance(missShare) ? 0 : cached;
    const output = Math.min(request.outputMax, workload.outputTokens);
    const tokens = { cacheRead, cacheWrite: input - cacheRead, output };
    const waitMs = Math.max(0, ...buckets.map((one) => one.waitMs(tokens)));
    if (waitMs > 0 && atLimit !== "queues") return refuse(waitMs);

    for (const bucket of buckets) bucket.take(tokens);
    const headers = { ...announced(), "content-type": "text/event-stream" };
    const breaks = luck.chance(breakShare);
    bill.microUsd += priceOf(tokens) * (tierFactors[tier] ?? 1);
    bill.flexCalls += Number(isFlex);
    bill.inputTokens += input;
    bill.uncachedTokens += tokens.cacheWrite;
    bill.calls += 1;
    bill.broken += Number(breaks);
    await sleep(waitMs + firstTokenMs, clock);
    keep();
    const reply = output < workload.outputTokens ? null : nextReply(request, workload);
    const events = eventsOfReply[api](reply, tokens, tier);
    // A stream breaks once its output has begun, which Anthropic shows with its second event.
    const sent = breaks ? events.slice(0, api === "anthropic" ? 2 : 1) : events;
    return new Response(streamEvents(sent, output * outputTokenMs, clock), { headers });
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
