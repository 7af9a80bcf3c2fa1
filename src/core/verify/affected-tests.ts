// The test files that a change can touch, by the imports that the index knows.
import type { Index } from "../context/index.ts";
import { stemOf } from "../context/look.ts";
import { nameHash } from "../context/words.ts";
import { isDocument } from "../context/places.ts";
import { folderOf } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { anyFile, anyProgram, moduleName } from "../../languages/testing.ts";
import { memoizeByText, memoizeWeakly } from "../memo.ts";
import { isTestPath } from "../red-flags/paths.ts";
import { selectPaths, textAt, type Path, type Tree } from "../tree.ts";
import { caseFilesIn } from "./narrow.ts";

/** Runners load these files before every test, without an import. */
const sharedSetup = /(?:^|\/)(?:conftest\.py|[^/]{0,40}setup[^/]{0,40}\.[cm]?[jt]sx?)$/iu;

const hasImports = memoizeByText((path) => supportAt(path)?.testing.importsIn !== undefined);

/**
 * Imports are matched by name, so that aliases need no resolving, and files with equal names count
 * as one. A test that imports no file of the repository may reach any.
 * @param index of the tree before the change: a file with new imports is among the changed ones.
 * @param tree with the change.
 * @returns null where it cannot be known, or where no test seems to be touched.
 */
export function affectedTests(
  index: Index,
  tree: Tree,
  changed: readonly Path[],
): readonly Path[] | null {
  const code = changed.filter((path) => !isDocument(path));
  if (index.unread > 0 || code.length === 0 || !code.every(hasImports)) return null;
  const namesOf = naming(tree);
  const reached = importersOf(code, index, tree, namesOf);
  const tests = new Set(caseFilesIn(tree));
  if ([...reached].some((path) => !tests.has(path) && sharedSetup.test(path))) return null;
  if (![...reached].some((path) => tests.has(path))) return null;
  const sources = index.files.filter(({ path }) => !tests.has(path) && hasImports(path));
  const known = new Set<number>();
  for (const { path } of sources) for (const name of namesOf(path)) known.add(name);
  for (const { path, facts } of index.files) {
    if (!reached.has(path) && facts.imports.some((name) => known.has(name))) tests.delete(path);
  }
  return [...tests];
}

/** The files that import each name. All tries on one commit share it. */
const importersByName = memoizeWeakly(({ files }: Index) => {
  const importers = new Map<number, Path[]>();
  for (const { path, facts } of files) {
    for (const name of facts.imports) {
      const list = importers.get(name) ?? [];
      importers.set(name, list);
      list.push(path);
    }
  }
  return importers;
});

/** The files themselves, and all that import one of them, directly or through others. */
function importersOf(
  paths: readonly Path[],
  index: Index,
  tree: Tree,
  namesOf: (path: Path) => readonly number[],
): ReadonlySet<Path> {
  const importing = (name: number) => importersByName(index).get(name) ?? [];
  const runners = importing(nameHash(anyProgram)).filter((path) => isTestPath(path, tree));
  const reached = new Set([...paths, ...importing(nameHash(anyFile)), ...runners]);
  const seen = new Set<number>();
  // A set's iterator also visits what is added meanwhile.
  for (const path of reached) {
    for (const name of namesOf(path).filter((one) => !seen.has(one))) {
      seen.add(name);
      for (const importer of importing(name)) reached.add(importer);
    }
  }
  return reached;
}

const manifestsIn = selectPaths((path) => /(?:^|\/)package\.json$/u.test(path));

/** The names by which a file may be imported: its own, its folder's, and its package's. */
function naming(tree: Tree): (path: Path) => readonly number[] {
  const packages = new Map<string, number>();
  for (const path of manifestsIn(tree)) {
    const name = /"name": ?"([^"]{1,214})"/u.exec(textAt(tree, path) ?? "")?.[1];
    if (name) packages.set(folderOf(path), nameHash(moduleName(name)));
  }
  return (path) => {
    const names = ownNames(path);
    if (names.length === 0 || packages.size === 0 || isTestPath(path, tree)) return names;
    let folder = folderOf(path);
    while (folder !== "" && !packages.has(folder)) folder = folderOf(folder);
    const own = packages.get(folder);
    return own === undefined ? names : [...names, own];
  };
}

/** A test has the name of the file that it tests, and so none of its own. */
const ownNames = memoizeByText((path): readonly number[] =>
  /\.(?:test|spec)\.\w+$/u.test(path) ? [] : [moduleName(path), stemOf(path)].map(nameHash),
);
