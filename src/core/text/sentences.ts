// Splits a text into sentences, and compares them without regard to case, spacing and punctuation.

export const wordsOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, " ")
    .trim();

export const distinctSentences = (all: readonly string[]): readonly string[] =>
  [...Map.groupBy(all, wordsOf).values()].flatMap((same) => same.slice(0, 1));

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

const hasOtherName = (text: string, other: string): boolean =>
  (text.match(/(?<=`)[^`\s]+(?=`)|(?<=[^.][\s(])\w*[A-Z\d]\w*/gu) ?? []).some(
    (name) => !other.includes(name),
  );

/** Whether it probably says in other words what an earlier sentence says. This is only a guess. */
export function repeatsEarlier(text: string, earlier: readonly string[]): boolean {
  const own = [...keywordsOf(text)];
  return earlier.some((one) => {
    // One about MySQL does not repeat the same about PostgreSQL.
    if (hasOtherName(text, one) && hasOtherName(one, text)) return false;
    const theirs = keywordsOf(one);
    const shared = own.filter((word) => theirs.has(word)).length;
    return wordsOf(one) === wordsOf(text) || shared >= Math.max(6, own.length / 2);
  });
}

const negation = /\b(?:no|not|never|cannot|nor|none|nothing|without|only)\b|n['’]t\b/iu;

/** Keywords miss what is short: a denial, a number, an acronym, or a name in code. */
function hasDetailsOf(clause: string, passage: string): boolean {
  const names = clause.match(/(?<=`)\w+(?=(?:\(\))?`)|\b(?:[A-Z]{2,}|\d+)\b/gu) ?? [];
  return (
    (negation.test(passage) || !negation.test(clause)) &&
    names.every((name) => ` ${wordsOf(passage)} `.includes(` ${wordsOf(name)} `))
  );
}

/** Whether a paragraph, list item or table of the Markdown probably says each of its clauses. */
export function isToldIn(markdown: string, text: string): boolean {
  const passages = markdown.split(/\n(?!\|)/u);
  const clauses = splitSentences(text).flatMap((one) => one.split(/, and |; /u));
  return clauses.every((one) => {
    const own = [...keywordsOf(one)];
    // In a short clause, one other word makes another point.
    const needed = Math.max(1, Math.min(5, own.length), own.length * 0.6);
    return passages
      .filter((passage) => hasDetailsOf(one, passage))
      .map(keywordsOf)
      .some((theirs) => own.filter((word) => theirs.has(word)).length >= needed);
  });
}
