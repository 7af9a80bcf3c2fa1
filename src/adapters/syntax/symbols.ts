// The symbols of a file: what a brief can name and a signature belongs to.
import type { Declared, Declaring } from "../../languages/declared.ts";
import { type SymbolSpan, type SyntaxNode, isComment } from "../../languages/syntax.ts";
import { type Language, supportOf } from "../../languages/table.ts";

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
  const { declarations } = supportOf(language);
  const counts = new Map<string, number>();
  const symbols: SymbolSpan[] = [];
  const add = (d: Declared, container: string, siblings: readonly SyntaxNode[]): void => {
    const name = `${container}${d.name}`;
    const ordinal = counts.get(name) ?? 0;
    counts.set(name, ordinal + 1);
    const span = spanWith(declarations, d, d.among ?? siblings, text);
    const signature = text.slice(d.first.start, d.bodyStart).replace(/(?<![\s=])[\s=]+$/, "");
    symbols.push({ name, ordinal, kind: d.kind, ...span, exported: d.exported, signature });
    for (const member of d.body === null ? [] : declarations.members(d, text)) {
      add(member, `${name}.`, d.body?.children ?? []);
    }
  };
  for (const declared of declarations.top(root, text)) add(declared, "", root.children);
  return symbols.sort((a, b) => a.start - b.start || b.end - a.end);
}

/** A declaration with its doc comment, decorators and closing semicolon. */
function spanWith(
  { decorator, endOf }: Declaring,
  { first, last }: Declared,
  siblings: readonly SyntaxNode[],
  text: string,
): { readonly start: number; readonly end: number } {
  let top = siblings.indexOf(first);
  while (top > 0) {
    const above = siblings[top - 1];
    const below = siblings[top];
    if (!above || !below) break;
    if (above.type !== decorator && !isDocComment(above, below, siblings[top - 2], text)) break;
    top -= 1;
  }
  const after = siblings[siblings.indexOf(last) + 1];
  return {
    start: siblings[top]?.start ?? first.start,
    end: after?.type === ";" ? after.end : (endOf?.(last, text) ?? last.end),
  };
}

/** A comment on lines of its own that ends on the line above. */
function isDocComment(
  above: SyntaxNode,
  below: SyntaxNode,
  before: SyntaxNode | undefined,
  text: string,
): boolean {
  if (!isComment(above)) return false;
  if (text.slice(above.end, below.start).split("\n").length > 2) return false;
  const between = text.slice(before?.end ?? 0, above.start);
  return before === undefined || before.type === "{" || between.includes("\n");
}
