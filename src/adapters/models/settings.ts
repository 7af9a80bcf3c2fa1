// The operator's settings for language models, read from the environment.
import { z } from "zod";
import { complaintsOn, type Complain } from "../../core/config/variables.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { DayLimits } from "../../engine/budget/daily-limits.ts";
import { registerSecrets } from "../../engine/secrets.ts";
import { isLocal } from "../http.ts";
import {
  assumedListing,
  assumedPriceNote,
  lookUpModel,
  withSetPrices,
  type Listing,
  type Prices,
} from "./prices.ts";
import {
  addressForKey,
  anthropicAddress,
  apis,
  defaultModels,
  readEndpoint,
  type Endpoint,
} from "./providers.ts";
import type { ServerAccess } from "./wire.ts";

export interface ModelSetting extends Listing {
  readonly name: string;
  /** Calls in progress at the same time. */
  readonly concurrency: number;
  readonly requestsPerMinute: number;
  readonly tokensPerMinute: number;
}

export interface ModelSettings extends ServerAccess {
  /** From sending a request to having its whole answer. */
  readonly deadlineMs: number;
  /** The longest wait for a plain answer, or for the next event of a stream. */
  readonly silenceMs: number;
  /** What this user sets in place of a variable that messages name, such as an Action's input. */
  readonly calledAs: Readonly<Record<string, string>>;
  /** In the order of QUORUM_MODEL; a draw names one by its index. */
  readonly models: readonly [ModelSetting, ...ModelSetting[]];
  /** No more than this is spent on one UTC day, in millionths of a dollar. */
  readonly dayMicroUsdMax: number;
  /** Input and output tokens of one UTC day; null: no limit. */
  readonly dayTokensMax: number | null;
  /** Sentences about what was assumed; to be shown once. */
  readonly notes: readonly string[];
}

type Env = Readonly<Record<string, string | undefined>>;

const modelsMax = 8;

const numberShape = (min: number, max: number) =>
  z
    .string()
    .trim()
    .regex(/^-?(\d+(\.\d+)?|\.\d+)$/, "is not a number")
    .transform(Number)
    .pipe(z.number().min(min, `is below ${min}`).max(max, `is above ${max}`));

/** What each variable means; the table in docs/settings.md is made from it. */
export const variables = {
  OPENAI_API_KEY: "key of the model server, of any provider; not needed for one on this machine",
  OPENAI_BASE_URL: "address of the model server; by default that of the key's provider",
  ANTHROPIC_API_KEY: "key for Anthropic, used without `OPENAI_API_KEY` or if all models are Claude",
  ANTHROPIC_BASE_URL: "address to which `ANTHROPIC_API_KEY` is sent; by default Anthropic's",
  QUORUM_MODEL:
    `names of up to ${modelsMax} models, separated by commas; default ${defaultModels.openai}, ` +
    `or ${defaultModels.anthropic} at Anthropic`,
  QUORUM_MODEL_API: "`responses`, `anthropic` or `chat`; by default the address chooses",
  QUORUM_PRICE_IN:
    "dollars per million input tokens: one value, or one per model; by default the list price",
  QUORUM_PRICE_OUT: "dollars per million output tokens, likewise",
  QUORUM_PRICE_CACHED: "dollars per million input tokens read from the cache, likewise",
  QUORUM_MODEL_CONCURRENCY: "calls at the same time, 1 to 1000, per model; default 8",
  QUORUM_MODEL_REQUESTS_PER_MINUTE: "requests per minute, per model; default 300",
  QUORUM_MODEL_TOKENS_PER_MINUTE: "input and output tokens per minute, per model; default 200000",
  QUORUM_MODEL_TIMEOUT_SECONDS:
    "longest wait for one whole answer, 1 to 3600; by default 600, or 3600 while it is arriving",
  QUORUM_DAY_USD: "dollars that may be spent on one UTC day, over all runs; default 25",
  QUORUM_DAY_TOKENS:
    "input and output tokens that may be used on one UTC day, over all runs; no limit by default",
} as const;

type Variable = keyof typeof variables;
type ComplainOfSetting = Complain<typeof variables>;

/** @returns the settings, or one sentence for each mistake, each naming its variable. */
export function parseModelSettings(env: Env): Result<ModelSettings, readonly string[]> {
  const { mistakes, complain } = complaintsOn(variables);
  const one = (name: Variable, min: number, max: number, standard: number): number =>
    readNumbers(env, name, min, max, 1, standard, complain)[0] ?? standard;
  const { access, calledAs } = readAccess(env, complain);
  const names = readNames(env, access, complain);
  const each = (name: Variable, min: number, max: number, standard: number): readonly number[] =>
    readNumbers(env, name, min, max, names.length, standard, complain);
  const [input, output, cacheRead] = (
    ["QUORUM_PRICE_IN", "QUORUM_PRICE_OUT", "QUORUM_PRICE_CACHED"] as const
  ).map((name) => (env[name]?.trim() ? each(name, 0, 10_000, 0) : []));
  const concurrency = each("QUORUM_MODEL_CONCURRENCY", 1, 1000, 8);
  const requests = each("QUORUM_MODEL_REQUESTS_PER_MINUTE", 1, 1e6, 300);
  const tokens = each("QUORUM_MODEL_TOKENS_PER_MINUTE", 1000, 1e9, 200_000);
  const seconds = one("QUORUM_MODEL_TIMEOUT_SECONDS", 1, 3600, 0);
  const dayMicroUsdMax = one("QUORUM_DAY_USD", 0, 1e6, 25) * 1e6;
  const dayTokensMax = one("QUORUM_DAY_TOKENS", 0, 1e12, Infinity);
  if (mistakes.length > 0 || access === null) return no(mistakes);

  const isFree = isLocal(access.baseUrl);
  const listings = names.map((name) =>
    isFree ? null : lookUpModel(name, access.baseUrl, Date.now()),
  );
  const [first, ...others] = names.map((name, i) => ({
    name,
    ...withSetPrices(listings[i] ?? assumedListing(isFree), {
      input: input?.[i],
      output: output?.[i],
      cacheRead: cacheRead?.[i],
    }),
    concurrency: Math.floor(concurrency[i] ?? 1),
    requestsPerMinute: requests[i] ?? 1,
    tokensPerMinute: tokens[i] ?? 1000,
  }));
  if (first === undefined) return no(mistakes);
  const isPriced = isFree || Boolean(input?.length && output?.length);
  const assumed = isPriced ? [] : names.filter((_, i) => listings[i] === null);
  return ok({
    ...access,
    calledAs,
    deadlineMs: (seconds || 3600) * 1000,
    silenceMs: (seconds || 600) * 1000,
    models: [first, ...others],
    dayMicroUsdMax,
    dayTokensMax: dayTokensMax === Infinity ? null : dayTokensMax,
    notes: [
      ...(assumed.length > 0 ? [assumedPriceNote(assumed)] : []),
      ...(env["QUORUM_MODEL"]?.trim() ? [] : underpricingNotes(first, listings[0]?.tiers[0])),
    ],
  });
}

/** Prices that were set for an earlier default would let the new one run past every budget. */
function underpricingNotes(
  { name, tiers: [set] }: ModelSetting,
  listed: Prices | undefined,
): string[] {
  if (!listed || (set.input >= listed.input && set.output >= listed.output)) return [];
  return [
    `The default model ${name} is listed at $${listed.input} and $${listed.output} per million ` +
      "tokens, above QUORUM_PRICE_IN or QUORUM_PRICE_OUT. Remove them, or name the model that " +
      "they are for in QUORUM_MODEL.",
  ];
}

/** Whether Anthropic's own variables apply. Its key never goes to the server of another key. */
function usesAnthropicVariables(env: Env): boolean {
  const [ownKey, otherKey, address, names = ""] = [
    env["ANTHROPIC_API_KEY"],
    env["OPENAI_API_KEY"],
    env["OPENAI_BASE_URL"],
    env["QUORUM_MODEL"],
  ].map((value) => value?.trim());
  if (!ownKey || address) return false;
  return !otherKey || names.split(",").every((name) => name.trim().startsWith("claude-"));
}

function readAccess(env: Env, complain: ComplainOfSetting) {
  const isAnthropic = usesAnthropicVariables(env);
  const [keyName, addressName] = isAnthropic
    ? (["ANTHROPIC_API_KEY", "ANTHROPIC_BASE_URL"] as const)
    : (["OPENAI_API_KEY", "OPENAI_BASE_URL"] as const);
  // Docker keeps the quotes of an env file, which would hide whose key it is.
  const apiKey = env[keyName]?.trim().replace(/^(["'])(.*)\1$/, "$2") ?? "";
  registerSecrets([apiKey]);
  const named = env["QUORUM_MODEL_API"]?.trim().toLowerCase();
  const api = apis.find((one) => one === named) ?? null;
  if (named && api === null) complain("QUORUM_MODEL_API", "names no API");
  const address =
    env[addressName]?.trim() || (isAnthropic ? anthropicAddress : addressForKey(apiKey));
  const read = readEndpoint(address, api ?? (isAnthropic ? "anthropic" : null));
  if (!read.ok) complain(addressName, read.error);
  const endpoint: Endpoint | null = read.ok ? read.value : null;
  if (apiKey === "" && !isLocal(endpoint?.baseUrl ?? "")) complain(keyName, "is missing");
  else if (/[^\x21-\x7e]/.test(apiKey)) complain(keyName, "contains an invalid character");
  const keySetting = env[`${keyName}_FILE`]?.trim() ? `${keyName}_FILE` : keyName;
  return {
    access: endpoint && { ...endpoint, apiKey: apiKey || "none" },
    calledAs: {
      ...(keySetting !== "OPENAI_API_KEY" && { OPENAI_API_KEY: keySetting }),
      ...(isAnthropic && { OPENAI_BASE_URL: addressName }),
    },
  };
}

function readNames(env: Env, at: Endpoint | null, complain: ComplainOfSetting): readonly string[] {
  const given = env["QUORUM_MODEL"]?.trim() || at?.defaultModel;
  if (at && !given)
    complain("QUORUM_MODEL", `is missing, and ${new URL(at.baseUrl).host} has no default model`);
  const names = (given ?? defaultModels.openai).split(",").map((n) => n.trim());
  if (names.some((n) => !/^[\x21-\x7e]{1,100}$/.test(n)))
    complain("QUORUM_MODEL", "contains no name");
  else if (names.length > modelsMax) complain("QUORUM_MODEL", `names ${names.length} models`);
  else if (new Set(names).size < names.length) complain("QUORUM_MODEL", "names a model twice");
  return names;
}

/** One value for all, or as many as asked for. */
function readNumbers(
  env: Env,
  name: Variable,
  min: number,
  max: number,
  count: number,
  standard: number,
  complain: ComplainOfSetting,
): readonly number[] {
  const text = env[name]?.trim();
  if (!text) return Array.from({ length: count }, () => standard);
  const parts = text.split(",");
  if (parts.length !== 1 && parts.length !== count) {
    complain(name, `has ${parts.length} values where 1${count > 1 ? ` or ${count}` : ""} belongs`);
    return [];
  }
  const values: number[] = [];
  for (const part of parts) {
    const read = numberShape(min, max).safeParse(part);
    if (read.success) values.push(read.data);
    else complain(name, read.error.issues[0]?.message ?? "is not a number");
  }
  const [only] = values;
  return parts.length === 1 && only !== undefined
    ? Array.from({ length: count }, () => only)
    : values;
}

/** The operator's daily limits. Money is counted only when a model has a price. */
export function dayLimits({ models, dayMicroUsdMax, dayTokensMax }: ModelSettings): DayLimits {
  const isPriced = models.some(({ tiers: [{ input, output }] }) => input + output > 0);
  return { microUsd: isPriced ? dayMicroUsdMax : null, tokens: dayTokensMax };
}
