// Tokens and money of one call: what it can cost at most, and what it did cost.
import type { Prompt, Usage } from "../../core/prompts/prompt.ts";
import {
  countImages,
  imageTokensMax,
  inputTokensMax,
  messagesOf,
  newestTurnOf,
} from "../../engine/budget/tokens.ts";
import type { SlotRequest } from "../../engine/limits/rates-and-pauses.ts";
import type { Clock, Thinking } from "../../engine/ports.ts";
import type { Thought } from "../../engine/stores.ts";
import type { ModelSetting } from "./settings.ts";
import type { TokenCounts } from "./wire.ts";

export interface PricedModel {
  readonly setting: ModelSetting;
  readonly thinking: ReturnType<typeof thinkingLog>;
  /** The multiple of the standard prices at which the last reply outside Flex was billed. */
  surcharge: number;
  hasServedFlex: boolean;
}

export const guessTokensIn = (prompt: Prompt): number =>
  Math.ceil(messagesOf(prompt).reduce((sum, one) => sum + one.content.length, 0) / 3.6) +
  (countImages(prompt) * imageTokensMax) / 4;

/** A fair guess of all tokens of a call, for the rate limit: 3.6 characters each. */
export const tokensGuess = (prompt: Prompt): number =>
  guessTokensIn(prompt) + prompt.outputTokensMax;

const usualReplyTokens = 1000;

/** A guess of what a server counts when a call starts. If it counts more, it says so. */
export function allowancesNeeded(prompt: Prompt): NonNullable<SlotRequest["needs"]> {
  const uncachedTokens = guessTokensIn(prompt.turns?.length ? newestTurnOf(prompt) : prompt);
  const tokens = prompt.counted ? prompt.counted.tokens + uncachedTokens : guessTokensIn(prompt);
  return { requests: 1, tokens, uncachedTokens, outputTokens: usualReplyTokens };
}

export const reasoningFactorOf = (
  prompt: Pick<Prompt, "hasNoReasoningRoom" | "reasonsAtLength">,
) => (prompt.hasNoReasoningRoom ? 0 : prompt.reasonsAtLength ? 4 : 1);

/** What the call may think beyond the prompt's output limit. */
export function thinkingTokensOf(prompt: Prompt, { thinking }: PricedModel): number {
  const { reservedTokens, isOptional } = thinking.estimate();
  return isOptional ? reservedTokens * reasoningFactorOf(prompt) : reservedTokens;
}

type Input = Pick<TokenCounts, "input" | "cacheRead" | "cacheWrite" | "priceFactor">;

export function usageOf(counts: Input, outputTokens: number, { tiers }: ModelSetting): Usage {
  const { input: inputTokens, cacheRead, cacheWrite } = counts;
  const prices = tiers.findLast(({ aboveTokens }) => inputTokens > aboveTokens) ?? tiers[0];
  const standard =
    (inputTokens - cacheRead - cacheWrite) * prices.input +
    cacheRead * prices.cacheRead +
    cacheWrite * prices.cacheWrite +
    outputTokens * prices.output;
  const microUsd = Math.ceil(standard * counts.priceFactor);
  const cached = cacheRead > 0 && { cachedInputTokens: cacheRead };
  return { inputTokens, outputTokens, microUsd, ...cached };
}

/** The most that this input can cost: the cache has lost it, and all is written there again. */
function uncachedInput(input: number, model: PricedModel): Input {
  return { input, cacheRead: 0, cacheWrite: input, priceFactor: model.surcharge };
}

/** The input of a call that no server has counted. */
export const inputGuess = (prompt: Prompt, model: PricedModel): Input =>
  uncachedInput(inputTokensMax(prompt, tokensAbove), model);

/**
 * A token for up to four letters, for an indentation, and for every other byte. That is 1.4 to 1.9
 * times the count of OpenAI's tokenizer for code and prose, and the same for random Base64.
 */
const tokensAbove = (text: string): number =>
  Buffer.byteLength(text.replace(/ ?[A-Za-z][a-z]{0,3}| {1,8}/g, "x"));

const outputMax = (prompt: Prompt, model: PricedModel): number =>
  prompt.outputTokensMax + thinkingTokensOf(prompt, model);

/** What is reserved for a call. */
export const usageMax = (prompt: Prompt, model: PricedModel): Usage =>
  usageOf(uncachedInput(inputTokensMax(prompt), model), outputMax(prompt, model), model.setting);

/** What is charged for an answer that nobody read to its end. */
export const usageUnread = (prompt: Prompt, model: PricedModel): Usage =>
  usageOf(inputGuess(prompt, model), outputMax(prompt, model), model.setting);

/** Usage of an answer that came without a count, at 3 characters an output token. */
export function usageGuess(prompt: Prompt, text: string, model: PricedModel): Usage {
  const output = Math.ceil(text.length / 3) + thinkingTokensOf(prompt, model);
  return usageOf(inputGuess(prompt, model), output, model.setting);
}

/** Prices what the server counted, and records its thinking and tier. Null without a count. */
export function recordUsage(
  counts: TokenCounts | null,
  prompt: Prompt,
  model: PricedModel,
): Usage | null {
  if (counts === null || counts.output === null) return null;
  if (counts.priceFactor < 1) model.hasServedFlex = true;
  else model.surcharge = counts.priceFactor;
  model.thinking.record(counts.output - Math.min(counts.completion, prompt.outputTokensMax));
  return usageOf(counts, counts.output, model.setting);
}

// Estimates the thinking tokens that a server bills beyond a request's output limit.

/** Assumed possible until enough answers are known, and the most that one answer can reserve. */
const assumedTokens = 65_536;
/** More than a self-check makes: its trivial question says little about real ones. */
const answersMin = 8;
const answersMax = 32;
/** Answers also expire by age, because a model that no budget admits gives no new ones. */
const keptMs = 15 * 60_000;

/** @param priceOut millionths of a dollar for one output token. */
export function thinkingLog(priceOut: () => number, clock: Clock) {
  let answers: readonly Thought[] = [];
  return {
    record(tokens: number): void {
      answers = [...answers, { at: clock.now(), tokens }].slice(-answersMax);
    },
    /** Adds the answers of another log that this one lacks. @returns all, oldest first. */
    merge(others: readonly Thought[]): readonly Thought[] {
      const isNew = ({ at, tokens }: Thought): boolean =>
        !answers.some((one) => one.at === at && one.tokens === tokens);
      answers = [...answers, ...others.filter(isNew)]
        .sort((a, b) => a.at - b.at)
        .slice(-answersMax);
      return answers;
    },
    estimate(): Thinking {
      const since = clock.now() - keptMs;
      const recent = answers.filter((one) => one.at > since).map((one) => one.tokens);
      const [largest = 0, second = 0] = recent.toSorted((a, b) => b - a);
      const reservedTokens = Math.max(second, Math.min(largest, assumedTokens));
      const possible = Math.max(2 * largest, recent.length < answersMin ? assumedTokens : 0);
      const tokens = possible - reservedTokens;
      return { reservedTokens, headroom: { tokens, microUsd: Math.ceil(tokens * priceOut()) } };
    },
  };
}
