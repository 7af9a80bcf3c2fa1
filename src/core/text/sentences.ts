// Splits a text into sentences, and compares them without regard to case, spacing and punctuation.
import { firstOfEach } from "../kernel.ts";

export const wordsOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, " ")
    .trim();

export const distinctSentences = (all: readonly string[]): readonly string[] =>
  firstOfEach(all, wordsOf);

/** The sentences of one line. None ends inside code, or at an abbreviation such as "e.g.". */
export const splitSentences = (line: string): readonly string[] =>
  line
    .replace(
      /(`[^`]*`|\b(?:e\.g|i\.e|etc|vs|cf)\. )|(?<=[.!?]) /giu,
      (_, kept?: string) => kept ?? "\n",
    )
    .split("\n")
    .filter((one) => one !== "");

export const keywordsOf = (text: string): ReadonlySet<string> =>
  new Set(
    wordsOf(text)
      .match(/\S{4,}/gu)
      ?.map((word) => word.slice(0, 5)),
  );

/** Whether a word occurs somewhere in a text without a `joining` character on either side. */
export function standsAlone(word: string, text: string, joining: RegExp): boolean {
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    if (!joining.test((text[at - 1] ?? " ") + (text[at + word.length] ?? " "))) return true;
  }
  return false;
}
