// Syntax errors that the Ruby grammar accepts.
import { errorsWhere, quoted } from "../errors.ts";
import type { SyntaxNode } from "../syntax.ts";

const reserved = new Set(
  [
    "and begin break case class def do else elsif end ensure false for if in module next nil not",
    "or redo rescue retry return self super then true undef unless until when while yield",
  ].flatMap((line) => line.split(" ")),
);

/** The grammar takes a stray `end` for a name; after a dot it is one. */
export function reservedNames(root: SyntaxNode, text: string): readonly string[] {
  return errorsWhere(root, text, (node, parent) => {
    if (node.type !== "identifier" || !reserved.has(text.slice(node.start, node.end))) return null;
    const called = node.field === "method" && parent?.children[0]?.field === "receiver";
    const named = node.field === "name" || node.field === "alias" || parent?.type === "undef";
    return called || named ? null : `${quoted(node, text)} is no name`;
  });
}
