// The tests that probably reach a change, judged by their text. They get a turn of their own where
// the time for whole test files ends too early.
import type { ComparedChange } from "../../../languages/scripts.ts";
import type { Syntax } from "../../patch/syntax-port.ts";
import { textAt, type Tree } from "../../tree.ts";
import { linesOfSpan } from "../surroundings.ts";
import { codeOf, type RewrittenTests } from "./suite.ts";

const wordsIn = (text: string): readonly string[] => text.match(/[a-z][a-z\d_]{3,}/giu) ?? [];

/** The words of the changed lines, and the names of the definitions around them. */
function wordsOfChange({ head, lines }: ComparedChange, syntax: Syntax): ReadonlySet<string> {
  const words = [...lines].flatMap(([path, changed]) => {
    const [language, text] = [syntax.languageOf(path), textAt(head, path) ?? ""];
    const [all, isChanged] = [text.split("\n"), new Set(changed)];
    const around = ((language && syntax.parse(language, text)?.symbols) || []).filter(
      ({ start, end }) => linesOfSpan(text, start, end).some((line) => isChanged.has(line)),
    );
    return [...around.map(({ name }) => name), ...changed.map((line) => all[line - 1] ?? "")];
  });
  return new Set(words.flatMap(wordsIn));
}

/**
 * Edited tests come first. The others count by the words that they share with the change, each
 * word the less, the more tests have it.
 * @param other the side that these tests are not from.
 * @returns their places.
 */
export function likelyTests(
  { places }: RewrittenTests,
  other: Tree,
  change: ComparedChange,
  syntax: Syntax,
): readonly number[] {
  const changed = wordsOfChange(change, syntax);
  const tests = [...places].flatMap(([id, place]) => {
    if (place.kind !== "test") return [];
    const words = [...new Set(wordsIn(codeOf(place)))].filter((one) => changed.has(one));
    return { id, words, isEdited: !textAt(other, place.path)?.includes(codeOf(place)) };
  });
  const uses = Map.groupBy(
    tests.flatMap(({ words }) => words),
    (word) => word,
  );
  const weightOf = (word: string): number => 1 / (uses.get(word)?.length ?? 1);
  return tests
    .map(({ id, words, isEdited }) => ({
      id,
      weight: words.reduce((sum, word) => sum + weightOf(word), isEdited ? changed.size + 1 : 0),
    }))
    .filter(({ weight }) => weight > 0)
    .toSorted((a, b) => b.weight - a.weight)
    .map(({ id }) => id);
}
