// The most tokens that a prompt and its answer can have, whatever the tokenizer.
import type { Prompt, Usage } from "../../core/agent/prompt.ts";
import type { Sum } from "../../core/run/budget/spend.ts";

/** Tokens that a chat template may add around one message. */
const templateTokens = 32;

interface Message {
  readonly role: "system" | "user" | "assistant";
  readonly content: string;
}

/** All that is sent, in order. Some servers refuse an empty message, so an empty reply is named. */
export const messagesOf = ({ system, user, turns = [] }: Prompt): Message[] => [
  { role: "system", content: system },
  { role: "user", content: user },
  ...turns.flatMap(({ reply, feedback }): Message[] => [
    { role: "assistant", content: reply.trim() === "" ? "(no reply)" : reply },
    { role: "user", content: feedback },
  ]),
];

/**
 * No more input tokens than this: a byte-level tokenizer never makes more tokens than there are
 * bytes. Ordinary text has about a quarter of it.
 */
export const inputTokensMax = (prompt: Prompt): number =>
  messagesOf(prompt).reduce((sum, one) => sum + Buffer.byteLength(one.content) + templateTokens, 0);

/** Input and output of one call at its most. */
export const tokensMax = (prompt: Prompt): number =>
  inputTokensMax(prompt) + prompt.outputTokensMax;

/** Usage as budgets count it. */
export const sumOf = ({ microUsd, inputTokens, outputTokens }: Usage): Sum => ({
  microUsd,
  tokens: inputTokens + outputTokens,
});
