// Shortening text so that what matters stays visible.

/** The beginning of a text, at most `charsMax` characters with the mark that it was cut. */
export const clipText = (text: string, charsMax: number): string =>
  text.length <= charsMax ? text : `${text.slice(0, charsMax - 1).toWellFormed()}…`;

/** A text in about `charsMax` characters that show where it first differs from each other one. */
export function clipAround(text: string, others: readonly string[], charsMax: number): string {
  if (text.length <= charsMax) return text;
  const firstDifference = (other: string): number => {
    let at = 0;
    while (at < text.length && text[at] === other[at]) at += 1;
    return at;
  };
  const differences = others.filter((other) => other !== text).map(firstDifference);
  const places = [...new Set([0, ...differences])].sort((a, b) => a - b);
  const width = Math.floor(charsMax / places.length);
  let [shown, end] = ["", 0];
  for (const place of places) {
    const start = Math.max(end, place - Math.floor(width / 3));
    shown += (start > end ? "…" : "") + text.slice(start, start + width);
    end = start + width;
  }
  return (end < text.length ? `${shown}…` : shown).toWellFormed();
}

/** `a, b and 3 more`. */
export function listFirst(items: readonly string[], max: number): string {
  const left = items.length - max;
  return items.slice(0, max).join(", ") + (left > 0 ? ` and ${left} more` : "");
}
