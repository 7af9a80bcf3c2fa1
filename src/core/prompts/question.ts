// A question as it is put to an agent: its task, quoted material and the form of the answer; and
// how question and conversation are kept within the model's window.
import { hash } from "node:crypto";
import { requestForm } from "../context/requests.ts";
import { sharesOf } from "../context/view.ts";
import { openPrompts } from "../text/templates.ts";
import type { Turn } from "./prompt.ts";
import { toolsText, type ToolName } from "./tools.ts";

const prompts = openPrompts("src/core/prompts/question.yaml");

/** Quoted material under a name of Quorum's own; one with empty text is left out. */
export type Section = readonly [name: string, text: string];

export interface AgentQuestion {
  readonly task: string;
  /** Replaces a task that asks for probes, where the agent has no such tool. */
  readonly taskWithoutProbes?: string;
  /** The part of the task that differs between the agents of one question. */
  readonly angle?: string;
  readonly sections: readonly Section[];
  /** What follows the line `ANSWER`, with a filled-in example. */
  readonly form: string;
  /** Optional parts of the form. An author's saved conversation goes on even if they change. */
  readonly formNotes?: readonly string[];
}

/** The question with more rules for its task, and more to read. */
export function extendQuestion(
  asked: AgentQuestion,
  rules: readonly string[],
  sections: readonly Section[],
): AgentQuestion {
  const { task, taskWithoutProbes } = asked;
  return {
    ...asked,
    task: [task, ...rules].join(" "),
    ...(taskWithoutProbes && { taskWithoutProbes: [taskWithoutProbes, ...rules].join(" ") }),
    sections: [...asked.sections, ...sections],
  };
}

/** Each sample gets the next of these ways of working, so that samples err less alike. */
const habits = [
  "Work from the issue to the code.",
  "Understand what the code does today first.",
  "Think of who calls this code.",
  "Check your answer against a concrete input.",
] as const;

export const variantCount = habits.length;

/**
 * Untrusted text between tags that it cannot close, and otherwise as it is: agents copy from it.
 * @param nonce unknown to issue and repository.
 */
export const quoteSection = ([name, text]: Section, nonce: string): string =>
  `<${name} ${nonce}>\n${text.replace(new RegExp(nonce, "giu"), "…")}\n</${nonce}>`;

const nonceAlphabet = "abcdefghijklmnopqrstuvwxyz0123456789";
const nonceLength = 12;

/**
 * The marker of one question: 12 characters of [a-z0-9] (62 bits) that nobody can know without the
 * run's seed; the same again in every replay.
 */
export function nonceOf(seed: string, key: string): string {
  const bytes = hash("sha256", `nonce\u0000${seed}\u0000${key}`, "buffer");
  const toCharacter = (byte: number) => nonceAlphabet.charAt(byte % nonceAlphabet.length);
  return Array.from(bytes.subarray(0, nonceLength), toCharacter).join("");
}

/** The names of the sections without which a question cannot be answered. */
const essentialSection =
  /^(?:issue|notes|comment|review comments|.* to split.*|unit|interface to provide|brief \w+)$/u;
/** The names of the sections that a ballot judges, and therefore has to see whole. */
const judgedSection = /^(?:version .*|objections|(?:new|its) tests|findings|unchanged)$/u;
const isKept = (name: string): boolean => essentialSection.test(name) || judgedSection.test(name);

/** The question with its longest other sections cut, visibly, to fit so many characters. */
export function fitQuestion(asked: AgentQuestion, charsMax: number): AgentQuestion {
  const { task, form, formNotes = [], sections } = asked;
  const needs = sections.map(([name, text]) => (isKept(name) ? 0 : text.length));
  const fixed =
    sections.filter(([name]) => isKept(name)).join("") + task + form + formNotes.join("\n");
  const shares = sharesOf(needs, Math.max(charsMax / 5, charsMax - fixed.length));
  const cut = sections.map(([name, text], i): Section => {
    const [need = 0, share = 0] = [needs[i], shares[i]];
    const note = "\n[the rest is left out for lack of room]";
    return [name, need <= share ? text : text.slice(0, share).toWellFormed() + note];
  });
  return { ...asked, sections: cut };
}

export interface OpeningTerms {
  readonly nonce: string;
  /** Null for an agent that is the only one for its question. */
  readonly variant: number | null;
  /** Null where their number is not limited. */
  readonly replies: number | null;
  /** None where the agent can only look things up. */
  readonly tools: readonly ToolName[];
  /** The time limit of a command. It is stated only with tools. */
  readonly shellSeconds: number;
}

/**
 * The first two messages of a conversation. What differs between the agents of one question comes
 * last, so that a server can reuse all before it.
 */
export function openingMessages(
  asked: AgentQuestion,
  { nonce, variant, replies, tools, shellSeconds }: OpeningTerms,
) {
  const { task, taskWithoutProbes = task, angle, sections, form, formNotes = [] } = asked;
  const means =
    tools.length > 0 ? toolsText(tools, shellSeconds) : prompts("lookUps", { requestForm });
  const limit = replies === null ? "" : `You have up to ${replies} replies. `;
  const how = tools.length > 0 ? "call answer, or write" : "write";
  const system = [
    tools.includes("probe") ? task : taskWithoutProbes,
    prompts("quotedMaterial", { nonce }),
    replies === 1 ? prompts("oneReply") : limit + means,
    prompts("howToAnswer", { how, form: [form, ...formNotes].join("\n") }),
  ];
  const shown = sections.filter(([, text]) => text.trim() !== "");
  const habit = variant === null ? undefined : habits[variant % variantCount];
  const own = [angle ?? [], habit ?? []].flat().join(" ");
  const user = [...shown.map((one) => quoteSection(one, nonce)), own].join("\n");
  return {
    system: system.join("\n\n"),
    user,
    sharedChars: Math.max(0, user.length - own.length - 1),
  };
}

interface ContextSettings {
  readonly limits: { readonly contextTokensMax?: number | undefined };
}

/** Providers charge more for a longer prompt, and models attend to it less well. */
const tokensMax = 160_000;

/**
 * Tokens are estimated from characters, and the reply needs room too, so a small window is filled
 * only to half.
 * @param windowTokens null where the model's window is not known.
 */
export function conversationTokens(
  { limits }: ContextSettings,
  windowTokens: number | null,
): number {
  const window = windowTokens ?? Infinity;
  if (limits.contextTokensMax !== undefined) return Math.min(limits.contextTokensMax, window / 2);
  return Math.min(tokensMax, Math.max(window / 2, window * 0.8 - 16_000));
}

/** A screenshot takes about as many tokens as so many characters. */
const imageChars = 5000;

const sizeOf = ({ reply, calls = [], feedback, images = [] }: Turn): number =>
  calls.reduce((sum, one) => sum + one.arguments.length + one.result.length, 0) +
  images.length * imageChars +
  reply.length +
  feedback.length;

/**
 * Keeps all turns while they fit, so that the provider's cache stays valid. After that it keeps the
 * newest that fit into half the room, so that many turns can follow before the next cut.
 */
export function withinWindow(turns: readonly Turn[], charsMax: number): readonly Turn[] {
  const last = turns.at(-1);
  if (!last || turns.reduce((sum, turn) => sum + sizeOf(turn), 0) <= charsMax) return turns;
  const feedback = `${last.feedback}\n${prompts("windowFull")}`.trim();
  const newest = shortenTurn({ ...last, feedback }, charsMax);
  let size = sizeOf(newest);
  const earlier = turns
    .slice(0, -1)
    .toReversed()
    .filter((turn) => (size += sizeOf(turn)) <= charsMax / 2);
  return [...earlier.toReversed(), newest];
}

/**
 * Takes out the oldest images once there are too many. That costs the provider's cache from the
 * first changed turn on, so half of the room is cleared at once, unless the last turn needs it.
 */
export function withNewestImages(turns: readonly Turn[], imagesMax: number): readonly Turn[] {
  const counts = turns.map(({ images = [] }) => images.length);
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (total <= imagesMax) return turns;
  let excess = total - Math.min(imagesMax, Math.max(Math.floor(imagesMax / 2), counts.at(-1) ?? 0));
  return turns.map((turn) => {
    const { images = [], ...rest } = turn;
    const gone = Math.min(excess, images.length);
    if (gone === 0) return turn;
    excess -= gone;
    const names = images.slice(0, gone).map(({ name }) => name);
    const feedback = `${prompts("imagesGone", { names: names.join("; ") })}\n${turn.feedback}`;
    return { ...rest, feedback, ...(gone < images.length && { images: images.slice(gone) }) };
  });
}

/** A turn that is too long by itself keeps its results, and the end of the reply. */
function shortenTurn(turn: Turn, charsMax: number): Turn {
  if (sizeOf(turn) <= charsMax) return turn;
  const text = turnAsText(turn);
  const kept = Math.max(300, Math.floor(charsMax) - sizeOf({ ...text, reply: "" }));
  return { ...text, reply: text.reply.slice(-kept).toWellFormed() };
}

/** The turn with its tool calls and their results as plain text. */
export const turnAsText = ({ reply, calls = [], feedback, images }: Turn): Turn => ({
  reply: [reply, ...calls.map((one) => `${one.name} ${one.arguments}`)].join("\n"),
  feedback: [...calls.map(({ result }) => result), feedback].join("\n"),
  ...(images && { images }),
});
