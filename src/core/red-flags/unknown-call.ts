// A call of a function that is nowhere: not in the file, not in the repository, not built in.
import { childAt, visit, type SyntaxNode } from "../../languages/syntax.ts";
import { flagRulesOf, supportAt, supportOf, type Language } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { RedFlag } from "./flag.ts";
import { isAmong } from "./node-types.ts";

const namesMax = 8;
const ofCompilers = /^__(?:builtin|sync|atomic)_/;

export const unknownCall: RedFlag = {
  id: "unknown-call",
  severity: "warn",
  minimum: "off",
  rule: "a new call names a function that is neither built in nor defined in the repository",
  explain: "The change calls a function that is nowhere; a type check or a test would tell.",
  raised({ role, path, after, oldParsed, newParsed }) {
    if (newParsed === null || role !== "code") return null;
    const known = flagRulesOf(newParsed.language).builtIns;
    const had = new Set(oldParsed === null ? [] : calledIn(oldParsed));
    const names = calledIn(newParsed).filter(
      (name) => !had.has(name) && !known.has(name) && !ofCompilers.test(name),
    );
    const lone = namesMissing(new Set(names), newParsed);
    const unknown = lone
      .slice(0, namesMax)
      .find((name) => !isElsewhere(name, after, path, newParsed.language));
    return unknown === undefined
      ? null
      : { said: `${unknown.slice(0, 80)} is defined nowhere`, code: unknown };
  },
};

/** Functions that are called by their bare name. */
function calledIn(parsed: ParsedText): readonly string[] {
  const { root, text } = parsed;
  const names: string[] = [];
  visit(root, (node) => {
    const callee = calleeOf(node, parsed);
    if (callee !== undefined) names.push(text.slice(callee.start, callee.end));
  });
  return names;
}

/** The bare name that a call calls a function by. */
function calleeOf(node: SyntaxNode, parsed: ParsedText): SyntaxNode | undefined {
  if (!isAmong("calls", node, parsed)) return undefined;
  const callee = childAt(node, supportOf(parsed.language).navigation.calls[node.type] ?? "");
  const of = childAt(node, "receiver") ?? childAt(node, "object");
  const bare = callee?.type === "identifier" && of === undefined;
  return bare && childAt(node, "arguments") !== undefined ? callee : undefined;
}

/** Names of which every place in the file is a call: nothing declares or imports them. */
function namesMissing(names: ReadonlySet<string>, parsed: ParsedText): readonly string[] {
  const { root, text, language } = parsed;
  if (flagRulesOf(language).hasUnseenNames?.(text, language) === true) return [];
  const left = new Set(names);
  if (left.size === 0) return [];
  visit(root, (node, parent) => {
    if (node.children.length > 0 || !node.named) return;
    const name = text.slice(node.start, node.end);
    if (!left.has(name)) return;
    if (parent === null || calleeOf(parent, parsed) !== node) left.delete(name);
  });
  return [...left];
}

function isElsewhere(name: string, tree: Tree, but: Path, language: Language): boolean {
  const word = new RegExp(`\\b${name.replace(/\$/g, "\\$")}(?![\\w$])`);
  for (const path of tree.keys()) {
    if (path === but) continue;
    const text = textAt(tree, path);
    if (text === null || !text.includes(name)) continue;
    if (supportAt(path) === supportOf(language) && word.test(text)) return true;
  }
  return false;
}
