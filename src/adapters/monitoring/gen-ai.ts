// A model call in OpenTelemetry's GenAI conventions. Their names may still change, so they are only
// here. Source: OpenTelemetry semantic conventions, "Generative client AI spans", Inference.
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Attributes } from "./traces-otlp.ts";

export const spanName = (model: string): string => `chat ${model}`;

const finishReasons = { stop: "stop", length: "length", filter: "content_filter" };

/** Numbers and fixed words only: nothing of the prompt, the answer or the server's message. */
export const ofCall = (model: string, prompt: Prompt, draw: Draw, sample: Sample): Attributes => ({
  "gen_ai.operation.name": "chat",
  // It names the API that is spoken, whoever runs the server.
  "gen_ai.provider.name": "openai",
  "gen_ai.request.model": model,
  "gen_ai.request.max_tokens": prompt.outputTokensMax,
  "gen_ai.request.seed": draw.seed,
  "gen_ai.response.finish_reasons":
    sample.kind === "answered" ? [finishReasons[sample.finish]] : undefined,
  "gen_ai.usage.input_tokens": sample.usage?.inputTokens,
  "gen_ai.usage.cache_read.input_tokens": sample.usage?.cachedInputTokens,
  "gen_ai.usage.output_tokens": sample.usage?.outputTokens,
});
