// A change of protected files brings its own recipe: other packages, or another way to run the
// tests. This file derives that recipe from the base's.
import { isInFolder } from "../../languages/manifests.ts";
import { pathsOf, type Unit } from "../brief/brief.ts";
import { stemOf } from "../context/file.ts";
import { isLockfile } from "../context/vendored-files.ts";
import { memoizeWeakly } from "../kernel.ts";
import { isBuildFile, isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import {
  folderPrefixOf,
  isSameEntry,
  pathsReplaced,
  textAt,
  type Change,
  type Path,
  type Tree,
} from "../tree.ts";
import { testCandidates, type TestCommand, type TestSettings } from "./test-command-order.ts";

/** Whether Quorum has added the file to the tree of a job. */
export const isJobFile = (path: string): boolean => /^\.quorum-|(?:^|\/)quorumscript\//u.test(path);

/** For people, agents and other machines: no job reads them. */
const unread =
  /(?:^|\/)(?:\.gitignore|procfile|(?:docker|container)file[^/]*)$|^\.github\/|\.md$/iu;

/** Without build files, which decide neither what is installed nor which command runs. */
const changedProtectedFiles = (base: Tree, tree: Tree): readonly Change[] =>
  pathsReplaced(base, tree)
    .filter((path) => isProtectedPath(path, base) && !isBuildFile(path) && !isJobFile(path))
    .filter((path) => !unread.test(path) && !isSameEntry(base.get(path), tree.get(path)))
    .toSorted()
    .map((path) => ({ path, entry: tree.get(path) ?? null }));

/** The lines that a change adds to them, which may name a script of its own. */
export function addedRecipeLines(base: Tree, tree: Tree): readonly string[] {
  const linesAt = (side: Tree, path: Path) => new Set(textAt(side, path)?.split("\n"));
  return changedProtectedFiles(base, tree)
    .filter(({ path }) => !isLockfile(path))
    .flatMap(({ path }) => [...linesAt(tree, path).difference(linesAt(base, path))]);
}

export const hasOwnRecipe = (base: Tree, tree: Tree): boolean =>
  changedProtectedFiles(base, tree).length > 0;

const wordsIn = (text: string | null) => new Set(text?.match(/[\w-]+/gu));

/**
 * What turns the base into the tree that a change is installed from. An install can reach
 * registries, so it gets none of the change's code. But it fails on a declared file that is
 * missing, so a new file is there, empty, if a manifest newly names it or is new itself.
 */
export function changesToInstall(base: Tree, tree: Tree): readonly Change[] {
  const changes = changedProtectedFiles(base, tree);
  if (changes.length === 0) return [];
  const named = new Set(
    changes.flatMap(({ path }) => [
      ...wordsIn(textAt(tree, path)).difference(wordsIn(textAt(base, path))),
    ]),
  );
  const packages = changes.flatMap(({ path }) =>
    base.has(path) ? [] : folderPrefixOf(path).slice(0, -1) || [],
  );
  const isDeclared = (path: string): boolean =>
    packages.some((folder) => isInFolder(folder, path)) ||
    [stemOf(path), ...path.split("/")].some((word) => named.has(word));
  const empty = pathsReplaced(base, tree)
    .filter((path) => !base.has(path) && !isProtectedPath(path, base) && !isJobFile(path))
    .filter((path) => !isTestPath(path) && isDeclared(path))
    .toSorted()
    .map((path): Change => ({ path, entry: { mode: "100644", content: "" } }));
  return [...changes, ...empty];
}

interface CommandTerms {
  readonly settings: TestSettings;
  /** A unit may name the command that runs the tests once its protected files have changed. */
  readonly units?: readonly Unit[];
}

/**
 * The command that takes the place of the base's: the plan's, or else the one that is detected in
 * the same way. A command that a person or the setup agent wrote stays as it is.
 */
export function testCommandFor(
  test: TestCommand,
  base: Tree,
  tree: Tree,
  { settings, units = [] }: CommandTerms,
): TestCommand {
  const changed = new Set<string>(changedProtectedFiles(base, tree).map(({ path }) => path));
  if (changed.size === 0) return test;
  const { shown: _shown, script: _script, kind, ...terms } = test;
  const planned = units.findLast((one) => one.test && pathsOf(one).some((is) => changed.has(is)));
  if (planned?.test) return { ...terms, command: planned.test, source: "the plan" };
  if (kind === undefined) return test;
  const known = detected(tree);
  if (!known.has(test)) known.set(test, detectAlike(test, base, tree, settings));
  const own = known.get(test);
  return own ? { ...terms, ...own } : test;
}

/** Every job asks, and detection reads the whole tree. */
const detected = memoizeWeakly(
  (_tree: Tree) => new WeakMap<TestCommand, TestCommand | undefined>(),
);

function detectAlike(test: TestCommand, base: Tree, tree: Tree, settings: TestSettings) {
  const [before, after] = [testCandidates(base, settings), testCandidates(tree, settings)];
  const alike = (all: readonly TestCommand[]) => all.filter(({ kind }) => kind === test.kind);
  const rank = alike(before).findIndex(
    ({ command, build }) => command === test.command && build?.command === test.build?.command,
  );
  return rank < 0 ? undefined : (alike(after)[rank] ?? after[0]);
}
