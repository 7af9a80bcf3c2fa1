// The names that a text uses: what it calls, the types it names, and every other identifier.
import type { Navigation } from "../../languages/language.ts";
import type { SyntaxNode } from "../../languages/syntax.ts";
import { supportOf, type Language } from "../../languages/table.ts";
import type { Use } from "../../core/patch/syntax.ts";

/** Where the last name of `a.b`, `a::b` or `f<T>` stands. */
const lastFields = ["property", "attribute", "field", "name", "function", "method"];
/** A name in the field `name` is declared there, unless the parent only mentions it. */
const mentions = /specifier|scoped|qualified|generic|template|argument|jsx|struct_expression/;

/** In the order of the text; a name in a comment or string is none. */
export function usesIn(language: Language, root: SyntaxNode, text: string): readonly Use[] {
  const { calls, identifiers = [] } = supportOf(language).navigation;
  const names = new Set(["identifier", ...identifiers]);
  const uses: Use[] = [];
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
): Use["kind"] | null {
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
