// Reads the inputs of a contract, as in `xs: list 0..5 of integer -9..9`.
import { clipped } from "../../../core/text/clip.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { nearest } from "../../../core/text/nearest.ts";
import type { Domain, Input, Literal, Range } from "./contract.ts";

/** Printable ASCII. */
export const defaultAlphabet = " -~";
const numbers = { min: -1_000_000, max: 1_000_000 };
const lengthMax = 1000;
const depthMax = 6;

const synonyms = new Map([
  ["int", "integer"],
  ["float", "number"],
  ["str", "string"],
  ["bool", "boolean"],
  ["array", "list"],
]);
const kinds = ["integer", "number", "string", "boolean", "list", "optional"];
const words = new Map<string, Literal>([
  ["true", true],
  ["false", false],
  ["null", null],
  ["none", null],
]);
/** The closing quote may be missing. */
export const quotation = /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/u;
const numeral = /-?\d[\d_]*(?:\.\d+)?(?:e[+-]?\d+)?/u;
const token = new RegExp(
  String.raw`${quotation.source}|${numeral.source}|[\w$]+|\.{2,3}|\S`,
  "giu",
);

/** Ends the reading; `readInputs` turns it into a value. */
class Mistake extends Error {}

/** The tokens that are left; reading takes them from the front. */
type Tokens = string[];

const take = (rest: Tokens, ...texts: readonly string[]): boolean =>
  texts.includes(rest[0]?.toLowerCase() ?? "") && rest.shift() !== undefined;

function expected(what: string, rest: Tokens): never {
  const found = rest[0] === undefined ? "nothing follows" : `found \`${clipped(rest[0], 40)}\``;
  throw new Mistake(`expected ${what}, but ${found}`);
}

/** @returns the inputs of `name: type, name: type`, or the mistake as a clause. */
export function readInputs(text: string): Result<readonly Input[], string> {
  const rest = [...(text.match(token) ?? [])];
  try {
    const inputs = fields(rest, 0);
    return rest.length === 0 ? ok(inputs) : expected("the end of the type", rest);
  } catch (error) {
    if (error instanceof Mistake) return no(error.message);
    throw error;
  }
}

function fields(rest: Tokens, depth: number): readonly Input[] {
  const found: Input[] = [];
  do {
    const [first = ""] = rest;
    const name = depth > 0 && /^["']/u.test(first) ? unquoted(first) : first;
    if (name === first && !/^[a-z_$][\w$]*$/iu.test(name)) expected("a name", rest);
    if (found.some((one) => one.name === name)) throw new Mistake(`\`${name}\` is there twice`);
    rest.shift();
    const isOptional = take(rest, "?");
    if (!take(rest, ":")) expected(`\`:\` and a type after \`${name}\``, rest);
    const of = domain(rest, depth);
    found.push({ name, domain: isOptional ? optional(of) : of });
    take(rest, ",", ";");
  } while (rest[1] === ":" || rest[1] === "?");
  return found;
}

const optional = (of: Domain): Domain => (of.kind === "optional" ? of : { kind: "optional", of });

function domain(rest: Tokens, depth: number): Domain {
  if (depth > depthMax) throw new Mistake(`types may be nested ${depthMax} deep`);
  if (take(rest, "(")) return closed(domain(rest, depth + 1), ")", rest);
  if (take(rest, "{")) {
    return closed({ kind: "record", fields: fields(rest, depth + 1) }, "}", rest);
  }
  if (take(rest, "one")) return take(rest, "of") ? choice(rest) : expected("`of`", rest);
  if (isLiteral(rest[0])) return choice(rest);
  const word = rest[0]?.toLowerCase() ?? "";
  const kind = synonyms.get(word) ?? word;
  if (kinds.includes(kind)) rest.shift();
  switch (kind) {
    case "integer":
    case "number":
      return { kind, ...range(rest, numbers, kind === "integer") };
    case "string":
      return { kind, ...length(rest, 20), alphabet: alphabet(rest) };
    case "boolean":
      return { kind };
    case "list": {
      const size = length(rest, 10);
      if (!take(rest, "of")) expected("`of`, as in `list 0..5 of integer`", rest);
      return { kind, ...size, of: domain(rest, depth + 1) };
    }
    case "optional":
      return optional(domain(rest, depth + 1));
    default: {
      const meant = nearest(word, kinds);
      const all = `a type (${kinds.join(", ")}, one of, or { name: type })`;
      return expected(meant === null ? all : `a type such as \`${meant}\``, rest);
    }
  }
}

const closed = (inner: Domain, end: string, rest: Tokens): Domain =>
  take(rest, end) ? inner : expected(`\`${end}\``, rest);

const isNumber = (text = ""): boolean => /^-?\d/u.test(text);
const isLiteral = (text = ""): boolean =>
  isNumber(text) || /^["']/u.test(text) || words.has(text.toLowerCase());

function number(rest: Tokens): number {
  const value = Number(rest[0]?.replaceAll("_", ""));
  if (!Number.isFinite(value)) expected("a finite number", rest);
  rest.shift();
  // JSON has no negative zero.
  return value + 0;
}

function choice(rest: Tokens): Domain {
  const of: Literal[] = [];
  const isBracketed = take(rest, "[");
  for (;;) {
    const [text = ""] = rest;
    if (!isLiteral(text)) expected("a quoted text, a number, true, false or null", rest);
    const word = words.get(text.toLowerCase());
    of.push(isNumber(text) ? number(rest) : word === undefined ? unquoted(text) : word);
    if (!isNumber(text)) rest.shift();
    // In a record, a comma may also start the next field.
    const endsField = rest[1] === "}" || rest[2] === ":" || rest[2] === "?";
    if (!take(rest, "|") && (endsField || !take(rest, ","))) break;
  }
  return isBracketed ? closed({ kind: "choice", of }, "]", rest) : { kind: "choice", of };
}

/** `1..5`, `1..`, `..5` or `3`; an end that is left out comes from `usual`. */
function range(rest: Tokens, usual: Range, isWhole: boolean): Range {
  const bracket = ["[", "("].find((one) => take(rest, one));
  const first = isNumber(rest[0]) ? number(rest) : null;
  const hasDots = take(rest, "..", "...", "to");
  if (!hasDots && (isNumber(rest[0]) || bracket)) expected("a range such as `1..5`", rest);
  const last = !hasDots ? first : isNumber(rest[0]) ? number(rest) : null;
  if (bracket && !take(rest, bracket === "[" ? "]" : ")")) expected("a closing bracket", rest);
  const width = usual.max - usual.min;
  const min = first ?? (last === null || last > usual.min ? usual.min : last - width);
  const max = last ?? (min < usual.max ? usual.max : min + width);
  if (min > max) throw new Mistake(`the range ${min}..${max} is empty`);
  if (isWhole && ![min, max].every(Number.isSafeInteger)) {
    throw new Mistake(`the range ${min}..${max} needs whole numbers between -2^53 and 2^53`);
  }
  return { min, max };
}

function length(rest: Tokens, usualMax: number): Range {
  const { min, max } = range(rest, { min: 0, max: usualMax }, true);
  if (min >= 0 && max <= lengthMax) return { min, max };
  throw new Mistake(`the length ${min}..${max} is not within 0..${lengthMax}`);
}

function alphabet(rest: Tokens): string {
  if (!take(rest, "of")) return defaultAlphabet;
  if (!/^["']/u.test(rest[0] ?? "")) expected('quoted characters, as in `of "a-z/"`', rest);
  const text = unquoted(rest.shift() ?? "");
  if (text === "" || !text.isWellFormed()) throw new Mistake("the alphabet needs characters");
  const backwards = text.match(/[a-z]-[a-z]|\d-\d/giu)?.find((one) => one.slice(2) < one.charAt(0));
  if (backwards === undefined) return text;
  throw new Mistake(`the range \`${backwards}\` runs backwards; to mean \`-\` itself, put it last`);
}

const escapes = new Map(
  Object.entries({ n: "\n", r: "\r", t: "\t", b: "\b", f: "\f", v: "\v", 0: "\0" }),
);

function unquoted(text: string): string {
  if (!/^(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')$/u.test(text)) {
    throw new Mistake(`the quote in \`${clipped(text, 40)}\` is not closed`);
  }
  return text.slice(1, -1).replace(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|.)/gu, (_, code: string) => {
    if (/^[ux]./u.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    const plain = escapes.get(code) ?? (/[\w-]/u.test(code) ? null : code);
    if (plain !== null) return plain;
    throw new Mistake(`\`\\${code}\` is not an escape; list the characters, with \`-\` last`);
  });
}
