// Which test files run for a change: those that it can affect by their imports, and the part of a
// long suite that fits into a job. The command never changes; the other test files are deleted.
import { folderOf } from "../../languages/modules.ts";
import { anyOf } from "../../languages/red-flags.ts";
import { supportAt, supportedLanguages } from "../../languages/table.ts";
import { anyFile, anyProgram, moduleName } from "../../languages/testing.ts";
import { nameHash, type RepositoryIndex } from "../context/code-index.ts";
import { stemOf } from "../context/file.ts";
import { isDocument } from "../context/vendored-files.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { doubtfulTests, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import {
  layersOf,
  selectPaths,
  textAt,
  withChanges,
  type Change,
  type Path,
  type Tree,
} from "../tree.ts";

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
  index: RepositoryIndex,
  tree: Tree,
  changed: readonly Path[],
): readonly Path[] | null {
  const code = changed.filter((path) => !isDocument(path));
  if (index.unread > 0 || code.length === 0 || !code.every(hasImports)) return null;
  const namesOf = importNamesIn(tree);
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
const importersByName = memoizeWeakly(({ files }: RepositoryIndex) => {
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
  index: RepositoryIndex,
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
function importNamesIn(tree: Tree): (path: Path) => readonly number[] {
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

/** A test file is named after the file that it tests, so no import of that name means it. */
const ownNames = memoizeByText((path): readonly number[] =>
  /\.(?:test|spec)\.\w+$/u.test(path) ? [] : [moduleName(path), stemOf(path)].map(nameHash),
);

// Running a few test files with any runner's unchanged command, by leaving the others out.

/** Files that hold nothing but test cases. */
const caseFile = anyOf(supportedLanguages.flatMap(({ testing }) => testing.standalonePaths ?? []));

const isCaseFile = memoizeByText((path) => caseFile.test(path));

/** A file's name without its folder and its last extension. */
const nameOf = memoizeByText((path) =>
  path.slice(path.lastIndexOf("/") + 1, path.lastIndexOf(".")),
);

const standaloneIn = selectPaths(
  (path, { mode, content }) =>
    isTestPath(path) &&
    (isCaseFile(path) ||
      supportAt(path)?.testing.isStandalone?.(
        path,
        typeof content === "string" && mode.startsWith("100") ? content : "",
      ) === true),
);

/** The test files that a run can do without. */
export const caseFilesIn = memoizeWeakly((tree: Tree): readonly Path[] => {
  const sources = new Set(doubtfulTests(tree).filter((path) => !isTestPath(path, tree)));
  return sources.size === 0
    ? standaloneIn(tree)
    : standaloneIn(tree).filter((path) => !sources.has(path));
});

const withoutAnyCaseFile = memoizeWeakly((base: Tree): Tree =>
  withChanges(
    base,
    caseFilesIn(base).map((path) => ({ path, entry: null })),
  ),
);

/** What deletions mean for a base: the case files that stay, and the other files that go. */
const splitDeletions = memoizeWeakly((deletions: readonly Change[]) => {
  const deleted = new Set(deletions.map(({ path }) => path));
  return memoizeWeakly((base: Tree) => {
    const cases = caseFilesIn(base);
    const kept = cases.filter((path) => !deleted.has(path));
    const areAllCases = deleted.size === cases.length - kept.length;
    const others = areAllCases
      ? []
      : deletions.filter(({ path }) => withoutAnyCaseFile(base).has(path));
    return { deleted, kept, others };
  });
});

/**
 * The tree after deletions such as those of `deletionsToNarrow`. They are most of the suite, so the
 * result is made from a tree without any case file, which all changes to one commit share.
 */
export function withoutCases(tree: Tree, deletions: readonly Change[]): Tree {
  const { base, changes } = layersOf(tree);
  const { deleted, kept, others } = splitDeletions(deletions)(base);
  const changed = [...changes.keys()].filter((path) => !deleted.has(path));
  const restored = [...kept, ...changed].map((path) => ({ path, entry: tree.get(path) ?? null }));
  return withChanges(withoutAnyCaseFile(base), [...restored, ...others]);
}

/**
 * The deletions that leave only the wanted test files, those that they or the command name, and
 * those that hold an outdated test. A wanted fixture stands for the test files that name it; where
 * none does, any test may read it, and nothing is deleted.
 * @param base still has the outdated tests that the change removes or renames.
 */
export function deletionsToNarrow(
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  wanted: readonly string[],
  outdated: readonly string[],
  command: string,
): readonly Change[] {
  const files = caseFilesIn(tree);
  const containing = (text: string) =>
    files.filter((path) => [tree, base].some((one) => textAt(one, path)?.includes(text)));
  const reading = wanted
    .filter((path) => !isCaseFile(path) && !files.some((one) => one === path))
    .map((path) => containing(path.slice(path.lastIndexOf("/") + 1)));
  const holding = outdated.map((name) => {
    const title =
      name
        .replace(/\[.*$/u, "")
        .split(/::| > /u)
        .at(-1) ?? "";
    return containing(title.replace(/^\w+\.(?=\w+$)/u, ""));
  });
  const found = [...reading, ...holding];
  if (found.some(({ length }) => length === 0)) return [];
  const kept = [...files.filter((path) => wanted.includes(path)), ...found.flat()];
  const texts = [command, ...kept.map((path) => textAt(tree, path))].join("\n");
  return files
    .filter((path) => !kept.includes(path) && !texts.includes(nameOf(path)))
    .map((path) => ({ path, entry: null }));
}

// The part of a long suite that the sandbox runs.

export interface SuitePart {
  /** The test files that run. */
  readonly files: readonly Path[];
  /** The others, which are deleted from the base and from the change alike. */
  readonly deletions: readonly Change[];
}

/** What the journal keeps of a part: how many test files ran, and the first of them. */
export interface PartRun {
  readonly files: readonly string[];
  readonly ran: number;
  readonly all: number;
}

export const partRunOf = ({ files, deletions }: SuitePart): PartRun => ({
  files: files.slice(0, 20).map((path) => path.slice(0, 200)),
  ran: files.length,
  all: files.length + deletions.length,
});

/** The test files that can be left out, in the order of their paths. */
export function suiteFilesIn(tree: Tree, folder = ""): readonly Path[] {
  const compiled = [...tree.keys()].filter(
    (path) => supportAt(path)?.testing.compiledTests?.paths.test(path) && isTestPath(path, tree),
  );
  const inside = folder === "" ? "" : `${folder}/`;
  return [...caseFilesIn(tree), ...compiled].filter((path) => path.startsWith(inside)).sort();
}

export const charsIn = (tree: Tree, paths: readonly Path[]): number =>
  paths.reduce((sum, path) => sum + (tree.get(path)?.content.length ?? 0), 0);

/** The test command and the folder of the project that it tests. */
interface Suite {
  readonly command: string;
  readonly folder?: string | undefined;
}

const sampleFilesMax = 5;
const rankedMax = 200;

/** A few files from all over the suite, which show whether parts work and how long they take. */
export function samplePart(tree: Tree, { command, folder }: Suite): SuitePart {
  const all = suiteFilesIn(tree, folder);
  const size = Math.min(sampleFilesMax, Math.ceil(all.length / 10));
  const places = Array.from({ length: size }, (_, i) =>
    Math.floor(((i + 0.5) * all.length) / size),
  );
  const chosen = places.flatMap((place) => all[place] ?? []);
  return partWith(chosen, all, tree, command);
}

/**
 * The test files that the change edits, and as many of those that it affects as fit. First come
 * those that are named after a changed file, then those that mention one.
 * @param affected by imports; null where any may be.
 */
export function partFor(
  { base, tree, changed }: { base: Tree; tree: Tree; changed: readonly Path[] },
  affected: readonly string[] | null,
  { command, folder, charsMax }: Suite & { readonly charsMax: number },
): SuitePart {
  const all = suiteFilesIn(tree, folder);
  const chosen = all.filter((path) => changed.includes(path));
  const others = changed.filter((path) => !all.includes(path));
  const stems = [...new Set(others.map((path) => stemOf(path).toLowerCase()))];
  const folders = new Set(others.map(folderOf));
  const nearnessOf = (path: Path): number => {
    const mentions = (text: string): boolean =>
      stems.some((one) => text.toLowerCase().includes(one));
    return (
      8 * Number(mentions(path.slice(path.lastIndexOf("/") + 1))) +
      4 * Number(affected?.includes(path) ?? false) +
      2 * Number(folders.has(folderOf(path))) +
      Number(mentions(textAt(tree, path) ?? ""))
    );
  };
  const ranked = all
    .filter((path) => !chosen.includes(path))
    .map((path) => ({ path, nearness: nearnessOf(path) }))
    .filter(({ nearness }) => nearness > 0 || affected === null)
    .sort((a, b) => b.nearness - a.nearness);
  let room = charsMax;
  for (const [i, { path }] of ranked.slice(0, rankedMax).entries()) {
    const added = withNeeded([path], all, tree).filter((one) => !chosen.includes(one));
    const chars = charsIn(tree, added);
    // The nearest file is the likeliest to break, so it runs whatever its size.
    if (chars > room && i > 0) continue;
    chosen.push(...added);
    room -= chars;
    if (room <= 0) break;
  }
  // Many runners print no report if they find no test, and the base lacks the new files.
  if (!chosen.some((path) => base.has(path))) {
    const { files } = samplePart(base, { command, folder });
    chosen.push(...files.filter((path) => tree.has(path)).slice(0, 1));
  }
  return partWith(chosen, all, tree, command);
}

/** The chosen files of a suite, with those that they or the command need. */
export function partWith(
  chosen: readonly Path[],
  all: readonly Path[],
  tree: Tree,
  command: string,
): SuitePart {
  const named = all.filter((path) => command.includes(nameOf(path)));
  const kept = new Set(withNeeded([...chosen, ...named], all, tree));
  return {
    files: [...kept],
    deletions: all.flatMap((path) => (kept.has(path) ? [] : { path, entry: null })),
  };
}

/** Adds the test files whose helpers these may use. */
export function withNeeded(
  paths: readonly Path[],
  all: readonly Path[],
  tree: Tree,
): readonly Path[] {
  const kept = new Set(paths);
  // A set's iterator also visits what is added meanwhile.
  for (const path of kept) {
    const words = new Set(textAt(tree, path)?.match(/[\w-]+(?:\.(?:test|spec)\b)?/gu));
    const folder = supportAt(path)?.testing.compiledTests?.sharesFolder ? folderOf(path) : null;
    for (const other of all) {
      if (words.has(nameOf(other)) || folderOf(other) === folder) kept.add(other);
    }
  }
  return [...kept];
}
