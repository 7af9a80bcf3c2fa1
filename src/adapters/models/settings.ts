// The operator's settings for language models, read from the environment.
import { z } from "zod";
import { efforts, type Effort } from "../../core/config/effort.ts";
import { complaintsOn, fitsCount, type Complain } from "../../core/config/variables.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { DayLimits } from "../../engine/budget/daily-limits.ts";
import { isLocal } from "../http.ts";
import {
  assumedListing,
  assumedPriceNote,
  isPaidByName,
  lookUpModel,
  withSetPrices,
  type Listing,
  type Prices,
} from "./prices.ts";
import { defaultModels } from "./providers.ts";
import { misroutedNotes, readRoutes, variablesOf, type Route } from "./routes.ts";
import type { ServerAccess } from "./wire.ts";

export interface ModelSetting extends Listing {
  readonly name: string;
  readonly access: ServerAccess;
  /** Where the prices come from. Unless the operator has set them, replies can raise them. */
  readonly pricing: "set" | "listed" | "assumed" | "free";
  /** What this user sets in place of a variable that messages name, such as an Action's input. */
  readonly calledAs: Readonly<Record<string, string>>;
  readonly tier: (typeof serviceTiers)[number];
  /** Replaces the medium and high effort that Quorum asks for. */
  readonly effort: Effort | undefined;
  /** Calls in progress at the same time. */
  readonly concurrency: number;
  /** The operator's own rates. Those of the server hold with or without them. */
  readonly requestsPerMinute: number | undefined;
  readonly tokensPerMinute: number | undefined;
}

export interface ModelSettings {
  /** From sending a request to having its whole answer. */
  readonly deadlineMs: number;
  /** The longest wait for a plain answer, or for the next event of a stream. */
  readonly silenceMs: number;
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
const serviceTiers = ["flex", "standard"] as const;

const numberShape = (min: number, max: number) =>
  z
    .string()
    .trim()
    .regex(/^-?(\d+(\.\d+)?|\.\d+)$/, "is not a number")
    .transform(Number)
    .pipe(z.number().min(min, `is below ${min}`).max(max, `is above ${max}`));

/** What each variable means; the table in docs/settings.md is made from it. */
export const variables = {
  OPENAI_API_KEY: "key of any provider: one value, or one per model; not needed for a local server",
  OPENAI_BASE_URL: "address of the model server, likewise; by default that of the key's provider",
  ANTHROPIC_API_KEY: "key for Claude models, and for all without `OPENAI_API_KEY`",
  ANTHROPIC_BASE_URL: "address to which `ANTHROPIC_API_KEY` is sent; by default Anthropic's",
  QUORUM_MODEL:
    `names of up to ${modelsMax} models, separated by commas; default ${defaultModels.openai}, ` +
    `or ${defaultModels.anthropic} at Anthropic`,
  QUORUM_MODEL_API: "`responses`, `anthropic` or `chat`, per model; by default the address chooses",
  QUORUM_MODEL_TIER: "`flex` or `standard`, per model; by default `flex` in the App and the Action",
  QUORUM_MODEL_EFFORT: "`low`, `medium`, `high`, `xhigh` or `max`, per model",
  QUORUM_PRICE_IN:
    "dollars per million input tokens: one value, or one per model; by default the list price",
  QUORUM_PRICE_OUT: "dollars per million output tokens, likewise",
  QUORUM_PRICE_CACHED: "dollars per million input tokens read from the cache, likewise",
  QUORUM_MODEL_CONCURRENCY: "calls at the same time, 1 to 1000, per model; default 8",
  QUORUM_MODEL_REQUESTS_PER_MINUTE:
    "requests per minute, per model; by default as the server allows",
  QUORUM_MODEL_TOKENS_PER_MINUTE:
    "tokens per minute, cached ones too, per model; by default as the server allows",
  QUORUM_MODEL_TIMEOUT_SECONDS:
    "longest wait for an answer, 1 to 3600; by default 600, 900 on Flex, or 3600 while it arrives",
  QUORUM_DAY_USD: "dollars that may be spent on one UTC day, over all runs; default 25",
  QUORUM_DAY_TOKENS:
    "input and output tokens that may be used on one UTC day, over all runs; no limit by default",
} as const;

type Variable = keyof typeof variables;
type ComplainOfSetting = Complain<typeof variables>;

/**
 * @param calledAs what this user sets in place of variables, for messages about failed calls.
 * @param usualTier `flex` where nobody waits at a keyboard.
 * @returns the settings, or one sentence for each mistake, each naming its variable.
 */
export function parseModelSettings(
  env: Env,
  calledAs: ModelSetting["calledAs"] = {},
  usualTier: ModelSetting["tier"] = "standard",
): Result<ModelSettings, readonly string[]> {
  const { mistakes, complain } = complaintsOn(variables);
  const one = (name: Variable, min: number, max: number): number | undefined =>
    readNumbers(env, name, min, max, 1, complain)[0];
  const names = readNames(env, complain);
  const routes = readRoutes(env, names, complain).map((route) =>
    names.join() === "" ? withDefaultModel(route, complain) : route,
  );
  const each = (name: Variable, min: number, max: number): readonly number[] =>
    readNumbers(env, name, min, max, names.length, complain);
  const input = each("QUORUM_PRICE_IN", 0, 10_000);
  const output = each("QUORUM_PRICE_OUT", 0, 10_000);
  const cacheRead = each("QUORUM_PRICE_CACHED", 0, 10_000);
  const tiers = readWords(env, "QUORUM_MODEL_TIER", serviceTiers, names.length, complain);
  const chosen = readWords(env, "QUORUM_MODEL_EFFORT", efforts, names.length, complain);
  const concurrency = each("QUORUM_MODEL_CONCURRENCY", 1, 1000);
  const requests = each("QUORUM_MODEL_REQUESTS_PER_MINUTE", 1, 1e6);
  const tokens = each("QUORUM_MODEL_TOKENS_PER_MINUTE", 1000, 1e9);
  const seconds = one("QUORUM_MODEL_TIMEOUT_SECONDS", 1, 3600);
  const dayMicroUsdMax = (one("QUORUM_DAY_USD", 0, 1e6) ?? 25) * 1e6;
  const dayTokensMax = one("QUORUM_DAY_TOKENS", 0, 1e12) ?? null;
  // Models that share a value share its mistake.
  if (mistakes.length > 0) return no([...new Set(mistakes)]);

  const listings = routes.map((route) =>
    isFree(route) ? null : lookUpModel(route.name, route.access.baseUrl, Date.now()),
  );
  const [first, ...others] = routes.map((route, i) => ({
    name: route.name,
    access: route.access,
    pricing: pricingOf(route, listings[i], input[i] ?? output[i]),
    calledAs: { ...calledAs, ...variablesOf(route, env) },
    ...withSetPrices(listings[i] ?? assumedListing(route.name, isFree(route)), {
      input: input[i],
      output: output[i],
      cacheRead: cacheRead[i],
    }),
    tier: tiers[i] ?? usualTier,
    effort: chosen[i],
    concurrency: Math.floor(concurrency[i] ?? 8),
    requestsPerMinute: requests[i],
    tokensPerMinute: tokens[i],
  }));
  if (first === undefined) return no(mistakes);
  const isPriced = input.length > 0 && output.length > 0;
  const assumed = routes.filter((route, i) => !isPriced && !isFree(route) && listings[i] === null);
  return ok({
    deadlineMs: (seconds ?? 3600) * 1000,
    silenceMs: (seconds ?? 600) * 1000,
    models: [first, ...others],
    dayMicroUsdMax,
    dayTokensMax,
    notes: [
      ...misroutedNotes(routes),
      ...assumed.map(({ name }) => assumedPriceNote(name)),
      ...(env["QUORUM_MODEL"]?.trim() ? [] : underpricingNotes(first, listings[0]?.tiers[0])),
    ],
  });
}

/** A server on this machine may also be a gateway to a paid model. */
const isFree = ({ name, access }: Route): boolean => isLocal(access.baseUrl) && !isPaidByName(name);

function pricingOf(route: Route, listing?: Listing | null, set?: number): ModelSetting["pricing"] {
  if (set !== undefined) return "set";
  return isFree(route) ? "free" : listing ? "listed" : "assumed";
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

/** For checking the other settings where the keys are not at hand. */
export const placeholderKeys = (env: Env): string =>
  (env["QUORUM_MODEL"] ?? "")
    .split(",")
    .map(() => "-")
    .join();

function withDefaultModel(route: Route, complain: ComplainOfSetting): Route {
  const { defaultModel, baseUrl } = route.access;
  if (defaultModel === null)
    complain("QUORUM_MODEL", `is missing, and ${new URL(baseUrl).host} has no default model`);
  return { ...route, name: defaultModel ?? "" };
}

/** Without QUORUM_MODEL there is one model, whose name is empty until its server is known. */
function readNames(env: Env, complain: ComplainOfSetting): readonly string[] {
  const given = env["QUORUM_MODEL"]?.trim();
  if (!given) return [""];
  const names = given.split(",").map((n) => n.trim());
  if (names.some((n) => !/^[\x21-\x7e]{1,100}$/.test(n)))
    complain("QUORUM_MODEL", "contains no name");
  else if (names.length > modelsMax) complain("QUORUM_MODEL", `names ${names.length} models`);
  else if (new Set(names).size < names.length) complain("QUORUM_MODEL", "names a model twice");
  return names;
}

/** One word for all, or one each, where an empty one means the default. */
function readWords<Word extends string>(
  env: Env,
  name: Variable,
  words: readonly Word[],
  count: number,
  complain: ComplainOfSetting,
): readonly (Word | undefined)[] {
  const parts = (env[name] ?? "").split(",").map((one) => one.trim().toLowerCase());
  const found = parts.map((part) => words.find((word) => word === part));
  if (parts.some((part, i) => part !== "" && !found[i])) complain(name, "has an unknown value");
  fitsCount(name, parts, count, complain);
  return Array.from({ length: count }, (_, i) => found[parts.length > 1 ? i : 0]);
}

/** One value for all, or as many as asked for. Empty if the variable is not set. */
function readNumbers(
  env: Env,
  name: Variable,
  min: number,
  max: number,
  count: number,
  complain: ComplainOfSetting,
): readonly number[] {
  const text = env[name]?.trim();
  if (!text) return [];
  const parts = text.split(",");
  if (!fitsCount(name, parts, count, complain)) return [];
  const values: number[] = [];
  for (const part of parts) {
    const read = numberShape(min, max).safeParse(part);
    if (read.success) values.push(read.data);
    else complain(name, read.error.issues[0]?.message ?? "is not a number");
  }
  return parts.length > 1 ? values : values.flatMap((only) => Array<number>(count).fill(only));
}

/** The operator's daily limits. Money is counted unless all prices are set to zero. */
export function dayLimits({ models, dayMicroUsdMax, dayTokensMax }: ModelSettings): DayLimits {
  const mayCost = models.some((one) => one.pricing !== "set" || hasPrice(one));
  return { microUsd: mayCost ? dayMicroUsdMax : null, tokens: dayTokensMax };
}

export const hasPrice = ({ tiers: [{ input, output }] }: Listing): boolean => input + output > 0;
