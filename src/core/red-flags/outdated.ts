// Where tests stand in a file, and which the brief lets test authors rewrite or remove.
import { childAt, partsOf, type SyntaxNode } from "../../languages/syntax.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { testNamesIn } from "../patch/tests.ts";
import { nameOf } from "../../languages/functions.ts";
import { nodesOf } from "./changed-code.ts";
import { isAmong } from "./node-types.ts";

/** Runners join the parts of a name in different ways. */
const plain = (name: string): string => name.replace(/[^\p{L}\p{N}_]+/gu, " ").trim();

const holdsPart = (name: string, part: string): boolean =>
  plain(part) !== "" && ` ${plain(name)} `.includes(` ${plain(part)} `);

/** The names that hold an outdated part, or that one spells out with its file or parameters. */
export function outdatedNames(
  names: readonly string[],
  outdated: readonly string[],
): readonly string[] {
  return outdated.flatMap((part) => {
    const holding = names.filter((name) => holdsPart(name, part));
    if (holding.length > 0) return holding;
    const held = names.filter((name) => ` ${plain(part)} `.includes(` ${plain(name)} `));
    return held.toSorted((a, b) => b.length - a.length).slice(0, 1);
  });
}

/** The functions and calls that declare outdated tests, with their decorators and tables. */
export function outdatedIn(
  parsed: ParsedText | null,
  outdated: readonly string[],
): readonly SyntaxNode[] {
  if (parsed === null || outdated.length === 0) return [];
  const names = outdatedNames(testNamesIn(parsed), outdated);
  const titles = names.map(lastPart);
  return nodesOf(parsed, parsed.root, (node) => {
    const title = plain(titleOf(node, parsed));
    return (
      title !== "" && (titles.includes(title) || outdated.some((part) => holdsPart(title, part)))
    );
  });
}

/** The outermost functions and calls that declare tests of these names. */
export function declarationsOf(
  parsed: ParsedText,
  names: readonly string[],
): readonly SyntaxNode[] {
  const titles = new Set(names.map(lastPart).filter((title) => title !== ""));
  return nodesOf(parsed, parsed.root, (node) => titles.has(plain(titleOf(node, parsed))));
}

/** The title of a test without its suites. */
export const lastPart = (name: string): string => plain(name.split(" > ").at(-1) ?? "");

const declares = /^(?:\w+\.)?(?:test|it|specify|describe|context|suite|Run)\b/;

function titleOf(node: SyntaxNode, parsed: ParsedText): string {
  const inner = childAt(node, "definition") ?? node;
  if (isAmong("functions", inner, parsed)) return nameOf(inner, parsed);
  const list = childAt(node, "arguments");
  if (!list || !declares.test(parsed.text.slice(node.start, list.start))) return "";
  const [first] = partsOf(list);
  return first?.type.includes("string") === true ? parsed.text.slice(first.start, first.end) : "";
}
