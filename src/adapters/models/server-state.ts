// The state of a model server, and the request that follows from it: its queue, the room for
// reasoning, the fields it rejects, and whether it is blocked.
import type { Effort } from "../../core/config/effort.ts";
import type { Instant } from "../../core/kernel.ts";
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import { turnAsText } from "../../core/prompts/question.ts";
import type { Limit, Limits } from "../../engine/limits/rates-and-pauses.ts";
import type { Clock } from "../../engine/ports.ts";
import type { ServerKnowledge } from "../../engine/stores.ts";
import { reasoningFactorOf, thinkingLog, type PricedModel } from "./call-cost.ts";
import { withAcceptedTurns } from "./earlier-turns.ts";
import type { CallRetry } from "./failure-causes.ts";
import { cacheWarming } from "./prompt-cache.ts";
import type { Api } from "./providers.ts";
import { priceAs, type BilledServer } from "./reported-cost.ts";
import type { ModelSetting } from "./settings.ts";
import { truncationLog } from "./truncated-prompts.ts";
import {
  imagesField,
  isContentField,
  isField,
  type RequestField,
  type ServerAccess,
  type WireRequest,
} from "./wire.ts";

/** Added to the output limit where reasoning counts toward it, so that the answer keeps its own. */
const reasoningTokens = 16_000;
/** So many refused prompts, conversations and sets of images are remembered. */
export const rememberedMax = 100;

export interface ModelServer extends PricedModel, BilledServer {
  setting: ModelSetting;
  readonly access: ServerAccess;
  readonly limit: Limit;
  readonly truncation: ReturnType<typeof truncationLog>;
  readonly awaitCache: ReturnType<typeof cacheWarming>;
  /** Digests of the requests that were refused once without a reason. */
  refusedOnce: readonly string[];
  /** After one answer, the fields that every request carries cannot be the cause of a refusal. */
  hasAnswered: boolean;
  /** Lowered when the server refuses an output limit. */
  outputTokensMax: number;
  unsupported: ReadonlySet<RequestField>;
  /** The Flex tier is avoided until then, because it has refused or failed a call. */
  flexAgainAt: Instant;
  blocked: { readonly until: Instant; readonly retry: CallRetry } | null;
}

export function serverOf(setting: ModelSetting, clock: Clock, limits: Limits): ModelServer {
  const log = thinkingLog(() => server.setting.tiers[0].output, clock);
  const server: ModelServer = {
    setting,
    pricedAs: null,
    lookedUp: null,
    access: setting.access,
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
          : {
              reservedTokens: reasoningRoomOf(server),
              isOptional: true,
              headroom: { microUsd: 0, tokens: 0 },
            },
    },
    truncation: truncationLog(clock),
    awaitCache: cacheWarming(clock),
    surcharge: 1,
    hasServedFlex: false,
    refusedOnce: [],
    hasAnswered: false,
    outputTokensMax: Infinity,
    unsupported: new Set(),
    flexAgainAt: 0,
    blocked: null,
  };
  return server;
}

export const apiOf = ({ access, unsupported }: ModelServer): Api =>
  access.api === "responses" && unsupported.has("responses") ? "chat" : access.api;

export const usesFlex = (server: ModelServer): boolean =>
  server.setting.tier === "flex" &&
  apiOf(server) === "responses" &&
  !server.unsupported.has("service_tier") &&
  !server.unsupported.has("flex");

/** The repository's choice for the role, else the operator's for the model, as far as it goes. */
export function effortOf({ setting, unsupported }: ModelServer, draw: Draw): Effort | undefined {
  const isOwn = draw.isEffortChosen || draw.effort === "low";
  const wanted = isOwn ? draw.effort : (setting.effort ?? draw.effort);
  const below = wanted === "max" && unsupported.has("effort max") ? "xhigh" : wanted;
  return below === "xhigh" && unsupported.has("effort xhigh") ? "high" : below;
}

const reasoningRoomOf = (server: ModelServer): number =>
  apiOf(server) === "chat" || server.unsupported.has("effort") ? 0 : reasoningTokens;

/** Later requests go without this field. */
export function leaveFieldOut(server: ModelServer, field: RequestField): void {
  const all = [...new Set([...server.unsupported, field])];
  const forgotten = all.filter(isContentField).slice(0, -rememberedMax);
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
  /** The input tokens of an answer, if the server counted them. */
  readonly countedInput?: number;
}

/** The request for one sample, without what the server has refused so far. */
export function requestOf(server: ModelServer, prompt: Prompt, draw: Draw): WireRequest {
  const { setting, access, unsupported: without } = server;
  const { images = [] } = prompt;
  const wanted = prompt.outputTokensMax + reasoningRoomOf(server) * reasoningFactorOf(prompt);
  const chosen = effortOf(server, draw);
  // Where the budget leaves no room for reasoning, a high effort would only be cut off.
  const effort = prompt.hasNoReasoningRoom && prompt.reasonsAtLength ? "medium" : chosen;
  return withAcceptedTurns({
    api: apiOf(server),
    model: access.deployment ?? setting.name,
    prompt: without.has("tools") ? withoutTools(prompt) : prompt,
    draw: { ...draw, ...(effort && { effort }) },
    outputTokensMax: Math.min(wanted, server.outputTokensMax),
    without,
    images: images.length > 0 && without.has(imagesField(images)) ? [] : images,
  });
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

type FailedSample = Extract<Sample, { readonly kind: "failed" }>;

export function sampleOf({ because, retryAfterMs, lasting, tooLong }: CallRetry): FailedSample {
  const marks = { ...(lasting ? { lasting } : {}), ...(tooLong ? { tooLong } : {}) };
  return { kind: "failed", because, retryAfterMs, ...marks };
}

/**
 * Adds what another worker has learned about the server, and returns all that is known, so that a
 * refusal costs one retry in all. Adding the same again changes nothing.
 */
export function exchangeLearned(
  server: ModelServer,
  now: Instant,
  other?: ServerKnowledge,
): ServerKnowledge {
  if (other) {
    if (other.pricedAs !== undefined) priceAs(server, other.pricedAs, now);
    for (const field of other.unsupported.filter(isField)) leaveFieldOut(server, field);
    server.outputTokensMax = Math.min(server.outputTokensMax, other.outputTokensMax);
    server.hasAnswered ||= other.hasAnswered === true;
    server.hasServedFlex ||= other.hasServedFlex === true;
    server.surcharge = other.surcharge ?? server.surcharge;
  }
  const { unsupported, outputTokensMax, thinking, hasAnswered, hasServedFlex, surcharge } = server;
  const thoughts = thinking.merge(other?.thoughts ?? []);
  return {
    unsupported: [...unsupported],
    outputTokensMax,
    thoughts,
    ...(server.pricedAs !== null && { pricedAs: server.pricedAs }),
    ...(hasServedFlex && { hasServedFlex }),
    ...(hasAnswered && { hasAnswered, surcharge }),
  };
}
