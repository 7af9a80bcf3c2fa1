// A question as it is put to an agent: its task, quoted material and the form of the answer; and
// how question and conversation are kept within the model's window.
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { requestForm } from "../context/requests.ts";
import { sharesOf } from "../context/view.ts";
import { editForm } from "../patch/format.ts";
import { openPrompts } from "../text/templates.ts";
import type { Prompt, Turn } from "./prompt.ts";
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
 * @param all the markers of the conversation.
 */
export const quoteSection = ([name, text]: Section, nonce: string, all = [nonce]): string =>
  `<${name} ${nonce}>\n${text.replace(new RegExp(all.join("|"), "giu"), "…")}\n</${nonce}>`;

const nonceAlphabet = "abcdefghijklmnopqrstuvwxyz0123456789";
const nonceLength = 12;

/**
 * The marker of one question: 12 characters of [a-z0-9] (62 bits) that nobody can know without the
 * run's seed; the same again in every replay.
 */
export function nonceOf(seed: string, key: string): string {
  const bytes = sha256(utf8ToBytes(`nonce\u0000${seed}\u0000${key}`));
  let nonce = "";
  for (const byte of bytes.subarray(0, nonceLength))
    nonce += nonceAlphabet[byte % nonceAlphabet.length] ?? "";
  return nonce;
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

export type OpeningMessages = Pick<Prompt, "system" | "user" | "sharedChars" | "earlierMarks">;

export interface OpeningTerms {
  readonly nonce: string;
  /**
   * The marker of what the examiners and voters of a unit share. It never quotes their work,
   * because each of them knows it and could imitate it for the next.
   */
  readonly sharedNonce?: string | undefined;
  /** Null for an agent that is the only one for its question. */
  readonly variant: number | null;
  /** Null where their number is not limited. */
  readonly replies: number | null;
  /** None where the agent can only look things up. */
  readonly tools: readonly ToolName[];
  /** The time limit of a command. It is stated only with tools. */
  readonly shellSeconds: number;
}

/** The names of the sections that the examiners and voters of a unit are shown alike. */
const commonSections = [
  /^(?:the repository's instructions|issue$|the parent issue|what the issue refers)|earlier issue/u,
  /^(?:project|environment|unit$|what the brief's|design notes|interface|the unit's sections)/u,
  /^(?:other units|the build|test command|protected files)/u,
];
/** The names of the sections that seldom change with the patch. */
const steadySection =
  /^(?:how to write a probe|formatting|generated files|tests that fail already|missing packages)$/u;

/**
 * The first two messages of a conversation. What differs between the agents of one question comes
 * last, so that a server can reuse all before it. With `sharedNonce`, the task follows what both
 * roles are shown, and precedes what changes from one question to the next.
 */
export function openingMessages(
  asked: AgentQuestion,
  { nonce, sharedNonce, variant, replies, tools, shellSeconds }: OpeningTerms,
): OpeningMessages {
  const { task, taskWithoutProbes = task, angle, sections, formNotes = [] } = asked;
  const means =
    tools.length > 0 ? toolsText(tools, shellSeconds) : prompts("lookUps", { requestForm });
  const limit = replies === null ? "" : `You have up to ${replies} replies. `;
  const how = tools.length > 0 ? "call answer, or write" : "write";
  const form = sharedNonce ? asked.form.replace(editForm, prompts("editsAsShown")) : asked.form;
  const work = tools.includes("probe") ? task : taskWithoutProbes;
  const quoting = prompts("quotedMaterial", { nonce });
  const rules = [
    replies === 1 ? prompts("oneReply") : limit + means,
    prompts("howToAnswer", { how, form: [form, ...formNotes].join("\n") }),
  ].join("\n\n");
  const shown = sections.filter(([, text]) => text.trim() !== "");
  const habit = variant === null ? undefined : habits[variant % variantCount];
  const own = [angle ?? [], habit ?? []].flat().join(" ");
  if (!sharedNonce) {
    const quoted = shown.map((one) => quoteSection(one, nonce));
    const user = [...quoted, own].join("\n");
    const system = [work, quoting, rules].join("\n\n");
    return { system, user, sharedChars: quoted.join("\n").length };
  }
  const isCommon = (name: string) => commonSections.some((one) => one.test(name));
  const parts = Object.groupBy(shown, ([name]) =>
    isCommon(name) ? "common" : steadySection.test(name) ? "steady" : "changing",
  );
  const quote = (part: Section[] = [], marker = sharedNonce) =>
    part.map((one) => quoteSection(one, marker, [nonce, sharedNonce])).join("\n");
  const common = quote(parts.common);
  const steady = [common, `# Your task\n${work}`, rules, quote(parts.steady)].join("\n\n");
  const shared = [steady, quoting, quote(parts.changing, nonce)].join("\n");
  return {
    system: prompts("sharedSystem", { nonce: sharedNonce, editForm }),
    user: `${shared}\n${own}`,
    sharedChars: shared.length,
    earlierMarks: [common.length, steady.length],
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

const sizeOf = ({ reply, calls = [], feedback }: Turn): number =>
  calls.reduce((sum, one) => sum + one.arguments.length + one.result.length, 0) +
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

/** A turn that is too long by itself keeps its results, and the end of the reply. */
function shortenTurn(turn: Turn, charsMax: number): Turn {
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
