// Responses that are built, not recorded. Each names its server and source.
import { completion, saying } from "../questions.ts";
import { from, unconfirmed } from "./sources.ts";

type Exchange<Expected> = readonly [source: string, status: number, body: object, Expected];

const error = (message: string, more: object = {}) => ({ error: { message, ...more } });
const quota = "You exceeded your current quota, please check your plan and billing details.";
const gemini = (quotaId: string, limit: number) => [
  error(`${quota}\n* Quota exceeded, limit: ${limit}`, {
    code: 429,
    status: "RESOURCE_EXHAUSTED",
    details: [{ violations: [{ quotaId }] }, { retryDelay: "33s" }],
  }),
];
const deprecated = error("`temperature` is deprecated for this model.");
const forbidden = { type: "extra_forbidden", loc: ["body", "seed"], input: "temperature" };

/** With the field that the next request leaves out. */
export const refusedFields: readonly Exchange<string>[] = [
  [from.anthropic, 400, deprecated, "temperature"],
  [
    unconfirmed("OpenRouter"),
    400,
    error("Provider returned error", { metadata: { raw: JSON.stringify(deprecated) } }),
    "temperature",
  ],
  [unconfirmed("a gateway"), 500, deprecated, "temperature"],
  [from.geminiField, 400, [error('Unknown name "seed": Cannot find field.')], "seed"],
  [from.mistralNested, 422, { object: "error", message: { detail: [forbidden] } }, "seed"],
  [unconfirmed("Ollama"), 400, error('"small" does not support thinking'), "reasoning_effort"],
  [unconfirmed("Azure"), 400, error("Encrypted content is not supported"), "reasoning_effort"],
  [unconfirmed("Groq"), 400, error("`reasoning_effort` must be `none`"), "reasoning_effort"],
  [
    unconfirmed("Mistral"),
    422,
    { detail: [{ loc: ["body", "stream_options"] }] },
    "stream_options",
  ],
  [unconfirmed("OpenAI"), 400, error("You must be verified to stream this model."), "stream"],
  [from.mistral, 422, { detail: [forbidden] }, "seed"],
  [
    from.azureField,
    400,
    error("'max_tokens' is not supported. Use 'max_completion_tokens' instead."),
    "max_tokens",
  ],
];

/** With the output limit that follows one of 32,000. */
export const refusedLimits: readonly Exchange<number>[] = [
  [from.deepSeekLimit, 400, error("the valid range of max_tokens is [1, 8192]"), 8192],
  [from.openAiLimit, 400, error("max_tokens is too large: 32000. At most 16384 tokens."), 16_384],
  [
    unconfirmed("vLLM"),
    400,
    { message: "'max_tokens' is too large: 32000. The maximum context length is 16384" },
    16_000,
  ],
  [from.scaleway, 416, error("max_completion_tokens is limited for this model"), 16_000],
  [from.groqSize, 413, error("Request too large (TPM): Limit 30000, Requested 32020"), 16_000],
];

/** With the wait in milliseconds. */
export const rateLimits: readonly Exchange<number | null>[] = [
  [from.geminiQuota, 429, gemini("InputTokensPerModelPerMinute", 250_000), 33_000],
  [from.llamaCpp, 503, error("Loading model", { code: 503, type: "unavailable_error" }), 10_000],
  [from.geminiRate, 429, error(quota, { code: 429, status: "RESOURCE_EXHAUSTED" }), null],
  [
    from.groqRate,
    429,
    error("Limit reached (TPM). Try again in 1m4.5s. See /settings/billing"),
    64_500,
  ],
  [
    unconfirmed("OpenAI"),
    429,
    error("Limit on requests per min. Try again in 20ms. See /account/billing"),
    20,
  ],
  [from.azureRate, 429, error("Exceeded token rate limit. Please retry after 7 seconds."), 7000],
  [from.openRouterFlag, 402, error("Wait", { code: "in_flight_budget_exhausted" }), null],
  [from.openRouter, 200, error("free-models-per-min. Add credits.", { code: 429 }), null],
];

/** With what the message says. */
export const lastingFailures: readonly Exchange<string>[] = [
  [from.openAiQuota, 429, error(quota, { code: "insufficient_quota" }), "quota is used up"],
  [from.geminiQuota, 429, gemini("RequestsPerDayPerProject", 20), "used up (429: You exceeded"],
  [from.geminiQuota, 429, gemini("InputTokensPerModelPerMinute", 0), "quota is used up"],
  [
    from.anthropicLimits,
    429,
    error("No more", { code: "enforced_spend_limit_reached" }),
    "used up",
  ],
  [unconfirmed("Anthropic"), 400, error("Your credit balance is too low"), "add credit"],
  [from.openRouterFlag, 403, error("Key limit exceeded (total limit)"), "raise it or add credit"],
  [unconfirmed("OpenAI"), 404, error("The model `small` has been deprecated"), "name another"],
  [unconfirmed("Groq"), 400, error("Gone", { code: "model_decommissioned" }), "name another"],
  [unconfirmed("a gateway"), 401, error("no ".repeat(500)), "check OPENAI_API_KEY"],
  [unconfirmed("Gemini"), 400, [error("API key not valid.")], "check OPENAI_API_KEY"],
  [unconfirmed("xAI"), 400, { error: "Incorrect API key provided" }, "check OPENAI_API_KEY"],
  [from.deepSeekErrors, 402, error("Insufficient Balance"), "no credit"],
  [unconfirmed("a gateway"), 403, error("This account was flagged."), "refused the key"],
  [
    from.llamaCpp,
    500,
    error("Context size has been exceeded.", { code: 500, type: "server_error" }),
    "lower QUORUM_MODEL_CONCURRENCY",
  ],
  [from.lmStudio, 400, { error: "greater than the context length (n_ctx: 4096)" }, "too long"],
  [
    from.openAiSize,
    429,
    error("Request too large (TPM): Limit 30000, Requested 31000"),
    "too long",
  ],
];

const thought = (reasoning_tokens: number) => ({
  usage: {
    prompt_tokens: 20,
    completion_tokens: 100,
    completion_tokens_details: { reasoning_tokens },
  },
});
const filtered = { finish: "filter" };
const thinking = { finish: "length", thinkingCutAt: 100 };
const text = "word ".repeat(30);

/** With how the answer ends, at an output limit of 100. */
export const endings: readonly Exchange<object>[] = [
  [
    from.openRouterFlag,
    403,
    error("Your input was flagged", { metadata: { flagged_input: "context length per minute" } }),
    filtered,
  ],
  [from.openRouterFlag, 403, error("Forbidden", { metadata: { flagged_input: "a" } }), filtered],
  [from.openRouterFlag, 403, error("Request blocked: prompt injection patterns"), filtered],
  [
    from.groqTool,
    400,
    error("Tool choice is none, but model called a tool", {
      code: "tool_use_failed",
      failed_generation: '{"name": "open", "arguments": {"path": "context length"}}',
    }),
    { finish: "stop", text: "" },
  ],
  [from.vllm, 200, completion(saying("a", "length", { reasoning: text })), thinking],
  [unconfirmed("OpenAI"), 400, error("Invalid prompt: your prompt was flagged"), filtered],
  [unconfirmed("OpenAI"), 200, completion(saying("", "length"), thought(100)), thinking],
  [unconfirmed("OpenAI"), 200, completion(saying(text, "length"), thought(70)), thinking],
  [
    unconfirmed("OpenAI"),
    200,
    completion(saying(text, "length"), thought(0)),
    { finish: "length" },
  ],
  [unconfirmed("Azure"), 400, error("max_tokens or model output limit was reached"), thinking],
  [unconfirmed("Gemini"), 200, completion({ finish_reason: "length" }), thinking],
  [
    unconfirmed("DeepSeek"),
    200,
    completion(saying("a", "length", { reasoning_content: text })),
    thinking,
  ],
  [unconfirmed("vLLM"), 200, completion(saying(`<think>${text}</think>a`, "length")), thinking],
];

export const refusedImages: readonly Exchange<null>[] = [
  [from.ollamaImage, 400, error("this model does not support image input"), null],
  [from.openRouterImage, 404, error("No endpoints found that support image input"), null],
  [unconfirmed("llama.cpp"), 500, error("image input is not supported"), null],
  [unconfirmed("DeepSeek"), 400, error("unknown variant `image_url`, expected `text`"), null],
  [unconfirmed("a gateway"), 413, error("Payload too large"), null],
];
