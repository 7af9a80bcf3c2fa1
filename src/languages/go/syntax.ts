// What Go trees mean for keys, imports, indents and tests.
import { childAt, type SyntaxNode } from "../syntax.ts";
import type { Rules } from "../rules.ts";
import { importPlaces } from "./imports.ts";
import { testNames } from "./tests.ts";

/** Directives to the compiler and its tools. */
const meaningful = /^\/\/(?:go:|export |line |\s*\+build )|^\/\*line /;

const commaLists = new Set([
  "argument_list",
  "literal_value",
  "parameter_list",
  "type_arguments",
  "type_parameter_list",
]);

function dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (node.type === "comment") return !meaningful.test(text.slice(node.start, node.end));
  if (node.named) return false;
  if (node.type === ",") return parent !== null && commaLists.has(parent.type);
  if (node.type === ";" || node.type === "\n") return parent?.type !== "for_clause";
  return false;
}

/** Comments hold the C code of a file that uses cgo, and the output that an example must print. */
function isExact(node: SyntaxNode, text: string): boolean {
  if (node.type === "function_declaration") {
    return text.startsWith("Example", childAt(node, "name")?.start);
  }
  return (
    node.type === "source_file" &&
    importPlaces(node).some((one) => text.slice(one.node.start, one.node.end).includes('"C"'))
  );
}

const importKind = (node: SyntaxNode): string | null =>
  node.type === "import_declaration" ? "import" : null;

/** Behind the package clause, which stands above every import. */
function headEnd(root: SyntaxNode): number {
  return root.children.find((child) => child.type === "package_clause")?.end ?? 0;
}

export const rules: Rules = {
  dropped,
  verbatim: new Set(["interpreted_string_literal", "raw_string_literal", "rune_literal"]),
  isExact,
  importKind,
  imports: importPlaces,
  headEnd,
  comments: new Set(["comment"]),
  lineComment: "//",
  blankLines: 1,
  frames: { top: ["§ {}", "§", "§ = 0", "§ int"], member: ["§ {}", "type I interface { § }"] },
  testNames,
};
