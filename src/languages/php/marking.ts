// Markers of coverage in PHP.
import { braced, laterBranch, type Marking, statement } from "../marking.ts";

const expression = { before: "((@) ? (", after: ") : null)" };

export const marking: Marking = {
  roles: [
    ["php_tag php_end_tag text text_interpolation empty_statement declare_statement", "ignored"],
    ["namespace_use_declaration interface_declaration attribute_list", "ignored"],
    // These allow only constant expressions.
    ["const_declaration property_declaration enum_case", "ignored"],
    ["formal_parameters static_variable_declaration case_statement.value", "token"],
    ["function_definition method_declaration anonymous_function arrow_function", "function"],
    ["namespace_definition class_declaration trait_declaration enum_declaration", "function"],
    ["compound_statement colon_block case_statement default_statement catch_clause", "header"],
    ["else_if_clause match_conditional_expression match_default_expression", "header"],
    // After `<?=`, the marker would be printed.
    [
      ({ node, parent }) =>
        /<\?=\s*$/u.test(parent?.text.slice(0, node.start - parent.node.start).slice(-80) ?? ""),
      "header",
    ],
    ["program>* compound_statement>* colon_block>*", statement],
    ["case_statement>* default_statement>*", statement],
    ["if_statement.body else_if_clause.body else_clause.body while_statement.body", braced],
    ["do_statement.body for_statement.body foreach_statement.body", braced],
    ["arrow_function.body match_default_expression.return_expression", expression],
    ["match_conditional_expression.return_expression", expression],
    [laterBranch("conditional_expression.body conditional_expression.alternative"), "header"],
  ],
  marker: ({ id, file }) =>
    `\\defined('QUORUM${id}') || \\define('QUORUM${id}', \\touch('${file}'))`,
};
