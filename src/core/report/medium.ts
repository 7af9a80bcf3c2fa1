// How the same notes are written for GitHub and for a terminal, with agents' text made safe.
import { clipResult } from "../comparison/script-output.ts";
import { clipText } from "../text/clip.ts";
import { redactShapes } from "../text/redact.ts";
import { code, exact, fitLines, flat, folded, paragraphs, prose, visible } from "./markdown.ts";

export interface Medium {
  readonly code: (text: string, max: number) => string;
  readonly prose: (text: string, max: number) => string;
  /** An agent's Markdown. */
  readonly paragraphs: (text: string) => string;
  readonly bold: (text: string) => string;
  readonly section: (title: string, body: string) => string;
  /** A terminal shows only the summary, and leaves the body to the run's report. */
  readonly folded: (summary: string, body: string) => string;
}

export const onGitHub: Medium = {
  code,
  prose,
  paragraphs: (text) => paragraphs(text, 4000),
  bold: (text) => `**${text}**`,
  section: (title, body) => `### ${title}\n\n${body}`,
  folded,
};

export const inTerminal: Medium = {
  code: (text, max) => `\`${clipText(exact(text), max)}\``,
  prose: flat,
  paragraphs: (text) => visible(redactShapes(text)),
  bold: (text) => text,
  section: (title, body) => `${title}:\n${body.replace(/\n+/gu, "\n").replace(/^/gmu, "  ")}`,
  folded: (summary) => `${summary}.`,
};

export function sentenceIn(medium: Medium, text: string): string {
  const line = medium.prose(text, 700);
  return /[.!?…]$/u.test(line) ? line : `${line}.`;
}

/** @param items are safe to show already. */
export const bulletList = (items: readonly string[], charsMax = 4000): string =>
  fitLines(
    items.map((item) => `- ${item}`),
    charsMax,
  ).join("\n");

/** No block without items. */
export const listSection = (medium: Medium, title: string, items: readonly string[]) =>
  items.length > 0 ? [medium.section(title, bulletList(items))] : [];

/** What a reader sees before opening anything. */
const unfoldedPart = (text: string): string =>
  text.replace(/<!--[^]*?-->|<\/summary>[^]*?<\/details>/gu, " ");

export const countUnfoldedWords = (text: string): number =>
  unfoldedPart(text).match(/[^\s|]+/gu)?.length ?? 0;

/** Whether a sentence has the result as code already, so that its call would add nothing. */
export const statesResult = (says: string, result: string): boolean =>
  says.includes(`\`${result.replace(/^["']|["']$/gu, "")}\``);

const pastTense = { gives: "gave", throws: "threw", prints: "printed" } as const;
const [callCharsMax, resultCharsMax] = [2000, 200];

/** A command's output of one line, which is stored as a JSON string. */
const printedLine = /^(?:exits with code (\d+), )?prints "((?:[^"\\]|\\["\\])+)\\n"$/u;

function resultText(medium: Medium, result: string, other: string, isPast: boolean): string {
  const [, status, line] = printedLine.exec(result) ?? [];
  const shown = (value: string, beside: string) =>
    medium.code(clipResult(value, beside, resultCharsMax), 2 * resultCharsMax);
  // Beside another kind of result, the quotes or the line's end may be the difference.
  if (line?.includes("\\") && line === line.trim() && (other === "" || printedLine.test(other))) {
    const bare = (text = ""): string => text.replace(/\\(.)/gu, "$1");
    const exit = status ? `${isPast ? "exited" : "exits"} with code ${status} and ` : "";
    const output = shown(bare(line), bare(printedLine.exec(other)?.[2]));
    return `${exit}${isPast ? "printed" : "prints"} ${output}`;
  }
  const verb = (["throws", "prints"] as const).find((one) => result.startsWith(`${one} `));
  const [present, value] = [verb ?? "gives", result.slice(verb ? verb.length + 1 : 0)] as const;
  return `${isPast ? pastTense[present] : present} ${shown(value, other)}`;
}

/** Such as "`f(1)` gives `3`; before, it threw `RangeError`." */
export function callSentence(
  medium: Medium,
  { input, result }: { readonly input: string; readonly result: string },
  before?: string,
): string {
  const now = resultText(medium, result, before ?? "", false);
  const past = before ? `; before, it ${resultText(medium, before, result, true)}` : "";
  return `${medium.code(input, callCharsMax)} ${now}${past}.`;
}
