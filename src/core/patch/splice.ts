// Replacing stretches of a text by offset, with the text's own end of line.

export interface Splice {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The text with the given line ending. */
export const withEnding = (text: string, ending: "\n" | "\r\n"): string =>
  ending === "\n" ? text : text.replace(/\r?\n/g, ending);

/** The text with every splice made; they must not overlap, those at one place keep their order. */
export function spliced(text: string, splices: readonly Splice[], ending: "\n" | "\r\n"): string {
  let out = "";
  let at = 0;
  for (const splice of splices.toSorted((a, b) => a.start - b.start)) {
    out += text.slice(at, splice.start) + withEnding(splice.text, ending);
    at = splice.end;
  }
  return out + text.slice(at);
}
