// Blanks the comments and strings of a prover's file, and finds words in what is left.

/** Both texts are as long as the original. */
interface Masked {
  /** Without comments. */
  readonly code: string;
  /** Also without the contents of strings. */
  readonly bare: string;
}

export interface Lexis {
  /** Opening and closing marks; a line comment closes with a line feed. */
  readonly comments: readonly (readonly [open: string, close: string])[];
  /** Comments nest and may hold strings, and a backslash escapes nothing. */
  readonly isCoq: boolean;
}

export function masked(text: string, lexis: Lexis): Masked {
  let [code, bare, from] = ["", "", 0];
  for (let at = 0; at < text.length;) {
    const comment = lexis.comments.find(([open]) => text.startsWith(open, at));
    if (!comment && text[at] !== '"') {
      at += 1;
      continue;
    }
    const end = comment ? commentEnd(text, at, comment, lexis) : stringEnd(text, at, lexis);
    const [plain, blank] = [text.slice(from, at), " ".repeat(end - at)];
    code += plain + (comment ? blank : text.slice(at, end));
    bare += plain + (comment ? blank : '"'.repeat(end - at));
    [from, at] = [end, end];
  }
  return { code: code + text.slice(from), bare: bare + text.slice(from) };
}

function stringEnd(text: string, start: number, { isCoq }: Lexis): number {
  for (let at = start + 1; at < text.length; at += 1) {
    // Elsewhere a lone quote may be a character, and must not hide the lines after it.
    if (text[at] === '"' || (!isCoq && text[at] === "\n")) return at + 1;
    if (!isCoq && text[at] === "\\") at += 1;
  }
  return text.length;
}

function commentEnd(
  text: string,
  start: number,
  [open, close]: Lexis["comments"][number],
  lexis: Lexis,
): number {
  let [at, depth] = [start + open.length, 1];
  while (at < text.length && depth > 0) {
    if (text.startsWith(close, at)) [at, depth] = [at + close.length, depth - 1];
    else if (lexis.isCoq && text.startsWith(open, at)) [at, depth] = [at + open.length, depth + 1];
    else at = lexis.isCoq && text[at] === '"' ? stringEnd(text, at, lexis) : at + 1;
  }
  return at;
}

/** For Coq, marks and the no-break space are letters. */
export const wordsIn = (bare: string): readonly string[] =>
  bare.match(/[\p{L}\p{N}\p{M}\u00a0_']+/gu) ?? [];

/** Words and signs with one space around each, so that layout cannot hide a phrase. */
const spaced = (text: string): string =>
  ` ${(text.match(/[\p{L}\p{N}_']+|\S/gu) ?? []).join("  ")} `;

/** Each phrase, as often as it occurs. */
export function phrasesIn(bare: string, phrases: readonly string[]): readonly string[] {
  const text = spaced(bare);
  return phrases.flatMap((phrase) =>
    text
      .split(spaced(phrase))
      .slice(1)
      .map(() => phrase),
  );
}
