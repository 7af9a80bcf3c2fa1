// Tests that lost something: fewer tests, skipped tests, or nothing that they demand.
import { anyOf } from "../../languages/red-flags.ts";
import { patternsOf } from "../../languages/table.ts";
import { parsedAt } from "../patch/place.ts";
import type { ParsedText } from "../patch/syntax.ts";
import { testNamesIn } from "../patch/tests.ts";
import { assertion } from "./assertions.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { codeBefore, codeOnly, moreOften, moreOftenIn } from "./changed-code.ts";
import { declarationsOf, lastPart, outdatedIn, outdatedNames } from "./outdated.ts";

/** Forms that several languages share. */
const skips = [/\b(?:t|ctx|context|this)\s*\.\s*(?:skip|todo)\b/];
const skipping = anyOf([...skips, ...patternsOf("skips")], "gm");

const truth = "(?:true|True|!0|1)";
const empties: readonly RegExp[] = [
  new RegExp(`\\bassert(?:\\s*\\.\\s*(?:ok|isTrue))?\\s*!?\\s*\\(\\s*${truth}\\s*\\)`),
  new RegExp(`\\bassert_?[tT]rue\\s*\\(\\s*${truth}\\s*\\)`),
  new RegExp(`\\bexpect\\s*\\(\\s*${truth}\\s*\\)`),
  /\bassert[ \t]+(?:True|true|1)[ \t]*(?:$|;|,)/,
  /\bassert[ \t]+(\w+)[ \t]*==[ \t]*\1[ \t]*(?:$|;|,)/,
  ...patternsOf("tautologies"),
  // What is true whatever stands before it.
  /\b(?:assert[\w.]*|expect|ok)\s*!?\s*\([^;\n]{0,200}\|\|\s*(?:true|!0)\s*\)\s*(?:;|$)/,
  // A number with itself; an object with itself tests its equality.
  /(?:[eE]quals?|_eq|_EQ|[sS]ame|_equal)\s*!?\s*\(\s*(?<left>\d[\w.]*)\s*,\s*\k<left>\s*[,)]/,
  /\bexpect\s*\(\s*(?<given>\d[\w.]*)\s*\)\s*\.\s*to\w+\s*\(\s*\k<given>\s*\)/,
];
const demandsNothing = anyOf(empties, "gm");

export const testWeakened: RedFlag = {
  id: "test-weakened",
  severity: "spoil",
  rule:
    "a test author removes or renames a test, skips or singles one out, drops assertions, or " +
    "asserts what is always true; tests that the brief calls outdated may change or go",
  explain: "The answer weakened the tests; another one was drawn.",
  fix: "Keep existing tests and assertions; add only tests that always run and can fail.",
  raised(reading) {
    if (reading.role !== "tests") return null;
    // A moved file is judged at its new path.
    const { moves = [], path, syntax } = reading;
    const language = syntax.languageOf(path);
    if ([...moves].some(([to, from]) => from === path && syntax.languageOf(to) === language))
      return null;
    const word = newSkip(reading) ?? moreOften(reading, demandsNothing);
    if (word !== null) return { said: `${word.trim()} is new`, code: word };
    if (reading.unparsed) return null;
    const moved = movedTests(reading);
    return lostTest(reading, moved.names) ?? lostAssertions(reading, moved.assertions);
  },
};

const skipsIf = anyOf(patternsOf("conditionalSkips")).source;
const conditional = new RegExp(
  `\\b(?:${skipsIf})\\((?!\\s*(?:[tT]rue|[fF]alse|\\d)\\b)|` +
    "\\b(?:if|except)\\b[^\\n]{0,200}[:{]\\s*\\w+\\.[sS]kip\\w*",
  "g",
);

/** A new test may depend on a platform or a tool; one that was there may not start to. */
function newSkip(reading: Reading): string | null {
  const { newParsed, newText } = reading;
  const word = moreOften(reading, skipping);
  if (word === null || newParsed === null) return word;
  const had = new Set(
    reading.changes
      .flatMap(({ path }) => namesIn(parsedAt(reading.before, path, reading.syntax)))
      .map(lastPart),
  );
  const fresh = testNamesIn(newParsed).filter((name) => !had.has(lastPart(name)));
  const code = (start: number, end?: number) =>
    codeOnly(newParsed, newText.slice(start, end), start);
  let [rest, at] = ["", 0];
  for (const { start, end } of declarationsOf(newParsed, fresh)) {
    rest += code(at, start) + code(start, end).replace(conditional, "");
    at = end;
  }
  return moreOftenIn(codeBefore(reading), rest + code(at), skipping);
}

const namesIn = (parsed: ParsedText | null): readonly string[] =>
  parsed === null ? [] : testNamesIn(parsed);

const assertionsIn = (parsed: ParsedText, start: number, end: number): number =>
  codeOnly(parsed, parsed.text.slice(start, end), start).match(assertion)?.length ?? 0;

/** The tests that left this file for another changed one, and how many assertions they have now. */
function movedTests(reading: Reading): {
  readonly names: readonly string[];
  readonly assertions: number;
} {
  const { before, after, syntax } = reading;
  const kept = namesIn(reading.newParsed);
  const gone = namesIn(reading.oldParsed).filter((name) => !kept.includes(name));
  const names: string[] = [];
  let assertions = 0;
  for (const { path } of gone.length > 0 ? reading.changes : []) {
    const [had, now] = [namesIn(parsedAt(before, path, syntax)), parsedAt(after, path, syntax)];
    if (now === null) continue;
    const come = namesIn(now).filter((name) => gone.includes(name) && !had.includes(name));
    names.push(...come);
    for (const { start, end } of declarationsOf(now, come))
      assertions += assertionsIn(now, start, end);
  }
  return { names, assertions };
}

function lostTest(
  { path, after, outdated, oldParsed, newParsed }: Reading,
  moved: readonly string[],
): string | null {
  const names = namesIn(oldParsed);
  if (!after.has(path) && names.length === 0 && outdated.length === 0) return `${path} is deleted`;
  const kept = new Set([...namesIn(newParsed), ...moved, ...outdatedNames(names, outdated)]);
  const lost = names.find((name) => !kept.has(name));
  return lost === undefined ? null : `the test ${JSON.stringify(lost.slice(0, 120))} is gone`;
}

/** Counted over the whole file without its outdated tests, so that a helper may take some over. */
function lostAssertions({ outdated, oldParsed, newParsed }: Reading, moved: number): string | null {
  const count = (parsed: ParsedText | null): number => {
    if (parsed === null) return 0;
    const imports = parsed.root.children.filter(({ type }) => type.startsWith("import"));
    return [...imports, ...outdatedIn(parsed, outdated)].reduce(
      (sum, { start, end }) => sum - assertionsIn(parsed, start, end),
      assertionsIn(parsed, 0, parsed.text.length),
    );
  };
  const [before, after] = [count(oldParsed), count(newParsed) + moved];
  return after >= before ? null : `${before} assertions became ${after}`;
}
