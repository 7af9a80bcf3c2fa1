// Markers of coverage in Python. No statement may precede a compound one on its line, so those are
// marked in their condition or their body.
import { laterBranch, type Marking, type Place, statement } from "../marking.ts";
import { childAt, onlyPart } from "../syntax.ts";

const expression = { before: "(@ or (", after: "))" };

/** A docstring, `...`, or an annotation without a value. */
function isInert({ node }: Place): boolean {
  const part = node.type === "expression_statement" ? onlyPart(node) : null;
  if (part?.type === "assignment") return !childAt(part, "right");
  return /string$|^ellipsis$/u.test(part?.type ?? "");
}

/** Tests often replace `open` and the members of `os`, but not this module below them. */
const posix = '__import__("posix")';

export const marking: Marking = {
  roles: [
    ["import_statement import_from_statement future_import_statement", "ignored"],
    ["type type_alias_statement global_statement nonlocal_statement line_continuation", "ignored"],
    [isInert, "ignored"],
    ["decorated_definition>function_definition", "header"],
    ["decorated_definition function_definition lambda", "function"],
    ["class_definition if_statement elif_clause for_statement while_statement", "header"],
    ["try_statement except_clause finally_clause with_statement", "header"],
    ["match_statement case_clause", "header"],
    ["module>* block>*", statement],
    ["if_statement.condition elif_clause.condition while_statement.condition", expression],
    ["for_statement.right lambda.body", expression],
    [laterBranch("conditional_expression>* generator_expression.body"), expression],
    [laterBranch("list_comprehension.body set_comprehension.body"), expression],
    [laterBranch("dictionary_comprehension.body"), "header"],
    [({ parent }) => parent?.node.type === "pair" && parent.node.field === "body", expression],
    ["string", "token"],
  ],
  marker: ({ id, file }) =>
    `("quorum${id}" not in ${posix}.__dict__ and ${posix}.__dict__.update(` +
    `quorum${id}=${posix}.close(${posix}.open("${file}", ${posix}.O_CREAT))))`,
};
