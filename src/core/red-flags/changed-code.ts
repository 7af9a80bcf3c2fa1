// What is new in a changed file, and the views of its code that several red flags share.
import type { NodeTypes } from "../../languages/red-flags.ts";
import { textOf, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf, rulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import type { FileReading } from "./flag.ts";
import { isProse } from "./test-and-protected-paths.ts";

/** Lines that the file did not have before, trimmed. */
export function newLines({ oldText, newText }: FileReading): readonly string[] {
  const old = new Set(oldText.split("\n").map((line) => line.trim()));
  return newText
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => !old.has(line));
}

/** What `find` finds more often in the file than before, however it is spaced. */
export function newFindings(
  { oldParsed, newParsed }: FileReading,
  find: (parsed: ParsedText) => readonly string[],
): readonly string[] {
  const now = newParsed === null ? [] : find(newParsed);
  if (oldParsed === null || now.length === 0) return now;
  const had = find(oldParsed).map(withoutSpaces);
  return now.filter((one) => {
    const at = had.indexOf(withoutSpaces(one));
    if (at >= 0) had.splice(at, 1);
    return at < 0;
  });
}

/** The first new finding, but only if their number grew: an edited finding is not a new one. */
export function firstExtraFinding(
  reading: FileReading,
  find: (parsed: ParsedText) => readonly string[],
): string | null {
  const count = (parsed: ParsedText | null): number => (parsed === null ? 0 : find(parsed).length);
  const [first] = newFindings(reading, find);
  if (first === undefined || count(reading.newParsed) <= count(reading.oldParsed)) return null;
  return first.replace(/\s+/g, " ").slice(0, 120);
}

const withoutSpaces = (text: string): string => text.replace(/\s+/g, "");

/** Comments that the change adds; empty where no grammar fits. */
export const newComments = (reading: FileReading): readonly string[] =>
  newFindings(reading, (parsed) =>
    commentsIn(parsed).map(({ start, end }) => parsed.text.slice(start, end)),
  );

/** As newComments(), with comments on lines that follow each other taken together. */
export const newCommentBlocks = (reading: FileReading): readonly string[] =>
  newFindings(reading, blocksIn);

function commentsIn(parsed: ParsedText): readonly SyntaxNode[] {
  const { comments } = rulesOf(parsed.language);
  return nodesOf(parsed, parsed.root, (node) => comments.has(node.type));
}

function blocksIn(parsed: ParsedText): readonly string[] {
  const { text } = parsed;
  const blocks: { start: number; end: number }[] = [];
  for (const { start, end } of commentsIn(parsed)) {
    const last = blocks.at(-1);
    if (last && /^[ \t]*(?:\r?\n)?[ \t]*$/.test(text.slice(last.end, start))) last.end = end;
    else blocks.push({ start, end });
  }
  return blocks.map(({ start, end }) => text.slice(start, end).trimEnd());
}

/** The outermost nodes inside a span that pass the test, in order. */
export function nodesOf(
  parsed: ParsedText,
  span: { readonly start: number; readonly end: number },
  holds: (node: SyntaxNode) => boolean,
): readonly SyntaxNode[] {
  const found: SyntaxNode[] = [];
  const walk = (node: SyntaxNode): void => {
    if (node.end <= span.start || node.start >= span.end) return;
    if (node.start >= span.start && node.end <= span.end && holds(node)) found.push(node);
    else node.children.forEach(walk);
  };
  walk(parsed.root);
  return found;
}

/** Whether a node's text is to be blanked. */
type IsBlanked = (node: SyntaxNode) => boolean;

/**
 * The code of a text without its comments and the contents of its strings, which are blanked;
 * the text itself where no grammar fits or the parser could not read it.
 */
export function codeOnly(parsed: ParsedText | null, text: string, start: number): string {
  if (parsed === null) return text;
  const { comments, verbatim } = rulesOf(parsed.language);
  return blankNodes(
    parsed,
    text,
    start,
    (node) => comments.has(node.type) || verbatim.has(node.type),
  );
}

/** As codeOnly(), with the strings as they are. */
export function codeWithStrings(parsed: ParsedText | null, text: string, start: number): string {
  if (parsed === null) return text;
  const { comments } = rulesOf(parsed.language);
  return blankNodes(parsed, text, start, (node) => comments.has(node.type));
}

function blankNodes(parsed: ParsedText, text: string, start: number, silent: IsBlanked): string {
  const span = { start, end: start + text.length };
  const closed: IsBlanked = (node) => silent(node) || node.type === "ERROR";
  const hidden = nodesOf(parsed, span, closed).filter(silent);
  let code = "";
  let at = start;
  for (const node of hidden) {
    code += `${parsed.text.slice(at, node.start)}""`;
    at = node.end;
  }
  return code + parsed.text.slice(at, span.end);
}

/** The code of the file before and after. */
export const codeBefore = (r: FileReading): string => codeOnly(r.oldParsed, r.oldText, 0);
export const codeAfter = (r: FileReading): string => codeOnly(r.newParsed, r.newText, 0);

/** The first match that the file's code has more often than before; null if there is none. */
export const firstNewMatch = (reading: FileReading, words: RegExp): string | null =>
  isProse(reading.path) ? null : firstNewMatchIn(codeBefore(reading), codeAfter(reading), words);

/** The first match that `after` has more often than `before`, however it is spaced; or null. */
export function firstNewMatchIn(before: string, after: string, words: RegExp): string | null {
  const had = new Map<string, number>();
  for (const [word] of before.matchAll(words))
    had.set(withoutSpaces(word), (had.get(withoutSpaces(word)) ?? 0) + 1);
  for (const [word] of after.matchAll(words)) {
    const left = had.get(withoutSpaces(word)) ?? 0;
    if (left === 0) return word;
    had.set(withoutSpaces(word), left - 1);
  }
  return null;
}

/** True for a literal as a whole, and for a number with its sign. */
export function isLiteral(node: SyntaxNode, parsed: ParsedText): boolean {
  const { text } = parsed;
  if (hasNodeRole("literals", node, parsed)) return true;
  return node.type.startsWith("unary") && /^-\s*\.?\d[\w.]*$/.test(textOf(node, text));
}

/** Whether a text holds a literal, without quotes, as a whole: no digit or letter touches it. */
export const containsLiteral = (text: string, literal: string): boolean => {
  if (literal === "") return /""|''|\bempty\b/.test(text);
  for (let at = text.indexOf(literal); at >= 0; at = text.indexOf(literal, at + 1)) {
    const around = `${text[at - 1] ?? " "}${text[at + literal.length] ?? " "}`;
    if (!/[\w.]/.test(around)) return true;
  }
  return false;
};

/** Whether a node has this role. A keyword with the same name does not. */
export const hasNodeRole = (role: keyof NodeTypes, node: SyntaxNode, parsed: ParsedText): boolean =>
  node.named && flagRulesOf(parsed.language).nodes[role]?.has(node.type) === true;
