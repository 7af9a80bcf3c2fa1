// Tests that were there and demand another value now: a literal changed in its place.
import { anyOf } from "../../languages/red-flags.ts";
import { childAt, isComment, partsOf, visit, type SyntaxNode } from "../../languages/syntax.ts";
import { patternsOf, supported } from "../../languages/table.ts";
import { linesOf } from "../patch/diff.ts";
import type { ParsedText } from "../patch/edit.ts";
import { holds, isAmong, isLiteral } from "./changed-code.ts";
import { isBinary } from "./files.ts";
import type { Raised, Reading, RedFlag } from "./flag.ts";
import { isSnapshot } from "./paths.ts";
import { outdatedIn } from "./weakened-tests.ts";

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

// § How long a test waits, how far off a number may be, how often it is tried again.

/** A limit where it is set; what is looser, a greater number or a smaller one. */
interface Limit {
  /** The word and the place that it is set by. */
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
const calls = Object.fromEntries(
  supported.flatMap(({ redFlags }) => Object.entries(redFlags.toleranceCalls ?? {})),
);
const closer = Object.fromEntries(
  supported.flatMap(({ redFlags }) => Object.entries(redFlags.precisionCalls ?? {})),
);

/** All limits of a text whose value stands there, in its order. */
function limitsIn(parsed: ParsedText) {
  const found: (Limit & { readonly offset: number })[] = [];
  visit(parsed.root, (node) => {
    const limits = [...named(node, parsed), ...called(node, parsed), ...compared(node, parsed)];
    // A call that sets a timeout in its last argument may begin many lines above it.
    found.push(...limits.map((limit) => ({ ...limit, offset: node.end - 1 })));
  });
  return found;
}

/** The first kind of limit that one text sets looser than another did; null when none. */
function loosened(old: ParsedText, now: ParsedText): Raised | null {
  const [before, after] = [limitsIn(old), limitsIn(now)];
  for (const by of new Set(after.map((limit) => limit.by))) {
    const of = (limits: readonly Limit[]) => limits.filter((limit) => limit.by === by);
    const gone = without(of(before), of(after));
    const come = without(of(after), of(before));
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

/** Values of some that the others have not, each as often as it occurs. */
function without(some: readonly Limit[], others: readonly Limit[]): readonly number[] {
  const left = others.map(({ value }) => value);
  return some.flatMap(({ value }) => {
    const at = left.indexOf(value);
    if (at < 0) return [value];
    left.splice(at, 1);
    return [];
  });
}

const textOf = (node: SyntaxNode | undefined, { text }: ParsedText): string =>
  node === undefined ? "" : text.slice(node.start, node.end);

/** `timeout: 5`, `rel=1e-3`, `const EPSILON = 1e-9`, and the same among the words of a macro. */
function named(node: SyntaxNode, parsed: ParsedText): readonly Limit[] {
  if (isAmong("macroArguments", node, parsed)) return inMacro(textOf(node, parsed));
  const name = ["name", "key", "left", "pattern", "declarator"]
    .map((field) => childAt(node, field))
    .find((child) => child !== undefined);
  const value = childAt(node, "value") ?? childAt(node, "right");
  return name && value ? byName(textOf(name, parsed), textOf(value, parsed)) : [];
}

const inMacro = (text: string): readonly Limit[] => [
  ...[...text.matchAll(/(\w+)\s*=\s*([\d._]+(?:e-?\d+)?\w*)/g)].flatMap(
    ([, name = "", value = ""]) => byName(name, value),
  ),
  ...distance(text),
];

function byName(name: string, written: string): readonly Limit[] {
  const word = (/(\w+)["'`]?$/.exec(name)?.[1] ?? "").replaceAll("_", "").toLowerCase();
  const looser = greater.test(word) ? "greater" : smaller.test(word) ? "smaller" : null;
  const value = looser === null ? null : quantityOf(written);
  return value === null || looser === null ? [] : [{ by: word, value, looser }];
}

function called(node: SyntaxNode, parsed: ParsedText): readonly Limit[] {
  const list = childAt(node, "arguments");
  if (list === undefined) return [];
  const callee = parsed.text.slice(node.start, list.start).trim();
  const word = setsTimeout.test(callee) ? "timeout" : (/(\w+)!?$/.exec(callee)?.[1] ?? "");
  const [table, looser] = Object.hasOwn(calls, word)
    ? ([calls, "greater"] as const)
    : ([closer, "smaller"] as const);
  const place = Object.hasOwn(table, word) ? table[word] : undefined;
  if (place === undefined) return [];
  const values = partsOf(list).map((part) => textOf(part, parsed));
  // A message in front of all others.
  if (word.startsWith("assertE") && values[0]?.startsWith('"')) return [];
  const value = quantityOf(values.at(place) ?? "");
  return value === null ? [] : [{ by: word, value, looser }];
}

function compared(node: SyntaxNode, parsed: ParsedText): readonly Limit[] {
  const compares = node.type.startsWith("binary") || isAmong("comparisons", node, parsed);
  return compares ? distance(textOf(node, parsed)) : [];
}

/** `abs(a - b) < 1e-9`. */
function distance(text: string): readonly Limit[] {
  const shape = /\bf?abs\b[^<>]*[<>]=?\s*([\d._][\w.]*(?:e-\d\w*)?)\)?$/i;
  const value = quantityOf(shape.exec(text)?.[1] ?? "");
  return value === null ? [] : [{ by: "abs", value, looser: "greater" }];
}

// § Tests that wait longer, or take a number that is further off, than they did.

/** Phrases by which a task asks for this. */
const meant = /time[- ]?out|deadline|toleran|precis|accura|slow|flak|retr(?:y|ies)|epsilon|delta/i;

export const loosened__loosened: RedFlag = {
  id: "loosened",
  severity: "spoil",
  rule:
    "a test author raises an existing timeout, tolerance or number of tries, and its task " +
    "mentions none",
  explain: "The answer made the tests easier to pass; another one was drawn.",
  fix: "Restore the old value.",
  raised({ role, task, oldParsed, newParsed }) {
    if (role !== "tests" || oldParsed === null || newParsed === null) return null;
    return meant.test(task) ? null : loosened(oldParsed, newParsed);
  },
};

// § The value of a number or duration in code, whatever the language.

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

/** What a number, a product of numbers or a duration in milliseconds is worth; else null. */
function quantityOf(written: string): number | null {
  const factors = written.split("*").map((factor) => factorOf(factor.trim()));
  let product = 1;
  for (const factor of factors) {
    if (factor === null) return null;
    product *= factor;
  }
  return product;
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
