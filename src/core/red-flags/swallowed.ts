// Errors that are caught and forgotten, so that nobody learns of them.
import { forgets, handled } from "../../languages/handlers.ts";
import { visit, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import type { RedFlag } from "./flag.ts";
import { oneMore } from "./changed-code.ts";
import { isAmong } from "./node-types.ts";

export const swallowed: RedFlag = {
  id: "swallowed",
  severity: "warn",
  minimum: "off",
  rule:
    "a new error handler does nothing or only logs, an error is discarded, or a Rust result is " +
    "dropped with .ok()",
  explain: "An error is caught and forgotten; please check whether nobody needs to know of it.",
  raised(reading) {
    const found = reading.role === "code" ? oneMore(reading, swallowsIn) : null;
    return found === null ? null : { said: `an error is forgotten: ${found}`, code: found };
  },
};

function swallowsIn(parsed: ParsedText): readonly string[] {
  const found: string[] = [];
  visit(parsed.root, (node) => {
    if (swallows(node, parsed)) found.push(parsed.text.slice(node.start, node.end));
    return true;
  });
  return found;
}

function swallows(node: SyntaxNode, parsed: ParsedText): boolean {
  const { logs, dropsError } = flagRulesOf(parsed.language);
  if (isAmong("handlers", node, parsed)) return forgets(handled(node), parsed.text, logs);
  return dropsError?.(node, parsed.text) ?? false;
}
