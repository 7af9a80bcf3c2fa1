// The symbols of a file: what a brief can name and a signature belongs to.
import type { Declared } from "../core/language/declared.ts";
import type { SymbolSpan, SyntaxNode } from "../core/language/nodes.ts";
import { type Language, supportOf } from "../core/language/table.ts";
import { spanWith } from "./surroundings.ts";

/**
 * Functions, classes with their members, variables and types, in file order. Overloads of one
 * function that the language declares together are one symbol; others of one name are told apart
 * by ordinal.
 */
export function symbolsIn(
  language: Language,
  root: SyntaxNode,
  text: string,
): readonly SymbolSpan[] {
  const { top, members } = supportOf(language).declarations;
  const counts = new Map<string, number>();
  const symbols: SymbolSpan[] = [];
  const add = (d: Declared, container: string, siblings: readonly SyntaxNode[]): void => {
    const name = `${container}${d.name}`;
    const ordinal = counts.get(name) ?? 0;
    counts.set(name, ordinal + 1);
    const span = spanWith(d.first, d.last, d.among ?? siblings, text);
    const signature = text.slice(d.first.start, d.bodyStart).replace(/[\s=]+$/, "");
    symbols.push({ name, ordinal, kind: d.kind, ...span, exported: d.exported, signature });
    for (const member of d.body === null ? [] : members(d, text)) {
      add(member, `${name}.`, d.body?.children ?? []);
    }
  };
  for (const declared of top(root, text)) add(declared, "", root.children);
  return symbols.sort((a, b) => a.start - b.start || b.end - a.end);
}
