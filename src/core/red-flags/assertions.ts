// What tests demand: the names that assertion libraries use, and where they stand in a text.
import { childAt, some, visit, type SyntaxNode } from "../../languages/syntax.ts";
import { anyOf } from "../../languages/red-flags.ts";
import { flagRulesOf, patternsOf } from "../../languages/table.ts";
import type { Span } from "../patch/place.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { isAmong } from "./node-types.ts";

/** The names of assertions. */
export const assertion = anyOf(
  [/\b(?:assert\w*|expect(?!ed)\w*|should\w*|verify)\b/, ...patternsOf("assertions")],
  "g",
);

const head = new RegExp(`^(?:[\\w.]+\\s*\\.\\s*)?(?:${assertion.source})`);
/** Set up what a mock answers, and look at its calls: nothing is demanded of its answer. */
const ofMocks = /^(?:(?:EXPECT|ON)_CALL|verify\w*)\b|\.\s*(?:EXPECT|AssertCalled)\b/;

/** Whether a node is itself an assertion: a call of one, a macro or a statement. */
function isAssertion(node: SyntaxNode, parsed: ParsedText): boolean {
  if (node.type === "assert_statement") return true;
  if (!isAmong("calls", node, parsed)) return false;
  const said = parsed.text.slice(node.start, argumentsOf(node)?.start ?? node.end);
  return head.test(said) && !ofMocks.test(said);
}

const argumentsOf = (node: SyntaxNode): SyntaxNode | undefined =>
  childAt(node, "arguments") ?? node.children.find((child) => child.type === "token_tree");

export const asserts = (node: SyntaxNode, parsed: ParsedText): boolean =>
  some(node, (one) => isAssertion(one, parsed));

/** What assertions look at: their arguments, or the condition of an `if` that fails. */
export function demandsIn(parsed: ParsedText): readonly Span[] {
  const found: Span[] = [];
  visit(parsed.root, (node) => {
    if (node.type === "assert_statement") found.push(node);
    else if (isAssertion(node, parsed)) found.push(argumentsOf(node) ?? node);
    else if (flagRulesOf(parsed.language).assertsWithIf && node.type === "if_statement") {
      const [condition, then] = [childAt(node, "condition"), childAt(node, "consequence")];
      if (condition && then && asserts(then, parsed)) {
        found.push({
          start: childAt(node, "initializer")?.start ?? condition.start,
          end: condition.end,
        });
      }
    }
    return true;
  });
  return found;
}
