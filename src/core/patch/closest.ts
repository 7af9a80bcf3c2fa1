// The lines that a model most likely meant when its old text is not in the file.

const comparedLinesMax = 60;
const shownLinesMax = 20;
const lineCharsMax = 300;

/** A sentence and the lines of `text` that share most words with `old`, around its first error. */
export function closestLines(text: string, old: string): string {
  const [lines, wanted] = [text.split("\n"), old.split("\n")];
  const [have, want] = [lines.map(wordsOf), wanted.slice(0, comparedLinesMax).map(wordsOf)];
  let [start, best] = [0, 0];
  for (const at of lines.keys()) {
    const score = want.reduce((sum, words, n) => sum + likeness(words, have[at + n]), 0);
    if (score > best) [start, best] = [at, score];
  }
  if (best === 0)
    return "Nothing in the file is similar. Read the file and copy its lines exactly.";
  const wrong = wanted.findIndex((line, n) => line !== lines[start + n]);
  const from = Math.max(0, start - 1, start + wrong - shownLinesMax / 2);
  const shown = lines
    .slice(from, Math.min(start + wanted.length + 1, from + shownLinesMax))
    .map((line) => (line.length > lineCharsMax ? `${line.slice(0, lineCharsMax)}…` : line));
  const range = `${from + 1}-${from + shown.length}`;
  return `The closest lines are ${range}. Copy them with their indentation:\n${shown.join("\n")}`;
}

const wordsOf = (line: string): ReadonlySet<string> => new Set(line.match(/\w+|\S/g));

/** The Jaccard index, from 0 to 1. */
function likeness(one: ReadonlySet<string>, other: ReadonlySet<string> = new Set()): number {
  let shared = 0;
  for (const word of one) if (other.has(word)) shared += 1;
  return shared === 0 ? 0 : shared / (one.size + other.size - shared);
}
