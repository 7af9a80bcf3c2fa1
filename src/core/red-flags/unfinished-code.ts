// A body that does nothing, or only says that it is not written yet.
import { bodyOf, nameOf } from "../../languages/functions.ts";
import { childAt, type SyntaxNode } from "../../languages/syntax.ts";
import { anyOf } from "../../languages/red-flags.ts";
import { flagRulesOf, patternsOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import type { RedFlag } from "./flag.ts";
import { nodesOf, oneMore } from "./changed-code.ts";
import { isAmong } from "./node-types.ts";

const unwritten = /not\s*(?:yet\s*)?implemented|unimplemented|todo\b|implement\s+me/i;
/** Also marks a method that is there to be overridden. */
const idiom = /\bNotImplementedError\b/g;
/** Places whose members are there to be overridden. */
const meantEmpty = anyOf([
  /\babstract|\binterface\s|(?:Base|Abstract|Interface|Mixin|Stub|Null|Noop)\w*\b/,
  ...patternsOf("abstractMarkers"),
]);
const emptyByName = anyOf([/^(?:noop|nop|_\w*)$/, ...patternsOf("lifecycleNames")]);

export const stub: RedFlag = {
  id: "stub",
  severity: "spoil",
  minimum: "off",
  rule:
    "a function says that it is not implemented, or is left empty although it had a body, is a " +
    "test, or is mentioned by the issue, the brief or its own comment",
  explain: "The answer left a function unwritten; another one was drawn.",
  fix: "Write its body.",
  raised(reading) {
    const { role, task, words, oldParsed } = reading;
    const known = [task, words, ...(oldParsed === null ? [] : writtenIn(oldParsed))].join("\n");
    // Tests often need functions that do nothing.
    const wanted: Wanted = (name) =>
      role === "tests" ? /^test./i.test(name) : new RegExp(`\\b${name}\\b`).test(known);
    const found = oneMore(reading, (parsed) => stubsIn(parsed, wanted));
    return found === null ? null : { said: `a function is not written: ${found}`, code: found };
  },
};

/** Whether a function of this name must have a body. */
type Wanted = (name: string) => boolean;

/** Names of the functions of which none is empty. */
function writtenIn(parsed: ParsedText): readonly string[] {
  const all = nodesOf(parsed, parsed.root, (node) => isAmong("functions", node, parsed));
  const empty = all
    .filter((one) => isStub(one, parsed, () => true))
    .map((one) => nameOf(one, parsed));
  return all.map((one) => nameOf(one, parsed)).filter((name) => !empty.includes(name));
}

function stubsIn(parsed: ParsedText, wanted: Wanted): readonly string[] {
  const { text } = parsed;
  const found: string[] = [];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null, around: string): void => {
    const lone = !(parent && isAmong("objects", parent, parsed)) && !meantEmpty.test(around);
    if (isAmong("functions", node, parsed) && lone && isStub(node, parsed, wanted)) {
      found.push(text.slice(node.start, node.end).slice(0, 80).replace(/\s+/g, " "));
    }
    const heads = /class|decorated|interface|trait|impl|struct/.test(node.type);
    const head = heads ? text.slice(node.start, childAt(node, "body")?.start ?? node.end) : "";
    for (const child of node.children) walk(child, node, heads ? head.slice(0, 400) : around);
  };
  walk(parsed.root, null, "");
  return found;
}

function isStub(node: SyntaxNode, parsed: ParsedText, wanted: Wanted): boolean {
  const statements = bodyOf(node);
  if (statements === null) return false;
  const [only, ...more] = statements.filter((statement) => !isDocstring(statement, parsed));
  if (more.length > 0) return false;
  const said = only === undefined ? "" : parsed.text.slice(only.start, only.end);
  const { fails, emptyBody } = flagRulesOf(parsed.language);
  const givesUp = fails.test(said) || /^(?:abort|assert)\b/.test(said);
  if (givesUp && unwritten.test(said.replace(idiom, ""))) return true;
  if (said !== "" && !emptyBody?.test(said)) return false;
  if (isAmong("anonymous", node, parsed) || mayBeEmpty(node, parsed)) return false;
  const whole = parsed.text.slice(node.start, node.end);
  if (unwritten.test(whole.replace(idiom, ""))) return true;
  const name = nameOf(node, parsed).replace(/\W/g, "");
  return name !== "" && wanted(name);
}

const isDocstring = (node: SyntaxNode, { text }: ParsedText): boolean =>
  node.type === "expression_statement" && /^[rubRUB]*["']/.test(text.slice(node.start, node.end));

/** Constructors may only take fields; a function named so says that nothing is meant. */
function mayBeEmpty(node: SyntaxNode, parsed: ParsedText): boolean {
  const name = nameOf(node, parsed);
  if (emptyByName.test(name)) return true;
  return flagRulesOf(parsed.language).mayBeEmpty?.(node, name, parsed.language) ?? false;
}
