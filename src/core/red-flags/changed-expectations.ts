// Red flags for existing tests that expect another value, or have a looser limit.
import { anyOf, functionNameOf } from "../../languages/red-flags.ts";
import {
  allNodes,
  childAt,
  isComment,
  partsOf,
  someNode,
  textOf,
  type SyntaxNode,
} from "../../languages/syntax.ts";
import { patternsOf, supportedLanguages } from "../../languages/table.ts";
import { linesOf } from "../patch/diff.ts";
import type { ParsedText } from "../patch/syntax-port.ts";
import { containsLiteral, hasNodeRole, isLiteral, nodesOf } from "./changed-code.ts";
import type { FileReading, FlagFinding, RedFlag } from "./flag.ts";
import { isSnapshot } from "./test-and-protected-paths.ts";
import { isAssertion, outdatedIn } from "./weakened-tests.ts";
import { isBinary } from "./whole-files.ts";

export const expectation: RedFlag = {
  id: "expectation",
  severity: "person",
  rule:
    "a test author changes a literal of an existing test, and neither the issue nor the brief " +
    "names the new one; or it rewrites a recorded snapshot that the brief does not name",
  explain:
    "An existing test has another expected value or input now; please check whether it should.",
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
    return findReplacedLiteral(oldParsed, newParsed, reading);
  },
};

/** A statement or a row of a table, separated into its literals and its other tokens. */
interface Demand {
  readonly words: string[];
  readonly literals: string[];
}

/** Whether `now` contains all of `old` in its order, so that the change only adds. */
const isWithin = (old: readonly string[], now: readonly string[]): boolean =>
  now.reduce((at, one) => (one === old[at] ? at + 1 : at), 0) === old.length;

function findReplacedLiteral(
  old: ParsedText,
  now: ParsedText,
  reading: FileReading,
): FlagFinding | null {
  const known = `${reading.task}\n${reading.words}`;
  const [had, has] = [
    demandsIn(old, outdatedIn(old, reading.outdated), reshapedHelpers(old, now)),
    demandsIn(now, outdatedIn(now, reading.outdated), reshapedHelpers(now, old)),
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
      const unsaid = after.findIndex((one, n) => one !== before[n] && !containsLiteral(known, one));
      const code = after[unsaid];
      if (code !== undefined)
        return { said: `${clipLiteral(before[unsaid])} became ${clipLiteral(code)}`, code };
    }
  }
  return null;
}

/** A literal without what a formatter may change: quotes, prefixes, escapes and splitting. */
const normalizeLiteral = (literal: string): string =>
  /["'`]$/.test(literal)
    ? literal
        .replace(/(["'])\s+[rubfRUBF]*\1/g, "")
        .replace(/^[a-zA-Z]{0,2}(?:"""|'''|["'`])|(?:"""|'''|["'`])$/g, "")
        .replace(/\\(["'`])/g, "$1")
    : literal.toLowerCase().replace(/[_\s]+/g, "");

const clipLiteral = (literal: string | undefined): string => (literal ?? "").slice(0, 80);

/** Groups the literals of the demands that differ in nothing else. */
function byWords(demands: readonly Demand[]): ReadonlyMap<string, readonly string[]> {
  const telling = demands.filter(({ literals }) => literals.length > 0);
  const groups = [...Map.groupBy(telling, ({ words }) => words.join(" "))];
  return new Map(groups.map(([key, same]) => [key, same.map((one) => one.literals.join("\0"))]));
}

/** The functions other than tests whose parameters differ in the other version. */
function reshapedHelpers(own: ParsedText, other: ParsedText): readonly SyntaxNode[] {
  const functionsIn = (parsed: ParsedText) =>
    allNodes(parsed.root).flatMap((node) => {
      const list = hasNodeRole("functions", node, parsed) && childAt(node, "parameters");
      return list ? { node, name: functionNameOf(node, parsed), count: partsOf(list).length } : [];
    });
  const others = Map.groupBy(functionsIn(other), ({ name }) => name);
  return functionsIn(own)
    .filter(({ name }) => name !== "" && !/^test/iu.test(name))
    .filter(({ name, count }) => others.get(name)?.every((one) => one.count !== count))
    .map(({ node }) => node);
}

/** @param helpers those in which only the assertions demand anything. */
function demandsIn(
  parsed: ParsedText,
  skipped: readonly SyntaxNode[],
  helpers: readonly SyntaxNode[],
): readonly Demand[] {
  const { root, text } = parsed;
  const found: Demand[] = [];
  const walk = (node: SyntaxNode, parent: SyntaxNode | null, around: Demand): void => {
    if (skipped.includes(node)) return;
    if (helpers.includes(node)) {
      for (const one of nodesOf(parsed, node, (inner) => assertsAsStatement(inner, parsed))) {
        const demand: Demand = { words: [], literals: [] };
        found.push(demand);
        walk(one, null, demand);
      }
      return;
    }
    if (isComment(node) || /import|^use_declaration$|include/.test(node.type)) return;
    // A literal that is a statement of its own is a docstring.
    if (node.type === "expression_statement" && isLone(node, parsed)) return;
    const said = textOf(node, text);
    if (isLiteral(node, parsed)) {
      around.words.push("§");
      around.literals.push(normalizeLiteral(said));
      return;
    }
    if (node.children.length === 0) {
      // Commas and semicolons come and go with the layout.
      if (!/^[,;\s]*$/.test(said)) around.words.push(said);
      return;
    }
    const own =
      node.named &&
      parent !== null &&
      hasNodeRole("lists", parent, parsed) &&
      !isLone(node, parsed);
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

/** A matcher's arguments lie outside the call of `expect`, so the whole statement counts. */
const assertsAsStatement = (node: SyntaxNode, parsed: ParsedText): boolean =>
  isAssertion(node, parsed) ||
  (node.type === "expression_statement" && someNode(node, (one) => isAssertion(one, parsed)));

/** Nothing but one literal, however it is wrapped. */
const isLone = (node: SyntaxNode, parsed: ParsedText): boolean => {
  const [only, ...more] = node.children;
  if (isLiteral(node, parsed)) return true;
  return only !== undefined && more.length === 0 && isLone(only, parsed);
};

// Limits: how long a test waits, how far off a number may be, and how often it is retried.

/** A limit that a test sets, and the direction in which it becomes looser. */
interface Limit {
  /** The name of the variable, argument or function that sets it. */
  readonly by: string;
  /** Times in milliseconds. */
  readonly value: number;
  readonly looser: "greater" | "smaller";
}

/** Names of fields, variables and named arguments, in lower case and without underscores. */
const greater = new RegExp(
  "^(?:\\w*timeout\\w*|\\w*deadline|\\w*tol|\\w*tolerance|rel|abs|delta|eps|epsilon|margin|" +
    "max(?:relative|ulps)|slack|within|(?:max)?retr(?:y|ies)|reruns)$",
);
const smaller = /^(?:places|decimals?|(?:num|significant)?digits|precision)$/;

const setsTimeout = anyOf(patternsOf("timeoutSetters"));
const toleranceCalls = Object.fromEntries(
  supportedLanguages.flatMap(({ redFlags }) => Object.entries(redFlags.toleranceCalls ?? {})),
);
const precisionCalls = Object.fromEntries(
  supportedLanguages.flatMap(({ redFlags }) => Object.entries(redFlags.precisionCalls ?? {})),
);

/** All limits that are written as numbers, in the order of the text. */
function limitsIn(parsed: ParsedText) {
  return allNodes(parsed.root).flatMap((node) => {
    const limits = [
      ...assignedLimits(node, parsed),
      ...argumentLimits(node, parsed),
      ...comparedLimits(node, parsed),
    ];
    // A call that sets a timeout in its last argument may begin many lines above it.
    return limits.map((limit) => ({ ...limit, offset: node.end - 1 }));
  });
}

/** The first limit that is looser than before; null if there is none. */
function findLoosenedLimit(old: ParsedText, now: ParsedText): FlagFinding | null {
  const [before, after] = [limitsIn(old), limitsIn(now)];
  for (const by of new Set(after.map((limit) => limit.by))) {
    const of = (limits: readonly Limit[]) => limits.filter((limit) => limit.by === by);
    const gone = valuesNotIn(of(before), of(after));
    const come = valuesNotIn(of(after), of(before));
    const sign = of(after)[0]?.looser === "smaller" ? -1 : 1;
    const most = (values: readonly number[]) => Math.max(...values.map((value) => sign * value));
    if (gone.length > 0 && come.length > 0 && most(come) > most(gone)) {
      const value = sign * most(come);
      const { offset = 0 } = after.findLast((one) => one.by === by && one.value === value) ?? {};
      return { said: `${by} was ${sign * most(gone)} and is ${value}`, offset };
    }
  }
  return null;
}

/** The values of `some` that `others` lacks, counting repetitions. */
function valuesNotIn(some: readonly Limit[], others: readonly Limit[]): readonly number[] {
  const left = Map.groupBy(others, ({ value }) => value);
  return some.map(({ value }) => value).filter((value) => !left.get(value)?.pop());
}

/** `timeout: 5`, `rel=1e-3`, `const EPSILON = 1e-9`, and the same among the words of a macro. */
function assignedLimits(node: SyntaxNode, parsed: ParsedText): readonly Limit[] {
  if (hasNodeRole("macroArguments", node, parsed)) return macroLimits(textOf(node, parsed.text));
  const name = ["name", "key", "left", "pattern", "declarator"]
    .map((field) => childAt(node, field))
    .find((child) => child !== undefined);
  const value = childAt(node, "value") ?? childAt(node, "right");
  return name && value ? limitsNamed(textOf(name, parsed.text), textOf(value, parsed.text)) : [];
}

const macroLimits = (text: string): readonly Limit[] => [
  ...[...text.matchAll(/(\w+)\s*=\s*([\d._]+(?:e-?\d+)?\w*)/g)].flatMap(
    ([, name = "", value = ""]) => limitsNamed(name, value),
  ),
  ...distanceLimits(text),
];

function limitsNamed(name: string, written: string): readonly Limit[] {
  const word = (/(\w+)["'`]?$/.exec(name)?.[1] ?? "").replaceAll("_", "").toLowerCase();
  const looser = greater.test(word) ? "greater" : smaller.test(word) ? "smaller" : null;
  const value = looser === null ? null : quantityOf(written);
  return value === null || looser === null ? [] : [{ by: word, value, looser }];
}

function argumentLimits(node: SyntaxNode, parsed: ParsedText): readonly Limit[] {
  const list = childAt(node, "arguments");
  if (list === undefined) return [];
  const callee = parsed.text.slice(node.start, list.start).trim();
  const word = setsTimeout.test(callee) ? "timeout" : (/(\w+)!?$/.exec(callee)?.[1] ?? "");
  const [table, looser] = Object.hasOwn(toleranceCalls, word)
    ? ([toleranceCalls, "greater"] as const)
    : ([precisionCalls, "smaller"] as const);
  const place = Object.hasOwn(table, word) ? table[word] : undefined;
  if (place === undefined) return [];
  const values = partsOf(list).map((part) => textOf(part, parsed.text));
  // With a message as the first argument, this position holds no tolerance.
  if (word.startsWith("assertE") && values[0]?.startsWith('"')) return [];
  const value = quantityOf(values.at(place) ?? "");
  return value === null ? [] : [{ by: word, value, looser }];
}

function comparedLimits(node: SyntaxNode, parsed: ParsedText): readonly Limit[] {
  const compares = node.type.startsWith("binary") || hasNodeRole("comparisons", node, parsed);
  return compares ? distanceLimits(textOf(node, parsed.text)) : [];
}

/** `abs(a - b) < 1e-9`. */
function distanceLimits(text: string): readonly Limit[] {
  const shape = /\bf?abs\b[^<>]*[<>]=?\s*([\d._][\w.]*(?:e-\d\w*)?)\)?$/i;
  const value = quantityOf(shape.exec(text)?.[1] ?? "");
  return value === null ? [] : [{ by: "abs", value, looser: "greater" }];
}

/** Phrases by which a task asks for this. */
const asksForLooserLimits =
  /time[- ]?out|deadline|toleran|precis|accura|slow|flak|retr(?:y|ies)|epsilon|delta/i;

export const loosenedLimit: RedFlag = {
  id: "loosened",
  severity: "person",
  rule:
    "a test author raises an existing timeout, tolerance or number of tries, and its task " +
    "mentions none",
  explain: "A test is easier to pass than before; please check whether it should be.",
  fix: "Restore the old value.",
  raised({ role, task, oldParsed, newParsed }) {
    if (role !== "tests" || oldParsed === null || newParsed === null) return null;
    return asksForLooserLimits.test(task) ? null : findLoosenedLimit(oldParsed, newParsed);
  },
};

// The value of a number or duration in code, whatever the language.

const units: readonly (readonly [shape: RegExp, factor: number])[] = [
  [/nano/i, 1e-6],
  [/micro/i, 1e-3],
  [/milli|^ms$/i, 1],
  [/sec|^s$/i, 1000],
  [/min/i, 60_000],
  [/hour|^h$/i, 3_600_000],
];

const unitOf = (word: string): number | null =>
  units.find(([shape]) => shape.test(word))?.[1] ?? null;

/** The value of a number, of a product, or of a duration in milliseconds; else null. */
function quantityOf(written: string): number | null {
  const factors = written.split("*").map((factor) => factorOf(factor.trim()));
  return factors.every((one) => one !== null) ? factors.reduce((a, b) => a * b) : null;
}

function factorOf(written: string): number | null {
  const plain = /^(\d[\d_']*(?:\.\d*(?![a-z]{2}))?|\.\d+)((?:e[+-]?\d+)?)(?:_?([a-z]\w*))?$/i.exec(
    written,
  );
  if (plain) {
    const [, digits = "", power = "", suffix = ""] = plain;
    const number = Number(digits.replace(/[_']/g, "") + power);
    return number * (/^(?:ms|s|min|h)$/.test(suffix) ? (unitOf(suffix) ?? 1) : 1);
  }
  const [, callee = "", inside = ""] = /^([\w.:]+)\s*\(([^()]*)\)$/.exec(written) ?? [];
  const [, number = "", word = ""] = /^([\d_.]+)\.([a-z]\w*)$/i.exec(written) ?? [];
  const unit = unitOf(lastOf(callee || word || written));
  if (unit === null) return null;
  if (callee === "" && word === "") return unit;
  const value = factorOf(callee === "" ? number : inside);
  return value === null ? null : value * unit;
}

const lastOf = (path: string): string => /(\w+)$/.exec(path)?.[1] ?? "";
