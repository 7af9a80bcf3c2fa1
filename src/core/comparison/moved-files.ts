// The files that a change moves, so that each counts as an edit of its old text.
import type { Moves } from "../patch/apply.ts";
import { pairBest } from "../patch/between.ts";
import { linesOf } from "../patch/diff.ts";
import { fileNameOf, textAt, withChanges, type Change, type Path, type Tree } from "../tree.ts";

/** As in git, half of the text must stay. A file that keeps its name may keep less. */
const [keptShareMin, sameNameBonus] = [0.5, 0.25];

/** Beyond so many pairs of an added and a deleted file, only those with one name are compared. */
const pairsMax = 40_000;

const nameOf = (path: Path): string => fileNameOf(path).replace(/\.\w+$/u, "");

/** Pairs added files with deleted ones, the most similar first. */
export function findMoves(base: Tree, changes: readonly Change[]): Moves {
  const head = withChanges(base, changes);
  const onlyIn = (tree: Tree, other: Tree) =>
    changes
      .filter(({ path }) => !other.has(path))
      .map(({ path }) => ({ path, name: nameOf(path), lines: distinctLines(tree, path) }))
      .filter(({ lines }) => lines.size > 0);
  const [added, deleted] = [onlyIn(head, base), onlyIn(base, head)];
  const byName = Map.groupBy(deleted, ({ name }) => name);
  const areFew = added.length * deleted.length <= pairsMax;
  const pairs = added.flatMap((to) =>
    (areFew ? deleted : (byName.get(to.name) ?? [])).flatMap((from) => {
      const score = keptShare(from.lines, to.lines) + (from.name === to.name ? sameNameBonus : 0);
      return score < keptShareMin ? [] : { from: from.path, to: to.path, score };
    }),
  );
  return pairBest(pairs);
}

const distinctLines = (tree: Tree, path: Path): ReadonlySet<string> =>
  new Set(linesOf(textAt(tree, path) ?? "").flatMap((line) => line.trim() || []));

const keptShare = (old: ReadonlySet<string>, now: ReadonlySet<string>): number =>
  now.intersection(old).size / Math.max(old.size, now.size);
