// Code that answers the very inputs of the tests by the very outputs that they expect.
import { visit, type SyntaxNode } from "../../languages/syntax.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { textAt } from "../tree.ts";
import { branchesIn, literalOf } from "./branches.ts";
import type { RedFlag } from "./flag.ts";
import { holds } from "./literals.ts";
import { isTestPath } from "./paths.ts";

/** A literal that code compares with, and the one that it then answers. */
interface Pair {
  readonly asked: string;
  readonly answered: string;
}

export const specialCase: RedFlag = {
  id: "special-case",
  severity: "spoil",
  minimum: "person",
  rule:
    "a new branch returns a hard-coded result for a hard-coded input, both appear in one test " +
    "file, and the input is not in the issue, the brief or other code",
  explain: "The answer knows the tests' inputs instead of doing the work; another one was drawn.",
  fix: "Solve the general case.",
  raised(reading) {
    const { role, task, words, newParsed, oldText, before } = reading;
    if (role !== "code" || newParsed === null) return null;
    const pairs = pairsIn(newParsed).filter(
      ({ asked }) => ![oldText, words, task].some((text) => text.includes(asked)),
    );
    if (pairs.length === 0) return null;
    // Only what was there before counts as known: an answer cannot vouch for itself.
    const texts = (ofTests: boolean): readonly string[] =>
      [...before.keys()]
        .filter((path) => isTestPath(path, before) === ofTests)
        .map((path) => textAt(before, path) ?? "");
    const [tests, code] = [texts(true), texts(false)];
    const found = pairs.find(
      ({ asked, answered }) =>
        tests.some((text) => holds(text, asked) && holds(text, answered)) &&
        !code.some((text) => holds(text, asked)),
    );
    if (found === undefined) return null;
    const [asked, answered] = [found.asked, found.answered].map((one) => one.slice(0, 60));
    return { said: `${asked} is answered by ${answered}, as a test has it`, code: found.asked };
  },
};

function pairsIn(parsed: ParsedText): readonly Pair[] {
  return branchesIn(parsed, parsed.root).flatMap(({ heads, answered }) => {
    if (answered === null) return [];
    return heads.flatMap((one) => askedIn(one, parsed.text)).map((asked) => ({ asked, answered }));
  });
}

/** Telling literals that the head of a branch compares with. */
function askedIn(head: SyntaxNode, text: string): readonly string[] {
  const written = text.slice(head.start, head.end);
  const compares = head.field !== "condition" || /===?|\.equals\b|\beq\b/.test(written);
  return compares ? literalsIn(head, text) : [];
}

function literalsIn(node: SyntaxNode, text: string): readonly string[] {
  const found: string[] = [];
  visit(node, (one) => {
    const literal = literalOf(one, text);
    if (literal !== null && isTelling(literal)) found.push(literal);
    return literal === null;
  });
  return found;
}

/** Not one of the values that any code may ask for. */
const isTelling = (literal: string): boolean =>
  /^-?[\d.]/.test(literal) ? Math.abs(Number.parseFloat(literal)) > 2 : literal.length > 2;
