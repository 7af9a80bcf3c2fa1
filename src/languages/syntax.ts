// Syntax trees as plain data, and the helpers that read them in every language.

/** A node of a concrete syntax tree, offsets in UTF-16 code units of the parsed text. */
export interface SyntaxNode {
  readonly type: string;
  /** False for punctuation and keywords. */
  readonly named: boolean;
  /** The field name under the parent, when the grammar gives one. */
  readonly field: string | null;
  readonly start: number;
  readonly end: number;
  readonly children: readonly SyntaxNode[];
}

/** A top-level function, class, variable or type, or a member of a class. */
export interface SymbolSpan {
  /** `name` or `Class.member`. */
  readonly name: string;
  /** 0 for the first of that name in the file. */
  readonly ordinal: number;
  readonly kind: "function" | "class" | "method" | "variable" | "type";
  /** Includes `export`, decorators and the doc comment directly above. */
  readonly start: number;
  readonly end: number;
  readonly exported: boolean;
  /** The declaration without its body: what a signature change is judged by. */
  readonly signature: string;
}

/** One parsed text. Everything in it is plain data; nothing needs to be freed. */
export interface SyntaxTree {
  readonly text: string;
  readonly root: SyntaxNode;
  /** Sentences with a line number; empty when the parser accepts the text. */
  readonly errors: readonly string[];
  readonly symbols: readonly SymbolSpan[];
}

/** The first child of a field. */
export const childAt = (node: SyntaxNode, field: string): SyntaxNode | undefined =>
  node.children.find((child) => child.field === field);

/** True for a comment, whatever the grammar calls it. */
export const isComment = (node: SyntaxNode): boolean => node.type.endsWith("comment");

/** The named children without comments. */
export const partsOf = (node: SyntaxNode): readonly SyntaxNode[] =>
  node.children.filter((child) => child.named && !isComment(child));

/** The only part of a node, or null when there is none or more than one. */
export function onlyPart(node: SyntaxNode): SyntaxNode | null {
  const [only, ...more] = partsOf(node);
  return only && more.length === 0 ? only : null;
}

/** Calls `look` for the node and all below it, parents first; nothing below where it says false. */
export function visit(
  node: SyntaxNode,
  look: (node: SyntaxNode, parent: SyntaxNode | null) => boolean | void,
  parent: SyntaxNode | null = null,
): void {
  if (look(node, parent) === false) return;
  for (const child of node.children) visit(child, look, node);
}

/** Whether something holds for the node or any below it. */
export const some = (node: SyntaxNode, holds: (node: SyntaxNode) => boolean): boolean =>
  holds(node) || node.children.some((child) => some(child, holds));
