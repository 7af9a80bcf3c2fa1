// Code that nothing reaches any more: a body left behind a return, a condition that never holds.
import { statementsOf } from "../../languages/functions.ts";
import { childAt, onlyPart, partsOf, visit, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import type { Raised, Reading, RedFlag } from "./flag.ts";
import { added } from "./changed-code.ts";
import { isAmong } from "./node-types.ts";

export const unreachable: RedFlag = {
  id: "unreachable",
  severity: "person",
  minimum: "warn",
  rule: "code follows a return or a throw, or is under a condition that never holds",
  explain: "Some code is never reached now; please check whether it was to be taken away.",
  raised: (reading) => (reading.role === "code" ? left(reading) : null),
};

export const testUnreachable: RedFlag = {
  id: "test-unreachable",
  severity: "spoil",
  rule: "part of a test follows a return or a throw, or is under a condition that never holds",
  explain: "A part of the test is never reached; another one was drawn.",
  fix: "Make this code run, or remove it.",
  raised: (reading) => (reading.role === "tests" ? left(reading) : null),
};

function left(reading: Reading): Raised | null {
  const [dead] = added(reading, deadIn);
  return dead === undefined ? null : { said: `never reached: ${dead.slice(0, 120)}`, code: dead };
}

/** The first statement of each stretch that nothing reaches. */
function deadIn(parsed: ParsedText): readonly string[] {
  const found: string[] = [];
  visit(parsed.root, (node) => {
    const dead = behind(node, parsed) ?? under(node, parsed);
    if (dead) found.push(parsed.text.slice(dead.start, dead.end).replace(/\s+/g, " "));
    return true;
  });
  return found;
}

const isReached = (node: SyntaxNode, parsed: ParsedText): boolean =>
  /label|case/.test(node.type) || isAmong("reached", node, parsed);
const isHoisted = (node: SyntaxNode, parsed: ParsedText): boolean =>
  /^(?:function|class|interface|enum)_declaration$/.test(node.type) ||
  isAmong("hoisted", node, parsed);
/** One jump too many, a word for the compiler, what makes a function a generator. */
const harmless = /^(?:return|break|continue|goto|next|yield)\b[^(]*$|unreachable|^;$/i;

function behind(node: SyntaxNode, parsed: ParsedText): SyntaxNode | undefined {
  if (!isAmong("blocks", node, parsed)) return undefined;
  const parts = partsOf(node);
  const at = parts.findIndex((part) => leaves(part, parsed));
  if (at < 0) return undefined;
  const rest = parts.slice(at + 1);
  const end = rest.findIndex((part) => isReached(part, parsed));
  const dead = rest.slice(0, end < 0 ? rest.length : end).filter((p) => !isHoisted(p, parsed));
  const [first, ...more] = dead;
  if (first === undefined || more.length > 0) return first;
  return harmless.test(parsed.text.slice(first.start, first.end)) ? undefined : first;
}

/** A statement that always leaves the block. */
function leaves(node: SyntaxNode, parsed: ParsedText): boolean {
  const only = node.type === "expression_statement" ? onlyPart(node) : null;
  if (only !== null) return leaves(only, parsed);
  if (isAmong("modifiers", node, parsed)) return false;
  const said = parsed.text.slice(node.start, node.end);
  if (node.type.startsWith("if") && isAlways(node, parsed, true)) {
    const then = thenOf(node, parsed);
    const body = then && !isAmong("functions", then, parsed) ? statementsOf(then) : [];
    const last = body.at(-1);
    return last !== undefined && leaves(last, parsed);
  }
  return (
    flagRulesOf(parsed.language).jumps.test(said) && !/^(?:identifier|labeled)/.test(node.type)
  );
}

/** What stands under a condition that never holds. */
function under(node: SyntaxNode, parsed: ParsedText): SyntaxNode | undefined {
  if (!node.type.startsWith("if") || !isAlways(node, parsed, false)) return undefined;
  const dead = thenOf(node, parsed);
  const said = dead === undefined ? "" : parsed.text.slice(dead.start, dead.end);
  return flagRulesOf(parsed.language).neededDeadCode?.test(said.trim()) ? undefined : dead;
}

const thenOf = (node: SyntaxNode, { language }: ParsedText): SyntaxNode | undefined =>
  childAt(node, flagRulesOf(language).thenField ?? "consequence");

function isAlways(node: SyntaxNode, { text }: ParsedText, value: boolean): boolean {
  const condition = childAt(node, "condition");
  if (condition === undefined) return false;
  const said = text.slice(condition.start, condition.end).replace(/[()\s]/g, "");
  return (value ? /^(?:true|True|1|!0|!false)$/ : /^(?:false|False|0|!1|!true)$/).test(said);
}
