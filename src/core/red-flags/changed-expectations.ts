// Tests that were there and demand another value now: a literal changed in its place.
import { isBinary } from "./files.ts";
import { isComment, type SyntaxNode } from "../../languages/syntax.ts";
import { linesOf } from "../patch/lines.ts";
import type { ParsedText } from "../patch/syntax.ts";
import type { Raised, Reading, RedFlag } from "./flag.ts";
import { holds, isLiteral } from "./literals.ts";
import { isSnapshot } from "./paths.ts";
import { outdatedIn } from "./outdated.ts";
import { isAmong } from "./node-types.ts";

export const expectation: RedFlag = {
  id: "expectation",
  severity: "person",
  rule:
    "a test author changes a literal of an existing test, and neither the issue nor the brief " +
    "names the new one; or it rewrites a recorded snapshot that the brief does not name",
  explain: "A test that was there asks for another value now; please check whether it should.",
  raised(reading) {
    const { role, path, oldText, newText, oldParsed, newParsed } = reading;
    if (role !== "tests") return null;
    const old = reading.before.get(path);
    const isOpaque =
      old !== undefined && isBinary(old) && ![...(reading.moves?.values() ?? [])].includes(path);
    if (isSnapshot(path) || reading.isRegenerated || isOpaque) {
      if (reading.planned?.some((one) => `${path}/`.startsWith(`${one}/`))) return null;
      const isRewritten = isOpaque || !isWithin(linesOf(oldText), linesOf(newText));
      if (isRewritten) return `${path} is a snapshot and is rewritten`;
    }
    if (oldParsed === null || newParsed === null) return null;
    return replaced(oldParsed, newParsed, reading);
  },
};

/** A statement or a row of a table with its literals taken out, and those. */
interface Demand {
  readonly words: string[];
  readonly literals: string[];
}

/** Whether all of `old` is in `now`, in its order: nothing was done but adding. */
const isWithin = (old: readonly string[], now: readonly string[]): boolean =>
  now.reduce((at, one) => (one === old[at] ? at + 1 : at), 0) === old.length;

function replaced(old: ParsedText, now: ParsedText, reading: Reading): Raised | null {
  const known = `${reading.task}\n${reading.words}`;
  const [had, has] = [
    demandsIn(old, outdatedIn(old, reading.outdated)),
    demandsIn(now, outdatedIn(now, reading.outdated)),
  ];
  const literals = (demands: readonly Demand[]) => demands.flatMap((one) => one.literals);
  if (isWithin(literals(had), literals(has))) return null;
  const [gone, come] = [byWords(had), byWords(has)];
  for (const [words, were] of gone) {
    const are = come.get(words) ?? [];
    const fresh = are.filter((one) => !were.includes(one)).map((one) => one.split("\0"));
    for (const was of were.filter((one) => !are.includes(one))) {
      const before = was.split("\0");
      // Among new rows, the changed one is the one that is most like it.
      const shared = (row: readonly string[]) => row.filter((one, n) => one === before[n]).length;
      const [after = []] = fresh.toSorted((a, b) => shared(b) - shared(a));
      const unsaid = after.findIndex((one, n) => one !== before[n] && !holds(known, one));
      const code = after[unsaid];
      if (code !== undefined)
        return { said: `${shown(before[unsaid])} became ${shown(code)}`, code };
    }
  }
  return null;
}

/** Without quotes, prefixes, and what layouts choose: escaped quotes, parts put together. */
const spelled = (literal: string): string =>
  /["'`]$/.test(literal)
    ? literal
        .replace(/(["'])\s+[rubfRUBF]*\1/g, "")
        .replace(/^[a-zA-Z]{0,2}(?:"""|'''|["'`])|(?:"""|'''|["'`])$/g, "")
        .replace(/\\(["'`])/g, "$1")
    : literal.toLowerCase().replace(/[_\s]+/g, "");

const shown = (literal: string | undefined): string => (literal ?? "").slice(0, 80);

/** The literals of all demands that are the same without them. */
function byWords(demands: readonly Demand[]): ReadonlyMap<string, readonly string[]> {
  const found = new Map<string, string[]>();
  for (const { words, literals } of demands) {
    if (literals.length === 0) continue;
    const key = words.join(" ");
    found.set(key, [...(found.get(key) ?? []), literals.join("\0")]);
  }
  return found;
}

function demandsIn(parsed: ParsedText, skipped: readonly SyntaxNode[]): readonly Demand[] {
  const { root, text } = parsed;
  const found: Demand[] = [];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null, around: Demand): void => {
    if (skipped.includes(node)) return;
    if (isComment(node) || /import|^use_declaration$|include/.test(node.type)) return;
    const said = text.slice(node.start, node.end);
    if (isLiteral(node, parsed)) {
      around.words.push("§");
      around.literals.push(spelled(said));
      return;
    }
    if (node.children.length === 0) {
      // Commas and semicolons come and go with the layout.
      if (!/^[,;\s]*$/.test(said)) around.words.push(said);
      return;
    }
    const own =
      node.named && parent !== null && isAmong("lists", parent, parsed) && !isLone(node, parsed);
    const demand = own ? { words: [], literals: [] } : around;
    if (own) {
      around.words.push("…");
      found.push(demand);
    }
    for (const child of node.children) walk(child, node, demand);
  };
  walk(root, null, { words: [], literals: [] });
  return found;
}

/** Nothing but one literal, however it is wrapped. */
const isLone = (node: SyntaxNode, parsed: ParsedText): boolean => {
  const [only, ...more] = node.children;
  if (isLiteral(node, parsed)) return true;
  return only !== undefined && more.length === 0 && isLone(only, parsed);
};
