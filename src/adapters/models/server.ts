// The state of a model server: its queue, the fields it rejects, whether it is blocked or truncates
// prompts, and which prompts are being written to its cache.
import { digest, type Instant } from "../../core/kernel.ts";
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import { turnAsText } from "../../core/prompts/question.ts";
import { messagesOf } from "../../engine/budget/model-call.ts";
import type { Limit, Limits } from "../../engine/limits/limits.ts";
import type { Clock } from "../../engine/ports.ts";
import type { ServerKnowledge } from "../../engine/stores.ts";
import { thinkingLog, type ThinkingLog } from "./cost.ts";
import { callFailure, type CallRetry } from "./failure.ts";
import type { ModelSetting } from "./settings.ts";
import {
  imagesField,
  isField,
  isImagesField,
  type Api,
  type RequestField,
  type ServerAccess,
  type WireRequest,
} from "./wire.ts";

/** Added to the output limit where reasoning counts toward it, so that the answer keeps its own. */
const reasoningTokens = 16_000;
/** So many refused prompts and sets of images are remembered. */
export const rememberedMax = 100;

export interface ModelServer {
  readonly setting: ModelSetting;
  readonly access: ServerAccess;
  readonly limit: Limit;
  readonly thinking: ThinkingLog;
  readonly truncation: TruncationLog;
  readonly warming: CacheWarming;
  /** Digests of the requests that were refused once without a reason. */
  refusedOnce: readonly string[];
  /** After one answer, the fields that every request carries cannot be the cause of a refusal. */
  hasAnswered: boolean;
  /** Lowered when the server refuses an output limit. */
  outputTokensMax: number;
  unsupported: ReadonlySet<RequestField>;
  blocked: { readonly until: Instant; readonly retry: CallRetry } | null;
}

export function serverOf(
  setting: ModelSetting,
  access: ServerAccess,
  clock: Clock,
  limits: Limits,
): ModelServer {
  const log = thinkingLog(setting.tiers[0].output, clock);
  const server: ModelServer = {
    setting,
    access,
    limit: limits.open(`model ${setting.name}`, {
      atOnceMax: setting.concurrency,
      requestsPerMinute: setting.requestsPerMinute,
      tokensPerMinute: setting.tokensPerMinute,
    }),
    thinking: {
      ...log,
      // Only servers of chat completions think beyond the limit that they are sent.
      estimate: () =>
        apiOf(server) === "chat"
          ? log.estimate()
          : { reservedTokens: reasoningRoomOf(server), headroom: { microUsd: 0, tokens: 0 } },
    },
    truncation: truncationLog(clock),
    warming: new CacheWarming(clock),
    refusedOnce: [],
    hasAnswered: false,
    outputTokensMax: Infinity,
    unsupported: new Set(),
    blocked: null,
  };
  return server;
}

export const apiOf = ({ access, unsupported }: ModelServer): Api =>
  access.api === "responses" && unsupported.has("responses") ? "chat" : access.api;

const reasoningRoomOf = (server: ModelServer): number =>
  apiOf(server) === "chat" || server.unsupported.has("effort") ? 0 : reasoningTokens;

/** Later requests go without this field. */
export function leaveFieldOut(server: ModelServer, field: RequestField): void {
  const all = [...new Set([...server.unsupported, field])];
  const forgotten = all.filter(isImagesField).slice(0, -rememberedMax);
  server.unsupported = new Set(all.filter((one) => !forgotten.includes(one)));
}

export function restoreFields(server: ModelServer, fields: readonly RequestField[]): void {
  server.unsupported = new Set([...server.unsupported].filter((one) => !fields.includes(one)));
}

/** What a call came to and what it may have taken: millionths of a dollar, and tokens. */
export interface CallOutcome {
  readonly sample: Sample;
  readonly microUsd: number;
  readonly tokens: number;
}

/** The request for one sample, without what the server has refused so far. */
export function requestOf(server: ModelServer, prompt: Prompt, draw: Draw): WireRequest {
  const { setting, access, unsupported: without } = server;
  const { images = [] } = prompt;
  const wanted = prompt.outputTokensMax + reasoningRoomOf(server);
  return {
    model: access.deployment ?? setting.name,
    prompt: without.has("tools") ? withoutTools(prompt) : prompt,
    draw,
    outputTokensMax: Math.min(wanted, server.outputTokensMax),
    without,
    images: images.length > 0 && without.has(imagesField(images)) ? [] : images,
  };
}

/** A conversation may have begun with a model that calls tools, so its calls become text. */
const withoutTools = ({ turns = [], ...prompt }: Prompt): Prompt => ({
  ...prompt,
  tools: [],
  turns: turns.map(turnAsText),
});

/** The failed sample for a server that is blocked for now; null when it may be asked. */
export function blockedSampleOf({ blocked }: ModelServer, now: Instant): Sample | null {
  if (blocked === null || blocked.until <= now) return null;
  return sampleOf({ ...blocked.retry, retryAfterMs: blocked.until - now });
}

type FalteredSample = Extract<Sample, { readonly kind: "faltered" }>;

export function sampleOf({ because, retryAfterMs, lasting, tooLong }: CallRetry): FalteredSample {
  const marks = { ...(lasting ? { lasting } : {}), ...(tooLong ? { tooLong } : {}) };
  return { kind: "faltered", because, retryAfterMs, ...marks };
}

/**
 * Adds what another worker has learned about the server, and returns all that is known, so that a
 * refusal costs one retry in all. Adding the same again changes nothing.
 */
export function exchangeLearned(server: ModelServer, other?: ServerKnowledge): ServerKnowledge {
  if (other) {
    for (const field of other.unsupported.filter(isField)) leaveFieldOut(server, field);
    server.outputTokensMax = Math.min(server.outputTokensMax, other.outputTokensMax);
    server.hasAnswered ||= other.hasAnswered === true;
  }
  const { unsupported, outputTokensMax, thinking, hasAnswered } = server;
  const thoughts = thinking.merge(other?.thoughts ?? []);
  return {
    unsupported: [...unsupported],
    outputTokensMax,
    thoughts,
    ...(hasAnswered && { hasAnswered }),
  };
}

// Detects a server that silently drops part of a prompt, by comparing its token count with ours.

/** After this long the server is tried again: its context may have been raised. */
const keptMs = 5 * 60_000;
/** No context is so small that a shorter prompt would be truncated. */
const checkedTokensMin = 500;
const openingsMax = 1000;

/** Words, numbers and runs of punctuation. Tokenizers split these further but rarely join them. */
const pieces = /[^\s\p{L}\p{N}]?[\p{L}\p{M}]+|\p{N}{1,3}|[^\s\p{L}\p{N}]+/gu;

/** A low estimate that indentation and ruled lines do not inflate. */
function tokensMin(prompt: Prompt): number {
  const text = messagesOf(prompt)
    .map((one) => one.content)
    .join("\n");
  return Math.floor(Math.min(0.9 * (text.match(pieces)?.length ?? 0), text.length / 5));
}

interface TruncationLog {
  /** The failure, if the server's count of input tokens shows a truncation; 0 is no count. */
  check(prompt: Prompt, read: number): CallRetry | null;
  /** The failure, if a prompt of at most this length was truncated recently. */
  predict(prompt: Prompt): CallRetry | null;
}

function truncationLog(clock: Clock): TruncationLog {
  let first: number | undefined;
  /** The server's counts for the first prompts of recent conversations. */
  const openings = new Map<string, number>();
  let countsVary = false;
  let last:
    { readonly sent: number; readonly until: number; readonly retry: CallRetry } | undefined;
  return {
    check(prompt, read) {
      if (read === 0) return null;
      const sent = tokensMin(prompt);
      countsVary ||= read !== (first ??= read);
      // A count that never changes is a placeholder, unless it is about the size of a context.
      const isReal = countsVary || (read > 500 && (read + 8) % 512 <= 16);
      // Ollama drops the oldest messages first, but a conversation can only grow.
      const key = digest(prompt.system + prompt.user);
      const turns = tokensMin({ ...prompt, system: "", user: "", tools: [] });
      const least = Math.max(sent, Math.floor(0.8 * (openings.get(key) ?? 0)) + turns);
      if (turns === 0) openings.set(key, read);
      if (openings.size > openingsMax) openings.delete(openings.keys().next().value ?? key);
      if (!isReal || least < checkedTokensMin || read >= least) return null;
      const because =
        `the model server truncated a prompt of at least ${least} tokens to ${read}; ` +
        "raise its context length (for Ollama, OLLAMA_CONTEXT_LENGTH=32768)";
      const retry = callFailure(because, { lasting: true, tooLong: true });
      const isFirst = last === undefined;
      last = { sent, until: clock.now() + keptMs, retry };
      // Prompts are shortened without a message, so the first case is reported as a retry.
      return isFirst ? callFailure(because, { retryAfterMs: 0 }) : retry;
    },
    predict: (prompt) =>
      last && clock.now() < last.until && tokensMin(prompt) >= last.sent ? last.retry : null,
  };
}

// Lets one sample of a question write its prompt to the server's cache before the others are sent.

/** Providers cache no prefix below about 1,000 tokens. */
const sharedCharsMin = 4000;
/** Reading a prompt takes seconds. A server that needs longer is not waited for. */
const waitMsMax = 15_000;

/**
 * Samples of one question start together. Sent at once, each would pay for writing the common
 * prefix, at more than the input price, and none would read it.
 */
class CacheWarming {
  readonly #writing = new Map<string, Promise<void>>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Waits while another call writes this prefix; otherwise this call becomes the one that does.
   * @returns what to call when the server has read the prompt, and when the call ends.
   */
  async enter(
    { prompt, without }: WireRequest,
    ended: AbortSignal | undefined,
  ): Promise<() => void> {
    const { system, user, sharedChars = 0, turns = [] } = prompt;
    const isSeen = !without.has("stream") && !without.has("cache");
    if (!isSeen || turns.length > 0 || sharedChars === 0) return () => {};
    if (system.length + sharedChars < sharedCharsMin) return () => {};
    const key = digest(system + user.slice(0, sharedChars));
    const other = this.#writing.get(key);
    const { promise, resolve } = Promise.withResolvers<void>();
    if (other === undefined) {
      this.#writing.set(key, promise);
      void promise.then(() => this.#writing.delete(key));
      return resolve;
    }
    const stop = (): void => resolve();
    const cancel = this.#clock.at(this.#clock.now() + waitMsMax, stop);
    ended?.addEventListener("abort", stop);
    await Promise.race([other, promise]);
    cancel();
    ended?.removeEventListener("abort", stop);
    return () => {};
  }
}
