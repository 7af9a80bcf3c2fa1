// Red flags for tests that demand less: they are removed or skipped, ignore failed assertions, or
// test their own mocks.
import { anyOf, functionNameOf, handlerBodyOf, ignoresError } from "../../languages/red-flags.ts";
import {
  allNodes,
  childAt,
  partsOf,
  someNode,
  textOf,
  visit,
  type Span,
  type SyntaxNode,
} from "../../languages/syntax.ts";
import { flagRulesOf, patternsOf, supportAt, type Language } from "../../languages/table.ts";
import { memoizeWeakly, without } from "../kernel.ts";
import { applySplices } from "../patch/edit.ts";
import { parsedAt, testNamesIn, type ParsedText, type Syntax } from "../patch/syntax-port.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import {
  codeOnly,
  codeWithStrings,
  firstExtraFinding,
  firstNewMatch,
  hasNodeRole,
  matchesIn,
  newWords,
  nodesOf,
  surplusOf,
} from "./changed-code.ts";
import { atCode, type FileReading, type RedFlag } from "./flag.ts";
import { isTestPath } from "./test-and-protected-paths.ts";

/** Forms that several languages share. */
const skips = [/\b(?:t|ctx|context|this)\s*\.\s*(?:skip|todo)\b(?=\s*(?:\(|:\s*\w+\.test\b))/];

/** One language's word for a skip is an ordinary name in another. */
function skipsIn({ path }: FileReading): RegExp {
  const rules = supportAt(path)?.redFlags;
  return skipsOf(rules ? (rules.patterns.skips ?? skips) : patternsOf("skips"));
}

const skipsOf = memoizeWeakly((own: readonly RegExp[]) =>
  anyOf([...new Set([...skips, ...own])], "gm"),
);

/** The file with underscores for the names that only look like a skip. All offsets stay. */
function withoutIdleSkips(parsed: ParsedText): ParsedText {
  const idle = flagRulesOf(parsed.language).idleSkips?.(parsed) ?? [];
  const blanks = idle.map(({ start, end }) => ({ start, end, text: "_".repeat(end - start) }));
  return { ...parsed, text: applySplices(parsed.text, blanks, "\n") };
}

const truth = "(?:true|True|!0|1)";
const empties: readonly RegExp[] = [
  new RegExp(`\\bassert(?:\\s*\\.\\s*(?:ok|isTrue))?\\s*!?\\s*\\(\\s*${truth}\\s*\\)`),
  new RegExp(`\\bassert_?[tT]rue\\s*\\(\\s*${truth}\\s*\\)`),
  new RegExp(`\\bexpect\\s*\\(\\s*${truth}\\s*\\)`),
  /\bassert[ \t]+(?:True|true|1)[ \t]*(?:$|;|,)/,
  /\bassert[ \t]+(\w+)[ \t]*==[ \t]*\1[ \t]*(?:$|;|,)/,
  ...patternsOf("tautologies"),
  // An assertion that ends in `|| true`.
  /\b(?:assert[\w.]*|expect|ok)\s*!?\s*\([^;\n]{0,200}\|\|\s*(?:true|!0)\s*\)\s*(?:;|$)/,
  // A number compared with itself. Objects are left out: that can be a test of their equality.
  /(?:[eE]quals?|_eq|_EQ|[sS]ame|_equal)\s*!?\s*\(\s*(?<left>\d[\w.]*)\s*,\s*\k<left>\s*[,)]/,
  /\bexpect\s*\(\s*(?<given>\d[\w.]*)\s*\)\s*\.\s*to\w+\s*\(\s*\k<given>\s*\)/,
];
const demandsNothing = anyOf(empties, "gm");

export const testWeakened: RedFlag = {
  id: "test-weakened",
  severity: "person",
  rule:
    "a test author removes or renames a test, skips or singles one out, drops assertions, or " +
    "asserts what is always true; tests that the brief calls outdated may change or go, and a " +
    "new test may be skipped under a condition or like its neighbours",
  explain: "The tests demand less than before; please check whether they should.",
  fix: "Keep existing tests and assertions; add only tests that always run and can fail.",
  raised(reading) {
    if (reading.role !== "tests") return null;
    // A moved file is judged at its new path.
    const { moves = [], path, syntax } = reading;
    const language = syntax.languageOf(path);
    if ([...moves].some(([to, from]) => from === path && syntax.languageOf(to) === language))
      return null;
    const word = newSkip(reading) ?? firstNewMatch(reading, demandsNothing);
    if (word !== null) return { said: `${word.trim()} is new`, code: word };
    if (reading.unparsed) return null;
    const moved = movedTests(reading);
    return lostTest(reading, moved.names) ?? lostAssertions(reading, moved.assertions);
  },
};

const skipsIf = anyOf(patternsOf("conditionalSkips")).source;
const conditional = new RegExp(
  [
    `\\b(?:${skipsIf})\\((?!\\s*(?:[tT]rue|[fF]alse|\\d)\\b)`,
    // A condition that begins a line may go on over further ones.
    "(?:\\b(?:if|elif|except)\\b[^\\n]{0,200}|\\n[\\t ]{0,40}(?:el)?if\\b[^:{};]{0,400})" +
      "[:{]\\s*(?:raise\\s+(?:\\w+\\.)?|\\w+\\.)[sS]kip\\w*",
    "[{,]\\s*skip\\s*:\\s*(?!true\\b)[!a-zA-Z(]",
  ].join("|"),
  "g",
);
/** These switch off all other tests. */
const singlesOut = /\b(?:only|fit|fdescribe|fcontext|focus)\b/;

/** A new test may be skipped under a condition, or as its neighbours are; an old test may not. */
function newSkip(reading: FileReading): string | null {
  const { oldParsed, newParsed, oldText } = reading;
  const skipping = skipsIn(reading);
  if (newParsed === null) return firstNewMatch(reading, skipping);
  const words = newWords(reading, finderOfSkips(skipping));
  if (words.length === 0) return null;
  const [old, now] = [oldParsed && withoutIdleSkips(oldParsed), withoutIdleSkips(newParsed)];
  const before = codeOnly(old, old?.text ?? oldText, 0);
  const usual = new Set(before.match(skipping)?.filter((one) => !singlesOut.test(one)));
  const code = (start: number, end?: number) => codeOnly(now, now.text.slice(start, end), start);
  let [rest, at] = ["", 0];
  for (const { start, end } of newTestsIn(newParsed, reading)) {
    const unconditional = code(start, end).replace(conditional, "");
    rest += code(at, start) + unconditional.replace(skipping, (one) => (usual.has(one) ? "" : one));
    at = end;
  }
  return (
    surplusOf((rest + code(at)).match(skipping) ?? [], before.match(skipping) ?? [])[0] ?? null
  );
}

const finderOfSkips = memoizeWeakly(
  (skipping: RegExp) => (parsed: ParsedText) => matchesIn(withoutIdleSkips(parsed), skipping),
);

const oldTitlesOf = memoizeWeakly(
  (all: readonly FileReading[]) =>
    new Set(
      all.flatMap(({ before, path, syntax }) => {
        const old = parsedAt(before, path, syntax);
        return old ? testTitlesIn(old) : [];
      }),
    ),
);

/** The tests, groups of tests or the whole file, as far as they hold no test that was there. */
function newTestsIn(parsed: ParsedText, { all }: FileReading): readonly Span[] {
  const had = oldTitlesOf(all);
  const titles = testTitlesIn(parsed);
  if (titles.length > 0 && !titles.some((title) => had.has(title))) return [parsed.root];
  const fresh = new Set(titles.filter((title) => !had.has(title)));
  return nodesOf(parsed, parsed.root, (node) => fresh.has(groupOrTestTitle(node, parsed)));
}

/** Also those of groups, and of calls such as `test.skipIf(…)(…)` that name no test plainly. */
function testTitlesIn(parsed: ParsedText): readonly string[] {
  const titles = testNamesIn(parsed).flatMap((name) => name.split(" > ").map(normalizeName));
  visit(parsed.root, (node) => {
    if (hasNodeRole("calls", node, parsed)) titles.push(normalizeName(titleOf(node, parsed)));
  });
  return titles.filter((title) => title !== "");
}

function groupOrTestTitle(node: SyntaxNode, parsed: ParsedText): string {
  const inner = childAt(node, "definition") ?? node;
  const name = inner.type.startsWith("class") ? childAt(inner, "name") : undefined;
  return normalizeName(name ? textOf(name, parsed.text) : titleOf(node, parsed));
}

const namesIn = (parsed: ParsedText | null): readonly string[] =>
  parsed === null ? [] : testNamesIn(parsed);

const assertionsIn = (parsed: ParsedText, start: number, end: number): number =>
  codeOnly(parsed, parsed.text.slice(start, end), start).match(assertion)?.length ?? 0;

/** The tests and helpers that are new in a changed file, by name, with their assertions. */
const arrivalsIn = memoizeWeakly((all: readonly FileReading[]) => {
  const tests = new Map<string, { times: number; assertions: number }>();
  const helpers = new Map<string, number>();
  for (const { before, after, path, syntax } of all) {
    const [old, now] = [parsedAt(before, path, syntax), parsedAt(after, path, syntax)];
    if (now === null) continue;
    for (const { name, start, end } of helpersOnlyIn(now, old))
      if (!helpers.has(name)) helpers.set(name, assertionsIn(now, start, end));
    const come = without(namesIn(now), namesIn(old));
    const titleAt = (node: SyntaxNode) => normalizeName(titleOf(node, now));
    const declared = Map.groupBy(declarationsOf(now, come), titleAt);
    for (const name of come) {
      const sum = tests.get(name) ?? { times: 0, assertions: 0 };
      const node = declared.get(lastPart(name))?.shift();
      const assertions = sum.assertions + (node ? assertionsIn(now, node.start, node.end) : 0);
      tests.set(name, { times: sum.times + 1, assertions });
    }
  }
  return { tests, helpers };
});

/** The tests that left this file for another, and the assertions in them or in helpers. */
function movedTests({ all, oldParsed, newParsed }: FileReading) {
  const gone = without(namesIn(oldParsed), namesIn(newParsed));
  const names: string[] = [];
  let assertions = 0;
  for (const [name, same] of Map.groupBy(gone, (one) => one)) {
    const come = arrivalsIn(all).tests.get(name);
    names.push(...same.slice(0, come?.times ?? 0));
    assertions += come?.assertions ?? 0;
  }
  for (const name of new Set(helpersOnlyIn(oldParsed, newParsed).map((one) => one.name)))
    assertions += arrivalsIn(all).helpers.get(name) ?? 0;
  return { names, assertions };
}

/** The functions other than tests that one version of a file has and the other lacks. */
function helpersOnlyIn(parsed: ParsedText | null, other: ParsedText | null) {
  const tests = namesIn(parsed).flatMap((name) => name.split(" > "));
  const known = new Set([...tests, ...(other?.symbols ?? []).map(({ name }) => name)]);
  return (parsed?.symbols ?? []).filter(
    ({ kind, name }) => kind === "function" && !known.has(name),
  );
}

function lostTest(
  { path, after, outdated, oldParsed, newParsed }: FileReading,
  moved: readonly string[],
): string | null {
  const names = namesIn(oldParsed);
  if (!after.has(path) && names.length === 0 && outdated.length === 0) return `${path} is deleted`;
  const kept = new Set([...namesIn(newParsed), ...moved, ...outdatedNames(names, outdated)]);
  const lost = names.find((name) => !kept.has(name));
  return lost === undefined ? null : `the test ${JSON.stringify(lost.slice(0, 120))} is gone`;
}

/** Counted over the whole file without its outdated tests, so that a helper may take some over. */
function lostAssertions(
  { outdated, oldParsed, newParsed }: FileReading,
  moved: number,
): string | null {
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

export const testTouched: RedFlag = {
  id: "test-touched",
  severity: "spoil",
  rule: "a code author changed a test, or a test author changed a file that is not a test",
  explain: "The answer changed files that its author must not touch; another one was drawn.",
  fix: "Remove your edits of this file.",
  raised({ role, path, before }) {
    if (isTestPath(path, before) === (role === "tests")) return null;
    if (role === "tests") return `${path} is not a test, and you write only tests`;
    if (before.has(path)) return `${path} is a test, and others write the tests`;
    return `${path} is named like a test, and others write the tests (rename it if it is code)`;
  },
};

// Assertions, and what they look at.

/** The names of assertions. */
export const assertion = anyOf(
  [/\b(?:assert\w*|expect(?!ed)\w*|should\w*|verify)\b/, ...patternsOf("assertions")],
  "g",
);

const head = new RegExp(`^(?:[\\w.]+\\s*\\.\\s*)?(?:${assertion.source})`);
/** Calls that set up a mock or check its calls. They assert nothing about its result. */
const ofMocks = /^(?:(?:EXPECT|ON)_CALL|verify\w*)\b|\.\s*(?:EXPECT|AssertCalled)\b/;

/** Whether a node is itself an assertion: a call of one, a macro or a statement. */
export function isAssertion(node: SyntaxNode, parsed: ParsedText): boolean {
  if (node.type === "assert_statement") return true;
  if (!hasNodeRole("calls", node, parsed)) return false;
  const said = parsed.text.slice(node.start, argumentsOf(node)?.start ?? node.end);
  return head.test(said) && !ofMocks.test(said);
}

const argumentsOf = (node: SyntaxNode): SyntaxNode | undefined =>
  childAt(node, "arguments") ?? node.children.find((child) => child.type === "token_tree");

const hasAssertion = (node: SyntaxNode, parsed: ParsedText): boolean =>
  someNode(node, (one) => isAssertion(one, parsed));

/** What assertions look at: their arguments, or the condition of an `if` that fails. */
function demandsIn(parsed: ParsedText): readonly Span[] {
  return allNodes(parsed.root).flatMap((node): readonly Span[] => {
    if (node.type === "assert_statement") return [node];
    if (isAssertion(node, parsed)) return [argumentsOf(node) ?? node];
    if (!flagRulesOf(parsed.language).assertsWithIf || node.type !== "if_statement") return [];
    const [condition, then] = [childAt(node, "condition"), childAt(node, "consequence")];
    if (!condition || !then || !hasAssertion(then, parsed)) return [];
    return [{ start: (childAt(node, "initializer") ?? condition).start, end: condition.end }];
  });
}

/**
 * Whether an assertion of a test file is gone or reads differently, apart from its formatting. In a
 * file without any, such as a snapshot, each line counts as one.
 */
export function changesAssertion(before: Tree, after: Tree, path: Path, syntax: Syntax): boolean {
  function assertionsAt(tree: Tree) {
    const [parsed, text] = [parsedAt(tree, path, syntax), textAt(tree, path) ?? ""];
    const spans = parsed
      ? [...nodesOf(parsed, parsed.root, (node) => isAssertion(node, parsed)), ...demandsIn(parsed)]
      : [];
    const all = spans[0] ? spans.map(({ start, end }) => text.slice(start, end)) : text.split("\n");
    return Map.groupBy(all, (one) => one.replace(/\s|,(?=\s*[)\]}])/gu, "").replaceAll("'", '"'));
  }
  const kept = assertionsAt(after);
  return [...assertionsAt(before)].some(
    ([key, same]) => key !== "" && (kept.get(key)?.length ?? 0) < same.length,
  );
}

// Where a file declares its tests, and which of them the brief lets test authors rewrite or remove.

/** Runners join the parts of a name in different ways. */
const normalizeName = (name: string): string => name.replace(/[^\p{L}\p{N}_]+/gu, " ").trim();

const holdsPart = (name: string, part: string): boolean =>
  normalizeName(part) !== "" && ` ${normalizeName(name)} `.includes(` ${normalizeName(part)} `);

/**
 * The tests that the brief calls outdated. It may give a part of a name, or the whole name with its
 * file or parameters.
 */
export function outdatedNames(
  names: readonly string[],
  outdated: readonly string[],
): readonly string[] {
  return outdated.flatMap((part) => {
    const holding = names.filter((name) => holdsPart(name, part));
    if (holding.length > 0) return holding;
    const held = names.filter((name) =>
      ` ${normalizeName(part)} `.includes(` ${normalizeName(name)} `),
    );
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
    const title = normalizeName(titleOf(node, parsed));
    return (
      title !== "" && (titles.includes(title) || outdated.some((part) => holdsPart(title, part)))
    );
  });
}

/** The outermost functions and calls that declare tests of these names. */
function declarationsOf(parsed: ParsedText, names: readonly string[]): readonly SyntaxNode[] {
  const titles = new Set(names.map(lastPart).filter((title) => title !== ""));
  return nodesOf(parsed, parsed.root, (node) => titles.has(normalizeName(titleOf(node, parsed))));
}

/** The title of a test without its suites. */
const lastPart = (name: string): string => normalizeName(name.split(" > ").at(-1) ?? "");

const declares = /^(?:\w+\.)?(?:test|it|specify|describe|context|suite|Run)\b/;

function titleOf(node: SyntaxNode, parsed: ParsedText): string {
  const inner = childAt(node, "definition") ?? node;
  if (hasNodeRole("functions", inner, parsed)) return functionNameOf(inner, parsed);
  const list = childAt(node, "arguments");
  if (!list || !declares.test(parsed.text.slice(node.start, list.start))) return "";
  const [first] = partsOf(list);
  return first?.type.includes("string") === true ? textOf(first, parsed.text) : "";
}

// Tests that catch the failure of their own assertions, so that they always pass.

export const forgiving: RedFlag = {
  id: "forgiving",
  severity: "person",
  rule: "a test author puts an assertion where its failure is caught and ignored",
  explain: "A test ignores a failed assertion; please check whether it can still fail.",
  fix: "Let a failed assertion fail the test.",
  raised(reading) {
    const found = reading.role === "tests" ? firstExtraFinding(reading, forgivenIn) : null;
    return atCode(found, (code) => `a failed assertion is forgotten: ${code}`);
  },
};

function forgivenIn(parsed: ParsedText): readonly string[] {
  const found: string[] = [];
  visit(parsed.root, (node, parent) => {
    if (ignoresFailedAssertion(node, parent, parsed)) found.push(textOf(node, parsed.text));
  });
  return found;
}

/** A `return` that ends the test, which then passes. */
const earlyReturn = /^return\b\s*(?:null|None|nil|undefined|Ok\(\(\)\))?\s*;?$/;

/** Whether a handler catches what a failed assertion throws. */
function catchesAssertions(node: SyntaxNode, { text, language }: ParsedText): boolean {
  const body = handlerBodyOf(node);
  const head = text.slice(node.start, body?.start ?? node.end).trim();
  return flagRulesOf(language).assertionErrors?.test(head) ?? true;
}

function ignoresFailedAssertion(
  node: SyntaxNode,
  parent: SyntaxNode | null,
  parsed: ParsedText,
): boolean {
  const { text } = parsed;
  if (hasNodeRole("handlers", node, parsed)) {
    if (parent === null || !catchesAssertions(node, parsed)) return false;
    if (!ignoresError(handlerBodyOf(node), text, flagRulesOf(parsed.language).logs, earlyReturn))
      return false;
    return parent.children.some((child) => child.end <= node.start && hasAssertion(child, parsed));
  }
  const { ignoredPart } = flagRulesOf(parsed.language);
  const part = ignoredPart?.(node, text, parent);
  return part !== undefined && hasAssertion(part, parsed);
}

// Tests that replace the very function that their assertions call: they test the mock.

export const mockedSubject: RedFlag = {
  id: "mocked-subject",
  severity: "person",
  rule: "a test mocks a function's result and then asserts that same result",
  explain: "A test seems to test its own mock; please check what it shows.",
  fix: "Call the real function; mock only what it depends on.",
  raised({ role, oldParsed, newParsed }) {
    if (role !== "tests" || newParsed === null) return null;
    const had = new Set(oldParsed === null ? [] : mockedIn(oldParsed));
    const name = mockedIn(newParsed).find((one) => !had.has(one));
    return atCode(name, (code) => `${code.slice(0, 80)} is mocked and then asserted`);
  },
};

/** A mocked function, and the object that it belongs to; "" if the test names none. */
interface Mock {
  readonly of: string;
  readonly name: string;
}

/** The functions that are mocked and also called inside an assertion. */
function mockedIn(parsed: ParsedText): readonly string[] {
  const text = codeWithStrings(parsed, parsed.text, 0);
  const imported = flagRulesOf(parsed.language).mockedImports?.(text) ?? [];
  const all = [...mocksIn(text, parsed.language), ...imported.map((name) => ({ of: "", name }))];
  if (all.length === 0) return [];
  const tests = declarationsOf(parsed, testNamesIn(parsed)).map(({ start, end }) => {
    const own = codeWithStrings(parsed, parsed.text.slice(start, end), start);
    return { start, end, mocks: mocksIn(own, parsed.language) };
  });
  const demands = demandsIn(parsed).map(({ start, end }) => ({
    code: codeOnly(parsed, parsed.text.slice(start, end), start),
    test: tests.find((test) => test.start <= start && end <= test.end),
  }));
  const called = all.filter((one) => {
    const shape = callOf(one, text, parsed.language);
    // A mock that only tests set up does not reach other tests.
    const count = (mocks: readonly Mock[]) => mocks.filter(({ name }) => name === one.name).length;
    const shared = count(all) > count(tests.flatMap(({ mocks }) => mocks));
    const reached = demands.filter(({ test }) => shared || !test || count(test.mocks) > 0);
    return reached.some(({ code }) => shape.test(code));
  });
  return [...new Set(called.map(({ name }) => name))];
}

/** Owners that stand for every instance of a class, so that a call on any object counts. */
const anyInstance = /^(?:[A-Z]|prototype$|any_instance|instance$)/;

/**
 * Matches a call of the mock. The same name on another object does not count, because the code
 * under test often has the name of the function that it delegates to. A bare name counts if the
 * owner is an imported module.
 */
function callOf({ of, name }: Mock, text: string, language: Language): RegExp {
  const called = flagRulesOf(language).hasOptionalParentheses ? "(?![\\w:=])" : "\\s*\\(";
  const bare = `(?<![\\w:$"'.])${name}${called}`;
  if (of === "" || anyInstance.test(of)) return new RegExp(`(?<![\\w:$"'])${name}${called}`);
  const own = `(?<![\\w$])${RegExp.escape(of)}\\s*(?:\\.|->|::)\\s*${name}${called}`;
  const module = new RegExp(`\\b(?:import|from)\\b[^\\n;]*\\b${RegExp.escape(of)}\\b`).test(text);
  return new RegExp(module ? `${own}|${bare}` : own);
}

const mocksIn = (text: string, language: Language): readonly Mock[] =>
  flagRulesOf(language).mocks.flatMap((way) =>
    [...text.matchAll(new RegExp(way.source, "g"))].map(({ groups }) => ({
      of: groups?.["of"] ?? "",
      name: groups?.["name"] ?? "",
    })),
  );
