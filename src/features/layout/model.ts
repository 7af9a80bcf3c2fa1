// Finds the files into which a program is being piled. Most grown repositories have none, so nobody
// is invited to rearrange them.
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { languageOf } from "../../languages/table.ts";

const [crowdedLinesMin, crowdedShareMin, piledLinesMin] = [400, 1 / 4, 200];

const linesAt = (tree: Tree, path: Path): number => textAt(tree, path)?.match(/\n/gu)?.length ?? 0;

/** Long source files that each hold a large share of the program. */
export function crowdedFiles(tree: Tree): readonly Path[] {
  const sources = [...tree].filter(([path]) => languageOf(path) && !isTestPath(path, tree));
  const total = sources.reduce((sum, [, { content }]) => sum + content.length, 0);
  return sources.flatMap(([path, { content }]) =>
    content.length >= total * crowdedShareMin && linesAt(tree, path) >= crowdedLinesMin ? path : [],
  );
}

/** The crowded files to which a change adds much. */
export const piledFiles = (before: Tree, after: Tree): readonly Path[] =>
  crowdedFiles(after).filter(
    (path) => linesAt(after, path) - linesAt(before, path) >= piledLinesMin,
  );

export const sizesText = (tree: Tree, paths: readonly Path[]): string =>
  paths.map((path) => `${path} (${linesAt(tree, path)} lines)`).join(", ");
