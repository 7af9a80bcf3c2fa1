// Markers of coverage in Ruby.
import { laterBranch, type Marking, statement, withText } from "../marking.ts";

const expression = { before: "(@; ", after: ")" };

export const marking: Marking = {
  roles: [
    ["heredoc_body uninterpreted empty_statement", "ignored"],
    [withText("call", /^require(?:_relative)?[ (]+["']/u), "ignored"],
    ["lambda>block lambda>do_block", "header"],
    ["method singleton_method lambda block do_block", "function"],
    ["body_statement when in_clause rescue else elsif ensure", "header"],
    ["program>* body_statement>* block_body>* then>* else>* do>* begin>* ensure>*", statement],
    ["if_modifier.body unless_modifier.body rescue_modifier.handler", expression],
    // In parentheses, `begin … end while` would no longer run at least once.
    [withText("while_modifier.body until_modifier.body", /^(?!begin\b)/u), expression],
    ["elsif.condition method.body singleton_method.body", expression],
    [laterBranch("conditional.consequence conditional.alternative"), expression],
  ],
  marker: ({ id, file }) => `$quorum${id} ||= (::Dir.mkdir("${file}") rescue 0)`,
};
