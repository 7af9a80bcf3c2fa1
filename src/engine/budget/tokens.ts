// The most tokens that a prompt and its answer can have, whatever the tokenizer.
import type { Draw, Prompt, Usage } from "../../core/prompts/prompt.ts";
import type { SpendSum } from "../../core/run/spend.ts";
import type { Model } from "../ports.ts";

/** Tokens that a chat template may add around one message. */
const templateTokens = 32;
/** Providers scale an image down to at most about 5,000 tokens. */
export const imageTokensMax = 8000;
/** What a server adds to a prompt to explain tools. */
const toolUseTokens = 1000;

interface Message {
  readonly role: "system" | "user" | "assistant";
  readonly content: string;
}

/** The text that is sent, in order, for counting and comparing. */
export const messagesOf = ({ system, user, tools = [], turns = [] }: Prompt): Message[] => [
  { role: "system", content: system + (tools.length > 0 ? JSON.stringify(tools) : "") },
  { role: "user", content: user },
  ...turns.flatMap(({ reply, calls = [], feedback }): Message[] => [
    { role: "assistant", content: reply.trim() === "" ? "(no reply)" : reply },
    ...calls.flatMap(({ id, name, arguments: given, result }): Message[] => [
      { role: "assistant", content: `${id} ${name} ${given}` },
      { role: "user", content: result },
    ]),
    { role: "user", content: feedback },
  ]),
];

export const countImages = ({ images = [], turns = [] }: Prompt): number =>
  turns.reduce((sum, turn) => sum + (turn.images?.length ?? 0), images.length);

type Measure = (text: string) => number;

/**
 * No more input tokens than this: a byte-level tokenizer never makes more tokens than there are
 * bytes. Ordinary text has about a quarter of it.
 */
function inputBytesOf(prompt: Prompt, measure: Measure = Buffer.byteLength): number {
  const { tools = [], turns = [] } = prompt;
  const texts = messagesOf(prompt).map(({ content }) => measure(content) + templateTokens);
  const reasoning = turns.map(({ native }) => native?.json.length ?? 0);
  const others = countImages(prompt) * imageTokensMax + (tools.length > 0 ? toolUseTokens : 0);
  return [...texts, ...reasoning].reduce((sum, tokens) => sum + tokens, others);
}

/** What a prompt adds to the one before it in its conversation. */
export const newestTurnOf = ({ about, outputTokensMax, turns = [] }: Prompt): Prompt => ({
  about,
  outputTokensMax,
  system: "",
  user: "",
  turns: turns.slice(-1),
});

/**
 * The server's last count, and the bytes of what is new. Earlier turns get a margin, because they
 * are sent in another form if the server refuses them.
 * @param measure takes the place of bytes, where no strict bound is needed.
 */
export function inputTokensMax(prompt: Prompt, measure?: Measure): number {
  const { counted, turns = [] } = prompt;
  const added = inputBytesOf(newestTurnOf(prompt), measure) + turns.length * templateTokens;
  return Math.min(inputBytesOf(prompt, measure), (counted?.tokens ?? Infinity) + added);
}

/** Tokens and money of one call at their most. */
export const usageMaxOf = (model: Model, prompt: Prompt, draw: Draw): Usage =>
  model.usageMax?.(prompt, draw) ?? {
    inputTokens: inputBytesOf(prompt),
    outputTokens: prompt.outputTokensMax + (model.thinking?.(draw).reservedTokens ?? 0),
    microUsd: model.costMax(prompt, draw),
  };

/** A call's usage as budgets count it. */
export const sumOf = ({ microUsd, inputTokens, outputTokens }: Usage): SpendSum => ({
  microUsd,
  tokens: inputTokens + outputTokens,
});
