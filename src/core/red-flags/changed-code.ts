// What is new in a changed file, and the views of its code that several red flags share.
import type { NodeTypes } from "../../languages/red-flags.ts";
import { textOf, type Span, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf, rulesOf } from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { standsAlone } from "../text/sentences.ts";
import type { FileReading } from "./flag.ts";
import { movedBy, movedInPlaceBy, nodesAround, symbolAround, type Finder } from "./moved-code.ts";
import { isProse } from "./test-and-protected-paths.ts";

const trimmedLines = ({ text }: { readonly text: string }): readonly string[] =>
  text.split("\n").map((line) => line.trim());

/** Lines that the file did not have before and did not take from another, trimmed. */
export function newLines(reading: FileReading): readonly string[] {
  const old = new Set(trimmedLines({ text: reading.oldText }));
  const isMoved = movedBy(reading, trimmedLines);
  return trimmedLines({ text: reading.newText }).filter((line) => !old.has(line) && !isMoved(line));
}

/**
 * What `find` finds more often than before, however it is spaced, and that has not moved here.
 * @param findInAny takes its place in the search for moves, where `find` fits only this file.
 */
export function newFindings(
  reading: FileReading,
  find: Finder,
  findInAny = find,
): readonly string[] {
  const { oldParsed, newParsed } = reading;
  const now = newParsed === null ? [] : find(newParsed);
  const had = oldParsed === null || now.length === 0 ? [] : find(oldParsed);
  const isMoved = movedBy(reading, findInAny);
  return surplusOf(now, had).filter((one) => !isMoved(one));
}

/** What `now` has more often than `old`, however it is spaced. */
export function surplusOf(now: readonly string[], old: readonly string[]): readonly string[] {
  const had = Map.groupBy(old, withoutSpaces);
  return now.filter((one) => had.get(withoutSpaces(one))?.pop() === undefined);
}

/** The first new finding, but only if their number grew: an edited finding is not a new one. */
export function firstExtraFinding(
  reading: FileReading,
  find: Finder,
  findInAny = find,
): string | null {
  const count = (parsed: ParsedText | null): number => (parsed === null ? 0 : find(parsed).length);
  const [first] = newFindings(reading, find, findInAny);
  if (first === undefined || count(reading.newParsed) <= count(reading.oldParsed)) return null;
  return first.replace(/\s+/g, " ").slice(0, 120);
}

const withoutSpaces = (text: string): string => text.replace(/\s+/g, "");

/** Comments that the change adds; empty where no grammar fits. */
export const newComments = (reading: FileReading): readonly string[] =>
  newFindings(reading, commentTextsIn);

const commentTextsIn: Finder = (parsed) =>
  commentsIn(parsed).map((one) => textOf(one, parsed.text));

/** As newComments(), with comments on lines that follow each other taken together. */
export const newCommentBlocks = (reading: FileReading): readonly string[] =>
  newFindings(reading, blocksIn);

export function commentsIn(parsed: ParsedText): readonly SyntaxNode[] {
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

/** What a pattern sees. Comments are always replaced by `""`, and in `code` strings are too. */
type View = "code" | "with strings";

/**
 * The code of a text without its comments and the contents of its strings, which are blanked;
 * the text itself where no grammar fits or the parser could not read it.
 */
export const codeOnly = (parsed: ParsedText | null, text: string, start: number): string =>
  blankNodes(parsed, text, start, "code").code;

/** As codeOnly(), with the strings as they are. */
export const codeWithStrings = (parsed: ParsedText | null, text: string, start: number): string =>
  blankNodes(parsed, text, start, "with strings").code;

function blankNodes(parsed: ParsedText | null, text: string, start: number, view: View) {
  /** From which offset in the code on the text is ahead by how much. */
  const shifts: { from: number; by: number }[] = [];
  if (parsed === null) return { code: text, shifts };
  const { comments, verbatim } = rulesOf(parsed.language);
  const isBlank = ({ type }: SyntaxNode) =>
    comments.has(type) || (view === "code" && verbatim.has(type));
  const span = { start, end: start + text.length };
  const closed = nodesOf(parsed, span, (node) => isBlank(node) || node.type === "ERROR");
  let [code, at] = ["", start];
  for (const node of closed.filter(isBlank)) {
    code += `${parsed.text.slice(at, node.start)}""`;
    at = node.end;
    shifts.push({ from: code.length, by: at - code.length });
  }
  return { code: code + parsed.text.slice(at, span.end), shifts };
}

/** What a pattern matched, and where that stands in the file's text. */
export interface Match extends Span {
  readonly word: string;
}

export function matchesIn(
  parsed: ParsedText,
  words: RegExp,
  view: View = "code",
): readonly Match[] {
  const { code, shifts } = blankNodes(parsed, parsed.text, 0, view);
  const inText = (at: number) => at + (shifts.findLast(({ from }) => from <= at)?.by ?? 0);
  return [...code.matchAll(words)].map(({ 0: word, index }) => ({
    word,
    start: inText(index),
    end: inText(index + word.length),
  }));
}

/** The code of the file before and after. */
export const codeBefore = (r: FileReading): string => codeOnly(r.oldParsed, r.oldText, 0);
export const codeAfter = (r: FileReading): string => codeOnly(r.newParsed, r.newText, 0);

/** The words that `find` finds more often in the file than before, and that have not moved here. */
export function newWords(
  reading: FileReading,
  find: (parsed: ParsedText) => readonly Match[],
): readonly string[] {
  const { oldParsed, newParsed } = reading;
  const isMoved = movedInPlaceBy(reading, find);
  const now = newParsed ? find(newParsed).filter((one) => !isMoved(one)) : [];
  return surplusOf(wordsOf(now), oldParsed && now[0] ? wordsOf(find(oldParsed)) : []);
}

export const wordsOf = (matches: readonly Match[]) => matches.map(({ word }) => word);

const findersOf = memoizeWeakly((words: RegExp) => ({
  code: (parsed: ParsedText) => matchesIn(parsed, words),
  "with strings": (parsed: ParsedText) => matchesIn(parsed, words, "with strings"),
}));

/** The same for a pattern, which also reads files that no grammar fits. */
export function newMatches(
  reading: FileReading,
  words: RegExp,
  view: View = "code",
): readonly string[] {
  if (isProse(reading.path)) return [];
  return reading.newParsed
    ? newWords(reading, findersOf(words)[view])
    : surplusOf(reading.newText.match(words) ?? [], reading.oldText.match(words) ?? []);
}

export const firstNewMatch = (reading: FileReading, words: RegExp): string | null =>
  newMatches(reading, words)[0] ?? null;

/** Whether a match such as `spawn(` declares a function of the file, or calls that one. */
export function isOwnName(match: Match, parsed: ParsedText): boolean {
  const name = /^\w+(?=\s*\()/.exec(match.word)?.[0];
  const [parent, node] = nodesAround(parsed, match).slice(-2);
  if (!name || !parent || !node) return false;
  const declares =
    hasNodeRole("functions", parent, parsed) || /signature|function_declarator/.test(parent.type);
  if (declares && (node.field === "name" || node.field === "declarator")) return true;
  const caller = symbolAround(parsed, match);
  if (caller?.kind !== "function" && caller?.kind !== "method") return false;
  const isDefined = (wanted: string): boolean =>
    parsed.symbols.some(
      (one) =>
        one.name === wanted &&
        one.kind !== "variable" &&
        nodesOf(parsed, one, (inner) => hasNodeRole("functions", inner, parsed)).length > 0,
    );
  const isMember = caller.kind === "method" && isDefined(caller.name.replace(/[^.]+$/, name));
  const receiver = parsed.text.slice(caller.start, match.start).trimEnd().slice(-10);
  if (/(?:\.|->|::)$/.test(receiver)) return isMember && /\b(?:self|this)\W{1,2}$/.test(receiver);
  return isDefined(name) || (isMember && flagRulesOf(parsed.language).hasImplicitReceiver === true);
}

/** True for a literal as a whole, and for a number with its sign. */
export function isLiteral(node: SyntaxNode, parsed: ParsedText): boolean {
  const { text } = parsed;
  if (hasNodeRole("literals", node, parsed)) return true;
  return node.type.startsWith("unary") && /^-\s*\.?\d[\w.]*$/.test(textOf(node, text));
}

/** Whether a text holds a literal, without quotes, as a whole: no digit or letter touches it. */
export const containsLiteral = (text: string, literal: string): boolean =>
  literal === "" ? /""|''|\bempty\b/.test(text) : standsAlone(literal, text, /[\w.]/);

/** Whether a node has this role. A keyword with the same name does not. */
export const hasNodeRole = (role: keyof NodeTypes, node: SyntaxNode, parsed: ParsedText): boolean =>
  node.named && flagRulesOf(parsed.language).nodes[role]?.has(node.type) === true;
