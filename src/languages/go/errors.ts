// Syntax errors that the Go grammar accepts.
import { errorsWhere, quoted } from "../errors.ts";
import type { SyntaxNode } from "../syntax.ts";

/** The grammar lets statements stand where Go lets only declarations. */
export function strayStatements(root: SyntaxNode, text: string): readonly string[] {
  const fine = /_declaration$|^package_clause$|^comment$|^ERROR$|^MISSING$/;
  const stray = new Set(root.children.filter((child) => child.named && !fine.test(child.type)));
  return errorsWhere(root, text, (node) =>
    stray.has(node) ? `${quoted(node, text)} is no declaration` : null,
  );
}
