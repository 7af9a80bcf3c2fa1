// What the imports of Python bind, and which modules they name.
import { childAt, type SyntaxNode } from "../nodes.ts";
import { anyFile, anyProgram } from "../testing.ts";

/** What an import binds: `b` of `from a import b`, `a` of `import a.b`, `c` of `a as c`. */
export function importedBy(node: SyntaxNode): readonly SyntaxNode[] {
  const named = node.children.filter((child) => child.field === "name");
  return named.flatMap((name) => {
    const bound = childAt(name, "alias") ?? name.children[0];
    return bound ? [bound] : [];
  });
}

/** The names that an import binds; null for `*`, which binds nobody knows which. */
export function importBinds(node: SyntaxNode, text: string): readonly string[] | null {
  if (node.type !== "import_statement" && node.type !== "import_from_statement") return null;
  if (node.children.some((child) => child.type === "wildcard_import")) return null;
  return importedBy(node).map((name) => text.slice(name.start, name.end));
}

const statement = /^[ \t]{0,80}(?:from|import) (?:[^(\n\\]|\\\n){1,2000}(?:\([^)]{0,20000})?/gmu;

/** Every name in an import, since `from a import b` may mean a module `b`. Needs no parser. */
export const importsIn = (text: string): readonly string[] => [
  ...(text.match(statement) ?? []).flatMap((one) => one.match(/\w+/gu) ?? []),
  ...(/import_module|__import__|pkgutil|spec_from_file|runpy/u.test(text) ? [anyFile] : []),
  ...(/subprocess|pytester/u.test(text) ? [anyProgram] : []),
];
