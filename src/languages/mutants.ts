// Mutants of a program: one small change of its meaning each, of the kinds that models make.
import { childAt, isComment, textOf, visit, type SyntaxNode, type SyntaxTree } from "./syntax.ts";
import type { Language } from "./table.ts";

export interface Mutant {
  readonly kind: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Not `is` and `=`, whose mutants seldom behave differently. */
const operators: Readonly<Record<string, string>> = {
  "===": "!==",
  "!==": "===",
  "==": "!=",
  "!=": "==",
  "<": "<=",
  "<=": "<",
  ">": ">=",
  ">=": ">",
  "+": "-",
  "-": "+",
  "*": "/",
  "/": "*",
  "%": "*",
  "&&": "||",
  "||": "&&",
  "??": "||",
  and: "or",
  or: "and",
  in: "not in",
  "&": "|",
  "|": "&",
  "^": "&",
  "<<": ">>",
  ">>": "<<",
  "+=": "-=",
  "-=": "+=",
  "*=": "+=",
  "|=": "&=",
  "&=": "|=",
  "||=": "&&=",
  ":=": "=",
  "++": "--",
  "--": "++",
  "..": "..=",
  "..=": "..",
  "...": "..",
};

const contraries: Readonly<Record<string, string>> = {
  true: "false",
  false: "true",
  True: "False",
  False: "True",
};

const negations = new Set(["!", "not", "-"]);

interface Dialect {
  /** What stands before a condition to negate it. */
  readonly not: string;
  /** The value of a function that returns none. */
  readonly nothing: string;
  /** A string that stands alone is documentation. */
  readonly hasDocstrings?: true;
}

const dialects: Partial<Record<Language, Dialect>> = {
  python: { not: "not ", nothing: "None", hasDocstrings: true },
};

/** `nothing` is right only for the languages that run contracts. */
export const dialectOf = (language: Language): Dialect =>
  dialects[language] ?? { not: "!", nothing: "undefined" };

/**
 * All mutants of a text, in its order. Changed names and dropped statements are left out: they
 * mostly crash at once, and so say little about a contract.
 */
export function mutantsOf(parsed: SyntaxTree & { readonly language: Language }): readonly Mutant[] {
  const { language, root, text } = parsed;
  const found: Mutant[] = [];
  const put = (kind: string, written: string, { start, end }: SyntaxNode) =>
    found.push({ kind, start, end, text: written });
  visit(root, (node, parent) => {
    if (isComment(node) || isDocumentation(node, language)) return false;
    const changed = node.children.length === 0 ? changeToken(node, parent, textOf(node, text)) : [];
    for (const [kind, written] of changed) put(kind, written, node);
    const condition = childAt(node, "condition");
    if (condition && !/let_c|declaration|condition_clause/.test(condition.type)) {
      const negated = `${dialectOf(language).not}(${textOf(condition, text)})`;
      const isBracketed = condition.type.startsWith("parenthesized");
      put("negated", isBracketed ? `(${negated})` : negated, condition);
    }
    return true;
  });
  return found;
}

const isDocumentation = (node: SyntaxNode, language: Language): boolean =>
  dialectOf(language).hasDocstrings === true &&
  node.type === "expression_statement" &&
  node.children.every((child) => /^(?:concatenated_)?string$/.test(child.type));

const operation = /binary|unary|compar|boolean|operator|assign|update|inc_|range/;
const number = /^(?:number|integer|.*int_literal|.*integer_literal|number_literal)$/;
const letters = /(?:string_content|string_fragment|_literal_content|jsx_text)$/;

function changeToken({ type, named }: SyntaxNode, parent: SyntaxNode | null, text: string) {
  const changes: [kind: string, text: string][] = [];
  const flipped = named ? undefined : operators[text];
  if (flipped && operation.test(parent?.type ?? "")) changes.push(["operator", flipped]);
  if (number.test(type) && /^\d+$/.test(text)) changes.push(["off by one", `${Number(text) + 1}`]);
  if (letters.test(type)) changes.push(["literal", `x${text}`]);
  const contrary = Object.hasOwn(contraries, text) ? contraries[text] : undefined;
  if (contrary) changes.push(["boolean", contrary]);
  if (!named && negations.has(text)) changes.push(["dropped word", ""]);
  return changes;
}
