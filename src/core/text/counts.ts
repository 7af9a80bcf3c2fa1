// Reads the counts that a model writes, however it groups their digits.

/** Digits in groups of three or in one run, or else a number of thousands such as `1.2k`. */
const count = /(\d+(?:\.\d+)?) ?(?:k|thousand)\b|\d{1,3}(?:[,._'’\p{Zs}]\d{3})+(?!\d)|\d+/iu;

/** The first count in a text such as `about 1,200 files`; null without one that fits a number. */
export function readCount(text: string): number | null {
  const [digits, thousands] = count.exec(text) ?? [];
  const value = thousands
    ? Math.round(1000 * Number(thousands))
    : Number(digits?.replace(/\D/gu, ""));
  return Number.isSafeInteger(value) ? value : null;
}
