// Syntax errors found in a tree, each as a sentence with its line number.
import type { SyntaxNode } from "./syntax.ts";

/** One error per unreadable or missing piece, so that two versions compare by their count. */
export function grammarErrors(root: SyntaxNode, text: string): readonly string[] {
  return errorsWhere(root, text, (node) => {
    if (node.type === "MISSING") return "something is missing here";
    return node.type === "ERROR" ? `cannot read ${quoted(node, text)}` : null;
  });
}

/** The start of a node, for a message. */
export const quoted = (node: SyntaxNode, text: string): string =>
  JSON.stringify(text.slice(node.start, node.end).trim().split("\n")[0]?.slice(0, 60) ?? "");

/** The messages that `say` returns for nodes, each with its line, in text order. */
export function errorsWhere(
  root: SyntaxNode,
  text: string,
  say: (node: SyntaxNode, parent: SyntaxNode | null) => string | null,
): readonly string[] {
  const found: string[] = [];
  let [at, line] = [0, 1];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null): void => {
    const said = say(node, parent);
    if (said !== null) {
      for (; at < node.start; at += 1) if (text[at] === "\n") line += 1;
      found.push(`line ${line}: ${said}`);
    }
    for (const child of node.children) walk(child, node);
  };
  walk(root, null);
  return found;
}
