// The small files that the code of an issue builds on, such as its errors, types and settings. An
// issue seldom names them, so a search for its words misses them.
import { textAt, type Path } from "../tree.ts";
import { fileAt, nearestFirst, rateImports, skimFileAt, type Sources } from "./file.ts";
import { tierOf } from "./requests.ts";
import { openView } from "./view.ts";

const fileCharsMax = 5000;
const [candidatesMax, habitsMax] = [30, 3];

/** The README and the tests' helpers, which new work must fit too. */
const showsHabits = (path: string): boolean =>
  /^readme\.\w+$|(?:^|\/)conftest\.py$/iu.test(path) ||
  /(?:^|\/)(?:tests?|spec)\/\w*(?:helper|util|support)s?\.\w+$/u.test(path);

/**
 * Whole files in at most `charsMax`: those that most of the likely files import come first.
 * @param likely the files that the issue concerns, the likeliest first. They may be shown too.
 * @param shown the code that the agent gets anyway.
 */
export function centralFilesText(
  sources: Sources,
  likely: readonly Path[],
  shown: string,
  charsMax: number,
): string {
  const [first] = likely;
  if (first === undefined) return "";
  const raters = likely.flatMap((path) => skimFileAt(path, sources) ?? []).map(rateImports);
  const tiesOf = (path: Path): number =>
    Number(likely.includes(path)) + raters.filter((rate) => rate(path) === 2).length;
  const textOf = (path: Path): string => textAt(sources.tree, path) ?? "";
  const candidates = [...sources.tree.keys()]
    .filter((path) => textOf(path).length <= fileCharsMax && tierOf(path, sources) === 0)
    .filter((path) => tiesOf(path) > 0 && !shown.includes(textOf(path).trim()));
  const ranked = nearestFirst(candidates, first).toSorted((a, b) => tiesOf(b) - tiesOf(a));
  const habits = [...sources.tree.keys()].filter(
    (path) => showsHabits(path) && textOf(path).length <= fileCharsMax,
  );
  const unseen = nearestFirst(habits, first).filter((path) => !shown.includes(textOf(path).trim()));
  const view = openView(charsMax);
  for (const path of new Set([...unseen.slice(0, habitsMax), ...ranked.slice(0, candidatesMax)])) {
    const file = fileAt(path, sources);
    if (file) view.add(file, [file]);
  }
  return view.text();
}
