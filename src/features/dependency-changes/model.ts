// Which files a package manager keeps up to date, and what it gets to see of an agent's change.
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { textAt, withChanges, type Change, type Path, type Tree } from "../../core/tree.ts";
import { supportedLanguages } from "../../languages/table.ts";

const packagings = supportedLanguages.flatMap(({ packaging }) => packaging ?? []);

/** A manifest among the tests is one of their inputs, unless it lists what they need to run. */
const isFixture = (path: Path): boolean => isTestPath(path) && !path.includes("requirements");

/** Null unless the file exists, and Quorum can run the package manager that writes it. */
export function lockAt(tree: Tree, path: Path) {
  const packaging = packagings.find(({ locks }) => locks?.test(path));
  const isOwn = packaging && tree.has(path) && !isFixture(path) && !path.includes("node_modules/");
  const lock = isOwn && packaging.lock?.(tree, path);
  return lock ? { ...lock, registries: packaging.registries } : null;
}

/** Whether only the package manager writes this file, which is in `tree`. */
export const isManagedLockfile = (base: Tree, tree: Tree, path: Path): boolean =>
  tree.has(path) &&
  [base, tree].some((one) => {
    const lock = lockAt(one, path);
    return lock !== null && !lock.isManifest;
  });

/** An author asks for a new lockfile by creating it with nothing but comments, such as a header. */
export const isBlank = (tree: Tree, path: Path): boolean =>
  !/^[ \t]*[^#\s]/mu.test(textAt(tree, path) ?? "bytes");

/** A lockfile as the package manager finds it: as it was, or only the comments of a new one. */
export function resetLockfile(base: Tree, tree: Tree, path: Path): Change {
  const content = /^(?:#.*\n)*/u.exec(textAt(tree, path) ?? "")?.[0] ?? "";
  return { path, entry: base.get(path) ?? { mode: "100644", content } };
}

/** Red flags read no lockfile's text. They only see that a new one exists, as a person must. */
export const standInsFor = (base: Tree, locked: readonly Change[]): readonly Change[] =>
  locked.flatMap(({ path }) =>
    base.has(path) ? [] : { path, entry: { mode: "100644", content: "{}\n" } },
  );

/**
 * The tree of a job with a network. Package managers run plugins and build code, so it gets only
 * an author's manifests. Other new files are empty, because a manager may just look for them.
 */
export function treeToLock(base: Tree, changes: readonly Change[], sources?: RegExp): Tree {
  const isRead = (path: Path) =>
    packagings.some(({ inputs, locks }) => inputs.test(path) || locks?.test(path)) ||
    sources?.test(path);
  return withChanges(
    base,
    changes.flatMap((change): readonly Change[] => {
      if (change.entry === null || isRead(change.path)) return [change];
      return base.has(change.path) ? [] : [{ ...change, entry: { mode: "100644", content: "" } }];
    }),
  );
}

/** With a text that a package manager wrote. The file keeps its mode and its line endings. */
export function withFileText(tree: Tree, path: Path, text: string): Tree {
  const ending = textAt(tree, path)?.includes("\r\n") ? "\r\n" : "\n";
  const mode = tree.get(path)?.mode === "100755" ? "100755" : "100644";
  return withChanges(tree, [{ path, entry: { mode, content: text.replace(/\r?\n/gu, ending) } }]);
}
