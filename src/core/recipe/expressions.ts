// The `${{ }}` expressions of a workflow, as far as the workflow's own text decides them.
import { data, Evaluator, Lexer, Parser } from "@actions/expressions";
import { truthy } from "@actions/expressions/result";
import { field } from "../../languages/manifests.ts";

/** What is known, by the names that expressions use. Secrets are never among it. */
export interface ExpressionContexts {
  readonly matrix?: object;
  readonly env?: Readonly<Record<string, string>>;
  readonly job?: { readonly services: object };
  readonly github?: Readonly<Record<string, string>>;
}

const runner = { os: "Linux", arch: "X64" };
const expressionCharsMax = 500;
const valueCharsMax = 1024;
const expressionsMax = 50;

/** Null if the expression needs anything else, such as a secret or the result of a step. */
function evaluate(expression: string, contexts: ExpressionContexts): data.ExpressionData | null {
  // Nested calls of these multiply the size of a text.
  const growing = expression.match(/\b(?:format|join|tojson)\s*\(/giu) ?? [];
  if (expression.length > expressionCharsMax || growing.length > 1) return null;
  // GitHub reads a missing key of a matrix as empty. Other missing values are only unknown here.
  const all = { ...contexts, runner };
  const used = [...expression.matchAll(/\b(env|job|runner|github)(?:\.([\w-]+)|\[)/gu)];
  if (used.some(([, name = "", key = ""]) => field(all, name, key) === undefined)) return null;
  const env = Object.fromEntries(used.map(([, , key = ""]) => [key, field(all, "env", key)]));
  const known = { ...all, env };
  try {
    const tokens = new Lexer(expression).lex().tokens;
    const parsed = new Parser(tokens, Object.keys(known), []).parse();
    return new Evaluator(parsed, JSON.parse(JSON.stringify(known), data.reviver)).evaluate();
  } catch {
    return null;
  }
}

/** A scalar as text. Expressions that cannot be decided stay as they are. */
export function fillExpressions(value: unknown, contexts: ExpressionContexts): string {
  const isScalar = typeof value === "string" || typeof value === "number" || value === !!value;
  let left = expressionsMax;
  const filled = (whole: string, expression: string): string => {
    left -= 1;
    const text = left < 0 ? undefined : evaluate(expression, contexts)?.coerceString();
    return text !== undefined && text.length <= valueCharsMax ? text : whole;
  };
  return (isScalar ? String(value) : "").replace(/\$\{\{([^$]{1,500}?)\}\}/gu, filled);
}

export const isDecided = (text: string): boolean => !text.includes("${{");

/** Whether a step or job with this `if` runs while all goes well; null if that is not known. */
export function evaluateCondition(
  condition: unknown,
  contexts: ExpressionContexts,
): boolean | null {
  if (typeof condition !== "string") return condition !== false;
  const expression = condition
    .replace(/^\s*\$\{\{|\}\}\s*$/gu, "")
    .replace(/\b(?:always|success)\(\)/gu, "true")
    .replace(/\b(?:failure|cancelled)\(\)/gu, "false");
  const result = evaluate(expression, contexts);
  return result && truthy(result);
}

/** Whether these values of `github` alone make sure that a job with this `if` is skipped. */
export function isSurelySkipped(condition: unknown, github: Record<string, string>): boolean {
  if (typeof condition !== "string") return condition === false;
  // Anything beside the braces, even a line break, makes a text of it, which is true.
  const whole = condition.replace(/^\$\{\{(.*)\}\}$/su, "$1");
  if (whole.includes("${{")) return false;
  const parts = whole.split("&&");
  const isWhole = (part: string) =>
    !/['()]|\|\|/u.test(part.replaceAll(/'[^']*'/gu, "").replaceAll(/\([^()]*\)/gu, ""));
  return (parts.every(isWhole) ? parts : [whole]).some((part) => {
    const names = part.replaceAll(/'[^']*'/gu, "").match(/[a-z_][\w.-]*/giu) ?? [];
    const isKnown = names.every((name) =>
      /^(?:github\.[a-z_]+|startsWith|true|false)$/u.test(name),
    );
    return isKnown && evaluateCondition(part, { github }) === false;
  });
}
