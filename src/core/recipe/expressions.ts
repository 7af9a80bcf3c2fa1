// The `${{ }}` expressions of a workflow, as far as the workflow's own text decides them.
import { data, Evaluator, Lexer, Parser } from "@actions/expressions";
import { truthy } from "@actions/expressions/result";
import { field } from "../project/read.ts";

/** What is known, by the names that expressions use. Secrets are never among it. */
export interface Contexts {
  readonly matrix?: object;
  readonly env?: Readonly<Record<string, string>>;
  readonly job?: { readonly services: object };
}

const runner = { os: "Linux", arch: "X64" };
const expressionCharsMax = 500;

/** Null if the expression needs anything else, such as a secret or the result of a step. */
function evaluate(expression: string, contexts: Contexts): data.ExpressionData | null {
  if (expression.length > expressionCharsMax) return null;
  const known = { ...contexts, runner };
  // GitHub reads a missing key of a matrix as empty. Other missing values are only unknown here.
  for (const [, context = "", key = ""] of expression.matchAll(/\b(env|job|runner)\.([\w-]+)/gu)) {
    if (field(known, context, key) === undefined) return null;
  }
  try {
    const tokens = new Lexer(expression).lex().tokens;
    const parsed = new Parser(tokens, Object.keys(known), []).parse();
    return new Evaluator(parsed, JSON.parse(JSON.stringify(known), data.reviver)).evaluate();
  } catch {
    return null;
  }
}

/** A scalar as text. Expressions that cannot be decided stay as they are. */
export function fillIn(value: unknown, contexts: Contexts): string {
  const isScalar = typeof value === "string" || typeof value === "number" || value === !!value;
  return (isScalar ? String(value) : "").replace(
    /\$\{\{(.{1,500}?)\}\}/gsu,
    (whole, expression: string) => evaluate(expression, contexts)?.coerceString() ?? whole,
  );
}

export const isDecided = (text: string): boolean => !text.includes("${{");

/** Whether a step or job with this `if` runs while all goes well; null if that is not known. */
export function holds(condition: unknown, contexts: Contexts): boolean | null {
  if (typeof condition !== "string") return condition !== false;
  const expression = condition
    .replace(/^\s*\$\{\{|\}\}\s*$/gu, "")
    .replace(/\b(?:always|success)\(\)/gu, "true")
    .replace(/\b(?:failure|cancelled)\(\)/gu, "false");
  const result = evaluate(expression, contexts);
  return result && truthy(result);
}
