// Keeps a comment within a number of words by folding whole items, so that no sentence is cut.
import { fitLines, folded } from "./markdown.ts";
import { countUnfoldedWords } from "./medium.ts";
import { many } from "./numbers.ts";

/** Items of one kind. As many of the first as fit are shown, and the rest are folded in place. */
interface Foldable {
  /** What the fold calls one item. */
  readonly noun: string;
  readonly heading?: string;
  readonly items: readonly string[];
  /** Lower ranks get their room first. */
  readonly rank: number;
}

const foldCharsMax = 4000;
/** Few words can still be too long for a comment. */
const charsMax = 60_000;

function blocksOf({ noun, heading, items }: Foldable, count: number): readonly string[] {
  const gap = items.every((one) => one.startsWith("- ")) ? "\n" : "\n\n";
  const [shown, rest] = [items.slice(0, count), items.slice(count)];
  const summary = many(rest.length, count > 0 ? `more ${noun}` : noun);
  return [
    ...(count > 0 ? [[...(heading ? [heading] : []), ...shown].join(gap)] : []),
    ...(rest.length > 0 ? [folded(summary, fitLines(rest, foldCharsMax).join(gap))] : []),
  ];
}

/** @param parts in reading order. Strings are always shown. */
export function withinWords(parts: readonly (string | Foldable)[], wordsMax: number): string {
  const counts = new Map<Foldable, number>();
  const render = (): string =>
    parts
      .flatMap((part) => (typeof part === "string" ? part : blocksOf(part, counts.get(part) ?? 0)))
      .join("\n\n");
  const foldables = parts.filter((part) => typeof part !== "string");
  for (const part of foldables.toSorted((a, b) => a.rank - b.rank)) {
    for (let count = 1; count <= part.items.length; count += 1) {
      counts.set(part, count);
      const comment = render();
      if (countUnfoldedWords(comment) <= wordsMax && comment.length <= charsMax) continue;
      counts.set(part, count - 1);
      break;
    }
  }
  return render();
}
