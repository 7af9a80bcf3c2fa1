// The test files that a change can touch, by the imports that the index knows.
import { positionOf } from "../context/facts.ts";
import type { Index } from "../context/index.ts";
import { stemOf } from "../context/look.ts";
import { nameHash } from "../context/words.ts";
import { isDocument } from "../context/places.ts";
import { folderOf } from "../language/modules.ts";
import { supportAt } from "../language/table.ts";
import { anyFile, anyProgram, moduleName } from "../language/testing.ts";
import { isTestPath } from "../redflag/paths.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import { caseFilesIn } from "./narrow.ts";

/** Runners load these files before every test, without an import. */
const sharedSetup = /(?:^|\/)(?:conftest\.py|[^/]{0,40}setup[^/]{0,40}\.[cm]?[jt]sx?)$/iu;

const hasImports = (path: string): boolean => supportAt(path)?.testing.importsIn !== undefined;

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
  const sources = index.files.filter(({ path }) => hasImports(path) && !tests.has(path));
  const known = new Set(sources.flatMap(({ path }) => namesOf(path)));
  const untouched = index.files.filter(
    ({ path, facts }) => !reached.has(path) && facts.imports.some((name) => known.has(name)),
  );
  for (const { path } of untouched) tests.delete(path);
  return [...tests];
}

/** The files themselves, and all that import one of them, directly or through others. */
function importersOf(
  paths: readonly Path[],
  { files }: Index,
  tree: Tree,
  namesOf: (path: Path) => readonly number[],
): ReadonlySet<Path> {
  const reached = new Set(paths);
  const importers = new Map<number, Path[]>();
  const [file, program] = [nameHash(anyFile), nameHash(anyProgram)];
  for (const { path, facts } of files) {
    const has = (name: number): boolean => positionOf(name, facts.imports) >= 0;
    if (has(file) || (has(program) && isTestPath(path, tree))) reached.add(path);
    for (const name of facts.imports) {
      const list = importers.get(name) ?? [];
      importers.set(name, list);
      list.push(path);
    }
  }
  // A set's iterator also visits what is added meanwhile.
  for (const path of reached) {
    for (const name of namesOf(path)) {
      for (const importer of importers.get(name) ?? []) reached.add(importer);
      importers.delete(name);
    }
  }
  return reached;
}

/** The names by which a file may be imported: its own, its folder's, and its package's. */
function naming(tree: Tree): (path: Path) => readonly number[] {
  const packages = new Map<string, string>();
  for (const path of tree.keys()) {
    if (!/(?:^|\/)package\.json$/u.test(path)) continue;
    const name = /"name": ?"([^"]{1,214})"/u.exec(textAt(tree, path) ?? "")?.[1];
    if (name) packages.set(folderOf(path), moduleName(name));
  }
  return (path) => {
    // It has the name of the file that it tests.
    if (/\.(?:test|spec)\.\w+$/u.test(path)) return [];
    let folder = folderOf(path);
    while (folder !== "" && !packages.has(folder)) folder = folderOf(folder);
    const own = isTestPath(path, tree) ? undefined : packages.get(folder);
    return [moduleName(path), stemOf(path), ...(own ? [own] : [])].map(nameHash);
  };
}
