// The tree from which the dependencies of a job are installed.
import { LRUCache } from "lru-cache";
import { memoizeWeakly } from "../../core/kernel.ts";
import type { Run } from "../../core/run/state.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { changesToInstall } from "../../core/verify/own-recipe.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { digestOf } from "./digest.ts";
import { withFiles } from "./trees.ts";

/** Installs, toolchains and builds are looked up by the identity of their tree. */
const variantsOf = memoizeWeakly((_base: Tree) => new LRUCache<string, Tree>({ max: 32 }));

/** The run's base, or its starter, with the protected files of the job's tree. */
export function manifestsFor(run: Run, given: Tree, tree: Tree): Tree {
  const starter = run.plan.units.findIndex((unit) => unit.starter);
  const files = starter < 0 ? [] : preparedFiles(run, starter);
  const base = files.some(({ path }) => !given.has(path) && tree.has(path))
    ? withFiles(given, files)
    : given;
  const changes = changesToInstall(base, tree);
  if (changes.length === 0) return base;
  const key = changes.map(({ path, entry }) => `${path} ${entry && digestOf(entry)}`).join("\n");
  const variant = variantsOf(base).get(key) ?? withChanges(base, changes);
  variantsOf(base).set(key, variant);
  return variant;
}
