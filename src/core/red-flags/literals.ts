// Literals of a text, whatever the language: numbers, strings, characters, truth values.
import type { SyntaxNode } from "../../languages/syntax.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { isAmong } from "./node-types.ts";

/** True for a literal as a whole, and for a number with its sign. */
export function isLiteral(node: SyntaxNode, parsed: ParsedText): boolean {
  const { text } = parsed;
  if (isAmong("literals", node, parsed)) return true;
  return (
    node.type.startsWith("unary") && /^-\s*\.?\d[\w.]*$/.test(text.slice(node.start, node.end))
  );
}

/** Whether a text holds a literal, without quotes, as a whole: no digit or letter touches it. */
export const holds = (text: string, literal: string): boolean => {
  if (literal === "") return /""|''|\bempty\b/.test(text);
  for (let at = text.indexOf(literal); at >= 0; at = text.indexOf(literal, at + 1)) {
    const around = `${text[at - 1] ?? " "}${text[at + literal.length] ?? " "}`;
    if (!/[\w.]/.test(around)) return true;
  }
  return false;
};
