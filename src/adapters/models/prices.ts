// The prices and context windows of models: as listed, as assumed for an unknown model, or as the
// operator sets them.
import { calcPrice, type ModelPrice, type PriceCalculation } from "@pydantic/genai-prices";
import { regionFactor } from "./service-tiers.ts";

/** Resellers charge the maker's price for these. Every host of open weights sets its own. */
const closedModels = /^(gpt-(?!oss|neo|[j2]\b)|chatgpt-|codex-|o\d|claude-|gemini-|grok-)/i;

/** As in `us.anthropic.claude-…` or `azure-gpt-…`. `qwen3-claude-distill` has open weights. */
const resellerPrefixes =
  /^((us|eu|apac|global|openai|anthropic|google|xai|azure|bedrock|vertex|databricks)[.:_-])+/i;

const bareName = (name: string): string =>
  name.slice(name.lastIndexOf("/") + 1).replace(resellerPrefixes, "");

/** How gateways name a host that they forward to. A maker's name, as in `qwen/…`, says nothing. */
const paidHosts =
  /^(openrouter|azure(_ai)?|bedrock|vertex_ai|groq|together_ai|fireworks_ai|deepinfra)\//i;

/** Makers of open weights serve them under these names, which no local copy has. */
const hostedNames = /^(deepseek-(chat|reasoner)|(mi|mini|magi|code|dev)stral-[\w-]{0,20}latest)$/i;

/** Whether the name alone shows that somebody bills for the model, wherever it is asked. */
export const isPaidByName = (name: string): boolean =>
  closedModels.test(bareName(name)) || hostedNames.test(bareName(name)) || paidHosts.test(name);

/** A money cap errs to the safe side, so a maker's new model counts as much as its flagship. */
const assumedPriceOf = (name: string) =>
  closedModels.test(bareName(name)) ? { input: 10, output: 50 } : { input: 5, output: 20 };

/** What OpenAI and Anthropic charge for writing to the cache, as a multiple of the input price. */
const cacheWriteFactor = 1.25;

export function assumedPriceNote(name: string): string {
  const { input, output } = assumedPriceOf(name);
  return (
    `The price of ${name} is not known, so Quorum assumes $${input} and $${output} per million ` +
    "input and output tokens; set QUORUM_PRICE_IN and QUORUM_PRICE_OUT to what your models cost."
  );
}

export function assumedListing(name: string, isFree: boolean): Listing {
  const { input, output } = isFree ? { input: 0, output: 0 } : assumedPriceOf(name);
  const cache = { cacheRead: input, cacheWrite: input * cacheWriteFactor };
  return { tiers: [{ aboveTokens: 0, input, output, ...cache }], windowTokens: null };
}

type SetPrices = Readonly<Record<Exclude<keyof Prices, "cacheWrite">, number | undefined>>;

/** Set prices win. Those of the cache keep their ratio to the input price unless they are set. */
export function withSetPrices(
  { tiers: [base, ...later], windowTokens }: Listing,
  set: SetPrices,
): Listing {
  const priced = (tier: Tier): Tier => {
    const input = set.input ?? tier.input;
    const scaled = (price: number, factor: number): number =>
      input * (tier.input > 0 ? price / tier.input : factor);
    return {
      aboveTokens: tier.aboveTokens,
      input,
      output: set.output ?? tier.output,
      cacheRead: Math.min(input, set.cacheRead ?? scaled(tier.cacheRead, 1)),
      cacheWrite: scaled(tier.cacheWrite, cacheWriteFactor),
    };
  };
  return { tiers: [priced(base), ...later.map(priced)], windowTokens };
}

// Prices and context windows of known models, from the data that genai-prices ships.

/** Dollars per million tokens, which is the same as millionths of a dollar per token. */
export interface Prices {
  readonly input: number;
  readonly output: number;
  /** For input that the server took from its cache; at most `input`. */
  readonly cacheRead: number;
  /** For input that the server wrote to its cache; at least `input`. */
  readonly cacheWrite: number;
}

/** The prices of a whole call that has more than so many input tokens. */
interface Tier extends Prices {
  readonly aboveTokens: number;
}

export interface Listing {
  /** In rising order, beginning at 0. */
  readonly tiers: readonly [Tier, ...Tier[]];
  readonly windowTokens: number | null;
}

/** OpenAI's regional addresses cost more for GPT-5.4 and later models. */
const isSurcharged = (name: string, baseUrl: string): boolean =>
  /^https:\/\/\w+\.api\.openai\.com\//.test(baseUrl) && /^gpt-(5\.[4-9]|[6-9])/i.test(name);

const hourMs = 3_600_000;

/**
 * The model as the provider at this address lists it, else a closed model as its maker does. Where
 * the price depends on the time of day, the dearest counts, so that a budget errs to the safe side.
 */
export function lookUpModel(name: string, baseUrl: string, now: number): Listing | null {
  const bare = bareName(name);
  // OpenRouter writes the versions of Claude with a dot.
  const atMaker = closedModels.test(bare) ? [bare, bare.replace(/^(claude-[^.]*)\./, "$1-")] : [];
  const ways = [[name, baseUrl] as const, ...atMaker.map((id) => [id] as const)];
  const surcharge = isSurcharged(bare, baseUrl) ? regionFactor : 1;
  for (const [id, providerApiUrl] of ways) {
    const [dearest] = Array.from({ length: 8 }, (_, i) => new Date(now + 3 * i * hourMs))
      .map((timestamp) =>
        calcPrice({ input_tokens: 1000 }, id, {
          timestamp,
          ...(providerApiUrl && { providerApiUrl }),
        }),
      )
      .filter((found) => found !== null)
      .filter(({ model_price }) => model_price["output_mtok"] !== undefined)
      .toSorted((a, b) => b.total_price - a.total_price);
    if (dearest) return listingOf(dearest, surcharge);
  }
  return null;
}

function listingOf({ model, model_price: listed }: PriceCalculation, factor: number): Listing {
  const starts = Object.values(listed).flatMap((price) =>
    typeof price === "object" ? price.tiers.map(({ start }) => start) : [],
  );
  const later = [...new Set(starts)].toSorted((a, b) => a - b);
  return {
    tiers: [tierOf(listed, 0, factor), ...later.map((start) => tierOf(listed, start, factor))],
    windowTokens: model.context_window ?? null,
  };
}

function tierOf(listed: ModelPrice, aboveTokens: number, factor: number): Tier {
  const priceOf = (key: string): number | undefined => {
    const price = listed[key];
    if (typeof price !== "object") return price && factor * price;
    const tier = price.tiers.findLast(({ start }) => start <= aboveTokens);
    return factor * (tier?.price ?? price.base);
  };
  const input = priceOf("input_mtok") ?? 0;
  return {
    aboveTokens,
    input,
    output: priceOf("output_mtok") ?? 0,
    cacheRead: Math.min(input, priceOf("cache_read_mtok") ?? input),
    cacheWrite: Math.max(input, priceOf("cache_write_mtok") ?? input),
  };
}
