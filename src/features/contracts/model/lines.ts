// Splits a contract's text into its `key: value` entries, without what editors and Markdown add.
import { clipped } from "../../../core/text/clip.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { nearest } from "../../../core/text/nearest.ts";
import { quotation } from "./domain.ts";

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

export interface Line {
  readonly key: (typeof keys)[number];
  readonly value: string;
  /** From 1. */
  readonly number: number;
}

const synonyms = new Map(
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
function keyed(text: string): Pick<Line, "key" | "value"> | null {
  const plain = text.replace(/^[-*] /u, "");
  const named = /^input +([^\s:].*)$/isu.exec(plain)?.[1];
  if (named?.includes(":")) return { key: "input", value: named };
  const colon = plain.indexOf(":");
  const word = plain.slice(0, Math.max(colon, 0)).trim().toLowerCase();
  const key = keys.find((one) => one === (synonyms.get(word) ?? word));
  return key === undefined ? null : { key, value: plain.slice(colon + 1).trim() };
}

const indentOf = (line: string): number => line.length - line.trimStart().length;

/** A line that is indented further than its key continues it. @returns the mistake otherwise. */
export function readLines(text: string): Result<readonly Line[], string> {
  const found: (Line & { readonly indent: number; readonly more: string[] })[] = [];
  for (const [index, written] of text
    .replace(/^\uFEFF/u, "")
    .split(/\r\n?|\n/u)
    .entries()) {
    const line = straightened(written.replace(/^> ?/u, "")).trimEnd();
    if (line === "" || /^(?:```|~~~)[\w ]*$/u.test(line.trim())) continue;
    const [entry, last, indent] = [keyed(line.trim()), found.at(-1), indentOf(line)];
    const isBlock = last?.key === "setup" || (last?.key === "input" && last.value === "");
    if (last && indent > last.indent && (entry === null || isBlock)) {
      last.more.push(line.slice(last.indent));
    } else if (entry !== null) {
      found.push({ ...entry, number: index + 1, indent, more: [] });
    } else if (last && /^[)\]}]/u.test(line.trim())) {
      last.more.push(line.trim());
    } else if (!/^(?:#|\/\/|contract:?$)/iu.test(line.trim())) {
      return no(`Line ${index + 1}: ${unknownKey(line.trim())}`);
    }
  }
  return ok(
    found.flatMap(({ key, number, value, more }) =>
      valuesOf(key, value, more).map((one) => ({ key, number, value: unwrapped(one) })),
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

const unwrapped = (value: string): string => (/^`([^`]*)`$/u.exec(value)?.[1] ?? value).trim();

function unknownKey(line: string): string {
  const word = /^[^\s:]*/u.exec(line)?.[0] ?? "";
  const meant = nearest(word, keys);
  const start = `\`${clipped(line, 60)}\` is not a line of a contract.`;
  if (meant === "input") return `${start} Write \`input NAME: TYPE\`.`;
  if (meant !== null) return `${start} Start it with \`${meant}:\`.`;
  return `${start} A line starts with one of: ${keys.join(", ")}.`;
}

const signs = new Map(
  Object.entries({ "≤": "<=", "≥": ">=", "≠": "!=", "−": "-", "–": "-", "…": "..", "\u200b": "" }),
);

/** Quoted text, and character classes at the start of a pattern, stay as they are. */
const kept = String.raw`${quotation.source}|/\[[^\]]*`;
const typographic = new RegExp(
  String.raw`${kept}|[“„”][^“”"]*[“”"]?|[‘’][^‘’']*[‘’']?|[≤≥≠−–…\u200b\u00a0]`,
  "gu",
);

/** Undoes what phones and word processors do to quotes, signs and spaces. */
const straightened = (line: string): string =>
  line.replace(typographic, (text) => {
    if (/^["'/]/u.test(text)) return text;
    if (/^[“„”]/u.test(text)) return text.replace(/^.|[“”]$/gu, '"');
    if (/^[‘’]/u.test(text)) return text.replace(/^.|[‘’]$/gu, "'");
    return signs.get(text) ?? " ";
  });
