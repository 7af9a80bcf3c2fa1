// Functions of a text with what stands in their bodies, whatever the language.
import { childAt, partsOf, type SyntaxNode, type SyntaxTree } from "./syntax.ts";

/** Nodes that only hold statements. */
const holders = new Set(["body_statement", "statement_list"]);

/** The statements of a function; null if it is only declared, as in an interface. */
export function bodyOf(fn: SyntaxNode): readonly SyntaxNode[] | null {
  const body = childAt(fn, "body");
  if (body !== undefined) return statementsOf(body);
  // An empty body that ends with a keyword has no node.
  return fn.children.at(-1)?.type === "end" ? [] : null;
}

/** The statements of a block without comments. An expression is its own only statement. */
export function statementsOf(body: SyntaxNode): readonly SyntaxNode[] {
  if (!/block|body|compound_statement|statement_list|^then$/.test(body.type)) return [body];
  return partsOf(body).flatMap((part) => (holders.has(part.type) ? partsOf(part) : [part]));
}

/** The name that a function is declared under, with its class's where written; "" without one. */
export function nameOf(node: SyntaxNode, { text }: SyntaxTree): string {
  let named: SyntaxNode | undefined = childAt(node, "name") ?? childAt(node, "declarator");
  while (named && named.children.length > 0) {
    const inner = childAt(named, "name") ?? childAt(named, "declarator");
    if (inner === undefined) break;
    named = inner;
  }
  return named === undefined ? "" : text.slice(named.start, named.end);
}
