// Trees with the files that Quorum prepared for a unit.
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Run } from "../../core/run/state.ts";
import { preparedFiles } from "../../features/new-packages/run.ts";
import type { PreparedFile } from "../../features/new-packages/model/prepared.ts";
import { withChanges, type Path, type Tree } from "../../core/tree.ts";
import { digestOf } from "./digest.ts";

export function digestAt(tree: Tree, path: Path): string | null {
  const entry = tree.get(path);
  return entry ? digestOf(entry) : null;
}

const holds = (tree: Tree, { path, entry }: PreparedFile): boolean =>
  digestAt(tree, path) === digestOf(entry);

/** The files that the tree lacks; an error if one would overwrite somebody else's change. */
export function preparedChanges(
  run: Run,
  unit: number,
  tree: Tree,
): Result<readonly PreparedFile[], string> {
  const files = preparedFiles(run, unit).filter((file) => !holds(tree, file));
  const stale = files.find(({ path, replaces }) => digestAt(tree, path) !== replaces);
  return stale ? no(`${stale.path} has changed on ${run.branch.name}`) : ok(files);
}

/** Indexes are cached by the identity of a tree, so all samples of a unit get the same one. */
const made = new WeakMap<Tree, WeakMap<readonly PreparedFile[], Tree>>();

export function withFiles(tree: Tree, files: readonly PreparedFile[]): Tree {
  if (files.length === 0) return tree;
  const known = made.get(tree) ?? new WeakMap<readonly PreparedFile[], Tree>();
  const after = known.get(files) ?? withChanges(tree, files);
  made.set(tree, known.set(files, after));
  return after;
}

/**
 * The tree to install from for a job: the run's base with the prepared files that the job's tree
 * is built on. Nothing is taken from the job's tree, so no other manifest is ever installed.
 */
export const manifestsFor = (run: Run, base: Tree, tree: Tree): Tree =>
  run.units
    .flatMap(({ prepared }) => (prepared?.files.some((file) => holds(tree, file)) ? prepared : []))
    .sort((a, b) => a.at - b.at)
    .reduce((all, { files }) => withFiles(all, files), base);
