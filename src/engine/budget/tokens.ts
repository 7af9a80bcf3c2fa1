// The most tokens that a prompt and its answer can have, whatever the tokenizer.
import type { Prompt, Usage } from "../../core/prompts/prompt.ts";
import type { SpendSum } from "../../core/run/spend.ts";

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

/**
 * No more input tokens than this: a byte-level tokenizer never makes more tokens than there are
 * bytes. Ordinary text has about a quarter of it.
 */
export function inputTokensMax(prompt: Prompt): number {
  const { images = [], tools = [], turns = [] } = prompt;
  const texts = messagesOf(prompt).map(
    ({ content }) => Buffer.byteLength(content) + templateTokens,
  );
  const reasoning = turns.map(({ native }) => native?.json.length ?? 0);
  const others = images.length * imageTokensMax + (tools.length > 0 ? toolUseTokens : 0);
  return [...texts, ...reasoning].reduce((sum, tokens) => sum + tokens, others);
}

/** Input and output of one call at its most. */
export const tokensMax = (prompt: Prompt): number =>
  inputTokensMax(prompt) + prompt.outputTokensMax;

/** A call's usage as budgets count it. */
export const sumOf = ({ microUsd, inputTokens, outputTokens }: Usage): SpendSum => ({
  microUsd,
  tokens: inputTokens + outputTokens,
});
