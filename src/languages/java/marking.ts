// Markers of coverage in Java.
import { braced, laterBranch, type Marking, matches, type Place, statement } from "../marking.ts";

const statements = "block>* constructor_body>* switch_block_statement_group>*";
const bodies =
  "if_statement.consequence if_statement.alternative while_statement.body do_statement.body " +
  "for_statement.body enhanced_for_statement.body";

/** Only types tell whether a lambda returns the value of these, so they cannot become a block. */
const mayBeVoid =
  "method_invocation object_creation_expression assignment_expression update_expression";

const isYielded = (place: Place): boolean =>
  matches(place, "switch_rule>expression_statement") &&
  !matches(place.parent?.parent?.parent, `${statements} ${bodies} labeled_statement>*`);

export const marking: Marking = {
  roles: [
    ["annotation marker_annotation", "ignored"],
    ["method_declaration constructor_declaration compact_constructor_declaration", "function"],
    ["lambda_expression", "function"],
    ["block switch_block_statement_group switch_rule catch_clause", "header"],
    ["switch_label", "token"],
    ["explicit_constructor_invocation", { after: " @;" }],
    [statements, statement],
    [isYielded, { before: "{ @; yield ", after: " }" }],
    [`${bodies} switch_rule>*`, braced],
    [
      (place) => matches(place, "lambda_expression.body") && !matches(place, mayBeVoid),
      { before: "{ @; return ", after: "; }" },
    ],
    [laterBranch("ternary_expression.consequence ternary_expression.alternative"), "header"],
  ],
  marker: ({ id, file, helper }) => `${helper}.mark(${id}, "${file}")`,
  declare: (text, helper, count) => `${text}
final class ${helper} {
  private static final boolean[] SEEN = new boolean[${count}];

  static void mark(int id, java.lang.String file) {
    if (SEEN[id]) return;
    SEEN[id] = true;
    new java.io.File(file).mkdir();
  }
}
`,
};
