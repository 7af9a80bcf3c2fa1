// The prices and context windows of models: as listed, as assumed for an unknown model, or as the
// operator sets them.
import { calcPrice, type ModelPrice, type PriceCalculation } from "@pydantic/genai-prices";

/** Above what most models cost, so that a money cap errs to the safe side. */
const assumedPrice = { input: 5, output: 20 } as const;
/** What OpenAI and Anthropic charge for writing to the cache, as a multiple of the input price. */
const cacheWriteFactor = 1.25;

export const assumedPriceNote = (names: readonly string[]): string =>
  `The price of ${names.join(", ")} is not known, so Quorum assumes $${assumedPrice.input} and ` +
  `$${assumedPrice.output} per million input and output tokens; set QUORUM_PRICE_IN and ` +
  "QUORUM_PRICE_OUT to what your models cost.";

export function assumedListing(isFree: boolean): Listing {
  const { input, output } = isFree ? { input: 0, output: 0 } : assumedPrice;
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

/**
 * Models that are newer than the package's data, each with a listed model for which its provider
 * publishes the same prices and window. An entry is not used once the package lists the model.
 */
const listedAs: Readonly<Record<string, string>> = {
  "gpt-6.2-sol": "gpt-6.1-sol",
  "claude-sonnet-5-6": "claude-sonnet-5-5",
};

/** Resellers charge the maker's price for these. Every host of open weights sets its own. */
const closedModels = /^(gpt-(?!oss)|o\d|claude-|gemini-|grok-)/i;

const hourMs = 3_600_000;

/**
 * The model as the provider at this address lists it, else a closed model as its maker does. Where
 * the price depends on the time of day, the dearest counts, so that a budget errs to the safe side.
 */
export function lookUpModel(name: string, baseUrl: string, now: number): Listing | null {
  const bare = name.slice(name.lastIndexOf("/") + 1);
  const atMaker = closedModels.test(bare) ? [bare, listedAs[bare] ?? bare] : [];
  const ways = [[name, baseUrl] as const, ...atMaker.map((id) => [id] as const)];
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
    if (dearest) return listingOf(dearest);
  }
  return null;
}

function listingOf({ model, model_price: listed }: PriceCalculation): Listing {
  const starts = Object.values(listed).flatMap((price) =>
    typeof price === "object" ? price.tiers.map(({ start }) => start) : [],
  );
  const later = [...new Set(starts)].toSorted((a, b) => a - b);
  return {
    tiers: [tierOf(listed, 0), ...later.map((start) => tierOf(listed, start))],
    windowTokens: model.context_window ?? null,
  };
}

function tierOf(listed: ModelPrice, aboveTokens: number): Tier {
  const priceOf = (key: string): number | undefined => {
    const price = listed[key];
    if (typeof price !== "object") return price;
    return price.tiers.findLast(({ start }) => start <= aboveTokens)?.price ?? price.base;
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
