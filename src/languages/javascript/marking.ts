// Markers of coverage in JavaScript and TypeScript.
import {
  laterBranch,
  type Marking,
  matches,
  type Place,
  statement,
  withText,
  braced,
} from "../marking.ts";

const types =
  "interface_declaration type_alias_declaration ambient_declaration function_signature " +
  "method_signature abstract_method_signature index_signature type_annotation type_parameters " +
  "type_arguments";
const statements = "program>* statement_block>* switch_case.body switch_default.body";
const expression = { before: "(@, ", after: ")" };

const exportsNoCode = ({ node }: Place): boolean =>
  node.type === "export_statement" &&
  node.children.some(({ type }) => ["export_clause", "from", ...types.split(" ")].includes(type));

/** The compiler may read types from such a comment. */
function followsJsDoc(place: Place): boolean {
  const { node, parent, previous } = place;
  if (!parent || !previous || previous.type === "hash_bang_line") return false;
  const gap = parent.text.slice(previous.end - parent.node.start, node.start - parent.node.start);
  return gap.includes("/**") && matches(place, statements);
}

export const marking: Marking = {
  roles: [
    [`${types} import_statement import_alias hash_bang_line empty_statement`, "ignored"],
    [exportsNoCode, "ignored"],
    [withText("expression_statement", /^(["'])[\w ]*\1;?$/u), "ignored"],
    [withText("export_statement", /^export (?:default )?(?:async )?function\b/u), "function"],
    [withText("export_statement>*", /^(?:async )?function\b/u), "header"],
    ["function_declaration generator_function_declaration method_definition", "function"],
    ["function_expression generator_function arrow_function", "function"],
    ["field_definition public_field_definition", "function"],
    ["statement_block switch_case switch_default catch_clause", "header"],
    [withText("statement_block>expression_statement", /^super\(/u), { after: "; @;" }],
    [followsJsDoc, { afterPrevious: "; @;" }],
    [statements, statement],
    ["if_statement.consequence else_clause>* while_statement.body do_statement.body", braced],
    ["for_statement.body for_in_statement.body", braced],
    ["arrow_function.body", expression],
    [laterBranch("ternary_expression.consequence ternary_expression.alternative"), expression],
  ],
  // It uses no name, which a file could shadow, and hides its code from type checks and bundlers.
  // Before Node 20.16, `binding` is all that works in both module systems without an import.
  marker: ({ id, file }) =>
    `void ("quorum${id}" in "".trim || "".trim.constructor("''.trim.quorum${id} = 1; try { ` +
    `process.getBuiltinModule ? process.getBuiltinModule('fs').symlinkSync('/dev/null', ` +
    `'${file}') : process.binding('spawn_sync').spawn({ file: '/bin/mkdir', ` +
    `args: ['mkdir', '${file}'], stdio: [{ type: 'ignore' }] }) } catch (_) {}")())`,
};
