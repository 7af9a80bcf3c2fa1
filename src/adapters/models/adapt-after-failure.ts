// What follows from a failed call: how later requests change, and which sample the caller gets.
import { digest, type Instant } from "../../core/kernel.ts";
import type { Sample } from "../../core/prompts/prompt.ts";
import { sumOf } from "../../engine/budget/tokens.ts";
import { tokensGuess, usageGuess, usageUnread } from "./call-cost.ts";
import {
  callFailure,
  lastingFailure,
  redactServerMessage,
  type CallRetry,
  type ModelFailure,
} from "./failure-causes.ts";
import type { Api } from "./providers.ts";
import {
  leaveFieldOut,
  rememberedMax,
  restoreFields,
  sampleOf,
  type CallOutcome,
  type ModelServer,
} from "./server-state.ts";
import { namesTier, type RequestField, type WireRequest } from "./wire.ts";

/** How long nobody asks a server again that refused our key or account. */
const blockMs = 60_000;
/** A busy server's pause when it names none. */
const pauseMs = 1000;
/** A refused output limit is not lowered below this. */
const outputTokensMin = 1000;

const noCost = { microUsd: 0, tokens: 0 } as const;

type Refusal = Extract<ModelFailure, { readonly because: string }>;

export function recoverFromFailure(
  failure: ModelFailure,
  server: ModelServer,
  request: WireRequest,
  now: Instant,
): CallOutcome {
  const { prompt } = request;
  if (!("because" in failure)) return emptyAnswer(failure, server, request);
  const next = adaptTo(failure, server, request);
  const because =
    `${server.setting.name}: ` + redactServerMessage(next.because, server.access.apiKey);
  const retry = { ...next, because };
  if (retry.everybody && retry.lasting) server.blocked = { until: now + blockMs, retry };
  else if (retry.everybody) server.limit.pause(retry.retryAfterMs ?? pauseMs);
  const isBusy = retry.everybody && !retry.lasting;
  const sample = { ...sampleOf(retry), ...(isBusy && { isBusy }) };
  if (retry.billed !== "unknown") return { sample, ...noCost };
  const usage = usageUnread(prompt, server);
  return { sample: { ...sample, usage }, ...sumOf(usage) };
}

/** Failures that the same request would meet again, and that concern only this one agent. */
function emptyAnswer(
  { kind }: Exclude<ModelFailure, Refusal>,
  server: ModelServer,
  { prompt }: WireRequest,
): CallOutcome {
  const answer = (
    sample: Omit<Extract<Sample, { kind: "answered" }>, "kind" | "text">,
  ): CallOutcome => ({
    sample: { kind: "answered", text: "", ...sample },
    ...sumOf(sample.usage),
  });
  switch (kind) {
    case "filtered":
      return answer({ finish: "filter", usage: { inputTokens: 0, outputTokens: 0, microUsd: 0 } });
    case "garbled":
      return answer({ finish: "stop", usage: usageGuess(prompt, "", server) });
    case "too large":
      return answer({ finish: "length", usage: usageUnread(prompt, server) });
    case "limit reached": {
      const thinkingCutAt = prompt.outputTokensMax;
      return answer({ finish: "length", usage: usageUnread(prompt, server), thinkingCutAt });
    }
  }
}

/** Servers refuse images with any status: the model takes none, or not this file, or too many. */
const imageWords = /\bimages?\b|image_url|_image|multi-?modal|\bvision\b(?!-)|\(413:/i;

/**
 * How Ollama, vLLM, llama.cpp, OpenRouter and strict gateways say that tools cannot be called. Over
 * chat completions, some of OpenAI's models call them only without reasoning, which is worth more.
 */
const toolWords = new RegExp(
  "(not|n't) support.{0,20}\\b(tools?|function.?call)|support tool use|auto-tool-choice|--jinja|" +
    "\\b(tools|tool (use|call(s|ing))|function.?call(s|ing))\\W{1,3}(is|are) (not|un)|" +
    "(unknown|unrecogni[sz]ed|unsupported).{0,30}\\btools\\b|" +
    "\\btools with .{1,30} are not supported",
  "i",
);

/** How Mistral's servers, and its chat templates elsewhere, refuse the order of the messages. */
const orderWords = /role\W{1,3}user\W{1,3}after role\W{1,3}tool|roles must alternate/i;

const mayHaveUserAfterTool = ({ api, prompt: { turns = [] }, without }: WireRequest): boolean =>
  api === "chat" && !without.has("user after tool") && turns.some(({ calls }) => calls?.length);

/** Once a server has taken the tier, no error's words remove it, since that can double the bill. */
const mayLackTiers = (server: ModelServer, request: WireRequest): boolean =>
  !server.hasAnswered && namesTier(request);

/** Changes later requests where that can help. @returns whether and when to try again. */
function adaptTo(failure: Refusal, server: ModelServer, request: WireRequest): CallRetry {
  const { because } = failure;
  const isBusy = failure.kind === "failed" && failure.everybody;
  if (mayHaveUserAfterTool(request) && orderWords.test(because))
    return retryWithout(["user after tool"], because, server, request);
  const shown = request.history.imageFallbacks.filter((one) => !request.without.has(one));
  if (shown.length > 0 && !isBusy && imageWords.test(because))
    return retryWithout(shown, because, server, request);
  if (request.prompt.tools?.length && !isBusy && toolWords.test(because))
    return retryWithout(["tools"], because, server, request);
  const isPassing = isBusy && !failure.lasting;
  if (mayLackTiers(server, request) && !isPassing && /service.?tier/i.test(because))
    return retryWithout(["service_tier"], because, server, request);
  const limit = lowerLimit(failure, request);
  if (limit !== null && limit >= outputTokensMin) {
    server.outputTokensMax = Math.min(server.outputTokensMax, limit);
    const refused = `an output limit of ${request.outputTokensMax} tokens was refused`;
    return callFailure(`${refused}; it is now ${limit}`, { retryAfterMs: 0 });
  }
  switch (failure.kind) {
    case "failed":
      return failure;
    case "limit refused":
      return callFailure(`the output limit was refused (${because})`, { lasting: true });
    case "unsupported":
      return retryWithout(failure.fields, because, server, request);
    case "reasoning refused":
      return retryEarlierTurns(failure, server, request);
    case "unexplained":
      return retryUnexplained(because, server, request);
    case "not found":
      return retryNotFound(because, server, request);
  }
}

/** The fault is in the earlier turns, so effort, caching and tools stay as they are. */
function retryEarlierTurns(
  { fault, because: said }: Extract<Refusal, { readonly kind: "reasoning refused" }>,
  server: ModelServer,
  request: WireRequest,
): CallRetry {
  const { fallbacks } = request.history;
  if (fallbacks.length === 0) return retryUnexplained(said, server, request);
  switch (fault) {
    case "invalid":
      return retryWithout(fallbacks, said, server, request);
    case "unsupported":
      return retryWithout(["earlier reasoning", ...fallbacks], said, server, request);
    case "missing":
      restoreFields(server, ["earlier reasoning"]);
      return retryWithout(fallbacks.slice(-1), said, server, request);
  }
}

/** An address that has answered may be missing for a moment, as while a proxy is reconfigured. */
function retryNotFound(said: string, server: ModelServer, request: WireRequest): CallRetry {
  if (server.hasAnswered) {
    if (noteFirstRefusal(server, request)) return callFailure(`the model server answered ${said}`);
  } else if (server.access.mayLackVersion) {
    if (!request.without.has("root")) return retryWithout(["root"], said, server, request);
    restoreFields(server, ["root"]);
  }
  return lastingFailure(
    `no such model or address (${said}); check QUORUM_MODEL and OPENAI_BASE_URL`,
  );
}

/** The seed tells samples apart. The first message may show the time, which a retry changes. */
function noteFirstRefusal(server: ModelServer, { prompt, draw }: WireRequest): boolean {
  const key = digest(JSON.stringify([draw.seed, prompt.system, prompt.turns]));
  if (server.refusedOnce.includes(key)) return false;
  server.refusedOnce = [...server.refusedOnce, key].slice(-rememberedMax);
  return true;
}

/** Leaves out the first of these fields that the request still had. */
function retryWithout(
  fields: readonly RequestField[],
  said: string,
  server: ModelServer,
  { without, draw: { effort } }: WireRequest,
): CallRetry {
  const named = fields.find((one) => !without.has(one));
  // A model without the highest levels gets the next lower one.
  const isAboveHigh = effort === "xhigh" || effort === "max";
  const field = named === "effort" && isAboveHigh ? (`effort ${effort}` as const) : named;
  if (field === undefined) {
    const advice = server.hasAnswered
      ? "it answers other requests, so retry, or name another model in QUORUM_MODEL"
      : "check QUORUM_MODEL and OPENAI_BASE_URL";
    return callFailure(`the model server refused the request (${said}); ${advice}`, {
      lasting: true,
    });
  }
  leaveFieldOut(server, field);
  const because = `does not support ${nameOf(field)} (${said}); later requests are adjusted`;
  return callFailure(because, { retryAfterMs: 0 });
}

function nameOf(field: RequestField): string {
  if (field === "root") return "an address without /v1";
  if (field === "responses") return "the Responses API";
  if (field === "user after tool") return "a user's message after a tool's result";
  if (field.startsWith("images ")) return "these images";
  if (/^(earlier )?reasoning\b/.test(field)) return "the reasoning of these earlier replies";
  return /^(earlier )?turns\b/.test(field) ? "these earlier replies" : `"${field}"`;
}

/** What a server that has never answered may lack. Without Responses, it gets chat completions. */
const extras: Readonly<Record<Api, readonly RequestField[]>> = {
  responses: ["responses", "effort", "stream"],
  anthropic: ["effort", "cache"],
  chat: ["effort", "stream"],
};

/**
 * A refusal without a reason is tried again as it was. If it recurs, what the request can do
 * without is left out one by one, and only then is a person asked. If none helps, all are put back.
 */
function retryUnexplained(said: string, server: ModelServer, request: WireRequest): CallRetry {
  if (noteFirstRefusal(server, request))
    return callFailure(`the model server refused the request (${said})`, { retryAfterMs: 0 });
  const { tools = [] } = request.prompt;
  const suspects: readonly RequestField[] = [
    ...request.history.imageFallbacks,
    ...request.history.fallbacks,
    ...(mayLackTiers(server, request) ? (["service_tier"] as const) : []),
    ...(server.hasAnswered ? [] : extras[server.access.api]),
    ...(tools.length > 0 && !server.hasAnswered ? (["tools"] as const) : []),
  ];
  const mentionedFirst = [...suspects.filter((one) => said.includes(one)), ...suspects];
  const retry = retryWithout(mentionedFirst, said, server, request);
  if (retry.lasting) restoreFields(server, suspects);
  return retry;
}

/** The output limit to try next; null if the failure is not about the limit. */
function lowerLimit(
  failure: Refusal,
  { prompt, outputTokensMax: limit }: WireRequest,
): number | null {
  const half = Math.floor(limit / 2);
  if (failure.kind === "limit refused") {
    // Not the year in a model's name.
    const named = (failure.because.match(/(?<![\w-])\d{4,6}(?![\w-])/g) ?? []).map(Number);
    return named.find((one) => one < limit) ?? half;
  }
  // Where the prompt and the limit are too long together, the larger one is halved.
  const isSum =
    failure.kind === "failed" &&
    failure.tooLong &&
    /requested|max_\w*tokens/i.test(failure.because);
  return isSum && 2 * limit > tokensGuess({ ...prompt, outputTokensMax: limit }) ? half : null;
}
