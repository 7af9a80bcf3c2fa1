// A workflow's `${{ }}` and `if:`, evaluated by GitHub's own library.
import { data, Evaluator, Lexer, Parser } from "@actions/expressions";
import { truthy } from "@actions/expressions/result";
import type { JsonObject } from "../json.ts";

/** By name, such as `github` or `secrets`. An expression that names another one is an error. */
export type Contexts = JsonObject;

/** How the job stands, for the status functions. */
export type Standing = "success" | "failure" | "cancelled";

const embedded = /\$\{\{((?:[^'}]|'[^']*')*)\}\}/g;

/** Replaces each `${{ }}` by its value. Throws for an invalid expression. */
export const expand = (text: string, contexts: Contexts): string =>
  text.replace(embedded, (_, source: string) => evaluate(source, contexts, null).coerceString());

export const expandAll = (texts: Readonly<Record<string, string>>, contexts: Contexts) =>
  Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, expand(text, contexts)]));

/**
 * Whether an `if:` holds. Without a status function, `success()` is implied. Text around a `${{ }}`
 * makes a string, which holds unless it is empty. Throws for an invalid expression.
 * Source: GitHub docs, "Evaluate expressions in workflows and actions".
 */
export function holds(condition: string, contexts: Contexts, standing: Standing): boolean {
  const asksStatus = /\b(?:always|success|failure|cancelled)\(\)/i.test(condition);
  if (!asksStatus && standing !== "success") return false;
  const [first] = condition.matchAll(embedded);
  if (first && first[0] !== condition) return expand(condition, contexts) !== "";
  return truthy(evaluate(first?.[1] ?? condition, contexts, standing));
}

function evaluate(source: string, contexts: Contexts, standing: Standing | null) {
  const names = standing === null ? [] : ["always", "success", "failure", "cancelled"];
  const functions = names.map((name) => {
    const call = () => new data.BooleanData(name === "always" || name === standing);
    return { name, minArgs: 0, maxArgs: 0, call };
  });
  const tree = new Parser(new Lexer(source).lex().tokens, Object.keys(contexts), functions).parse();
  const values: data.Dictionary = JSON.parse(JSON.stringify(contexts), data.reviver);
  return new Evaluator(tree, values, new Map(functions.map((one) => [one.name, one]))).evaluate();
}
