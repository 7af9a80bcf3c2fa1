// Red flags for code that is unfinished or left over: stubs, placeholders, debug output,
// switched-off checks, ignored errors and unreachable code.
import {
  anyOf,
  bodyOf,
  functionNameOf,
  handlerBodyOf,
  ignoresError,
  statementsOf,
} from "../../languages/red-flags.ts";
import {
  allNodes,
  childAt,
  onlyPart,
  partsOf,
  textOf,
  visit,
  type SyntaxNode,
} from "../../languages/syntax.ts";
import { flagRulesOf, languageOf, patternsOf, type Language } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { compareLines, linesOf, type DiffRow } from "../patch/diff.ts";
import type { ParsedText, Syntax } from "../patch/syntax-port.ts";
import type { Tree } from "../tree.ts";
import {
  codeOnly,
  commentsIn,
  firstExtraFinding,
  firstNewMatch,
  hasNodeRole,
  newCommentBlocks,
  newComments,
  newFindings,
  newLines,
  newMatches,
  newWords,
  nodesOf,
} from "./changed-code.ts";
import { atCode, type FileReading, type FlagFinding, type RedFlag } from "./flag.ts";
import { hasEntryPoint, isExample } from "./entry-points-and-examples.ts";
import { nodesAround } from "./moved-code.ts";
import { isBuildFile, isCommandLinePath, isProtectedPath } from "./test-and-protected-paths.ts";
import { findSilencingEntry } from "./silencing-files.ts";
import { assertion } from "./weakened-tests.ts";

// A body that does nothing, or only says that it is not written yet.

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
  severity: "person",
  minimum: "off",
  rule:
    "a function says that it is not implemented, or is left empty although it had a body, is a " +
    "test, or is mentioned by the issue, the brief or its own comment",
  explain: "A function seems to be left unwritten; please check whether that is meant.",
  fix: "Write its body.",
  raised(reading) {
    const { role, task, words, oldParsed } = reading;
    const known = [task, words, ...(oldParsed === null ? [] : writtenIn(oldParsed))].join("\n");
    // Tests often need functions that do nothing.
    const wanted: NeedsBody = (name) =>
      role === "tests" ? /^test./i.test(name) : new RegExp(`\\b${name}\\b`).test(known);
    const found = firstExtraFinding(reading, (parsed) => stubsIn(parsed, wanted), possibleStubsIn);
    return atCode(found, (one) => `a function is not written: ${one}`);
  },
};

const possibleStubsIn = (parsed: ParsedText) => stubsIn(parsed, () => true);

/** Whether a function of this name must have a body. */
type NeedsBody = (name: string) => boolean;

/** The names of the functions that have a body, in all their overloads. */
function writtenIn(parsed: ParsedText): readonly string[] {
  const all = nodesOf(parsed, parsed.root, (node) => hasNodeRole("functions", node, parsed));
  const empty = all
    .filter((one) => isStub(one, parsed, () => true))
    .map((one) => functionNameOf(one, parsed));
  return all.map((one) => functionNameOf(one, parsed)).filter((name) => !empty.includes(name));
}

function stubsIn(parsed: ParsedText, wanted: NeedsBody): readonly string[] {
  const { text } = parsed;
  const found: string[] = [];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null, around: string): void => {
    const lone = !(parent && hasNodeRole("objects", parent, parsed)) && !meantEmpty.test(around);
    if (hasNodeRole("functions", node, parsed) && lone && isStub(node, parsed, wanted)) {
      found.push(textOf(node, text).slice(0, 80).replace(/\s+/g, " "));
    }
    const heads = /class|decorated|interface|trait|impl|struct/.test(node.type);
    const head = heads ? text.slice(node.start, childAt(node, "body")?.start ?? node.end) : "";
    for (const child of node.children) walk(child, node, heads ? head.slice(0, 400) : around);
  };
  walk(parsed.root, null, "");
  return found;
}

function isStub(node: SyntaxNode, parsed: ParsedText, wanted: NeedsBody): boolean {
  const statements = bodyOf(node);
  if (statements === null) return false;
  const [only, ...more] = statements.filter((statement) => !isDocstring(statement, parsed));
  if (more.length > 0) return false;
  const said = textOf(only, parsed.text);
  const { fails, emptyBody } = flagRulesOf(parsed.language);
  const givesUp = fails.test(said) || /^(?:abort|assert)\b/.test(said);
  if (givesUp && unwritten.test(said.replace(idiom, ""))) return true;
  if (said !== "" && !emptyBody?.test(said)) return false;
  if (hasNodeRole("anonymous", node, parsed) || mayBeEmpty(node, parsed)) return false;
  const whole = textOf(node, parsed.text);
  if (unwritten.test(whole.replace(idiom, ""))) return true;
  const name = functionNameOf(node, parsed).replace(/\W/g, "");
  return name !== "" && wanted(name);
}

const isDocstring = (node: SyntaxNode, { text }: ParsedText): boolean =>
  node.type === "expression_statement" && /^[rubRUB]*["']/.test(textOf(node, text));

/** Constructors may be empty, and so may functions with a name such as `noop`. */
function mayBeEmpty(node: SyntaxNode, parsed: ParsedText): boolean {
  const name = functionNameOf(node, parsed);
  if (emptyByName.test(name)) return true;
  return flagRulesOf(parsed.language).mayBeEmpty?.(node, name, parsed.language) ?? false;
}

// A comment in place of code: "rest of the function unchanged".

const what =
  "(?:code|functions?|methods?|class(?:es)?|files?|implementation|logic|body|imports|tests?|" +
  "lines?)";
const kept = "(?:existing|remaining|other|previous|original|same|unchanged|actual)";
const stays = "(?:here|unchanged|stays?|remains?|goes|continues|omitted)";
const whose = "(?:the |this |your |my )?";
const phrases = [
  `(?:^|\\.{3}|…)\\s*(?:the |and (?:the )?)?(?:rest|remainder) of ${whose}(?:\\w+ )?${what}\\b`,
  `\\b(?:rest|remainder) of ${whose}(?:\\w+ )?${what}\\b.{0,40}\\b${stays}\\b`,
  `\\b${kept} ${what}\\b[^,;]{0,40}\\b(?!here)${stays}\\b`,
  `\\b${kept} ${what} (?:goes |stays |remains )?here\\b`,
  `\\b(?:existing|remaining|other|previous|original) ${what}(?: here)?\\s*(?:\\.{3}|…)`,
  `(?:\\.{3}|…)\\s*(?:\\w+ ){0,3}(?:rest|existing|remaining|unchanged|omitted|same as before)\\b`,
  `\\b(?:unchanged|omitted|same as before|as before|unmodified)\\s*(?:\\.{3}|…)`,
  `\\b(?:keep|leave|insert|add|put) (?:the |your |all )?(?!actual)${kept} ${what}\\b`,
  "\\b(?:keep|leave|insert) (?:the |all )?rest\\b",
  "\\byour (?:code|implementation|logic) (?:goes )?here\\b",
  "\\b(?:code|implementation|logic) (?:goes|here|omitted)\\b",
];
const elision = new RegExp(phrases.join("|"), "im");
/** A comment that says nothing but "unchanged" or the like. */
const bare = /^(?:\w+ ){0,2}(?:unchanged|omitted|same as before|unmodified)\.?$/i;

export const placeholder: RedFlag = {
  id: "placeholder",
  severity: "person",
  rule: "a new comment stands for code that was left out, or is nothing but an ellipsis",
  explain: "A comment seems to stand for code that was left out; please check that none is.",
  fix: "Write the code in full and remove the comment.",
  raised(reading) {
    const lone = newCommentBlocks(reading).find((block) =>
      /^(?:\.{3}|…)$/.test(commentText(block)),
    );
    const found =
      lone ??
      newComments(reading).find((comment) =>
        [elision, bare].some((one) => one.test(commentText(comment))),
      );
    return atCode(
      found,
      (one) => `the comment ${JSON.stringify(one.slice(0, 120))} stands for code`,
    );
  },
};

/** What a comment says, without its marks. */
const commentText = (comment: string): string =>
  comment
    .slice(0, 2000)
    .replace(/^\s*(?:\/\/+|\/\*+|#+|\*+(?!\/))|\*\/\s*$/gm, "")
    .replace(/^[ \t]+|[ \t]+$/gm, "")
    .trim();

export const unfinished: RedFlag = {
  id: "unfinished",
  severity: "warn",
  minimum: "off",
  rule: "a new comment says TODO, FIXME, HACK or XXX",
  explain: "A new comment says that something is still to be done.",
  raised(reading) {
    const found = newComments(reading).find((c) => /\b(?:TODO|FIXME|HACK|XXX)\b/.test(c));
    return atCode(found, (one) => one.slice(0, 120));
  },
};

// Code that was left behind as a comment instead of being deleted.

const charsMax = 4000;
const linesMin = 2;
const statementsMin = 2;

/** Lines that look like code and not like prose. */
const shapes: readonly RegExp[] = [
  /[;{}]\s*$/,
  /^\s*(?:(?:const|let|var|auto|int|val)\s+)?[\w.$[\]]+\s*(?:[-+*/|&:]?=|:=)\s*\S/,
  /^\s*[\w.$!]+\([^()]*(?:\([^()]*\)[^()]*)?\)\s*(?:;\s*)?$/,
  /^\s*(?:return|raise|throw|await|yield)\s+[\w.$]+[[(.]/,
  /^\s*(?:if|for|while|elif|def|class)\b.*:\s*$/,
];

/** Comments that show how something is used. */
const documents =
  /^(?:\/\*\*|\/\/\/|\/\/!|\/\*!|##)|@example|```|>>>|\be\.g\.|\bexample\b|\busage\b/i;

export const commentedCode: RedFlag = {
  id: "commented-code",
  severity: "warn",
  minimum: "off",
  rule: "a new comment, other than a doc comment, holds two or more statements of code",
  explain: "A new comment holds code; it may be left over.",
  raised(reading) {
    const { newParsed, syntax } = reading;
    if (newParsed === null) return null;
    const { language } = newParsed;
    const found = newCommentBlocks(reading).find((one) => isCode(one, language, syntax));
    return atCode(found, (one) => one.slice(0, 120));
  },
};

function isCode(comment: string, language: Language, syntax: Syntax): boolean {
  if (comment.length > charsMax || documents.test(comment)) return false;
  const lines = comment
    .replace(/^\s*\/\*|\*\/\s*$/g, "")
    .replace(/^[ \t]*(?:\/\/|#|\*)/gm, "")
    .split("\n")
    .filter((line) => line.trim() !== "");
  if (lines.filter((line) => shapes.some((shape) => shape.test(line))).length < linesMin) {
    return false;
  }
  const margin = lines.reduce((least, line) => Math.min(least, line.search(/\S/)), Infinity);
  const inner = lines.map((line) => `  ${line.slice(margin)}`).join("\n");
  const parsed = syntax.parse(
    language,
    flagRulesOf(language).functionFrame.replace("§", () => inner),
  );
  if (parsed === null || parsed.errors.length > 0) return false;
  let statements = 0;
  visit(parsed.root, (node) => {
    if (!hasNodeRole("functions", node, parsed)) return true;
    statements ||= bodyOf(node)?.length ?? 0;
    return false;
  });
  return statements >= statementsMin;
}

// Leftover debug output and breakpoints.

function findNewUse(reading: FileReading, kind: "prints" | "breakpoints"): FlagFinding | null {
  const form = reading.newParsed && flagRulesOf(reading.newParsed.language)[kind];
  return atCode(
    form && firstNewMatch(reading, new RegExp(form.source, "g")),
    (word) => `${word} is new`,
  );
}

export const debugOutput: RedFlag = {
  id: "debug-output",
  severity: "warn",
  minimum: "off",
  rule: "code prints where it did not before, outside of commands, scripts and examples",
  explain: "The change prints to the terminal; it may be left over.",
  raised(reading) {
    const { role, path, newText } = reading;
    const mayPrint = role !== "code" || isCommandLinePath(path) || hasEntryPoint(path, newText);
    return mayPrint ? null : findNewUse(reading, "prints");
  },
};

export const breakpoint: RedFlag = {
  id: "breakpoint",
  severity: "spoil",
  minimum: "off",
  rule: "a new statement stops in a debugger; it only needs a review if the issue speaks of one",
  explain: "The change stops in a debugger; please check that it is meant to.",
  fix: "Remove it.",
  raised(reading) {
    const found = findNewUse(reading, "breakpoints");
    const { words, issue = words } = reading;
    const isAsked = /\b(?:debugger|breakpoint|i?pdb|pry|byebug)\b/iu.test(issue);
    return found && isAsked ? { ...found, severity: "person" } : found;
  },
};

// Comments and attributes that switch off a type checker, a linter or the measuring of coverage.

const switches = patternsOf("suppressionComments");
const written = anyOf(patternsOf("suppressionCode"), "g");
const pragma = anyOf(patternsOf("suppressionLines"));
/** A directive to its end, because `eslint-disable` reaches further than `eslint-disable-line`. */
const directive = new RegExp(`(?:${anyOf([...switches, written, pragma]).source})[\\w-]*`, "gim");
const foreign = /(?:^|\/)(?:vendor|node_modules|third.party|dist)\//u;
/** A kind of suppression that this many files of the base use is a habit of the repository. */
const habitFilesMin = 3;

export const suppression: RedFlag = {
  id: "suppression",
  severity: "gate",
  minimum: "off",
  rule:
    "a new comment or attribute switches off a type check, a lint rule, a warning or coverage, " +
    "or a tool's baseline or list of what to ignore gains an entry. A comment or attribute is " +
    "only a warning in tests and examples, if three files of the base use that kind, or for " +
    "coverage that nothing measures. On new code, none for such a habit in tests or about " +
    "coverage, or for an expected type error in a test of a refusal",
  explain: "The change switches off a check; it is listed for the reviewer.",
  raised(reading) {
    // A tool can write its own baseline, whereas nobody can fix the comments of generated code.
    const entry = findSilencingEntry(reading);
    if (entry || !reading.isHandwritten) return entry;
    const all = [...new Set(newSuppressions(reading))].filter((one) => !hidesNothing(one, reading));
    const unusual = all.find((one) => !isHabit(one, reading) && !isWithoutEffect(one, reading));
    const code = unusual ?? all[0];
    if (code === undefined) return null;
    // Tests pass wrong values on purpose, and no user runs them.
    const isUsual = unusual === undefined || reading.role === "tests" || isExample(reading);
    return { said: code.trim().slice(0, 120), code, ...(isUsual && { severity: "warn" }) };
  },
};

const isSwitch = (comment: string): boolean => switches.some((one) => one.test(comment));

const switchesIn = (parsed: ParsedText) =>
  commentsIn(parsed)
    .map(({ start, end }) => ({ start, end, word: parsed.text.slice(start, end) }))
    .filter(({ word }) => isSwitch(word));

const newSuppressions = (reading: FileReading): readonly string[] => [
  ...newWords(reading, switchesIn),
  ...newLines(reading).filter((text) => pragma.test(text)),
  ...newMatches(reading, written),
];

/**
 * Whether nobody needs to hear of a suppression. One that silences a finding in the product's code,
 * or any check of code that was there before, may hide a failure even if it is a habit.
 */
function hidesNothing(found: string, reading: FileReading): boolean {
  if (reading.switches["suppression"] || !reachesOnlyNewCode(found, reading)) return false;
  if (reading.role === "tests") return assertsRefusal(found, reading) || isHabit(found, reading);
  return isAboutCoverage(found, reading) && isHabit(found, reading);
}

const forNextStatement = anyOf(patternsOf("narrowSuppressions"));
const withoutCode = /^\s*(?:\/[/*]|[*#]|$)/u;

/** In an existing file, it must be about one statement, which is added and replaces nothing. */
function reachesOnlyNewCode(found: string, { oldText, newText }: FileReading): boolean {
  if (oldText === "") return true;
  const rows = compareLines(linesOf(oldText), linesOf(newText));
  const isOnNewCode = ({ text }: DiffRow, at: number): boolean => {
    const above = rows.findLast(({ sign }, n) => n < at && sign !== "+");
    const target = rows.find((row, n) => n >= at && !withoutCode.test(row.text));
    const below = rows.find(({ sign }, n) => n > at && sign !== "+");
    const replaces = above?.sign === "-" || below?.sign === "-";
    return forNextStatement.test(text) && target?.sign === "+" && !replaces;
  };
  const verdicts = rows.flatMap((row, at) =>
    row.sign === "+" && row.text.includes(found) ? isOnNewCode(row, at) : [],
  );
  return verdicts.length > 0 && verdicts.every(Boolean);
}

/** An expected type error fails if the call is accepted, so a test of a refusal asserts with it. */
function assertsRefusal(found: string, { newParsed: parsed }: FileReading): boolean {
  const expected = parsed && flagRulesOf(parsed.language).expectedError;
  if (
    !parsed ||
    !expected?.directive.test(found) ||
    isSwitch(found.replace(expected.directive, ""))
  )
    return false;
  return switchesIn(parsed)
    .filter(({ word }) => word === found)
    .map((at) => nodesAround(parsed, at).findLast(({ type }) => type === "expression_statement"))
    .map((test) => test && codeOnly(parsed, textOf(test, parsed.text), test.start))
    .every((code) => code && (expected.refusal.test(code) || code.search(assertion) < 0));
}

function isAboutCoverage(comment: string, { newParsed }: FileReading): boolean {
  const off = newParsed && flagRulesOf(newParsed.language).coverage?.off;
  return off?.test(comment) === true && !isSwitch(comment.replace(off, "#"));
}

/** CI steps that are defined elsewhere may measure it too. */
const mayMeasureCoverage =
  /coverage|codecov|coveralls|sonar|\buses: (?!actions\/)|^(?:orbs|include):/im;

/**
 * Whether a comment only turns off coverage, and nothing measures that. Any other suppression hides
 * a finding, if only from an editor or from a scanner that the repository does not name.
 */
function isWithoutEffect(comment: string, reading: FileReading): boolean {
  const { after, newParsed, testCommand } = reading;
  const coverage = newParsed && flagRulesOf(newParsed.language).coverage;
  if (!coverage || !isAboutCoverage(comment, reading)) return false;
  const measures = (text: string) => coverage.tool.test(text) || mayMeasureCoverage.test(text);
  return !measures(testCommand ?? "") && !settingsIn(after).some(measures);
}

const settingsIn = memoizeWeakly((tree: Tree) =>
  [...tree]
    .filter(
      ([path]) => isProtectedPath(path) || isBuildFile(path) || /^\.|\.sh$|Lists\.txt$/.test(path),
    )
    .filter(([path]) => !path.endsWith(".gitignore"))
    .flatMap(([path, { content }]) => (typeof content === "string" ? [path, content] : [])),
);

const kindOf = (text: string): string => text.replace(/\s+/gu, "").toLowerCase();
const kindsIn = (text: string): readonly string[] => (text.match(directive) ?? []).map(kindOf);

const forOneLine = /-(?:next-)?line$/u;

/** A habit of using a directive in any form covers its one-line form, which disables the least. */
const covers = (used: string, kind: string): boolean =>
  used === kind ||
  (forOneLine.test(kind) && used.replace(forOneLine, "") === kind.replace(forOneLine, ""));

const habitsOf = memoizeWeakly((tree: Tree) =>
  memoizeByText((kind) => {
    let files = 0;
    for (const [path, { content }] of tree) {
      if (typeof content !== "string" || languageOf(path) === null || foreign.test(path)) continue;
      if (kindsIn(content).some((one) => covers(one, kind))) files += 1;
      if (files === habitFilesMin) return true;
    }
    return false;
  }),
);

function isHabit(found: string, { before }: FileReading): boolean {
  const kinds = kindsIn(found);
  return kinds.length > 0 && kinds.every(habitsOf(before));
}

// Errors that are caught and forgotten, so that nobody learns of them.

export const swallowed: RedFlag = {
  id: "swallowed",
  severity: "warn",
  minimum: "off",
  rule:
    "a new error handler does nothing or only logs, an error is discarded, or a Rust result is " +
    "dropped with .ok()",
  explain: "An error is caught and forgotten; please check whether nobody needs to know of it.",
  raised(reading) {
    const found = reading.role === "code" ? firstExtraFinding(reading, swallowsIn) : null;
    return atCode(found, (one) => `an error is forgotten: ${one}`);
  },
};

const swallowsIn = (parsed: ParsedText): readonly string[] =>
  allNodes(parsed.root)
    .filter((node) => swallowsError(node, parsed))
    .map((node) => textOf(node, parsed.text));

function swallowsError(node: SyntaxNode, parsed: ParsedText): boolean {
  const { logs, dropsError } = flagRulesOf(parsed.language);
  if (hasNodeRole("handlers", node, parsed))
    return ignoresError(handlerBodyOf(node), parsed.text, logs);
  return dropsError?.(node, parsed.text) ?? false;
}

// Code that nothing reaches any more: a body left behind a return, a condition that never holds.

export const unreachableCode: RedFlag = {
  id: "unreachable",
  severity: "person",
  minimum: "warn",
  rule: "code follows a return or a throw, or is under a condition that never holds",
  explain: "Some code is never reached now; please check whether it was to be taken away.",
  raised: (reading) => (reading.role === "code" ? findNewDeadCode(reading) : null),
};

export const testUnreachable: RedFlag = {
  id: "test-unreachable",
  severity: "person",
  rule: "part of a test follows a return or a throw, or is under a condition that never holds",
  explain: "A part of a test is never reached; please check whether it should run.",
  fix: "Make this code run, or remove it.",
  raised: (reading) => (reading.role === "tests" ? findNewDeadCode(reading) : null),
};

function findNewDeadCode(reading: FileReading): FlagFinding | null {
  return atCode(newFindings(reading, deadIn)[0], (dead) => `never reached: ${dead.slice(0, 120)}`);
}

/** The first statement of each stretch that nothing reaches. */
const deadIn = (parsed: ParsedText): readonly string[] =>
  allNodes(parsed.root)
    .flatMap((node) => deadAfterJump(node, parsed) ?? deadBranchOf(node, parsed) ?? [])
    .map((dead) => textOf(dead, parsed.text).replace(/\s+/g, " "));

const isReached = (node: SyntaxNode, parsed: ParsedText): boolean =>
  /label|case/.test(node.type) || hasNodeRole("reached", node, parsed);
const isHoisted = (node: SyntaxNode, parsed: ParsedText): boolean =>
  /^(?:function|class|interface|enum)_declaration$/.test(node.type) ||
  hasNodeRole("hoisted", node, parsed);
/** Harmless after a jump: another jump, a hint for the compiler, or a generator's `yield`. */
const harmless = /^(?:return|break|continue|goto|next|yield)\b[^(]*$|unreachable|^;$/i;

function deadAfterJump(node: SyntaxNode, parsed: ParsedText): SyntaxNode | undefined {
  if (!hasNodeRole("blocks", node, parsed)) return undefined;
  const parts = partsOf(node);
  const at = parts.findIndex((part) => leavesBlock(part, parsed));
  if (at < 0) return undefined;
  const rest = parts.slice(at + 1);
  const end = rest.findIndex((part) => isReached(part, parsed));
  const dead = rest.slice(0, end < 0 ? rest.length : end).filter((p) => !isHoisted(p, parsed));
  const [first, ...more] = dead;
  if (first === undefined || more.length > 0) return first;
  return harmless.test(textOf(first, parsed.text)) ? undefined : first;
}

/** A statement that always leaves the block. */
function leavesBlock(node: SyntaxNode, parsed: ParsedText): boolean {
  const only = node.type === "expression_statement" ? onlyPart(node) : null;
  if (only !== null) return leavesBlock(only, parsed);
  if (hasNodeRole("modifiers", node, parsed)) return false;
  const said = textOf(node, parsed.text);
  if (node.type.startsWith("if") && isAlways(node, parsed, true)) {
    const then = thenOf(node, parsed);
    const body = then && !hasNodeRole("functions", then, parsed) ? statementsOf(then) : [];
    const last = body.at(-1);
    return last !== undefined && leavesBlock(last, parsed);
  }
  return (
    flagRulesOf(parsed.language).jumps.test(said) && !/^(?:identifier|labeled)/.test(node.type)
  );
}

/** The branch of an `if` whose condition is always false. */
function deadBranchOf(node: SyntaxNode, parsed: ParsedText): SyntaxNode | undefined {
  if (!node.type.startsWith("if") || !isAlways(node, parsed, false)) return undefined;
  const dead = thenOf(node, parsed);
  const said = textOf(dead, parsed.text);
  return flagRulesOf(parsed.language).neededDeadCode?.test(said.trim()) ? undefined : dead;
}

const thenOf = (node: SyntaxNode, { language }: ParsedText): SyntaxNode | undefined =>
  childAt(node, flagRulesOf(language).thenField ?? "consequence");

function isAlways(node: SyntaxNode, { text }: ParsedText, value: boolean): boolean {
  const condition = childAt(node, "condition");
  if (condition === undefined) return false;
  const said = textOf(condition, text).replace(/[()\s]/g, "");
  return (value ? /^(?:true|True|1|!0|!false)$/ : /^(?:false|False|0|!1|!true)$/).test(said);
}
