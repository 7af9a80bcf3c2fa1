// What PHP trees mean for keys, imports, indents and tests.
import { isComment, type SyntaxNode, type SyntaxTree } from "../syntax.ts";
import type { Rules } from "../rules.ts";

/** Not `list_literal`, where a comma can skip an element. */
const commaLists = new Set([
  "array_creation_expression",
  "arguments",
  "formal_parameters",
  "match_block",
]);

/** A doc comment with tags, which frameworks read at run time: `@dataProvider`, `@Route`. */
const annotation = /^\/\*\*[^@]*@/;

/**
 * Text outside the tags is output, and the grammar loses its white space. So a template counts as
 * it stands, as does a file that reads its own layout.
 */
const isExact = ({ type }: SyntaxNode, text: string): boolean =>
  type === "program" &&
  (!text.startsWith("<?php") || /\?>(?!\n?$)|__LINE__|__halt_compiler/i.test(text));

function dropped(node: SyntaxNode, parent: SyntaxNode | null, text: string): boolean {
  if (isComment(node)) return !annotation.test(text.slice(node.start, node.end));
  if (node.type !== "," || parent === null || !commaLists.has(parent.type)) return false;
  return parent.children.at(-2) === node && parent.children.at(-3)?.named === true;
}

/** After the opening tag, `declare` and `namespace`. */
function headEnd({ children }: SyntaxNode): number {
  const first = (type: string) => children.find((child) => child.type === type);
  return (
    (first("namespace_definition") ?? first("declare_statement") ?? first("php_tag"))?.end ?? 0
  );
}

/** PHPUnit's tests, as `CartTest > testAdds`: public methods named or marked as tests. */
function testNames({ symbols, text }: SyntaxTree): readonly string[] {
  return symbols.flatMap(({ name, kind, start, signature }) => {
    if (kind !== "method" || /\b(?:private|protected) [\w ]*function\b/.test(signature)) return [];
    const head = text.slice(start, text.indexOf(signature, start)) + signature;
    const isTest = name.includes(".test") || /@test\b|[[,\\] ?Test[\],]/.test(head);
    return isTest ? [name.replace(".", " > ")] : [];
  });
}

export const rules: Rules = {
  dropped,
  verbatim: new Set([
    "string",
    "encapsed_string",
    "heredoc",
    "nowdoc",
    "shell_command_expression",
    "text_interpolation",
  ]),
  isExact,
  importKind: ({ type }) => (type === "namespace_use_declaration" ? "use" : null),
  headEnd,
  prologue: "<?php ",
  comments: new Set(["comment"]),
  lineComment: "//",
  blankLines: 1,
  frames: {
    top: ["<?php § {}", "<?php §;"],
    member: ["<?php class C { § {} }", "<?php class C { §; }", "<?php class C { § }"],
  },
  testNames,
};
