// Finds the source files that hold a word. A large change asks that for each of its files, so the
// answer must not cost a pass over the repository each time.
import type { LanguageSupport } from "../../languages/language.ts";
import { indexByWords } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { textAt, type Path, type Tree } from "../tree.ts";

/** An index takes about as long to build as so many searches, and most changes need fewer. */
const searchesMax = 30;

const searchIn = memoizeWeakly((tree: Tree) =>
  memoizeWeakly((language: LanguageSupport) => {
    const paths = [...tree.keys()].filter((path) => supportAt(path) === language);
    let index: ReadonlyMap<string, readonly Path[]> | undefined;
    let searches = 0;
    return memoizeByText((word): readonly Path[] => {
      searches += 1;
      if (searches <= searchesMax) {
        const whole = new RegExp(`\\b${word}\\b`);
        return paths.filter((path) => whole.test(textAt(tree, path) ?? ""));
      }
      index ??= indexByWords(paths, (path) => textAt(tree, path) ?? "");
      return index.get(word) ?? [];
    });
  }),
);

/**
 * The files in the language of `path` that hold the rarest word of these names, so that no other
 * file can hold all the names. The caller looks closer.
 */
export function sourcesWith(
  tree: Tree,
  path: string,
  ...names: readonly string[]
): readonly Path[] {
  const language = supportAt(path);
  const words = names.join(" ").match(/\w+/g) ?? [];
  const lists = language ? words.map(searchIn(tree)(language)) : [];
  return lists.toSorted((a, b) => a.length - b.length)[0] ?? [];
}

/** Whether another file of that language holds these names in a way that passes the test. */
export const someSourceWith = (
  tree: Tree,
  path: Path,
  names: readonly string[],
  holds: (text: string, other: Path) => boolean,
): boolean =>
  sourcesWith(tree, path, ...names).some(
    (other) => other !== path && holds(textAt(tree, other) ?? "", other),
  );
