// Tokens and money of one call: what it can cost at most, and what it did cost.
import type { Prompt, Usage } from "../../core/prompts/prompt.ts";
import { imageTokensMax, inputTokensMax, messagesOf } from "../../engine/budget/tokens.ts";
import type { ModelSetting } from "./settings.ts";
import type { ThinkingLog } from "./thinking.ts";
import type { Counts } from "./wire.ts";

interface Priced {
  readonly setting: ModelSetting;
  readonly thinking: ThinkingLog;
}

/** A fair guess of all tokens of a call, for the rate limit: 3.6 characters each. */
export const tokensGuess = (prompt: Prompt): number =>
  Math.ceil(messagesOf(prompt).reduce((sum, one) => sum + one.content.length, 0) / 3.6) +
  ((prompt.images?.length ?? 0) * imageTokensMax) / 4 +
  prompt.outputTokensMax;

type Input = Pick<Counts, "input" | "cacheRead" | "cacheWrite">;

function usageOf(counts: Input, outputTokens: number, { tiers }: ModelSetting): Usage {
  const { input: inputTokens, cacheRead, cacheWrite } = counts;
  const prices = tiers.findLast(({ aboveTokens }) => inputTokens > aboveTokens) ?? tiers[0];
  const microUsd = Math.ceil(
    (inputTokens - cacheRead - cacheWrite) * prices.input +
      cacheRead * prices.cacheRead +
      cacheWrite * prices.cacheWrite +
      outputTokens * prices.output,
  );
  const cached = cacheRead > 0 && { cachedInputTokens: cacheRead };
  return { inputTokens, outputTokens, microUsd, ...cached };
}

/** The dearest that the input can be: as many tokens as bytes, all written to the cache. */
function inputMax(prompt: Prompt): Input {
  const input = inputTokensMax(prompt);
  return { input, cacheRead: 0, cacheWrite: input };
}

/** What is reserved for a call, and charged for an answer that nobody read to its end. */
export const usageMax = (prompt: Prompt, { setting, thinking }: Priced): Usage =>
  usageOf(inputMax(prompt), prompt.outputTokensMax + thinking.estimate().reservedTokens, setting);

/** Usage of an answer that came without a count: the input at its most, 3 characters a token. */
export function usageGuess(prompt: Prompt, text: string, { setting, thinking }: Priced): Usage {
  const output = Math.ceil(text.length / 3) + thinking.estimate().reservedTokens;
  return usageOf(inputMax(prompt), output, setting);
}

/** Prices what the server counted, and records its thinking. Null where it counted too little. */
export function recordUsage(counts: Counts | null, prompt: Prompt, model: Priced): Usage | null {
  if (counts === null || counts.output === null) return null;
  model.thinking.record(counts.output - Math.min(counts.completion, prompt.outputTokensMax));
  return usageOf(counts, counts.output, model.setting);
}
