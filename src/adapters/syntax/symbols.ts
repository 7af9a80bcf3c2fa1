// The symbols of a file, which a brief can name and a signature belongs to, and the names that the
// file uses.
import type { NameUse } from "../../core/patch/syntax-port.ts";
import type { Navigation } from "../../languages/language.ts";
import {
  isComment,
  type Declaration,
  type DeclarationFinder,
  type SymbolSpan,
  type SyntaxNode,
} from "../../languages/syntax.ts";
import { supportOf, type Language } from "../../languages/table.ts";

/**
 * Functions, classes with their members, variables and types, in file order. Overloads of one
 * function that the language declares together are one symbol.
 */
export function symbolsIn(
  language: Language,
  root: SyntaxNode,
  text: string,
): readonly SymbolSpan[] {
  const { declarations } = supportOf(language);
  const symbols: SymbolSpan[] = [];
  const add = (d: Declaration, container: string, siblings: readonly SyntaxNode[]): void => {
    const name = `${container}${d.name}`;
    const span = spanWith(declarations, d, d.among ?? siblings, text);
    const signature = text
      .slice((d.first ?? d.node).start, d.bodyStart)
      .replace(/(?<![\s=])[\s=]+$/, "");
    symbols.push({ name, kind: d.kind, ...span, exported: d.exported, signature });
    for (const member of d.body ? declarations.within(d.body, text, d) : []) {
      add(member, `${name}.`, d.body?.children ?? []);
    }
  };
  for (const declared of declarations.within(root, text)) add(declared, "", root.children);
  return symbols.sort((a, b) => a.start - b.start || b.end - a.end);
}

/** A declaration with its doc comment, decorators and closing semicolon. */
function spanWith(
  { decorator, endOf }: DeclarationFinder,
  { node: last, first = last }: Declaration,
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

// The names that a text uses: what it calls, the types it names, and every other identifier.

/** Where the last name of `a.b`, `a::b` or `f<T>` stands. */
const lastFields = ["property", "attribute", "field", "name", "function", "method"];
/** A name in the field `name` is declared there, unless the parent only mentions it. */
const mentions = /specifier|scoped|qualified|generic|template|argument|jsx|struct_expression/;

/** In the order of the text; a name in a comment or string is none. */
export function usesIn(language: Language, root: SyntaxNode, text: string): readonly NameUse[] {
  const { calls, identifiers = [] } = supportOf(language).navigation;
  const names = new Set(["identifier", ...identifiers]);
  const uses: NameUse[] = [];
  const called = new Set<SyntaxNode>();
  const walk = (node: SyntaxNode, parent: SyntaxNode | null): void => {
    const callee = calleeOf(node, calls);
    if (callee) called.add(callee);
    const kind = called.has(node) ? "call" : kindOf(node, parent, names);
    if (kind) uses.push({ name: text.slice(node.start, node.end), kind, start: node.start });
    for (const child of node.children) walk(child, node);
  };
  walk(root, null);
  return uses;
}

function kindOf(
  node: SyntaxNode,
  parent: SyntaxNode | null,
  names: ReadonlySet<string>,
): NameUse["kind"] | null {
  const type = node.type === "type_identifier";
  if (!type && !names.has(node.type)) return null;
  if (node.field === "alias") return null;
  const named = node.field === "name" && parent !== null;
  if (named && !mentions.test(parent.type)) return null;
  return type || parent?.type === "type" ? "type" : "name";
}

/** The leaf that names what a node calls. */
function calleeOf(node: SyntaxNode, calls: Navigation["calls"]): SyntaxNode | null {
  const field = Object.hasOwn(calls, node.type) ? calls[node.type] : undefined;
  let at = field === undefined ? undefined : childIn(node, [field]);
  while (at && at.children.length > 0) at = childIn(at, lastFields);
  return at ?? null;
}

const childIn = (node: SyntaxNode, fields: readonly string[]): SyntaxNode | undefined =>
  node.children.find((child) => child.field !== null && fields.includes(child.field));
