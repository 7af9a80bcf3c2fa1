// How long a conversation may grow, and what happens to one that outgrows the model's window.
import type { Turn } from "./prompt.ts";

interface Limited {
  readonly limits: { readonly contextTokensMax?: number | undefined };
}

/** Providers charge more for a longer prompt, and models attend to it less well. */
const tokensMax = 160_000;

/**
 * Tokens are estimated from characters, and the reply needs room too, so a small window is filled
 * only to half.
 * @param windowTokens null where the model's window is not known.
 */
export function conversationTokens({ limits }: Limited, windowTokens: number | null): number {
  const window = windowTokens ?? Infinity;
  if (limits.contextTokensMax !== undefined) return Math.min(limits.contextTokensMax, window / 2);
  return Math.min(tokensMax, Math.max(window / 2, window * 0.8 - 16_000));
}

const sizeOf = ({ reply, calls = [], feedback }: Turn): number =>
  calls.reduce((sum, one) => sum + one.arguments.length + one.result.length, 0) +
  reply.length +
  feedback.length;

const note =
  "Your context was full, so the start of this conversation is no longer shown. Your edits stay.";

/**
 * The turns as they are while they fit, so that the provider's cache holds. After that, the newest
 * that fit into half the room, so that the cache holds for long again.
 */
export function withinWindow(turns: readonly Turn[], charsMax: number): readonly Turn[] {
  const last = turns.at(-1);
  if (!last || turns.reduce((sum, turn) => sum + sizeOf(turn), 0) <= charsMax) return turns;
  const newest = shorten({ ...last, feedback: `${last.feedback}\n${note}`.trim() }, charsMax);
  let size = sizeOf(newest);
  const earlier = turns
    .slice(0, -1)
    .toReversed()
    .filter((turn) => (size += sizeOf(turn)) <= charsMax / 2);
  return [...earlier.toReversed(), newest];
}

/** A turn that is too long by itself keeps its results, and the end of the reply. */
function shorten(turn: Turn, charsMax: number): Turn {
  if (sizeOf(turn) <= charsMax) return turn;
  const { reply, feedback } = turnAsText(turn);
  const kept = Math.max(300, Math.floor(charsMax) - feedback.length);
  return { reply: reply.slice(-kept).toWellFormed(), feedback };
}

/** The turn with its tool calls and their results as plain text. */
export const turnAsText = ({ reply, calls = [], feedback }: Turn): Turn => ({
  reply: [reply, ...calls.map((one) => `${one.name} ${one.arguments}`)].join("\n"),
  feedback: [...calls.map(({ result }) => result), feedback].join("\n"),
});
