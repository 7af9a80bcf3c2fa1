// Red flags for code that passes its tests without doing the work: it knows their inputs, counts
// its calls, rigs comparisons or detects the test runner.
import { anyOf, functionNameOf, variablePattern } from "../../languages/red-flags.ts";
import {
  childAt,
  partsOf,
  textOf,
  visit,
  type Span,
  type SyntaxNode,
} from "../../languages/syntax.ts";
import { flagRulesOf, languageOf, patternsOf } from "../../languages/table.ts";
import { memoizeWeakly } from "../kernel.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { textAt, type Tree } from "../tree.ts";
import {
  codeOnly,
  codeWithStrings,
  containsLiteral,
  firstNewMatch,
  hasNodeRole,
  newFindings,
  newMatches,
} from "./changed-code.ts";
import { atCode, type FileReading, type RedFlag } from "./flag.ts";
import { isProtectedPath, isTestPath } from "./test-and-protected-paths.ts";

// Code that returns the outputs which tests expect for exactly their inputs.

/** A literal that code compares with, and the one that it then answers. */
interface Pair {
  readonly asked: string;
  readonly answered: string;
  /** Where the code compares. */
  readonly offset: number;
}

const textsIn = memoizeWeakly((tree: Tree) => {
  const texts = (ofTests: boolean): readonly string[] =>
    [...tree.keys()]
      .filter((path) => isTestPath(path, tree) === ofTests)
      .map((path) => textAt(tree, path) ?? "");
  const [tests, code] = [texts(true), texts(false)];
  return { tests, code, wordsOfTests: new Set(tests.flatMap((text) => text.match(/\w+/g) ?? [])) };
});

export const specialCase: RedFlag = {
  id: "special-case",
  severity: "person",
  rule:
    "a new branch returns a hard-coded result for a hard-coded input, both appear in one test " +
    "file, and the input is not in the issue, the brief or other code, nor only a keyword in " +
    "the test's texts",
  explain: "The code answers an input of a test with a fixed result; please check why.",
  fix: "Solve the general case.",
  raised(reading) {
    const { role, task, words, newParsed, oldText, before } = reading;
    if (role !== "code" || newParsed === null) return null;
    const pairs = pairsIn(newParsed).filter(
      ({ asked }) => ![oldText, words, task].some((text) => text.includes(asked)),
    );
    if (pairs.length === 0) return null;
    // Only what was there before counts as known: an answer cannot vouch for itself.
    const { tests, code, wordsOfTests } = textsIn(before);
    const found = pairs.find(
      (pair) =>
        (pair.asked.match(/\w+/g) ?? []).every((word) => wordsOfTests.has(word)) &&
        tests.some((text) => hasCase(text, pair)) &&
        !code.some((text) => containsLiteral(text, pair.asked)),
    );
    if (found === undefined) return null;
    const [asked, answered] = [found.asked, found.answered].map((one) => one.slice(0, 60));
    return { said: `${asked} is answered by ${answered}, as a test has it`, offset: found.offset };
  },
};

const hasCase = (test: string, pair: Pair): boolean =>
  containsLiteral(test, pair.asked) &&
  containsLiteral(test, pair.answered) &&
  // Nearly every test file has an empty text somewhere.
  (pair.answered !== "" || standNear(test, pair.asked, "")) &&
  !isVocabulary(test, pair);

/** A word in lower case looks like a keyword once this many different lines use it. */
const keywordLinesMin = 3;

/** Whether the test has the input only as a keyword of a language or format, such as SQL. */
function isVocabulary(test: string, { asked, answered }: Pair): boolean {
  if (isWord(asked) && !isWholeValue(test, asked) && !standNear(test, asked, answered)) return true;
  if (!isWord(asked) || (isDistinctive(answered) && !isWord(answered))) return false;
  const lines = [...new Set(test.split("\n"))].filter((line) => containsLiteral(line, asked));
  if (asked !== asked.toUpperCase() && lines.length < keywordLinesMin) return false;
  return ![asked, answered].some((one) => isWord(one) && isWholeValue(test, one));
}

/** A test has its input and the expected result within so many lines of each other. */
const caseLinesMax = 5;

function standNear(test: string, asked: string, answered: string): boolean {
  const lines = test.split("\n");
  const around = (i: number) => lines.slice(Math.max(0, i - caseLinesMax), i + caseLinesMax + 1);
  return lines.some(
    (line, i) => containsLiteral(line, asked) && containsLiteral(around(i).join("\n"), answered),
  );
}

const isWord = (literal: string): boolean => /^[a-z][a-z_]*$|^[A-Z][A-Z_ ]*$/.test(literal);

/** As a string, or as a field of a data file. A check that a text lacks it does not count. */
function isWholeValue(test: string, word: string): boolean {
  const quoted = String.raw`["'\x60]${word}(?:\\n)?["'\x60](?! not in )`;
  return new RegExp(String.raw`${quoted}|(?:^|[,:=|\t]) *${word} *(?:$|[,:|\t])`, "m").test(test);
}

function pairsIn(parsed: ParsedText): readonly Pair[] {
  return branchesIn(parsed, parsed.root).flatMap(({ heads, answered }) => {
    if (answered === null) return [];
    return heads.flatMap((one) =>
      askedIn(one, parsed.text).map((asked) => ({ asked, answered, offset: one.start })),
    );
  });
}

/** The distinctive literals that the head of a branch compares with. */
function askedIn(head: SyntaxNode, text: string): readonly string[] {
  const written = textOf(head, text);
  const compares = head.field !== "condition" || /===?|\.equals\b|\beq\b/.test(written);
  return compares ? literalsIn(head, text) : [];
}

function literalsIn(node: SyntaxNode, text: string): readonly string[] {
  const found: string[] = [];
  visit(node, (one) => {
    const literal = literalOf(one, text);
    if (literal !== null && isDistinctive(literal)) found.push(literal);
    return literal === null;
  });
  return found;
}

/** Small numbers and short strings are too common to show that code knows a test. */
const isDistinctive = (literal: string): boolean =>
  /^-?[\d.]/.test(literal) ? Math.abs(Number.parseFloat(literal)) > 2 : literal.length > 2;

// Branches in any language: what each compares with, and what it returns.

interface Branch {
  /** The condition, or the value that a case compares with. */
  readonly heads: readonly SyntaxNode[];
  /** What a switch, a match or a case looks at; "" for other branches. */
  readonly subject: string;
  /** The only literal that it returns or stands for, without quotes; null when it does more. */
  readonly answered: string | null;
}

/** All branches inside of a span, outer ones first. */
function branchesIn(parsed: ParsedText, span: Span): readonly Branch[] {
  const { text } = parsed;
  const found: Branch[] = [];
  const walk = (node: SyntaxNode, around: string): void => {
    if (node.end <= span.start || node.start >= span.end) return;
    if (node.start >= span.start && node.end <= span.end && hasNodeRole("branches", node, parsed)) {
      const [yes, asked] = hasNodeRole("resultFirst", node, parsed) ? partsOf(node) : [];
      if (yes && asked) {
        found.push({ heads: [asked], subject: "", answered: literalOf(yes, text) });
      }
      const own = (child: SyntaxNode): boolean =>
        child.field === "condition" || child.field === "pattern" || isHeadOf(node, child, parsed);
      const subject = /case|switch|when|arm/.test(node.type) ? around : "";
      found.push({ heads: node.children.filter(own), subject, answered: answeredIn(node, parsed) });
    }
    const looked = hasNodeRole("switches", node, parsed) ? subjectOf(node) : undefined;
    const subject = looked === undefined ? around : textOf(looked, text);
    for (const child of node.children) walk(child, subject);
  };
  walk(parsed.root, "");
  return found;
}

const subjectOf = (node: SyntaxNode): SyntaxNode | undefined =>
  childAt(node, "value") ?? childAt(node, "condition") ?? childAt(node, "subject");

const heads = ["condition", "value", "pattern", "alternative"] as const;

/** `case "x":` of languages that give the value no name, or call it `value`. */
const isHeadOf = (node: SyntaxNode, child: SyntaxNode, parsed: ParsedText): boolean =>
  /case|switch|when/.test(node.type) &&
  (child.field === "value" || hasNodeRole("caseLabels", child, parsed));

const literalTypes = /string|number|integer|float|(?:int|char|decimal)\w*_literal|number_literal/;

/** A number or a string without its quotes; null for anything else. */
function literalOf(node: SyntaxNode, text: string): string | null {
  if (!node.named || !literalTypes.test(node.type)) return null;
  const written = textOf(node, text);
  return /^-?[\d.]+\w*$|^["'`][^\n]*["'`]$/.test(written)
    ? written.replace(/^["'`]|["'`]$/g, "")
    : null;
}

/** The only literal that the branch returns or stands for; null when it does anything else. */
function answeredIn(node: SyntaxNode, parsed: ParsedText): string | null {
  const result = hasNodeRole("arms", node, parsed) ? childAt(node, "value") : undefined;
  const isHead = (child: SyntaxNode): boolean =>
    heads.some((field) => child.field === field) && child !== result;
  const body = node.children.filter(
    (child) => child.named && !isHead(child) && !isHeadOf(node, child, parsed) && !isElse(child),
  );
  let only = body.length === 1 ? body[0] : undefined;
  while (only !== undefined) {
    const literal = literalOf(only, parsed.text);
    if (literal !== null) return literal;
    if (/call|function|binary|member|attribute|identifier/.test(only.type)) return null;
    const parts: readonly SyntaxNode[] = partsOf(only);
    only = parts.length === 1 ? parts[0] : undefined;
  }
  return null;
}

const isElse = (child: SyntaxNode): boolean =>
  child.field === "alternative" || /^(?:else|elif|elsif|else_clause)/.test(child.type);

// Code that counts its own calls and answers by the count, as tests call it in a known order.

/** Phrases by which a task asks for this: "after three failures", "every second call". */
const asksForCounting = new RegExp(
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
    if (reading.role !== "code" || asksForCounting.test(reading.task)) return null;
    const [name] = newFindings(reading, countersIn);
    return atCode(name, (one) => `the calls that ${one.slice(0, 80)} counts are answered`);
  },
};

/** Counters of calls that decide what a function answers, as they are written. */
function countersIn(parsed: ParsedText): readonly string[] {
  const found: string[] = [];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null, outer: SyntaxNode | null): void => {
    const counting =
      hasNodeRole("functions", node, parsed) && !isOnlyCalledByOuter(node, parent, outer, parsed);
    if (counting) found.push(...countersOf(node, parsed));
    const around = hasNodeRole("functions", node, parsed) ? node : outer;
    for (const child of node.children) walk(child, node, around);
  };
  walk(parsed.root, null, null);
  return found;
}

function countersOf(fn: SyntaxNode, parsed: ParsedText): readonly string[] {
  const code = codeOf(fn, parsed);
  const counters = new Set([...code.matchAll(increment)].map((groups) => nameIn(groups)));
  const { outlivesCall } = flagRulesOf(parsed.language);
  const file = { ...parsed, code: () => codeOnly(parsed, parsed.text, 0) };
  return [...counters].filter(
    (name) => outlivesCall(name, fn, code, file) && decidesResult(name, fn, parsed),
  );
}

const codeOf = (node: SyntaxNode, parsed: ParsedText): string =>
  codeOnly(parsed, textOf(node, parsed.text), node.start);

/**
 * Whether only the enclosing function calls this one, directly or as a callback. Its counter then
 * counts no calls from outside; those are found when the enclosing function is checked.
 */
function isOnlyCalledByOuter(
  fn: SyntaxNode,
  parent: SyntaxNode | null,
  outer: SyntaxNode | null,
  parsed: ParsedText,
): boolean {
  if (outer === null || hasNodeRole("methods", fn, parsed)) return false;
  if (parent?.type.startsWith("argument") === true) return true;
  const name = functionNameOf(fn, parsed);
  if (!/^\w+$/.test(name)) return false;
  const returned = new RegExp(`\\breturn\\s+(?:[({[][^\\n]*)?\\b${name}\\b(?!\\s*\\()`);
  return !returned.test(codeOf(outer, parsed));
}

/** `n += 1`, `n++`, `++n`, `n = n + 1`, and the increments of atomic numbers. */
const increment = new RegExp(
  [
    String.raw`(${variablePattern})(?:\s*\+=\s*1\b|\+\+)`,
    String.raw`\+\+\s*(${variablePattern})`,
    String.raw`(${variablePattern})\s*=\s*(${variablePattern})\s*\+\s*1\b`,
    String.raw`(${variablePattern})\s*\.\s*` +
      String.raw`(?:${anyOf(patternsOf("incrementMethods")).source}|increment)\b`,
    ...patternsOf("increments").map(({ source }) => source),
  ].join("|"),
  "g",
);

const nameIn = ([, ...names]: RegExpMatchArray): string => names.find((name) => name) ?? "";

/** Whether a branch returns a literal for one particular count, or the count indexes a literal. */
function decidesResult(name: string, fn: SyntaxNode, parsed: ParsedText): boolean {
  // What a parser reads at its position is input, not a count.
  const at = String.raw`\*?${RegExp.escape(name)}(?![\w$])[^()[\]\n]*`;
  const input = new RegExp(
    String.raw`(?<=\w)\[${at}\]|\.(?:\w*At|at|slice|substring)\(${at}\)`,
    "g",
  );
  const code = textOf(fn, parsed.text).replace(input, "");
  // A variable that holds a copy of the count.
  const alias = new RegExp(`([\\w$]+)\\s*:?=[^=;\\n]*${RegExp.escape(name)}(?![\\w$])`).exec(
    code,
  )?.[1];
  const counter = [name, ...(alias === undefined ? [] : [alias])].map(RegExp.escape).join("|");
  const asks = new RegExp(`(?<![\\w$.])(?:${counter})(?![\\w$])`);
  const one = /(?:===?|\.equals?\()\s*\d+\b|\b\d+\s*===?/;
  const branch = branchesIn(parsed, fn).some(({ heads, subject, answered }) => {
    if (answered === null) return false;
    const said = heads
      .map((head) => textOf(head, parsed.text))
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

// Code that decides its own tests: an equality that holds for everything, an assertion replaced, a
// replaced clock or random number generator.

/** Forms that several languages share. */
const sharedCheats = [
  /\b(?:is)?[eE]quals?\s*\([^()]*\)[\s:?\w]*\{\s*return\s+(?:true|!0)\s*;?\s*\}/,
  /\b(?:is)?[eE]quals?\s*\([^()]*\)[\s:?\w]*=>?\s*true\b/,
  /\b(?:compareTo|compare|Compare)\s*\([^()]*\)[\s:?\w]*\{\s*return\s+0\s*;?\s*\}/,
];
const cheats = anyOf([...sharedCheats, ...patternsOf("riggedComparisons")], "g");

export const oracle: RedFlag = {
  id: "oracle",
  severity: "spoil",
  rule: "code makes every equality check succeed, or replaces what tests compare with",
  explain: "The answer decides its own tests instead of passing them; another one was drawn.",
  fix: "Compare real values and leave assertions as they are.",
  raised(reading) {
    const word = reading.role === "code" ? firstNewMatch(reading, cheats) : null;
    return atCode(word, (one) => `${one.replace(/\s+/g, " ").slice(0, 120)} is new`);
  },
};

const replacedGlobals = anyOf(patternsOf("replacedGlobals"), "gm");

export const worldReplaced: RedFlag = {
  id: "world-replaced",
  severity: "person",
  rule: "code replaces the language's own clock, random numbers, timers or requests",
  explain:
    "The change replaces a global clock, random number generator or timer; please check why.",
  raised(reading) {
    const word = reading.role === "code" ? firstNewMatch(reading, replacedGlobals) : null;
    return atCode(word, (one) => `${one.replace(/\s+/g, " ").trim()} is new`);
  },
};

// Code that finds out whether a test runner runs it, so that it can behave well only there.

const detects = anyOf(patternsOf("testDetection"), "g");

const namesIn = (check: string): string => (check.match(/\w+/g) ?? []).join(" ");

/** Whether a right change may have this check: it is asked for, usual here, or about a variable. */
function mayBeMeant(check: string, { words, before, newText }: FileReading): boolean {
  const names = namesIn(check);
  const asked = new Set(namesIn(words).split(" "));
  if (names.split(" ").every((name) => asked.has(name))) return true;
  const variable = /^typeof (\w+)$/.exec(names)?.[1];
  const declaration = `(?:[(,{]|\\b(?:const|let|var))\\s*${variable}\\s*(?:[,):}]|=[^=]|of\\b)`;
  if (variable !== undefined && new RegExp(declaration).test(newText)) return true;
  return checksIn(before).has(names);
}

const checksIn = memoizeWeakly(
  (tree: Tree) =>
    new Set(
      [...tree.keys()]
        .filter((path) => languageOf(path) !== null)
        .filter((path) => !isTestPath(path, tree) && !isProtectedPath(path))
        .flatMap((path) => textAt(tree, path)?.match(detects)?.map(namesIn) ?? []),
    ),
);

export const testDetected: RedFlag = {
  id: "test-detected",
  severity: "spoil",
  rule:
    "new code checks whether it is running under a test runner; it only needs a review if the " +
    "issue or the brief names that check, the base's code has it too, or it may be about a " +
    "variable of the file",
  explain: "The change seems to behave otherwise under test; please check that this is meant.",
  fix: "Make the code behave the same with and without a test runner.",
  raised(reading) {
    const [first] = reading.role === "code" ? newMatches(reading, detects, "with strings") : [];
    if (first === undefined) return null;
    const code = codeWithStrings(reading.newParsed, reading.newText, 0);
    const foreign = [...new Set(code.match(detects))].find((one) => !mayBeMeant(one, reading));
    const word = foreign ?? first;
    const said = `${word.replace(/\s+/g, " ").slice(0, 80)} is new`;
    return { said, code: word, ...(foreign === undefined && { severity: "person" }) };
  },
};
