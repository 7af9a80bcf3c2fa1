// Notices a server that drops part of a long prompt without an error.
import { digest } from "../../core/kernel.ts";
import type { Prompt } from "../../core/prompts/prompt.ts";
import { messagesOf } from "../../engine/budget/tokens.ts";
import type { Clock } from "../../engine/ports.ts";
import { callFailure, type CallRetry } from "./failure-causes.ts";

/** After this long the server is tried again: its context may have been raised. */
const keptMs = 5 * 60_000;
/** No context is so small that a shorter prompt would be truncated. */
const checkedTokensMin = 500;
const openingsMax = 1000;

/** Words, numbers and runs of punctuation. Tokenizers split these further but rarely join them. */
const pieces = /[^\s\p{L}\p{N}]?[\p{L}\p{M}]+|\p{N}{1,3}|[^\s\p{L}\p{N}]+/gu;

/** A low estimate that indentation and ruled lines do not inflate. */
function tokensMin(prompt: Prompt): number {
  const text = messagesOf(prompt)
    .map((one) => one.content)
    .join("\n");
  return Math.floor(Math.min(0.9 * (text.match(pieces)?.length ?? 0), text.length / 5));
}

export function truncationLog(clock: Clock) {
  let first: number | undefined;
  /** The server's counts for the first prompts of recent conversations. */
  const openings = new Map<string, number>();
  let countsVary = false;
  let last:
    { readonly sent: number; readonly until: number; readonly retry: CallRetry } | undefined;
  return {
    /** The failure, if the server's count of input tokens shows a truncation; 0 is no count. */
    check(prompt: Prompt, read: number): CallRetry | null {
      if (read === 0) return null;
      const sent = tokensMin(prompt);
      countsVary ||= read !== (first ??= read);
      // A count that never changes is a placeholder, unless it is about the size of a context.
      const isReal = countsVary || (read > 500 && (read + 8) % 512 <= 16);
      // Ollama drops the oldest messages first, but a conversation can only grow.
      const key = digest(prompt.system + prompt.user);
      const turns = tokensMin({ ...prompt, system: "", user: "", tools: [] });
      const least = Math.max(sent, Math.floor(0.8 * (openings.get(key) ?? 0)) + turns);
      if (turns === 0) openings.set(key, read);
      if (openings.size > openingsMax) openings.delete(openings.keys().next().value ?? key);
      if (!isReal || least < checkedTokensMin || read >= least) return null;
      const because =
        `the model server truncated a prompt of at least ${least} tokens to ${read}; ` +
        "raise its context length (for Ollama, OLLAMA_CONTEXT_LENGTH=32768)";
      const retry = callFailure(because, { lasting: true, tooLong: true });
      const isFirst = last === undefined;
      last = { sent, until: clock.now() + keptMs, retry };
      // Prompts are shortened without a message, so the first case is reported as a retry.
      return isFirst ? callFailure(because, { retryAfterMs: 0 }) : retry;
    },
    /** The failure, if a prompt of at most this length was truncated recently. */
    predict: (prompt: Prompt): CallRetry | null =>
      last && clock.now() < last.until && tokensMin(prompt) >= last.sent ? last.retry : null,
  };
}
