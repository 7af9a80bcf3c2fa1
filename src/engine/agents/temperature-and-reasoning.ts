// The temperature of a sample, and the output limit for a model that thinks.
import type { Prompt, Sample } from "../../core/prompts/prompt.ts";

/**
 * Each model cycles through these, so that its samples differ. Each round through the strata starts
 * one step later, so no model or prompt variant is tied to a temperature.
 */
const temperatures = [0.2, 0.4, 0.6, 0.8] as const;

export const temperatureOf = (variant: number, round: number): number =>
  temperatures[(variant + round) % temperatures.length] ?? 0.2;

/**
 * Raises the output limit, once, for a model that uses it up on thinking. Apply it before the
 * call's cost is reserved, so that every budget sees the higher limit.
 */
export const withRaisedLimit = (prompt: Prompt): Prompt => ({
  ...prompt,
  outputTokensMax: 4 * prompt.outputTokensMax,
});

/** False where the server allowed less than the prompt's limit, or was already given more. */
export const needsRaisedLimit = (prompt: Prompt, sample: Sample): boolean =>
  sample.kind === "answered" && sample.thinkingCutAt === prompt.outputTokensMax;
