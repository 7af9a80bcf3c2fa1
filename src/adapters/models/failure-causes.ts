// Reads why a call failed from the server's error: what is recorded, how long to wait, and what to
// change next time.
import { APIConnectionError, APIError } from "openai";
import { z } from "zod";
import type { Instant } from "../../core/kernel.ts";
import { clipText } from "../../core/text/clip.ts";
import { OutsideError } from "../../engine/ports.ts";
import { redact } from "../../engine/secrets.ts";
import { AnswerTooLarge, type RequestField } from "./wire.ts";

/** A failed call that brought no usable answer, with whether and when to try again. */
export interface CallRetry {
  readonly kind: "failed";
  readonly because: string;
  readonly retryAfterMs: number | null;
  /** No retry helps before a person acts. */
  readonly lasting: boolean;
  /** The prompt does not fit the model's context. */
  readonly tooLong?: true;
  /** Whether it may have cost money all the same. */
  readonly billed: "no" | "unknown";
  /** Concerns the server or the account, not this prompt: other calls wait too. */
  readonly everybody: boolean;
}

export type ModelFailure =
  | CallRetry
  | {
      readonly kind: "unsupported";
      readonly fields: readonly RequestField[];
      readonly because: string;
    }
  /** The reasoning of earlier replies is lacking, is not accepted here, or is accepted nowhere. */
  | {
      readonly kind: "reasoning refused";
      readonly fault: "missing" | "invalid" | "unsupported";
      readonly because: string;
    }
  /** The output limit is more than the model allows. */
  | { readonly kind: "limit refused"; readonly because: string }
  /** The request was refused for no reason that is known here, which may not recur. */
  | { readonly kind: "unexplained"; readonly because: string }
  /** Nothing is served at the address, or not this model. */
  | { readonly kind: "not found"; readonly because: string }
  /** The model wrote something that the server could not take, such as a call of no tool. */
  | { readonly kind: "garbled" }
  /** The output limit was reached before the first word of the answer. */
  | { readonly kind: "limit reached" }
  | { readonly kind: "filtered" }
  | { readonly kind: "too large" };

/** The wait for a server that is loading its model. llama.cpp names none. */
const loadingMs = 10_000;

/** Nothing was sent, so a server that is down does not use up the budget of the other models. */
const unconnectedWords = /\b(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)\b/;

const contextWords = new RegExp(
  "context.?(length|size|window|limit)|maximum (context|(model|prompt) length)|" +
    "(prompt|input) (is )?too long|input token count|`inputs` (tokens|must have less)",
  "i",
);
const tooLongWords = /too long|too many (input )?tokens/i;
const unsupportedWords = /unsupported|not support|deprecated/i;
const garbledWords = /(tool_use|output_parse)_failed|failed_generation|error parsing tool call/i;
const goneWords = new RegExp(
  "model_(not_found|decommissioned)|not a valid model|" +
    "\\bmodel\\b.{0,80}\\b(has been|was) (deprecated|retired|decommissioned|shut down)",
  "i",
);
/** A deployment without this API, or a key that is restricted to chat completions. */
const noResponsesWords = /api\.responses\.write|responses api|operation is unsupported/i;
const flaggedWords = new RegExp(
  "content.?(filter|policy|management|exists risk)|moderation|prompt.injection|" +
    "(bio|cyber)_policy|policy_violation|" +
    "(input|prompt|content|request) (was |is |has been )?(flagged|violates)",
  "i",
);
const sizeWords = /too (large|big|high)|range|at most|less than|exceed|limited|maximum|<=|\d > \d/i;
/** Gemini and xAI refuse a key with status 400. */
const badKeyWords = /api.key.{0,10}(not valid|invalid|expired)|(invalid|incorrect).api.key/i;
const refusalWords =
  "unsupported|not support|unknown.(field|name|param)|unrecogni[sz]ed|not (permitted|allowed)|" +
  "extra_forbidden|be verified";
/** Words that also describe one broken conversation or connection name a field only if refused. */
const ifRefused = (words: string): string => `^(?=.*(${refusalWords})).*\\b(${words})\\b`;
const effortWords =
  "reasoning.effort|\\beffort\\b|output_config|budget_tokens|\\badaptive\\b|" +
  ifRefused("thinking|reasoning|encrypted content");
/** How servers name the reasoning that goes back with earlier replies. */
const replayWords = new RegExp(
  "thought.?signature|signature.{0,20}thinking|thinking\\W{1,3}blocks?\\b|" +
    "content\\[\\]\\.thinking|reasoning_content|reasoning.details|extra_content|thinking_blocks|" +
    "messages\\W{1,3}\\d.{0,120}\\breasoning\\b|type 'reasoning'|'reasoning' item|" +
    "encrypted.content.{0,80}(verified|decrypted)",
  "i",
);
const missingWords = /missing|must be (passed back|preserved)|must start with|required 'reasoning/i;
const fieldNames: readonly (readonly [RequestField, RegExp])[] = [
  ["temperature", /\btemperature\b/i],
  ["seed", /(\b|_)seed\b/i],
  ["effort", new RegExp(effortWords, "i")],
  ["cache", /prompt_cache|cache_control/i],
  ["stream_options", /stream_options|include_usage/i],
  ["stream", new RegExp(ifRefused("stream(ing)?"), "i")],
  ["max_tokens", /max_?(completion_|output_?|new_)?tokens/i],
];

/** @param error what the client threw. @param now for Retry-After dates. */
export function failureOf(error: unknown, now: Instant): ModelFailure {
  for (let cause = error, depth = 0; cause instanceof Error && depth < 5; depth += 1) {
    if (cause instanceof AnswerTooLarge) return { kind: "too large" };
    cause = cause.cause;
  }
  // No token could be had, so nothing was sent.
  if (error instanceof OutsideError)
    return callFailure(error.message, { lasting: error.lasting, everybody: error.lasting });
  if (error instanceof APIConnectionError) {
    const cause = rootCauseOf(error);
    return callFailure(`the model server could not be reached (${cause})`, {
      billed: unconnectedWords.test(cause) ? "no" : "unknown",
    });
  }
  if (error instanceof APIError) return failureOfApiError(error, now);
  const what = error instanceof Error ? error.message : String(error);
  return callFailure(`the model server's answer could not be read (${what})`, {
    billed: "unknown",
  });
}

const reported = z.union([
  z
    .string()
    .min(1)
    .transform((message) => ({ message, code: null, type: null })),
  z.looseObject({
    message: z.string().min(1),
    code: z.union([z.string(), z.number()]).nullish(),
    type: z.string().nullish(),
  }),
]);
const inBody = z.object({ error: reported });
const inChoice = z.object({ choices: z.tuple([inBody], z.unknown()) });

/** The codes with which OpenAI and Anthropic say that no retry can help. */
const spentCodes = new RegExp(
  "insufficient_quota|credit_balance_exhausted|billing_(not_active|error)|" +
    "(spend|usage|billing_hard)_limit_(exceeded|reached)",
);

const statusByWords: readonly (readonly [RegExp, number])[] = [
  [spentCodes, 429],
  [/rate.?limit|too many requests|quota/i, 429],
  [/invalid.api.key|authentication/i, 401],
  [/model_not_found|unexpected endpoint/i, 404],
  [/overloaded/i, 503],
  [/invalid_(request|prompt|image)|content_filter|unsupported_|_policy/i, 400],
];

/** The error in the body of a response with a successful status. */
export const errorIn = (body: unknown) => inBody.safeParse(body).data?.error;

/**
 * Gateways send status 200 before the model has answered, and a failure in the body after it.
 * @returns the failure as with the status that it names or describes; null when there is none.
 * One inside a choice broke off an answer, which may have cost money.
 */
export function failureIn(body: unknown, headers: Headers, now: Instant): ModelFailure | null {
  const midway = inChoice.safeParse(body).data?.choices[0].error;
  const error = midway ?? errorIn(body);
  if (error === undefined) return null;
  const statusIn = (text: unknown) => statusByWords.find(([one]) => one.test(String(text)))?.[1];
  const status = /^[45]\d\d$/.test(String(error.code))
    ? Number(error.code)
    : (statusIn(error.code) ?? statusIn(`${error.type ?? ""} ${error.message}`) ?? 200);
  const failure = failureOfApiError(new APIError(status, error, undefined, headers), now);
  return midway && failure.kind === "failed" ? { ...failure, billed: "unknown" } : failure;
}

export function callFailure(
  because: string,
  more: Partial<Omit<CallRetry, "kind" | "because">> = {},
): CallRetry {
  const standard = { retryAfterMs: null, lasting: false, billed: "no", everybody: false } as const;
  return { kind: "failed", because, ...standard, ...more };
}

const wrapped = z.tuple([inBody], z.unknown()).transform(([one]) => one.error);
const upstream = z.object({ metadata: z.object({ raw: z.string() }) });
const moderated = z.object({ metadata: z.object({ flagged_input: z.string() }) });
/** Parts of an error that repeat the request, whose words say nothing about the cause. */
const echoes = new Set(["input", "flagged_input", "failed_generation"]);
/** A server's words are cut so that the advice after them fits into the message. */
const saidCharsMax = 170;

/** Gemini wraps its error in a list, and OpenRouter keeps the provider's in `metadata.raw`. */
function textsOf({ status, error, message }: APIError): { said: string; message: string } {
  const own = wrapped.safeParse(error).data?.message ?? message.replace(/^\d{3} /, "");
  const raw = upstream.safeParse(error).data?.metadata.raw;
  const all = JSON.stringify(error ?? own, (key, value: unknown) =>
    echoes.has(key) ? null : value,
  );
  return {
    said: clipText(
      redact(`${status ?? "no status"}: ${own}${raw ? `: ${raw}` : ""}`),
      saidCharsMax,
    ),
    message: all.replaceAll("\\n", " "),
  };
}

function failureOfApiError(error: APIError, now: Instant): ModelFailure {
  const status: number | undefined = error.status;
  const { said, message } = textsOf(error);
  const retryAfterMs = retryAfterMsOf(error.headers, message, now);
  if (garbledWords.test(message)) return { kind: "garbled" };
  // More tokens than a whole minute allows: waiting cannot help.
  if (/request too large/i.test(message)) return tooLongFailure(said);
  const noQuota = lastingFailure(
    `the model account's quota is used up (${said}); raise it or add credit`,
  );
  const busy = callFailure(`the model server answered ${said}`, { retryAfterMs, everybody: true });
  if (status === 429 || (status === 403 && perMinuteWords.test(message)))
    return isQuotaUsedUp(message, retryAfterMs) ? noQuota : busy;
  // OpenRouter caps the cost of the calls in flight, and says when to come back.
  if (status === 402 && (retryAfterMs !== null || /in.flight/i.test(message))) return busy;
  if (status === 402)
    return lastingFailure(`the model account has no credit (${said}); add credit`);
  if (status === 413 || contextWords.test(message)) return tooLongFailure(said);
  const isRefused = status !== undefined && status >= 400 && status < 500;
  if (isRefused && (spentCodes.test(message) || spentWords.test(message))) return noQuota;
  if (isRefused && noResponsesWords.test(message) && fieldsIn(message).length === 0)
    return { kind: "unsupported", fields: ["responses"], because: said };
  if (status === 410 || (isRefused && goneWords.test(message)))
    return lastingFailure(
      `the server does not offer this model (${said}); name another in QUORUM_MODEL`,
    );
  if (isRefused && /anthropic-workspace-id/i.test(message))
    return lastingFailure(
      `the key names no workspace (${said}); set OPENAI_API_KEY to a key made for one workspace`,
    );
  const isFlagged = flaggedWords.test(message) || moderated.safeParse(error.error).success;
  if (status === 403 && isFlagged) return { kind: "filtered" };
  if (status === 401 || status === 403 || (status === 400 && badKeyWords.test(message)))
    return lastingFailure(`the model server refused the key (${said}); check OPENAI_API_KEY`);
  switch (status) {
    case 400:
    case 416:
    case 422:
      return failureOfBadRequest(message, said);
    case 404:
    case 405:
      return { kind: "not found", because: said };
    default:
  }
  if (status !== undefined && status >= 300 && status < 400) {
    return lastingFailure(
      `the model server redirects (${status}); set OPENAI_BASE_URL to where it is`,
    );
  }
  // Gateways pass a provider's refusal on as their own error.
  if (unsupportedWords.test(message) && fieldsIn(message).length > 0)
    return failureOfBadRequest(message, said);
  if (status === 503 && /loading model/i.test(message)) {
    const wait = { retryAfterMs: retryAfterMs ?? loadingMs, everybody: true };
    return callFailure(`the model server is still loading its model (${said})`, wait);
  }
  const everybody = status === 503 || status === 529;
  return callFailure(`the model server answered ${said}`, { retryAfterMs, everybody });
}

export const lastingFailure = (because: string): CallRetry =>
  callFailure(because, { lasting: true, everybody: true });

/** llama.cpp's context is an option of the server, which its parallel calls divide or share. */
const contextAdvice: readonly (readonly [RegExp, string])[] = [
  [/exceeds the available context size/i, "raise llama-server's --ctx-size, or lower --parallel"],
  [
    /context size has been exceeded/i,
    "parallel calls share it, so lower QUORUM_MODEL_CONCURRENCY or raise llama-server's --ctx-size",
  ],
];

function tooLongFailure(said: string): CallRetry {
  const known = contextAdvice.find(([words]) => words.test(said));
  const advice = known?.[1] ?? "choose a model with a larger context";
  const because = `the prompt is too long for the model (${said}); ${advice}`;
  return callFailure(because, { lasting: true, tooLong: true });
}

/** Servers word a refusal in many ways, so it is enough that the error names the field. */
function failureOfBadRequest(message: string, said: string): ModelFailure {
  if (flaggedWords.test(message)) return { kind: "filtered" };
  if (/output limit was reached/i.test(message)) return { kind: "limit reached" };
  if (tooLongWords.test(message)) return tooLongFailure(said);
  if (replayWords.test(message))
    return { kind: "reasoning refused", fault: faultOfReasoning(message), because: said };
  const fields = fieldsIn(message);
  if (fields.includes("max_tokens") && !fields.includes("temperature") && sizeWords.test(message))
    return { kind: "limit refused", because: said };
  if (fields.length > 0) return { kind: "unsupported", fields, because: said };
  return { kind: "unexplained", because: said };
}

function faultOfReasoning(message: string) {
  // Claude goes on to say how the history differs, which may be that an earlier block is missing.
  if (/invalid\W{1,3}signature/i.test(message)) return "invalid";
  if (missingWords.test(message)) return "missing";
  return new RegExp(refusalWords, "i").test(message) ? "unsupported" : "invalid";
}

const fieldsIn = (message: string): readonly RequestField[] =>
  fieldNames.filter(([, name]) => name.test(message)).map(([field]) => field);

/** The innermost message: "fetch failed" alone helps nobody. */
function rootCauseOf(error: Error): string {
  let at = error;
  for (let depth = 0; depth < 5 && at.cause instanceof Error; depth += 1) at = at.cause;
  const code: unknown = Reflect.get(at, "code");
  const coded = typeof code === "string" && !at.message.includes(code);
  return coded ? `${code} ${at.message}` : at.message;
}

// Tells a rate limit that passes from a quota that is used up, and reads how long to wait.

const perMinuteWords = /per.?(min|sec)|\b[RT]PM\b/i;
const quotaWords = /insufficient_quota|current quota|billing|spend(ing)?.limit|credit|balance/i;
/** How a spent balance or a cap on spending is worded in a status 400 or 403. */
const spentWords =
  /credit balance|usage limits?\b|spend(ing)?.limit|key limit exceeded|budget.{0,20}exceeded/i;

/** Many rate limits also mention quota and billing, so those words alone do not decide. */
function isQuotaUsedUp(message: string, waitMs: number | null): boolean {
  // Gemini suggests a wait of seconds even for a daily quota, or a model outside the plan.
  if (/\blimit: 0\b|PerDay/.test(message)) return true;
  if (perMinuteWords.test(message) || isUnnamedWindow(message)) return false;
  if (spentCodes.test(message)) return true;
  return waitMs === null && quotaWords.test(message);
}

/** Gemini uses OpenAI's words for a used-up quota for its limits per minute, too. */
const isUnnamedWindow = (message: string): boolean =>
  message.includes("RESOURCE_EXHAUSTED") && message.includes("current quota");

const waitMax = 86_400_000;

/** From `retry-after-ms`, `Retry-After` (RFC 9110 §10.2.3) or the message; null when absent. */
function retryAfterMsOf(
  headers: Headers | undefined,
  message: string,
  now: Instant,
): number | null {
  const ms = Number.parseFloat(headers?.get("retry-after-ms") ?? "");
  const text = headers?.get("retry-after") ?? "";
  const seconds = /^\s*\d+(\.\d+)?\s*$/.test(text) ? Number(text) : Number.NaN;
  const date = Date.parse(headers?.get("date") ?? "");
  const until = Date.parse(text) - (Number.isNaN(date) ? now : date);
  const wait = [ms, seconds * 1000, until, waitIn(message)].find((value) => !Number.isNaN(value));
  return wait === undefined ? null : Math.min(waitMax, Math.max(0, Math.ceil(wait)));
}

const unitMs: Readonly<Record<string, number>> = {
  ms: 1,
  mil: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
};

/** "try again in 1m4.5s", "retry after 7 seconds", `"retryDelay":"33s"`; otherwise NaN. */
function waitIn(message: string): number {
  const found = /(?:try (?:again )?(?:in|after) |retryDelay\W+)((?:[\d.]+ ?[a-z]+ ?){1,3})/i.exec(
    message,
  );
  return durationMsIn(found?.[1] ?? "");
}

/** "1m4.5s", "20ms"; otherwise NaN. */
export function durationMsIn(text: string): number {
  const parts = [...text.matchAll(/(\d[\d.]*) ?(ms|mil|[smh])/g)];
  if (parts.length === 0) return Number.NaN;
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (unitMs[unit] ?? 0), 0);
}

const messageCharsMax = 300;

/**
 * Makes a server's message fit to be recorded: short, one line, without keys.
 * @param key the one in use. Here even a short or partly masked key is removed.
 */
export function redactServerMessage(message: string, key: string): string {
  const line = redact(message)
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim();
  const own = key.length >= 8 ? line.replaceAll(key, "[redacted]") : line;
  return own
    .replace(/\bBearer\s+\S+/gi, "Bearer [redacted]")
    .replace(/\bsk-(?:[\w-]{0,8}\[redacted\]|[\w*.-]{4,})/g, "[redacted]")
    .slice(0, messageCharsMax);
}
