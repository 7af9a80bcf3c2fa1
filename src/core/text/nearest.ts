// Suggests the known word that a mistyped one may have meant.
import { distance } from "fastest-levenshtein";

/** The known word at an edit distance of at most 2, or null. */
export function nearestWord(word: string, known: readonly string[]): string | null {
  let best: string | null = null;
  let bestDistance = 3;
  for (const other of known) {
    const d = distance(word.slice(0, 40).toLowerCase(), other.toLowerCase());
    if (d < bestDistance) [best, bestDistance] = [other, d];
  }
  return best;
}

/** Whether one letter is missing, extra or wrong, or two neighbours are swapped. */
export function isTypo(word: string, meant: string): boolean {
  if (word === meant) return false;
  let same = 0;
  while (word[same] === meant[same]) same += 1;
  const [a, b] = [word.slice(same), meant.slice(same)];
  const swapped = a.charAt(1) + a.charAt(0) + a.slice(2);
  return [a.slice(1), swapped].includes(b) || [a, a.slice(1)].includes(b.slice(1));
}
