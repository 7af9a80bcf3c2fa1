// Finds the files into which a program is being piled, and says when their split is compared well
// enough. Most grown repositories have no such file, so nobody is invited to rearrange them.
import type { Comparison } from "../../core/election/examination.ts";
import { isCommittedOutput } from "../../core/red-flags/whole-files.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { textAt, type Path, type Tree } from "../../core/tree.ts";
import { languageOf } from "../../languages/table.ts";

const [crowdedLinesMin, crowdedShareMin, piledLinesMin] = [400, 1 / 4, 200];

const linesAt = (tree: Tree, path: Path): number => textAt(tree, path)?.match(/\n/gu)?.length ?? 0;

/** Long source files that each hold a large share of the program. */
export function crowdedFiles(tree: Tree): readonly Path[] {
  const sources = [...tree].filter(([path]) => languageOf(path) && !isTestPath(path, tree));
  const total = sources.reduce((sum, [, { content }]) => sum + content.length, 0);
  return sources
    .flatMap(([path, { content }]) => (content.length >= total * crowdedShareMin ? path : []))
    .filter((path) => linesAt(tree, path) >= crowdedLinesMin && !isCommittedOutput(tree, path));
}

/** The crowded files to which a change adds much. */
export const piledFiles = (before: Tree, after: Tree): readonly Path[] =>
  crowdedFiles(after).filter(
    (path) => linesAt(after, path) - linesAt(before, path) >= piledLinesMin,
  );

export const sizesText = (tree: Tree, paths: readonly Path[]): string =>
  paths.map((path) => `${path} (${linesAt(tree, path)} lines)`).join(", ");

const [reachedPercentMin, unobservedCallsMin] = [50, 10];

/** Why a comparison is too thin to show that a rearrangement changes nothing, or else empty. */
export function findComparisonGap({
  unchanged,
  reachedPercent,
}: Pick<Comparison, "unchanged" | "reachedPercent">): string {
  if (unchanged === 0) return "no call compared its results with today's";
  if (reachedPercent === undefined)
    return unchanged < unobservedCallsMin
      ? `fewer than ${unobservedCallsMin} calls were compared`
      : "";
  return reachedPercent < reachedPercentMin
    ? `the compared calls run ${reachedPercent}% of its lines, and ${reachedPercentMin}% are needed`
    : "";
}
