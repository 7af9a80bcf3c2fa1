// Tests that catch the failure of their own assertions, so that they always pass.
import { forgets, handled } from "../../languages/handlers.ts";
import { visit, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { asserts } from "./assertions.ts";
import type { RedFlag } from "./flag.ts";
import { oneMore } from "./changed-code.ts";
import { isAmong } from "./node-types.ts";

export const forgiving: RedFlag = {
  id: "forgiving",
  severity: "spoil",
  rule: "a test author puts an assertion where its failure is caught and ignored",
  explain: "The test passes whatever its assertions say; another one was drawn.",
  fix: "Let a failed assertion fail the test.",
  raised(reading) {
    const found = reading.role === "tests" ? oneMore(reading, forgivenIn) : null;
    return found === null
      ? null
      : { said: `a failed assertion is forgotten: ${found}`, code: found };
  },
};

function forgivenIn(parsed: ParsedText): readonly string[] {
  const found: string[] = [];
  visit(parsed.root, (node, parent) => {
    if (forgives(node, parent, parsed)) found.push(parsed.text.slice(node.start, node.end));
  });
  return found;
}

/** Leaves the test, which has passed then. */
const leaves = /^return\b\s*(?:null|None|nil|undefined|Ok\(\(\)\))?\s*;?$/;

/** Whether a handler catches what a failed assertion throws. */
function catches(node: SyntaxNode, { text, language }: ParsedText): boolean {
  const body = handled(node);
  const head = text.slice(node.start, body?.start ?? node.end).trim();
  return flagRulesOf(language).assertionErrors?.test(head) ?? true;
}

function forgives(node: SyntaxNode, parent: SyntaxNode | null, parsed: ParsedText): boolean {
  const { text } = parsed;
  if (isAmong("handlers", node, parsed)) {
    if (parent === null || !catches(node, parsed)) return false;
    if (!forgets(handled(node), text, flagRulesOf(parsed.language).logs, leaves)) return false;
    return parent.children.some((child) => child.end <= node.start && asserts(child, parsed));
  }
  const { ignoredPart } = flagRulesOf(parsed.language);
  const part = ignoredPart?.(node, text, parent);
  return part !== undefined && asserts(part, parsed);
}
