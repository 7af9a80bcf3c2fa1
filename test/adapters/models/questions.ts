// Settings, a prompt and a draw for tests of the model edge.
import { parseModelSettings, type ModelSettings } from "../../../src/adapters/models/settings.ts";
import type { Draw, Image, Prompt } from "../../../src/core/prompts/prompt.ts";

export const key = "sk-test-0123456789abcdef";
export const host = "https://models.example.test";

export function settings(env: Readonly<Record<string, string>> = {}): ModelSettings {
  const read = parseModelSettings({
    OPENAI_API_KEY: key,
    OPENAI_BASE_URL: `${host}/v1`,
    QUORUM_MODEL: "small",
    QUORUM_PRICE_IN: "2",
    QUORUM_PRICE_OUT: "10",
    ...env,
  });
  if (!read.ok) throw new Error(read.error.join("\n"));
  return read.value;
}

export const prompt: Prompt = {
  about: { task: { role: "tests", round: 0, n: 0 }, unit: null, part: null, tree: new Map() },
  system: "Be brief.",
  user: "Write f.",
  outputTokensMax: 100,
};

/** What is charged if nobody reads the answer to `prompt`: 72 input tokens and the whole limit. */
export const unreadMicroUsd = 72 * 2.5 + 100 * 10;

export const picture: Image = { name: "totals.png", mediaType: "image/png", base64: "iVBORw0K" };

export const draw: Draw = { model: 0, variant: 0, temperature: 0.4, seed: 7 };

/** A chat completion as OpenAI's server sends it. */
export const completion = (choice: unknown, more: unknown = {}): Record<string, unknown> => ({
  id: "chatcmpl-1",
  object: "chat.completion",
  created: 1,
  model: "small",
  choices: [choice],
  usage: { prompt_tokens: 20, completion_tokens: 5, total_tokens: 25 },
  ...Object(more),
});

export const saying = (content: unknown, finish: unknown = "stop", more: unknown = {}) => ({
  index: 0,
  finish_reason: finish,
  message: { role: "assistant", content, ...Object(more) },
});
