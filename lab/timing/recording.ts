// Recorded model calls, one JSON object a line, and the reply that fits a new call best.
import { z } from "zod";

export const messagesShape = z.array(z.object({ role: z.string(), content: z.string() })).min(1);
const callShape = z.object({ messages: messagesShape, reply: z.string() });

export type Messages = z.output<typeof messagesShape>;
export type Call = z.output<typeof callShape>;

/** Throws for a line that is not a call. */
export const readRecording = (text: string): readonly Call[] =>
  text.split("\n").flatMap((line) => (line.trim() ? callShape.parse(JSON.parse(line)) : []));

/** Below it, a recorded question is another one. */
const similarityMin = 0.4;

/**
 * Prompts differ between runs in their markers, in test output, and as Quorum changes. So a call
 * gets the reply of the most similar one; of equally similar ones, that of the least used.
 * @returns a function that gives null where no recorded question is similar.
 */
export function openReplay(calls: readonly Call[]): (messages: Messages) => string | null {
  const known = calls.map(({ messages, reply }) => ({ parts: partsOf(messages), reply, used: 0 }));
  return (messages) => {
    const parts = partsOf(messages);
    const [best] = known
      .filter((call) => call.parts.length === parts.length)
      .map((call) => ({ call, scores: parts.map((own, i) => similarity(own, call.parts[i])) }))
      .filter(({ scores }) => scores.slice(0, 2).every((score) => score >= similarityMin))
      .map(({ call, scores }) => ({ call, score: scores.reduce((sum, one) => sum + one) }))
      .sort((a, b) => b.score - a.score || a.call.used - b.call.used);
    if (!best) return null;
    best.call.used += 1;
    return best.call.reply;
  };
}

/** Of each message, its runs of three words. */
function partsOf(messages: Messages): readonly ReadonlySet<string>[] {
  const marker = /tags marked (\w+)/u.exec(messages[0]?.content ?? "")?.[1];
  return messages.map(({ content }) => {
    const words = (marker ? content.replaceAll(marker, "") : content).split(/\s+/u);
    return new Set(words.map((_, i) => words.slice(i, i + 3).join(" ")));
  });
}

function similarity(a: ReadonlySet<string>, b: ReadonlySet<string> = new Set()): number {
  const shared = [...a].filter((one) => b.has(one)).length;
  return shared / (a.size + b.size - shared);
}
