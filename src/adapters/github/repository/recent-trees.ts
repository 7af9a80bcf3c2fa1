// Keeps the trees that were read last in memory, within one limit for all repositories.
import type { Tree } from "../../../core/tree.ts";

/** @param bytes the size of its files. */
export type KeepTree = (tree: Tree, bytes: number) => void;

/** Of a path, its entry and its object id. */
const bytesPerFile = 300;

/** @param treesMin so many are kept whatever their size, since large ones cost most to fetch. */
export function keepRecentTrees(bytesMax = 16 * 1024 * 1024, treesMin = 6): KeepTree {
  const kept = new Map<Tree, number>();
  let total = 0;
  const forget = (tree: Tree): void => {
    total -= kept.get(tree) ?? 0;
    kept.delete(tree);
  };
  return (tree, bytes) => {
    forget(tree);
    kept.set(tree, bytes + tree.size * bytesPerFile);
    total += kept.get(tree) ?? 0;
    for (const oldest of kept.keys()) {
      if (total <= bytesMax || kept.size <= treesMin) return;
      forget(oldest);
    }
  };
}
