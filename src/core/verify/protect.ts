// The tree that a verification runs: the candidate's, with what judges it as the base has it.
import { isTestPath, protectedPath } from "../red-flags/paths.ts";
import { isSameEntry, pathsReplaced, withChanges, type Path, type Tree } from "../tree.ts";

interface Protected {
  readonly tree: Tree;
  /** Paths that the candidate wrote, deleted or added and must not have; sorted. */
  readonly restored: readonly Path[];
}

/**
 * Takes tests, fixtures, test and build configuration, CI and lock files back to the base's copy:
 * changed ones are put back, deleted ones return, added ones vanish. The tests of the unit's own
 * test authors stay, unless their path controls tools or CI.
 * @param elected paths that the unit's test authors write.
 */
export function protect(base: Tree, candidate: Tree, elected: readonly Path[]): Protected {
  const own = new Set(elected);
  const guarded = (path: Path): boolean =>
    protectedPath(path) || (isTestPath(path, base) && !own.has(path));
  const restored = pathsReplaced(base, candidate)
    .filter((path) => guarded(path) && !isSameEntry(base.get(path), candidate.get(path)))
    .sort();
  const changes = restored.map((path) => ({ path, entry: base.get(path) ?? null }));
  return { tree: withChanges(candidate, changes), restored };
}
