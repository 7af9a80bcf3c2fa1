// Raises the output limit, once, for a model that uses it up on thinking.
import type { Prompt, Sample } from "../../core/prompts/prompt.ts";

/** Apply it before the call's cost is reserved, so that every budget sees the higher limit. */
export const withRaisedLimit = (prompt: Prompt): Prompt => ({
  ...prompt,
  outputTokensMax: 4 * prompt.outputTokensMax,
});

/** False where the server allowed less than the prompt's limit, or was already given more. */
export const needsRaisedLimit = (prompt: Prompt, sample: Sample): boolean =>
  sample.kind === "answered" && sample.thinkingCutAt === prompt.outputTokensMax;
