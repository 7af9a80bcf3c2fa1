// Terminal escape sequences, in the output of programs and in the text that people paste from it.

/** ECMA-48, in its 7-bit and 8-bit forms. No sequence reaches beyond its line. */
const sequence = [
  // Control sequences: colours, cursor movement, erasing.
  String.raw`(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]`,
  // Control strings: links, window titles, images.
  String.raw`(?:\x1b[\]PX^_]|[\x90\x98\x9d-\x9f])` +
    String.raw`[^\x07\x1b\x90\x98\x9c-\x9f\n]*(?:\x07|\x1b\\|\x9c)`,
  // All others: character sets, saving the cursor, keypad modes.
  String.raw`\x1b[!-/]{0,3}[0-~]`,
].join("|");

/** How GitHub, editors and pagers show the escape character. */
const standIn = String.raw`(?:\uFFFD|\u241B|\^\[)`;

/**
 * After a stand-in only what terminal programs commonly print counts, because a stand-in has other
 * meanings: `^[[:alpha:]]` is a regular expression, and U+FFFD is any character that was lost.
 */
const shownSequence =
  standIn +
  String.raw`(?:\[(?:\??\d[\d;:]*[A-HJKSTfhlmn]|[JKm]|H(?=${standIn}))|` +
  String.raw`\]\d+;[^\x07\uFFFD\u241B^\n]*(?:${standIn}\\|[\x07\uFFFD\u2407]|\^G)|` +
  String.raw`(?:\(B|[78=>])(?=${standIn}\[))`;

const printed = new RegExp(sequence, "gu");
const pasted = new RegExp(`${sequence}|${shownSequence}`, "gu");

/** For what a program printed, where the escape character is still itself. */
export const withoutCodes = (output: string): string => output.replace(printed, "");

/** For a log that went through a clipboard or a page. Codes written as `\x1b[32m` stay. */
export const withoutPastedCodes = (log: string): string => log.replace(pasted, "");

/**
 * For a title or a paragraph. A code in backticks, or a single one that stands as a word, is what
 * the sentence is about: it stays, with `\x1b` for an escape character that cannot be read.
 */
export function withoutCodesInProse(prose: string): string {
  const codes = [...prose.matchAll(pasted)];
  const [first] = codes;
  if (first === undefined) return prose;
  const isWord =
    /[ "']/u.test(prose.charAt(first.index - 1)) &&
    /^[\s"'.,]?$/u.test(prose.charAt(first.index + first[0].length));
  if (codes.length === 1 && isWord) return spellCodes(prose);
  return prose
    .split(/(`[^`\n]+`)/u)
    .map((part, i) => (i % 2 === 1 ? spellCodes(part) : withoutPastedCodes(part)))
    .join("");
}

const spellCodes = (text: string): string =>
  text.replace(pasted, (code) => code.replace(/[\x1b\uFFFD]/gu, String.raw`\x1b`));
