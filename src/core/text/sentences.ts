// Compares sentences without regard to case, spacing and punctuation.

export const wordsOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, " ")
    .trim();

export const distinctSentences = (all: readonly string[]): readonly string[] =>
  [...Map.groupBy(all, wordsOf).values()].flatMap((same) => same.slice(0, 1));
