// The tree from which the dependencies of a job are installed.
import { LRUCache } from "lru-cache";
import { memoizeWeakly } from "../../core/kernel.ts";
import type { Run } from "../../core/run/state.ts";
import { withChanges, type Tree } from "../../core/tree.ts";
import { changesToInstall } from "../../core/verify/own-recipe.ts";
import { unapprovedDependencies } from "../../features/dependency-changes/run.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import { digestOf } from "./digest.ts";
import { withFiles, type Trees } from "./trees.ts";

/** Installs, toolchains and builds are looked up by the identity of their tree. */
const variantsOf = memoizeWeakly((_base: Tree) => new LRUCache<string, Tree>({ max: 32 }));

/** The run's base, or its starter, with the protected files of the job's tree. */
function manifestsFor(run: Run, given: Tree, tree: Tree): Tree {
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

/**
 * The same without the files in which an agent's draft declares what nobody has approved, because
 * an install would send those names to a server. What a commit of the run declares is approved.
 */
export async function approvedManifestsFor(
  run: Run,
  trees: Pick<Trees, "at">,
  base: Tree,
  tree: Tree,
): Promise<Tree> {
  let manifests = manifestsFor(run, base, tree);
  if (manifests === base || !unapprovedDependencies(run, [base], manifests)[0]) return manifests;
  const commits = new Set([
    run.branch.head,
    ...run.units.flatMap(({ manual, child }) => [manual?.head, child?.view?.head]),
  ]);
  const known = [base, ...run.units.map((_, i) => withFiles(base, preparedFiles(run, i)))];
  for (const commit of commits) if (commit) known.push(await trees.at(run, commit));
  // Without one file, a package in another may no longer be the repository's own.
  for (;;) {
    const paths = unapprovedDependencies(run, known, manifests).map(({ path }) => path);
    if (paths.length === 0) return manifests;
    const restored = paths.map((path) => ({ path, entry: base.get(path) ?? null }));
    const rest = manifestsFor(run, base, withChanges(manifests, restored));
    if (rest === manifests) return base;
    manifests = rest;
  }
}
