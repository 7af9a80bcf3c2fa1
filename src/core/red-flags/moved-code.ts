// Tells code that moved between the files of a change from code that is new. What one file gains
// has moved if the change as a whole has no more of it than before, so a copy is new.
import { someNode, type Span, type SymbolSpan, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf } from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { FileReading } from "./flag.ts";

export type Finder = (parsed: ParsedText) => readonly string[];

/** Code without what a move changes: its layout and its visibility. */
const keyOf = (code: string): string =>
  code.replace(/\b(?:export|static|pub(?:\(\w+\))?) |[ \t\r\n]+/g, "");

/** How much more often each piece of code occurs than before. */
function countGains(before: readonly string[], after: readonly string[]) {
  const gains = new Map<string, number>();
  for (const key of before.map(keyOf)) gains.set(key, (gains.get(key) ?? 0) - 1);
  for (const key of after.map(keyOf)) gains.set(key, (gains.get(key) ?? 0) + 1);
  return gains;
}

const gainsBy = memoizeWeakly((find: Finder) =>
  memoizeWeakly((files: readonly FileReading[]) =>
    countGains(
      files.flatMap(({ oldParsed }) => (oldParsed ? find(oldParsed) : [])),
      files.flatMap(({ newParsed }) => (newParsed ? find(newParsed) : [])),
    ),
  ),
);

/**
 * Makes a test of whether one of the file's findings came from another file.
 * @param find the same function for every file, or all files are searched again for each one.
 */
export function movedBy(reading: FileReading, find: Finder): (found: string) => boolean {
  const { siblings } = reading;
  const alone = [reading];
  const isGained = (files: readonly FileReading[], found: string): boolean =>
    (gainsBy(find)(files).get(keyOf(found)) ?? 0) > 0;
  return (found) => siblings.length > 1 && !isGained(siblings, found) && isGained(alone, found);
}

/** The same for findings as short as `eval(`, which must bring their surroundings with them. */
export function movedInPlaceBy(
  reading: FileReading,
  find: (parsed: ParsedText) => readonly Span[],
): (found: Span) => boolean {
  const { newParsed, oldText, role } = reading;
  const isMoved = movedBy(reading, withSurroundings(find));
  // What stands outside of functions can act on its whole file, such as by skipping all its tests.
  const isNewModule = oldText === "" && role === "code";
  return (found) =>
    newParsed !== null &&
    (isNewModule || isWithFunction(newParsed, found)) &&
    isMoved(surround(newParsed, found));
}

const withSurroundings = memoizeWeakly(
  (find: (parsed: ParsedText) => readonly Span[]): Finder =>
    (parsed) =>
      find(parsed).map((at) => surround(parsed, at)),
);

function isWithFunction(parsed: ParsedText, at: Span): boolean {
  const { functions } = flagRulesOf(parsed.language).nodes;
  const [statement] = nodesAround(parsed, at);
  if ((symbolAround(parsed, at)?.kind ?? "variable") !== "variable") return true;
  return statement !== undefined && someNode(statement, ({ type }) => functions.has(type));
}

/** The name of a finding's symbol with the lines of its call, or else its whole statement. */
function surround(parsed: ParsedText, at: Span): string {
  const { text, language } = parsed;
  const [symbol, nodes] = [symbolAround(parsed, at), nodesAround(parsed, at)];
  const call = nodes.findLast(({ type }) => flagRulesOf(language).nodes.calls.has(type));
  const { start, end } = (symbol ? call : nodes[0]) ?? at;
  const lineEnd = text.indexOf("\n", Math.max(end, at.end) - 1);
  const lines = text.slice(text.lastIndexOf("\n", start) + 1, lineEnd < 0 ? undefined : lineEnd);
  // A private name loses its underscore when another module needs it.
  return `${symbol?.name.split(".").at(-1) ?? ""}:${lines}`.replace(/\b_(?!exit)/g, "");
}

/** The innermost symbol in which a span starts. */
export const symbolAround = ({ symbols }: ParsedText, at: Span): SymbolSpan | undefined =>
  symbols.findLast(({ start, end }) => start <= at.start && at.start < end);

/** The nodes in which a span starts, from its top-level statement inwards. */
export function nodesAround({ root }: ParsedText, at: Span): readonly SyntaxNode[] {
  const holds = ({ start, end }: Span): boolean => start <= at.start && at.start < end;
  const nodes: SyntaxNode[] = [];
  for (let node = root.children.find(holds); node; node = node.children.find(holds))
    nodes.push(node);
  return nodes;
}

/** How many lines leave one of these files and arrive in another. */
export function countMovedLines(before: Tree, after: Tree, paths: readonly Path[]): number {
  function countAdded(some: readonly Path[]): number {
    const linesIn = (tree: Tree) => some.flatMap((path) => textAt(tree, path)?.split("\n") ?? []);
    const gains = [...countGains(linesIn(before), linesIn(after)).values()];
    return gains.reduce((sum, gain) => sum + Math.max(0, gain), 0);
  }
  return paths.reduce((sum, path) => sum + countAdded([path]), 0) - countAdded(paths);
}
