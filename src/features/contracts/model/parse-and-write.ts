// The text form of a contract: reads what a person or a model wrote, and writes a contract back.
import { no, ok, unreachable, type Result } from "../../../core/kernel.ts";
import { clipText } from "../../../core/text/clip.ts";
import { nearestWord } from "../../../core/text/nearest.ts";
import { parseStoredPath } from "../../../core/tree.ts";
import type {
  Contract,
  ContractInput,
  ContractResult,
  InputDomain,
  Literal,
  Range,
} from "./contract.ts";

const charsMax = 4000;

/**
 * Expressions are not checked here: only a run shows whether they compile.
 * @returns the contract, or sentences on the first mistake, which may quote the text.
 */
export function readContract(text: string): Result<Contract, string> {
  if (text.length > charsMax) return no(`A contract may have at most ${charsMax} characters.`);
  const lines = readLines(text);
  if (!lines.ok) return lines;
  const at = (key: Line["key"]) => lines.value.filter((line) => line.key === key);
  const values = (key: Line["key"]) => at(key).flatMap(({ value }) => value || []);
  const twice = at("function")[1] ?? at("call")[1];
  if (twice) return no(`Line ${twice.number}: a contract has only one \`${twice.key}:\`.`);
  const target = readTarget(at("function")[0]);
  if (!target.ok) return target;
  const inputs = readInputLines(at("input"));
  if (!inputs.ok) return inputs;
  const contract = {
    ...target.value,
    setup: values("setup").join("\n"),
    inputs: inputs.value,
    call: values("call").join(""),
    requires: values("requires"),
    ensures: values("ensures"),
    throws: values("throws"),
    mayThrow: values("may throw"),
  };
  const mistake = mistakeIn(contract);
  return mistake === null ? ok(contract) : no(mistake);
}

function readTarget(line: Line | undefined): Result<Pick<Contract, "path" | "name">, string> {
  const form = "`function: PATH#NAME`, as in `function: src/math.ts#clamp`";
  if (line === undefined) return no(`The contract names no function. Add ${form}.`);
  const value = line.value.replace(/\(\)$/u, "").replace("::", "#");
  const cut = Math.max(value.lastIndexOf("#"), value.lastIndexOf(":"));
  const path = parseStoredPath(value.slice(0, Math.max(cut, 0)).trim().replace(/^\.\//u, ""));
  const name = value.slice(cut + 1).trim();
  if (path !== null && /^[\p{L}_$][\p{L}\d_$]*(?:\.[\p{L}\d_$]+)?$/u.test(name)) {
    return ok({ path, name });
  }
  const shown = clipText(line.value, 80);
  return no(`Line ${line.number}: \`${shown}\` is not a file and a function. Write ${form}.`);
}

function readInputLines(lines: readonly Line[]): Result<readonly ContractInput[], string> {
  const inputs: ContractInput[] = [];
  for (const { value, number } of lines) {
    const read = readInputs(value);
    if (!read.ok) return no(`Line ${number}: ${read.error}.`);
    for (const input of read.value) {
      if (["result", "error", ...inputs.map(({ name }) => name)].includes(input.name)) {
        return no(`Line ${number}: the name \`${input.name}\` is taken. Choose another.`);
      }
      inputs.push(input);
    }
  }
  return ok(inputs);
}

function mistakeIn({ name, inputs, ensures, throws, mayThrow }: Contract): string | null {
  if (inputs.length === 0)
    return "The contract has no input. Add one, as in `input n: integer 0..9`.";
  if (inputs.some((input) => input.name === name.split(".")[0])) {
    return `An input has the name of \`${name}\`. Choose another.`;
  }
  if (ensures.length + throws.length + mayThrow.length === 0) {
    return (
      "The contract demands nothing. Add `ensures: CONDITION`, " +
      "or `ensures: true` if the function only must not throw."
    );
  }
  const type = [...throws, ...mayThrow].find((one) => /^\w*(?:Error|Exception)$/u.test(one));
  return type === undefined
    ? null
    : `\`${type}\` is not a condition. ` +
        "Say for which inputs the call throws, as in `throws: n < 0`.";
}

// The inputs of a contract, as in `xs: list 0..5 of integer -9..9`.

/** Printable ASCII. */
const defaultAlphabet = " -~";
const numbers = { min: -1_000_000, max: 1_000_000 };
const lengthMax = 1000;
const depthMax = 6;

const typeSynonyms = new Map([
  ["int", "integer"],
  ["float", "number"],
  ["str", "string"],
  ["bool", "boolean"],
  ["array", "list"],
]);
const typeNames = ["integer", "number", "string", "boolean", "list", "optional"];
const literalWords = new Map<string, Literal>([
  ["true", true],
  ["false", false],
  ["null", null],
  ["none", null],
]);
/** The closing quote may be missing. */
const quotation = /"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?/u;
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

function throwExpected(what: string, rest: Tokens): never {
  const found = rest[0] === undefined ? "nothing follows" : `found \`${clipText(rest[0], 40)}\``;
  throw new Mistake(`expected ${what}, but ${found}`);
}

/** @returns the inputs of `name: type, name: type`, or the mistake as a clause. */
function readInputs(text: string): Result<readonly ContractInput[], string> {
  const rest = [...(text.match(token) ?? [])];
  try {
    const inputs = readFields(rest, 0);
    return rest.length === 0 ? ok(inputs) : throwExpected("the end of the type", rest);
  } catch (error) {
    if (error instanceof Mistake) return no(error.message);
    throw error;
  }
}

function readFields(rest: Tokens, depth: number): readonly ContractInput[] {
  const found: ContractInput[] = [];
  do {
    const [first = ""] = rest;
    const name = depth > 0 && /^["']/u.test(first) ? unquote(first) : first;
    if (name === first && !/^[a-z_$][\w$]*$/iu.test(name)) throwExpected("a name", rest);
    if (found.some((one) => one.name === name)) throw new Mistake(`\`${name}\` is there twice`);
    rest.shift();
    const isOptional = take(rest, "?");
    if (!take(rest, ":")) throwExpected(`\`:\` and a type after \`${name}\``, rest);
    const of = readDomain(rest, depth);
    found.push({ name, domain: isOptional ? asOptional(of) : of });
    take(rest, ",", ";");
  } while (rest[1] === ":" || rest[1] === "?");
  return found;
}

const asOptional = (of: InputDomain): InputDomain =>
  of.kind === "optional" ? of : { kind: "optional", of };

function readDomain(rest: Tokens, depth: number): InputDomain {
  if (depth > depthMax) throw new Mistake(`types may be nested ${depthMax} deep`);
  if (take(rest, "(")) return closeBracket(readDomain(rest, depth + 1), ")", rest);
  if (take(rest, "{")) {
    return closeBracket({ kind: "record", fields: readFields(rest, depth + 1) }, "}", rest);
  }
  if (take(rest, "one")) return take(rest, "of") ? readChoice(rest) : throwExpected("`of`", rest);
  if (isLiteral(rest[0])) return readChoice(rest);
  const word = rest[0]?.toLowerCase() ?? "";
  const kind = typeSynonyms.get(word) ?? word;
  if (typeNames.includes(kind)) rest.shift();
  switch (kind) {
    case "integer":
    case "number":
      return { kind, ...readRange(rest, numbers, kind === "integer") };
    case "string":
      return { kind, ...readLength(rest, 20), alphabet: readAlphabet(rest) };
    case "boolean":
      return { kind };
    case "list": {
      const size = readLength(rest, 10);
      if (!take(rest, "of")) throwExpected("`of`, as in `list 0..5 of integer`", rest);
      return { kind, ...size, of: readDomain(rest, depth + 1) };
    }
    case "optional":
      return asOptional(readDomain(rest, depth + 1));
    default: {
      const meant = nearestWord(word, typeNames);
      const all = `a type (${typeNames.join(", ")}, one of, or { name: type })`;
      return throwExpected(meant === null ? all : `a type such as \`${meant}\``, rest);
    }
  }
}

const closeBracket = (inner: InputDomain, end: string, rest: Tokens): InputDomain =>
  take(rest, end) ? inner : throwExpected(`\`${end}\``, rest);

const isNumber = (text = ""): boolean => /^-?\d/u.test(text);
const isLiteral = (text = ""): boolean =>
  isNumber(text) || /^["']/u.test(text) || literalWords.has(text.toLowerCase());

function readNumber(rest: Tokens): number {
  const value = Number(rest[0]?.replaceAll("_", ""));
  if (!Number.isFinite(value)) throwExpected("a finite number", rest);
  rest.shift();
  // JSON has no negative zero.
  return value + 0;
}

function readChoice(rest: Tokens): InputDomain {
  const of: Literal[] = [];
  const isBracketed = take(rest, "[");
  for (;;) {
    const [text = ""] = rest;
    if (!isLiteral(text)) throwExpected("a quoted text, a number, true, false or null", rest);
    const word = literalWords.get(text.toLowerCase());
    of.push(isNumber(text) ? readNumber(rest) : word === undefined ? unquote(text) : word);
    if (!isNumber(text)) rest.shift();
    // In a record, a comma may also start the next field.
    const endsField = rest[1] === "}" || rest[2] === ":" || rest[2] === "?";
    if (!take(rest, "|") && (endsField || !take(rest, ","))) break;
  }
  return isBracketed ? closeBracket({ kind: "choice", of }, "]", rest) : { kind: "choice", of };
}

/** `1..5`, `1..`, `..5` or `3`; an end that is left out comes from `usual`. */
function readRange(rest: Tokens, usual: Range, isWhole: boolean): Range {
  const bracket = ["[", "("].find((one) => take(rest, one));
  const first = isNumber(rest[0]) ? readNumber(rest) : null;
  const hasDots = take(rest, "..", "...", "to");
  if (!hasDots && (isNumber(rest[0]) || bracket)) throwExpected("a range such as `1..5`", rest);
  const last = !hasDots ? first : isNumber(rest[0]) ? readNumber(rest) : null;
  if (bracket && !take(rest, bracket === "[" ? "]" : ")")) throwExpected("a closing bracket", rest);
  const width = usual.max - usual.min;
  const min = first ?? (last === null || last > usual.min ? usual.min : last - width);
  const max = last ?? (min < usual.max ? usual.max : min + width);
  if (min > max) throw new Mistake(`the range ${min}..${max} is empty`);
  if (isWhole && ![min, max].every(Number.isSafeInteger)) {
    throw new Mistake(`the range ${min}..${max} needs whole numbers between -2^53 and 2^53`);
  }
  return { min, max };
}

function readLength(rest: Tokens, usualMax: number): Range {
  const { min, max } = readRange(rest, { min: 0, max: usualMax }, true);
  if (min >= 0 && max <= lengthMax) return { min, max };
  throw new Mistake(`the length ${min}..${max} is not within 0..${lengthMax}`);
}

function readAlphabet(rest: Tokens): string {
  if (!take(rest, "of")) return defaultAlphabet;
  if (!/^["']/u.test(rest[0] ?? "")) throwExpected('quoted characters, as in `of "a-z/"`', rest);
  const text = unquote(rest.shift() ?? "");
  if (text === "" || !text.isWellFormed()) throw new Mistake("the alphabet needs characters");
  const backwards = text.match(/[a-z]-[a-z]|\d-\d/giu)?.find((one) => one.slice(2) < one.charAt(0));
  if (backwards === undefined) return text;
  throw new Mistake(`the range \`${backwards}\` runs backwards; to mean \`-\` itself, put it last`);
}

const escapes = new Map(
  Object.entries({ n: "\n", r: "\r", t: "\t", b: "\b", f: "\f", v: "\v", 0: "\0" }),
);

function unquote(text: string): string {
  if (!/^(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')$/u.test(text)) {
    throw new Mistake(`the quote in \`${clipText(text, 40)}\` is not closed`);
  }
  return text.slice(1, -1).replace(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|.)/gu, (_, code: string) => {
    if (/^[ux]./u.test(code)) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
    const plain = escapes.get(code) ?? (/[\w-]/u.test(code) ? null : code);
    if (plain !== null) return plain;
    throw new Mistake(`\`\\${code}\` is not an escape; list the characters, with \`-\` last`);
  });
}

// Splitting the text into `key: value` entries, without what editors and Markdown add.

const keys = [
  "function",
  "setup",
  "input",
  "call",
  "requires",
  "ensures",
  "throws",
  "may throw",
] as const;

interface Line {
  readonly key: (typeof keys)[number];
  readonly value: string;
  /** From 1. */
  readonly number: number;
}

const keySynonyms = new Map(
  Object.entries({
    inputs: "input",
    require: "requires",
    ensure: "ensures",
    "throws if": "throws",
    "throws when": "throws",
    raises: "throws",
    "may raise": "may throw",
  }),
);

/** The key that starts a line, and what follows it. */
function splitKey(text: string): Pick<Line, "key" | "value"> | null {
  const plain = text.replace(/^[-*] /u, "");
  const named = /^input +([^\s:].*)$/isu.exec(plain)?.[1];
  if (named?.includes(":")) return { key: "input", value: named };
  const colon = plain.indexOf(":");
  const word = plain.slice(0, Math.max(colon, 0)).trim().toLowerCase();
  const key = keys.find((one) => one === (keySynonyms.get(word) ?? word));
  return key === undefined ? null : { key, value: plain.slice(colon + 1).trim() };
}

const indentOf = (line: string): number => line.length - line.trimStart().length;

/** A line that is indented further than its key continues it. @returns the mistake otherwise. */
function readLines(text: string): Result<readonly Line[], string> {
  const found: (Line & { readonly indent: number; readonly more: string[] })[] = [];
  for (const [index, written] of text
    .replace(/^\uFEFF/u, "")
    .split(/\r\n?|\n/u)
    .entries()) {
    const line = straightenTypography(written.replace(/^> ?/u, "")).trimEnd();
    if (line === "" || /^(?:```|~~~)[\w ]*$/u.test(line.trim())) continue;
    const [entry, last, indent] = [splitKey(line.trim()), found.at(-1), indentOf(line)];
    const isBlock = last?.key === "setup" || (last?.key === "input" && last.value === "");
    if (last && indent > last.indent && (entry === null || isBlock)) {
      last.more.push(line.slice(last.indent));
    } else if (entry !== null) {
      found.push({ ...entry, number: index + 1, indent, more: [] });
    } else if (last && /^[)\]}]/u.test(line.trim())) {
      last.more.push(line.trim());
    } else if (!/^(?:#|\/\/|contract:?$)/iu.test(line.trim())) {
      return no(`Line ${index + 1}: ${unknownKeyText(line.trim())}`);
    }
  }
  return ok(
    found.flatMap(({ key, number, value, more }) =>
      valuesOf(key, value, more).map((one) => ({ key, number, value: withoutBackticks(one) })),
    ),
  );
}

/** Below a key that stands alone, each item of a list is a value. */
function valuesOf(key: Line["key"], first: string, more: readonly string[]): readonly string[] {
  const isAlone = first === "" || first === "|";
  const isList = more.length > 0 && more.every((line) => /^[-*] /u.test(line.trim()));
  if (isAlone && isList) return more.map((line) => line.trim().slice(2));
  const margin = isAlone ? Math.min(...more.map(indentOf)) : 0;
  const lines = [...(isAlone ? [] : [first]), ...more.map((line) => line.slice(margin))];
  // Joined, the conditions of a block would not compile, or would mean something else.
  const isConditions = isAlone && !["setup", "input", "call"].includes(key);
  if (isConditions && lines.length > 0 && lines.every((line) => indentOf(line) === 0)) return lines;
  return [key === "setup" ? lines.join("\n") : lines.map((line) => line.trim()).join(" ")];
}

const withoutBackticks = (value: string): string =>
  (/^`([^`]*)`$/u.exec(value)?.[1] ?? value).trim();

function unknownKeyText(line: string): string {
  const word = /^[^\s:]*/u.exec(line)?.[0] ?? "";
  const meant = nearestWord(word, keys);
  const start = `\`${clipText(line, 60)}\` is not a line of a contract.`;
  if (meant === "input") return `${start} Write \`input NAME: TYPE\`.`;
  if (meant !== null) return `${start} Start it with \`${meant}:\`.`;
  return `${start} A line starts with one of: ${keys.join(", ")}.`;
}

const signs = new Map(
  Object.entries({ "≤": "<=", "≥": ">=", "≠": "!=", "−": "-", "–": "-", "…": "..", "\u200b": "" }),
);

/** Quoted text, and character classes at the start of a pattern, stay as they are. */
const verbatim = String.raw`${quotation.source}|/\[[^\]]*`;
const typographic = new RegExp(
  String.raw`${verbatim}|[“„”][^“”"]*[“”"]?|[‘’][^‘’']*[‘’']?|[≤≥≠−–…\u200b\u00a0]`,
  "gu",
);

/** Undoes what phones and word processors do to quotes, signs and spaces. */
const straightenTypography = (line: string): string =>
  line.replace(typographic, (text) => {
    if (/^["'/]/u.test(text)) return text;
    if (/^[“„”]/u.test(text)) return text.replace(/^.|[“”]$/gu, '"');
    if (/^[‘’]/u.test(text)) return text.replace(/^.|[‘’]$/gu, "'");
    return signs.get(text) ?? " ";
  });

// Contracts and their results as plain text.

/** The text that `readContract` reads back as the same contract; every range is written out. */
export function contractText(contract: Contract): string {
  const { path, name, setup, inputs, call } = contract;
  const lines = (key: string, values: readonly string[]) =>
    values.filter((value) => value !== "").map((value) => `${key}: ${value}`);
  return [
    `function: ${path}#${name}`,
    ...(setup.includes("\n")
      ? [`setup:\n${setup.replace(/^/gmu, "  ")}`]
      : lines("setup", [setup])),
    ...inputs.map((input) => `input ${input.name}: ${domainText(input.domain)}`),
    ...lines("call", [call]),
    ...lines("requires", contract.requires),
    ...lines("throws", contract.throws),
    ...lines("may throw", contract.mayThrow),
    ...lines("ensures", contract.ensures),
  ].join("\n");
}

const rangeText = ({ min, max }: Range): string => `${min}..${max}`;

/** JSON leaves the separators of lines and paragraphs as they are. */
const quoteLiteral = (value: unknown): string =>
  JSON.stringify(value).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");

function domainText(domain: InputDomain): string {
  switch (domain.kind) {
    case "integer":
    case "number":
      return `${domain.kind} ${rangeText(domain)}`;
    case "string": {
      const of = domain.alphabet === defaultAlphabet ? "" : ` of ${quoteLiteral(domain.alphabet)}`;
      return `string ${rangeText(domain)}${of}`;
    }
    case "boolean":
      return "boolean";
    case "choice":
      return `one of ${domain.of.map(quoteLiteral).join(" | ")}`;
    case "list":
      return `list ${rangeText(domain)} of ${domainText(domain.of)}`;
    case "optional":
      return `optional ${domainText(domain.of)}`;
    case "record": {
      const fields = domain.fields.map(
        ({ name, domain: of }) =>
          `${/^[a-zA-Z_$][\w$]*$/u.test(name) ? name : quoteLiteral(name)}: ${domainText(of)}`,
      );
      return `{ ${fields.join(", ")} }`;
    }
    default:
      return unreachable(domain);
  }
}

/** One line of plain text, which is not escaped for Markdown. */
export function resultText(result: ContractResult): string {
  switch (result.kind) {
    case "holds": {
      const inputs = result.tried === 1 ? "1 input" : `${result.tried} inputs`;
      return `Held for ${inputs} (${result.library}, seed ${result.seed}).`;
    }
    case "counter-example":
      return `${result.call} → ${result.gave}. Broken: ${result.failed}`;
    case "not run":
      return `Could not run. ${result.because}`;
    default:
      return unreachable(result);
  }
}
