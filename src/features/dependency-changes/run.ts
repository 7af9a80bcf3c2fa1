// The packages and sources that a change declares, and that only a model has chosen. An install
// would send their names to a server, so they need a person first.
import { memoizeWeakly } from "../../core/kernel.ts";
import type { Run } from "../../core/run/state.ts";
import type { Path, Tree } from "../../core/tree.ts";
import type { Dependency, Packaging } from "../../languages/packages.ts";
import { supportedLanguages } from "../../languages/table.ts";
import { isManagedLockfile } from "./model.ts";
import { approvedPackagesOf, maintainerWordsOf } from "../new-packages/run.ts";

const spell = ({ normalName }: Packaging, name: string): string =>
  normalName?.(name) ?? name.toLowerCase();

const declaredIn = memoizeWeakly((tree: Tree) =>
  supportedLanguages.flatMap(({ packaging }) =>
    [...tree.keys()].flatMap((path) =>
      packaging?.inputs.test(path) && !path.includes("node_modules/")
        ? packaging.declared(tree, path).map((one) => {
            const key = `${packaging.ecosystem} ${spell(packaging, one.name)} ${one.role ?? ""}`;
            return { ...one, path, packaging, key };
          })
        : [],
    ),
  ),
);

/**
 * What `tree` declares and no base does, unless a maintainer has approved it or written its name.
 * Packages of the repository are never new.
 */
export function unapprovedDependencies(
  run: Run,
  bases: readonly Tree[],
  tree: Tree,
): readonly (Dependency & { readonly path: Path })[] {
  const known = new Set(bases.flatMap((base) => declaredIn(base).map(({ key }) => key)));
  const fresh = declaredIn(tree).filter(
    ({ key, path, isImplied }) =>
      !known.has(key) && !isImplied && !bases.some((base) => isManagedLockfile(base, base, path)),
  );
  if (fresh.length === 0) return [];
  const approved = approvedPackagesOf(run).map(({ text }) => text.replace(/ .*/u, ""));
  const words = [...approved, ...maintainerWordsOf(run)];
  return fresh.filter(({ packaging, name }) =>
    words.every((word) => spell(packaging, word) !== spell(packaging, name)),
  );
}
