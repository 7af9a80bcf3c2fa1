// A file that has new syntax errors or cannot be parsed.
import { rulesOf } from "../../languages/table.ts";
import type { ParsedText } from "../patch/syntax.ts";
import type { RedFlag } from "./flag.ts";

export const unparsedFile: RedFlag = {
  id: "unparsed",
  severity: "person",
  rule: "a changed file cannot be parsed, and was already unparsable or 50,000 characters long",
  explain: "A file was too large to parse, so some checks did not run on it; please review it.",
  raised: ({ path, unparsed }) => (unparsed ? `${path} exceeds the parser's limits` : null),
};

export const syntax: RedFlag = {
  id: "syntax",
  severity: "spoil",
  rule: "a changed file has new syntax errors or unclosed brackets, or cannot be parsed",
  explain: "The changed file does not parse; another answer was drawn.",
  fix: "Fix the syntax.",
  raised({ path, after, unparsed, oldParsed, newParsed, syntax: port }) {
    const language = port.languageOf(path);
    if (language === null || unparsed || !after.has(path)) return null;
    if (newParsed === null) return "the changed file cannot be parsed within size, depth and time";
    return newError(oldParsed, newParsed);
  },
};

/**
 * What is wrong with a text that was not wrong with the one before; null where it has no more
 * errors. Where macros hide errors among errors, what stays open counts besides.
 */
export function newError(before: ParsedText | null, after: ParsedText): string | null {
  if (after.errors.length > (before?.errors.length ?? 0)) {
    return after.errors.find((e) => !before?.errors.includes(e)) ?? "a new syntax error";
  }
  const { unclosed } = rulesOf(after.language);
  if (!unclosed || (before && unclosed(before.text) !== null)) return null;
  return unclosed(after.text);
}
