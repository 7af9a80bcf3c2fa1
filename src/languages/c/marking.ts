// Markers of coverage in C and C++, for GCC and Clang.
import {
  braced,
  laterBranch,
  type Marking,
  matches,
  type Place,
  statement,
  withText,
} from "../marking.ts";

const conditionals = "preproc_if preproc_ifdef preproc_elif preproc_elifdef preproc_else";

const isInBlock = ({ parent }: Place): boolean =>
  matches(parent, "compound_statement case_statement") ||
  (matches(parent, conditionals) && matches(parent, isInBlock));

/** A `#pragma`, or a macro such as `FOR_EACH(x)`, belongs to the statement after it. */
const isBound = ({ previous }: Place): boolean =>
  /^(?:preproc_call|ERROR)$/u.test(previous?.type ?? "") ||
  previous?.children.at(-1)?.type === "MISSING";

const onlyDeclares = ({ node, text }: Place): boolean =>
  node.type === "declaration" &&
  (/^(?:static|constexpr)\b/u.test(text) ||
    !node.children.some(({ type }) => type === "init_declarator"));

const isStatement = (place: Place): boolean =>
  /_statement$|^for_range_loop$/u.test(place.node.type) && isInBlock(place);

export const marking: Marking = {
  roles: [
    ["preproc_def preproc_function_def preproc_include preproc_call type_definition", "ignored"],
    ["using_declaration alias_declaration static_assert_declaration", "ignored"],
    ["preproc_ifdef.name preproc_if.condition preproc_elif.condition", "ignored"],
    ["statement_identifier", "token"],
    [onlyDeclares, "ignored"],
    [withText("function_definition", /^[^({]*const(?:expr|eval)/iu), "ignored"],
    ["function_definition lambda_expression", "function"],
    [`compound_statement case_statement labeled_statement catch_clause ${conditionals}`, "header"],
    [isBound, "header"],
    ["labeled_statement>declaration", "header"],
    // C89 allows no statement before a declaration.
    [(place) => matches(place, "declaration") && isInBlock(place), { before: "DECLARE_@; " }],
    [isStatement, statement],
    ["if_statement.consequence else_clause>* while_statement.body do_statement.body", braced],
    ["for_statement.body for_range_loop.body labeled_statement>*", braced],
    [
      laterBranch("conditional_expression.consequence conditional_expression.alternative"),
      "header",
    ],
  ],
  marker: ({ id, file, helper }) => `${helper}(${id}, "${file}")`,
  // It includes no header, which would come before the file's feature macros. The function is weak
  // because a header may hold it, and inline functions may not call a static one.
  declare: (text, helper, count) => `#ifndef DECLARE_${helper}
#define DECLARE_${helper}(id, file) int quorum##id __attribute__((unused)) = ${helper}(id, file)
#ifdef DECLARE_${helper}
extern int ${helper}Create(const char *, unsigned) __asm__("mkdir");
extern int *${helper}Errno(void) __asm__("__errno_location");
int ${helper}(int, const char *) __attribute__((weak, visibility("hidden")));
int ${helper}(int id, const char *file) {
  static int seen[${count}];
  if (!__atomic_load_n(&seen[id], __ATOMIC_RELAXED)) {
    int saved = *${helper}Errno();
    ${helper}Create(file, 0700);
    *${helper}Errno() = saved;
    __atomic_store_n(&seen[id], 1, __ATOMIC_RELAXED);
  }
  return 0;
}
#endif
#endif
#line 1
${text.replace(/^\uFEFF/u, "")}`,
};
