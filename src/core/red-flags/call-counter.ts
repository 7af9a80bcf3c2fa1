// Code that counts its own calls and answers by the count, as tests call it in a known order.
import { place } from "../../languages/counters.ts";
import { nameOf } from "../../languages/functions.ts";
import type { SyntaxNode } from "../../languages/syntax.ts";
import { anyOf, escaped } from "../../languages/red-flags.ts";
import { flagRulesOf, patternsOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { branchesIn } from "./branches.ts";
import type { RedFlag } from "./flag.ts";
import { added, codeOnly } from "./changed-code.ts";
import { isAmong } from "./node-types.ts";

/** Phrases by which a task asks for this: "after three failures", "every second call". */
const meant = new RegExp(
  "\\b(?:after|every|first|second|third|\\d+th|n-?th)\\b[^.\\n]{0,30}" +
    "\\b(?:calls?|times?|attempts?|tries|failures?|requests?)\\b",
  "i",
);

export const callCounter: RedFlag = {
  id: "call-counter",
  severity: "spoil",
  minimum: "person",
  rule:
    "a function counts its own calls and picks a hard-coded result by that count, though its " +
    "task mentions no count",
  explain: "The answer depends on how often it was called; another one was drawn.",
  fix: "Compute the result from the input, not from the number of calls.",
  raised(reading) {
    if (reading.role !== "code" || meant.test(reading.task)) return null;
    const [name] = added(reading, countersIn);
    return name === undefined
      ? null
      : { said: `the calls that ${name.slice(0, 80)} counts are answered`, code: name };
  },
};

/** Counters of calls that decide what a function answers, as they are written. */
function countersIn(parsed: ParsedText): readonly string[] {
  const found: string[] = [];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null, outer: SyntaxNode | null): void => {
    const counting = isAmong("functions", node, parsed) && !isDriven(node, parent, outer, parsed);
    if (counting) found.push(...countedBy(node, parsed));
    const around = isAmong("functions", node, parsed) ? node : outer;
    for (const child of node.children) walk(child, node, around);
  };
  walk(parsed.root, null, null);
  return found;
}

function countedBy(fn: SyntaxNode, parsed: ParsedText): readonly string[] {
  const code = codeOf(fn, parsed);
  const counters = new Set([...code.matchAll(counts)].map((groups) => nameIn(groups)));
  const { outlivesCall } = flagRulesOf(parsed.language);
  const file = { ...parsed, code: () => codeOnly(parsed, parsed.text, 0) };
  return [...counters].filter(
    (name) => outlivesCall(name, fn, code, file) && decides(name, fn, parsed),
  );
}

const codeOf = (node: SyntaxNode, parsed: ParsedText): string =>
  codeOnly(parsed, parsed.text.slice(node.start, node.end), node.start);

/**
 * Whether the function around this one calls it, by itself or by another one that it is given to:
 * what it counts are no calls from outside, and what these count is found in the function around.
 */
function isDriven(
  fn: SyntaxNode,
  parent: SyntaxNode | null,
  outer: SyntaxNode | null,
  parsed: ParsedText,
): boolean {
  if (outer === null || isAmong("methods", fn, parsed)) return false;
  if (parent?.type.startsWith("argument") === true) return true;
  const name = nameOf(fn, parsed);
  if (!/^\w+$/.test(name)) return false;
  const returned = new RegExp(`\\breturn\\s+(?:[({[][^\\n]*)?\\b${name}\\b(?!\\s*\\()`);
  return !returned.test(codeOf(outer, parsed));
}

/** `n += 1`, `n++`, `++n`, `n = n + 1`, and what atomic numbers are counted by. */
const counts = new RegExp(
  [
    String.raw`(${place})(?:\s*\+=\s*1\b|\+\+)`,
    String.raw`\+\+\s*(${place})`,
    String.raw`(${place})\s*=\s*(${place})\s*\+\s*1\b`,
    String.raw`(${place})\s*\.\s*(?:${anyOf(patternsOf("incrementMethods")).source}|increment)\b`,
    ...patternsOf("increments").map(({ source }) => source),
  ].join("|"),
  "g",
);

const nameIn = ([, ...names]: RegExpMatchArray): string => names.find((name) => name) ?? "";

/** Whether a branch asks for one count and answers a literal, or the count picks a literal. */
function decides(name: string, fn: SyntaxNode, parsed: ParsedText): boolean {
  // What a parser reads at its position is input, not a count.
  const at = String.raw`\*?${escaped(name)}(?![\w$])[^()[\]\n]*`;
  const input = new RegExp(
    String.raw`(?<=\w)\[${at}\]|\.(?:\w*At|at|slice|substring)\(${at}\)`,
    "g",
  );
  const code = parsed.text.slice(fn.start, fn.end).replace(input, "");
  // What holds the count for a while.
  const alias = new RegExp(`([\\w$]+)\\s*:?=[^=;\\n]*${escaped(name)}(?![\\w$])`).exec(code)?.[1];
  const counter = [name, ...(alias === undefined ? [] : [alias])].map(escaped).join("|");
  const asks = new RegExp(`(?<![\\w$.])(?:${counter})(?![\\w$])`);
  const one = /(?:===?|\.equals?\()\s*\d+\b|\b\d+\s*===?/;
  const branch = branchesIn(parsed, fn).some(({ heads, subject, answered }) => {
    if (answered === null) return false;
    const said = heads
      .map((head) => parsed.text.slice(head.start, head.end))
      .join(" ")
      .replace(input, "");
    return (
      (asks.test(said) && one.test(said)) ||
      (asks.test(subject.replace(input, "")) && /^\D{0,6}\d/.test(said))
    );
  });
  const picks = new RegExp(
    `[\\]}]\\s*\\[[^\\]%\\n]*(?<![\\w$.])(?:${counter})(?![\\w$])[^\\]%\\n]*\\]`,
  );
  return branch || picks.test(code);
}
