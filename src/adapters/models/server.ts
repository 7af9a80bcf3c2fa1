// The state of a model server: its queue, the fields it rejects, and whether it is blocked.
import { turnAsText } from "../../core/prompts/window.ts";
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Instant } from "../../core/kernel.ts";
import type { Limit, Limits } from "../../engine/limits/limits.ts";
import type { Clock } from "../../engine/ports.ts";
import type { Api } from "./endpoint.ts";
import type { Retry } from "./failure.ts";
import type { ModelSetting } from "./settings.ts";
import { thinkingLog, type ThinkingLog } from "./thinking.ts";
import { truncationLog, type TruncationLog } from "./truncation.ts";
import { CacheWarming } from "./warming.ts";
import { imagesField, isImagesField, type Access, type Field, type Request } from "./wire.ts";

/** Added to the output limit where reasoning counts toward it, so that the answer keeps its own. */
const reasoningTokens = 16_000;
/** So many refused prompts and sets of images are remembered. */
export const rememberedMax = 100;

export interface Server {
  readonly setting: ModelSetting;
  readonly access: Access;
  readonly limit: Limit;
  readonly thinking: ThinkingLog;
  readonly truncation: TruncationLog;
  readonly warming: CacheWarming;
  /** Digests of the requests that were refused once without a reason. */
  refusedOnce: readonly string[];
  /** Once it has, the fields that every request carries cannot be why it refuses one. */
  hasAnswered: boolean;
  /** Lowered when the server refuses an output limit. */
  outputTokensMax: number;
  unsupported: ReadonlySet<Field>;
  blocked: { readonly until: Instant; readonly retry: Retry } | null;
}

export function serverOf(
  setting: ModelSetting,
  access: Access,
  clock: Clock,
  limits: Limits,
): Server {
  const log = thinkingLog(setting.tiers[0].output, clock);
  const server: Server = {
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

export const apiOf = ({ access, unsupported }: Server): Api =>
  access.api === "responses" && unsupported.has("responses") ? "chat" : access.api;

const reasoningRoomOf = (server: Server): number =>
  apiOf(server) === "chat" || server.unsupported.has("effort") ? 0 : reasoningTokens;

/** Later requests go without it. */
export function leaveOut(server: Server, field: Field): void {
  const all = [...new Set([...server.unsupported, field])];
  const forgotten = all.filter(isImagesField).slice(0, -rememberedMax);
  server.unsupported = new Set(all.filter((one) => !forgotten.includes(one)));
}

export function sendAgain(server: Server, fields: readonly Field[]): void {
  server.unsupported = new Set([...server.unsupported].filter((one) => !fields.includes(one)));
}

/** What a call came to and what it may have taken: millionths of a dollar, and tokens. */
export interface Outcome {
  readonly sample: Sample;
  readonly microUsd: number;
  readonly tokens: number;
}

/** The request for one sample, without what the server has refused so far. */
export function requestOf(server: Server, prompt: Prompt, draw: Draw): Request {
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

/** The sample of a server that is left be for now; null when it may be asked. */
export function blockOf({ blocked }: Server, now: Instant): Sample | null {
  if (blocked === null || blocked.until <= now) return null;
  return sampleOf({ ...blocked.retry, retryAfterMs: blocked.until - now });
}

type OutsideError = Extract<Sample, { readonly kind: "faltered" }>;

export function sampleOf({ because, retryAfterMs, lasting, tooLong }: Retry): OutsideError {
  const marks = { ...(lasting ? { lasting } : {}), ...(tooLong ? { tooLong } : {}) };
  return { kind: "faltered", because, retryAfterMs, ...marks };
}
