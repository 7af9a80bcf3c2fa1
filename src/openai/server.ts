// The state of a model server: its queue, the fields it rejects, and whether it is blocked.
import type OpenAI from "openai";
import type { Draw, Prompt, Sample } from "../core/agent/prompt.ts";
import type { Instant } from "../core/kernel.ts";
import type { Clock } from "../engine/ports.ts";
import { messagesOf, sumOf } from "../engine/budget/tokens.ts";
import { usageMax } from "./cost.ts";
import { callFailure, type Failure, type Retry, type Field } from "./failure.ts";
import { Lane } from "./lane.ts";
import { redacted } from "./redact.ts";
import type { ModelSetting } from "./settings.ts";
import { thinkingLog, type ThinkingLog } from "./thinking.ts";

/** How long nobody asks a server again that refused our key or account. */
const blockMs = 60_000;
/** A busy server's pause when it names none. */
const pauseMs = 1000;

export interface Server {
  readonly setting: ModelSetting;
  readonly key: string;
  readonly lane: Lane;
  readonly thinking: ThinkingLog;
  unsupported: ReadonlySet<Field>;
  blocked: { readonly until: Instant; readonly retry: Retry } | null;
}

export const serverOf = (setting: ModelSetting, key: string, clock: Clock): Server => ({
  setting,
  key,
  lane: new Lane(setting, clock),
  thinking: thinkingLog(setting.priceOut, clock),
  unsupported: new Set(),
  blocked: null,
});

/** What a call came to and what it may have taken: millionths of a dollar, and tokens. */
export interface Outcome {
  readonly sample: Sample;
  readonly microUsd: number;
  readonly tokens: number;
}

/**
 * The request for one sample. OpenAI's own server wants `max_completion_tokens`, most compatible
 * ones know only `max_tokens`; a server that refuses the one is sent the other.
 */
export function requestOf(
  prompt: Prompt,
  draw: Draw,
  model: string,
  without: ReadonlySet<Field>,
  baseUrl: string,
): OpenAI.ChatCompletionCreateParamsNonStreaming {
  const own = URL.parse(baseUrl)?.hostname === "api.openai.com";
  const limit = prompt.outputTokensMax;
  const named = own !== without.has("max_tokens");
  return {
    model,
    messages: messagesOf(prompt),
    ...(named ? { max_completion_tokens: limit } : { max_tokens: limit }),
    ...(without.has("temperature") ? {} : { temperature: draw.temperature }),
    ...(without.has("seed") ? {} : { seed: draw.seed }),
  };
}

/** The sample of a server that is left be for now; null when it may be asked. */
export function blockOf({ blocked }: Server, now: Instant): Sample | null {
  if (blocked === null || blocked.until <= now) return null;
  return sampleOf({ ...blocked.retry, retryAfterMs: blocked.until - now });
}

/**
 * Draws the consequences for later calls and makes the failure a sample.
 * @param without what the failed request had already left out or renamed.
 */
export function failed(
  failure: Failure,
  server: Server,
  prompt: Prompt,
  without: ReadonlySet<Field>,
  now: Instant,
): Outcome {
  const { setting, key } = server;
  switch (failure.kind) {
    case "filtered": {
      const usage = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
      return { sample: { kind: "answered", text: "", finish: "filter", usage }, ...nothing };
    }
    case "too large": {
      const usage = usageMax(prompt, server);
      const sample: Sample = { kind: "answered", text: "", finish: "length", usage };
      return { sample, ...sumOf(usage) };
    }
    case "unsupported": {
      const because = `does not support "${failure.field}" (${failure.because})`;
      if (without.has(failure.field)) {
        return failed(callFailure(because, { lasting: true }), server, prompt, without, now);
      }
      server.unsupported = new Set([...server.unsupported, failure.field]);
      const next = callFailure(`${because}; later requests are adjusted`, { retryAfterMs: 0 });
      return failed(next, server, prompt, without, now);
    }
    case "faltered": {
      const retry = { ...failure, because: `${setting.name}: ${redacted(failure.because, key)}` };
      if (retry.everybody && retry.lasting) server.blocked = { until: now + blockMs, retry };
      else if (retry.everybody) server.lane.pauseUntil(now + (retry.retryAfterMs ?? pauseMs));
      const sample = sampleOf(retry);
      if (retry.billed !== "unknown") return { sample, ...nothing };
      const usage = usageMax(prompt, server);
      return { sample: { ...sample, usage }, ...sumOf(usage) };
    }
  }
}

const nothing = { microUsd: 0, tokens: 0 } as const;

type OutsideError = Extract<Sample, { readonly kind: "faltered" }>;

export function sampleOf({ because, retryAfterMs, lasting, tooLong }: Retry): OutsideError {
  const marks = { ...(lasting ? { lasting } : {}), ...(tooLong ? { tooLong } : {}) };
  return { kind: "faltered", because, retryAfterMs, ...marks };
}
