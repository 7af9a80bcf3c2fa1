// Which test files run for a change: those that it can affect by their imports, and the part of a
// long suite that fits into a job. The command never changes; the other test files are deleted.
import { folderOf } from "../../languages/modules.ts";
import { anyOf } from "../../languages/red-flags.ts";
import { supportAt, supportedLanguages } from "../../languages/table.ts";
import { anyFile, anyProgram, moduleName, type TestTime } from "../../languages/testing.ts";
import { nameHash } from "../context/code-index.ts";
import { stemOf } from "../context/file.ts";
import { isDocument, isOnlyForPeople } from "../context/documents.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { doubtfulTests, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { withoutRepeatNumber } from "../test-output/reader.ts";
import {
  fileNameOf,
  folderPrefixOf,
  layersOf,
  selectPaths,
  textAt,
  withChanges,
  type Change,
  type Path,
  type Tree,
} from "../tree.ts";
import { groupsOf, isNamedIn, nameOf, testName, withNeeded } from "./needed-tests.ts";

/** Runners load these files before every test, and Django its routes, without an import. */
const sharedSetup = /(?:^|\/)(?:(?:conftest|urls)\.py|[^/]{0,40}setup[^/]{0,40}\.[cm]?[jt]sx?)$/iu;

const hasImports = memoizeByText((path) => supportAt(path)?.testing.importsIn !== undefined);

/** What is needed of a repository's index: the hashes of the names that each file imports. */
interface ImportIndex {
  readonly files: readonly {
    readonly path: Path;
    readonly facts: { readonly imports: Iterable<number> };
  }[];
  readonly unread: number;
}

/**
 * Imports are matched by name, so that aliases need no resolving, and files with equal names count
 * as one. A test that starts programs, or imports a computed name, may reach any file.
 * @param index of the tree before the change: a file with new imports is among the changed ones.
 * @param tree with the change.
 * @returns null where it cannot be known, or where no test seems to be touched.
 */
export function affectedTests(
  index: ImportIndex,
  tree: Tree,
  changed: readonly Path[],
): readonly Path[] | null {
  const code = changed.filter((path) => !isOnlyForPeople(path, tree));
  if (index.unread > 0 || code.length === 0 || !code.every(hasImports)) return null;
  const namesOf = importNamesIn(tree);
  const reached = importersOf(code, index, tree, namesOf);
  const tests = new Set(caseFilesIn(tree));
  if ([...reached].some((path) => !tests.has(path) && sharedSetup.test(path))) return null;
  const affected = [...reached].filter((path) => tests.has(path));
  return affected.length === 0 ? null : [...affected, ...caseDataIn(tree)];
}

/** The files that import each name. All tries on one commit share it. */
const importersByName = memoizeWeakly(({ files }: ImportIndex) => {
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
  index: ImportIndex,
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

const isCaseData = (path: Path, content: unknown): boolean =>
  typeof content === "string" &&
  supportedLanguages.some(({ testing }) => testing.isCaseData?.(path, content));

/** Their imports are not read, so they may reach any file. Authors may edit them with the code. */
const caseDataIn = selectPaths((path, { content }) => isCaseData(path, content));

const standaloneIn = selectPaths(
  (path, { mode, content }) =>
    isCaseData(path, content) ||
    (isTestPath(path) &&
      (isCaseFile(path) ||
        supportAt(path)?.testing.isStandalone?.(
          path,
          typeof content === "string" && mode.startsWith("100") ? content : "",
        ) === true)),
);

/** The names such as `test_base` among a file's imports. */
const testImportsOf = (path: Path, text: string): readonly string[] =>
  /test_|_test/u.test(text)
    ? (supportAt(path)?.testing.importsIn?.(text) ?? []).filter((name) => testName.test(name))
    : [];

const testImportersIn = selectPaths(
  (path, { content }) =>
    hasImports(path) &&
    !isCaseFile(path) &&
    typeof content === "string" &&
    testImportsOf(path, content).length > 0,
);

/** The test files that a run can do without, because neither source nor a helper imports them. */
export const caseFilesIn = memoizeWeakly((tree: Tree): readonly Path[] => {
  const sources = new Set(doubtfulTests(tree).filter((path) => !isTestPath(path, tree)));
  const imported = new Set(
    testImportersIn(tree).flatMap((path) => testImportsOf(path, textAt(tree, path) ?? "")),
  );
  return sources.size + imported.size === 0
    ? standaloneIn(tree)
    : standaloneIn(tree).filter((path) => !sources.has(path) && !imported.has(nameOf(path)));
});

const deletionsOf = (paths: readonly Path[]): readonly Change[] =>
  paths.map((path) => ({ path, entry: null }));

const withoutAnyCaseFile = memoizeWeakly((base: Tree): Tree =>
  withChanges(base, deletionsOf(caseFilesIn(base))),
);

/** What a run leaves out: a file, or some cases of a file that stays. */
export type Omission = Change | { readonly path: Path; readonly cases: readonly string[] };

/** What deletions mean for a base: the case files that stay, and the other files that go. */
const splitDeletions = memoizeWeakly((omissions: readonly Omission[]) => {
  const deletions = omissions.filter((one) => "entry" in one);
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
export function withoutCases(tree: Tree, deletions: readonly Omission[]): Tree {
  const { base, changes } = layersOf(tree);
  const { deleted, kept, others } = splitDeletions(deletions)(base);
  const changed = [...changes.keys()].filter((path) => !deleted.has(path));
  const restored = [...kept, ...changed].map((path) => ({ path, entry: tree.get(path) ?? null }));
  const rest = withChanges(withoutAnyCaseFile(base), [...restored, ...others]);
  const byFile = Map.groupBy(
    deletions.filter((one) => "cases" in one),
    ({ path }) => path,
  );
  const disabled = [...byFile].flatMap(([path, omissions]) => {
    const [entry, disable] = [rest.get(path), supportAt(path)?.testing.disableCases];
    if (!disable || typeof entry?.content !== "string") return [];
    const names = omissions.flatMap(({ cases }) => cases);
    return { path, entry: { ...entry, content: disable(entry.content, names) } };
  });
  return withChanges(rest, disabled);
}

/** The cases that can be left out singly, by file. The files are all those of their folders. */
function separableCasesIn(tree: Tree, files: readonly Path[]) {
  const supported = files.filter((path) => supportAt(path)?.testing.cases);
  return [...groupsOf(supported).byFolder.values()].flatMap((paths) => {
    const texts = paths.map((path) => textAt(tree, path) ?? "");
    return paths.map((path, i) => ({
      path,
      cases: supportAt(path)?.testing.cases?.separableIn(texts[i] ?? "", texts) ?? [],
    }));
  });
}

const omitCases = (
  files: ReturnType<typeof separableCasesIn>,
  isOmitted: (name: string) => boolean,
): readonly Omission[] =>
  files
    .map(({ path, cases }) => ({ path, cases: cases.filter(isOmitted) }))
    .filter(({ cases }) => cases.length > 0);

/** The cases of files that stay only for their helpers, except those that a text names. */
function casesBeside(
  wanted: readonly Path[],
  staying: readonly Path[],
  tree: Tree,
  named: readonly string[],
): readonly Omission[] {
  const { own = [], others = [] } = Object.groupBy(separableCasesIn(tree, staying), ({ path }) =>
    wanted.includes(path) ? "own" : "others",
  );
  // A wanted file without cases of its own serves those of the files beside it.
  const served = own.filter(({ cases }) => cases.length === 0).map(({ path }) => folderOf(path));
  const helpers = new Set(
    own.flatMap(
      ({ path }) => supportAt(path)?.testing.cases?.helpersIn(textAt(tree, path) ?? "") ?? [],
    ),
  );
  const usesWanted = (path: Path): boolean =>
    (textAt(tree, path)?.match(/\w+/gu) ?? []).some((word) => helpers.has(word));
  return omitCases(
    others.filter(({ path }) => !served.includes(folderOf(path)) && !usesWanted(path)),
    (name) => !named.some((text) => text.includes(name)),
  );
}

/**
 * The cases of edited test files that the edits leave as they are, except those that a text names.
 * One stays in each file, because many runners print no report without a test.
 */
export function untouchedCases(
  { base, tree, changed }: ChangedTree,
  named: readonly string[],
): readonly Omission[] {
  const edited = caseFilesIn(base).filter((path) => changed.includes(path));
  const files = edited.map((path) => {
    const find = supportAt(path)?.testing.untouchedCases;
    return {
      path,
      cases: find?.(textAt(base, path) ?? "", textAt(tree, path) ?? "").slice(1) ?? [],
    };
  });
  return omitCases(files, (name) => !named.some((text) => text.includes(name)));
}

const slowCaseMs = 30_000;

/** The cases that were slow in a run with this output, except those that hold a named test. */
export function slowCases(
  tree: Tree,
  output: string,
  named: readonly string[],
): readonly Omission[] {
  const slow = supportedLanguages
    .flatMap(({ testing }) => testing.cases?.slowIn(output, slowCaseMs) ?? [])
    .filter((name) => !named.some((text) => text.includes(name)));
  if (slow.length === 0) return [];
  return omitCases(separableCasesIn(tree, suiteFilesIn(tree)), (name) => slow.includes(name));
}

/** The tests of a package often list its `testdata` folder, and name no file in it. */
const ownersOf = (fixture: string, files: readonly Path[]): readonly Path[] =>
  files.filter(
    (path) =>
      supportAt(path)?.testing.compiledTests?.sharesFolder &&
      fixture.startsWith(`${folderPrefixOf(path)}testdata/`),
  );

/** @returns a function that gives the files which have a text, before or after the change. */
const openSearch = ({ base, tree }: Omit<ChangedTree, "changed">, files: readonly Path[]) =>
  memoizeByText((text) =>
    files.filter((path) => [tree, base].some((one) => textAt(one, path)?.includes(text))),
  );

const fixturesAmong = (paths: readonly string[], suite: ReadonlySet<string>) =>
  paths.filter((path) => !isCaseFile(path) && !suite.has(path));

function readersOf(
  fixture: string,
  files: readonly Path[],
  containing: ReturnType<typeof openSearch>,
): readonly Path[] {
  const byName = containing(fileNameOf(fixture));
  const naming = byName.length > 0 ? byName : containing(moduleName(fixture));
  return [...naming, ...ownersOf(fixture, files)];
}

/** Looking for more tests than these costs more than it can save. */
const namedMax = 500;

/**
 * The deletions that leave only the wanted test files, those that they or the command need, and
 * those that hold a named test. A wanted fixture stands for the test files that name it. Nothing is
 * deleted where no file would stay, or where a named test is not found.
 * @param base still has the named tests that the change removes or renames.
 */
export function deletionsToNarrow(
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  wanted: readonly string[],
  testNames: readonly string[],
  command: string,
): readonly Omission[] {
  if (testNames.length > namedMax) return [];
  const files = suiteFilesIn(tree);
  const [isWanted, isInSuite] = [new Set(wanted), new Set<string>(files)];
  const containing = openSearch({ base, tree }, files);
  const reading = fixturesAmong(wanted, isInSuite).flatMap((one) =>
    readersOf(one, files, containing),
  );
  // Any part of a name may be computed, so the one that the fewest files have is believed.
  const holding = testNames.map((name) =>
    partsOfTestName(name)
      .map((part) => (isInSuite.has(part) ? files.filter((one) => one === part) : containing(part)))
      .reduce((a, b) => (b.length > 0 && (a.length === 0 || b.length <= a.length) ? b : a), []),
  );
  const kept = [...files.filter((path) => isWanted.has(path)), ...reading, ...holding.flat()];
  if (kept.length === 0 || holding.some(({ length }) => length === 0)) return [];
  const edited = caseDataIn(tree).filter((path) => textAt(tree, path) !== textAt(base, path));
  const part = partWith([...kept, ...edited], files, tree, command);
  return [...part.deletions, ...casesBeside(kept, part.files, tree, [...testNames, command])];
}

/** Its file, groups and title, without parameters. */
const partsOfTestName = (name: string): readonly string[] =>
  withoutRepeatNumber(name)
    .replace(/\[.*$/su, "")
    .split(/::| > /u)
    .map((part) => part.replace(/^\w+\.(?=\w+$)/u, ""))
    .filter((part) => part.length > 2);

/** The tree without the test files that would keep the others from running. */
export const withoutSetAside = (tree: Tree, test?: { readonly setAside?: readonly Path[] }): Tree =>
  withChanges(tree, deletionsOf(test?.setAside ?? []));

// The part of a long suite that the sandbox runs.

export interface SuitePart {
  /** The test files that run. */
  readonly files: readonly Path[];
  /** The others and their snapshots, which are deleted from the base and the change alike. */
  readonly deletions: readonly Change[];
  /** The number of all test files. */
  readonly all: number;
}

/** What the journal keeps of a part: how many test files ran, and the first of them. */
export interface PartRun {
  readonly files: readonly string[];
  readonly ran: number;
  readonly all: number;
}

export const partRunOf = ({ files, all }: SuitePart): PartRun => ({
  files: files.slice(0, 20).map((path) => path.slice(0, 200)),
  ran: files.length,
  all,
});

/** The test files that can be left out, in the order of their paths. */
export function suiteFilesIn(tree: Tree, folder = ""): readonly Path[] {
  const compiled = compiledTestsIn(tree).filter((path) => isTestPath(path, tree));
  const inside = folder === "" ? "" : `${folder}/`;
  return [...caseFilesIn(tree), ...compiled].filter((path) => path.startsWith(inside)).sort();
}

const compiledTestsIn = selectPaths(
  (path) => supportAt(path)?.testing.compiledTests?.paths.test(path) === true,
);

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
 * The test files that the change edits, and as many of the nearest others as fit.
 * @param affected by imports; null where any may be.
 */
export function partFor(
  { base, tree, changed }: ChangedTree,
  affected: readonly string[] | null,
  { command, folder, charsMax }: Suite & { readonly charsMax: number },
): SuitePart {
  const all = suiteFilesIn(tree, folder);
  const chosen = all.filter((path) => changed.includes(path));
  const ranked = rankByNearness({ base, tree, changed }, all, affected)
    .filter(({ nearness }) => nearness > 0 || affected === null)
    .map(({ path }) => path);
  chosen.push(...firstThatFit(ranked, chosen, { all, tree, charsMax }));
  // Many runners print no report if they find no test, and the base lacks the new files.
  if (!chosen.some((path) => base.has(path))) {
    const { files } = samplePart(base, { command, folder });
    chosen.push(...files.filter((path) => tree.has(path)).slice(0, 1));
  }
  return partWith(chosen, all, tree, command);
}

interface ChangedTree {
  readonly base: Tree;
  readonly tree: Tree;
  readonly changed: readonly Path[];
}

export interface TimedSuite {
  readonly baseMs?: number | undefined;
  readonly folder?: string | undefined;
  /** Of its tests on the base. Where they start with a file, they show how much that file runs. */
  readonly names?: readonly string[];
  /** How long each of them took, where the runner tells. */
  readonly times?: readonly TestTime[];
  /**
   * The change edits a fixture or helper, which the whole suite will see only as edited. So more
   * files are chosen than an agent could wait for in a long suite.
   */
  readonly editsFixture?: boolean;
  /** So many changes are tested in the time of one. */
  readonly sharedBy?: number;
}

/** Tests that take this long are worth running in every try. */
const tryMs = 5000;
/** Agents wait for each try. */
export const tryMsMax = 20_000;
const [tryShareMin, tryShareMax] = [1 / 5, 1 / 2];
/** A part of a quick suite with so few files would take as long as all of it. */
const undividedFilesMax = 4;

/**
 * The existing test files to run between the whole suite on the base and that on the winner. In
 * many libraries every test imports all of the code, so they are only the nearest of those that the
 * change affects: up to half of a quick suite, and a fifth of a slow one, within `tryMsMax`.
 * @param affected by imports; null where any may be.
 * @returns null for the whole suite; none where no test is near.
 */
export function testsNear(
  change: ChangedTree,
  affected: readonly string[] | null,
  suite: TimedSuite,
): readonly string[] | null {
  const { baseMs, folder, editsFixture } = suite;
  if (baseMs === undefined) return affected;
  const { tree } = change;
  const all = suiteFilesIn(tree, folder);
  if (baseMs <= tryMs && all.length <= undividedFilesMax) return affected;
  if (all.length === 0) return null;
  const reached = affected && new Set(affected);
  const ranked = rankByNearness(change, all, affected)
    .filter(({ path, nearness }) => (reached ? reached.has(path) : nearness > 0))
    .map(({ path }) => path);
  const wanted = editsFixture ? ranked : withoutSlowFiles(inChangedPackages(ranked, change), suite);
  return fitIntoTry(tree, wanted, suite);
}

/** The share of all the tests' time that a file has; 0 where their names start with no file. */
function sharesIn(times: readonly TestTime[], folder = ""): (path: Path) => number {
  const inside = folder ? `${folder}/` : "";
  const byFile = Map.groupBy(times, ({ name }) => inside + name.split(/::| > /u, 1).join());
  const sum = (some: readonly TestTime[]) => some.reduce((all, { time }) => all + time, 0);
  const whole = sum(times) || 1;
  return (path) => sum(byFile.get(path) ?? []) / whole;
}

/** Without the files that alone were measured to take twice as long as a try should. */
export function withoutSlowFiles(files: readonly Path[], suite: TimedSuite): readonly Path[] {
  const shareOf = sharesIn(suite.times ?? [], suite.folder);
  return files.filter((path) => shareOf(path) * (suite.baseMs ?? 0) <= 2 * tryMsMax);
}

/**
 * The first of the ranked test files that a try has time for.
 * @param given those that run in any case, and use up some of that time.
 */
export function fitIntoTry(
  tree: Tree,
  ranked: readonly Path[],
  { baseMs = 0, folder, names = [], editsFixture, sharedBy = 1 }: TimedSuite,
  given: readonly Path[] = [],
): readonly Path[] {
  const cases = names.map((name) => ({ name, time: 1 }));
  const shareOf = sharesIn(cases, folder);
  const all = suiteFilesIn(tree, folder);
  const allChars = charsIn(tree, all);
  // A short file can generate thousands of cases, and then counts as their share of the suite.
  const sizeOf = (path: Path): number => Math.max(charsIn(tree, [path]), allChars * shareOf(path));
  const share = Math.min(tryShareMax, Math.max(tryShareMin, tryMs / baseMs));
  const charsMax = (editsFixture ? share : Math.min(share, tryMsMax / baseMs)) * allChars;
  // A file whose cases can be left out costs nothing where it stays only for its helpers.
  const inseparable = all.filter((path) => !supportAt(path)?.testing.cases);
  const room = given.reduce((left, path) => left - sizeOf(path), charsMax / sharedBy);
  return firstThatFit(ranked, given, { all: inseparable, tree, charsMax: room }, sizeOf);
}

/**
 * The wanted test files, and in place of each fixture or helper the nearest of those that read it.
 * All readers of a helper can be the whole suite. Where no file would stay, the nearest ones do.
 */
export function withNearestReaders(
  change: ChangedTree,
  wanted: readonly string[],
  suite: TimedSuite,
): readonly Path[] {
  const all = suiteFilesIn(change.tree);
  const [own, containing] = [all.filter((one) => wanted.includes(one)), openSearch(change, all)];
  const readers = new Set(
    fixturesAmong(wanted, new Set(all)).flatMap((fixture) => {
      // A test that makes a case of each file in a folder names only that folder.
      const byFolder = folderOf(fixture).split("/").slice(1).toReversed().map(containing);
      return [readersOf(fixture, all, containing), ...byFolder].find((one) => one[0]) ?? [];
    }),
  );
  if (readers.size === 0 && own.length > 0) return own;
  const ranked = rankByNearness(change, all, null).map(({ path }) => path);
  const among = readers.size > 0 ? readers : new Set(suiteFilesIn(change.tree, suite.folder));
  const reading = ranked.filter((path) => among.has(path));
  const quick = withoutSlowFiles(reading, suite);
  const candidates = quick.length + own.length > 0 ? quick : reading;
  // They run with the new code and without it.
  return [...own, ...fitIntoTry(change.tree, candidates, { ...suite, sharedBy: 2 }, own)];
}

/**
 * The tests of the packages whose code changes, if those have any. Other packages often use that
 * code through a build, so their tests are left to the whole suite.
 */
function inChangedPackages(tests: readonly Path[], { tree, changed }: ChangedTree) {
  const packages = new Set(manifestsIn(tree).map(folderOf));
  const packageOf = (path: string): string =>
    path === "" || packages.has(path) ? path : packageOf(folderOf(path));
  const touched = new Set(changed.filter((path) => !isDocument(path)).map(packageOf));
  const own = tests.filter((path) => touched.has(packageOf(path)));
  return own.length > 0 ? own : tests;
}

/** All test files that may reach a change: those that it edits, and then the nearest first. */
export function testsReaching(change: ChangedTree, folder?: string): readonly Path[] {
  const { tree, changed } = change;
  const all = suiteFilesIn(tree, folder);
  const affected = affectedTests(indexImports(tree), tree, changed);
  const reached = new Set(affected ?? all);
  // With the definitions alone, the order outlasts further edits, and so do the base's outcomes.
  const others = rankByNearness(change, all, affected, "definitions").map(({ path }) => path);
  return [
    ...all.filter((one) => changed.includes(one)),
    ...others.filter((one) => reached.has(one)),
  ];
}

function indexImports(tree: Tree): ImportIndex {
  const files = [...tree.keys()].flatMap((path) => {
    // A component of a front end imports as JavaScript does.
    const support = supportAt(path.replace(/\.(?:vue|svelte|astro)$/u, ".js"));
    const names = support?.testing.importsIn?.(textAt(tree, path) ?? "");
    return !names ? [] : { path, facts: { imports: [...new Set(names)].map(nameHash) } };
  });
  return { files, unread: 0 };
}

/**
 * The test files that the change leaves alone. First come those that are named after a changed
 * file, then those that import it, lie beside it, or mention it or a rare name of its new lines.
 */
function rankByNearness(
  { base, tree, changed }: ChangedTree,
  all: readonly Path[],
  affected: readonly string[] | null,
  source: NameSource = "lines",
) {
  const others = changed.filter((path) => !all.includes(path));
  const stems = [...new Set(others.map((path) => stemOf(path).toLowerCase()))];
  const [folders, reached] = [new Set(others.map(folderOf)), new Set(affected)];
  const areas = new Set(others.flatMap((path) => areaOf(path) ?? []));
  const mentions = (text: string): boolean => {
    const lower = text.toLowerCase();
    return stems.some((one) => lower.includes(one));
  };
  const rarities = new Map<Path, number>();
  const names = others
    .filter((path) => supportAt(path) !== undefined && !isDocument(path))
    .flatMap((path) => changedNames(textAt(base, path) ?? "", textAt(tree, path) ?? "", source));
  for (const name of [...new Set(names)].slice(0, changedNamesMax)) {
    const users = all.filter((path) => textAt(tree, path)?.includes(name));
    if (users.length > Math.max(1, all.length / 2)) continue;
    for (const path of users) rarities.set(path, (rarities.get(path) ?? 0) + 1 / users.length);
  }
  const nearnessOf = (path: Path): number =>
    8 * Number(mentions(fileNameOf(path))) +
    4 * Number(reached.has(path)) +
    2 * Number(folders.has(folderOf(path)) || areas.has(areaOf(path) ?? "")) +
    Number(mentions(textAt(tree, path) ?? "")) +
    Math.min(1, (rarities.get(path) ?? 0) / 4);
  return all
    .filter((path) => !changed.includes(path))
    .map((path) => ({ path, nearness: nearnessOf(path) }))
    .sort((a, b) => b.nearness - a.nearness);
}

/** `shop/cart/sum.py`, `shop/cart/tests/test_a.py` and `tests/cart/test_b.py` are all in `cart`. */
const areaOf = (path: Path): string | undefined =>
  folderOf(path)
    .split("/")
    .findLast((name) => !/^(?:_*(?:tests?|specs?)_*|src|lib|)$/u.test(name));

const changedNamesMax = 100;
const definition = /\b(?:def|func|function|class)\b/u;

type NameSource = "lines" | "definitions";

/** The names in the definitions above the lines that only one text has, and in those lines. */
function changedNames(before: string, after: string, source: NameSource): readonly string[] {
  const namesIn = (text: string, other: string): readonly string[] => {
    const common = new Set(other.split("\n"));
    let head = "";
    return text.split("\n").flatMap((line) => {
      if (definition.test(line)) head = line;
      const isCode = !common.has(line) && !/^\s*(?:#|\/[/*]|\*)/u.test(line);
      const read = source === "lines" ? `${head} ${line}` : head || line;
      return (isCode && read.slice(0, 500).match(/[a-z_]\w{3,}/giu)) || [];
    });
  };
  return [...namesIn(before, after), ...namesIn(after, before)];
}

/** The first of the ranked files that fit, with those that they need, beside the `given` ones. */
export function firstThatFit(
  ranked: readonly Path[],
  given: readonly Path[],
  { all, tree, charsMax }: { all: readonly Path[]; tree: Tree; charsMax: number },
  sizeOf = (path: Path): number => charsIn(tree, [path]),
): readonly Path[] {
  const chosen = [...given];
  let room = charsMax;
  for (const [i, path] of ranked.slice(0, rankedMax).entries()) {
    const added = withNeeded([path], all, tree).filter((one) => !chosen.includes(one));
    const chars = added.reduce((sum, one) => sum + sizeOf(one), 0);
    // The nearest file is the likeliest to break, so it runs whatever its size.
    if (chars > room && i > 0) continue;
    chosen.push(...added);
    room -= chars;
    if (room <= 0) break;
  }
  return chosen.slice(given.length);
}

/** The chosen files of a suite, with those that they or the command need. */
export function partWith(
  chosen: readonly Path[],
  all: readonly Path[],
  tree: Tree,
  command: string,
): SuitePart {
  const named = all.filter((path) => isNamedIn(command, path, all));
  const kept = new Set(withNeeded([...chosen, ...named], all, tree));
  const left = all.filter((path) => !kept.has(path));
  // Jest fails if it finds a snapshot file without its test.
  const snapshots = snapshotsIn(tree);
  const tests = new Set<string>(snapshots.length > 0 ? left : []);
  const orphans = snapshots.filter((path) => tests.has(path.replace(snapshotFile, "$1")));
  return {
    files: [...kept],
    deletions: deletionsOf([...left, ...orphans]),
    all: kept.size + left.length,
  };
}

const snapshotFile = /__snapshots__\/([^/]{1,255})\.snap$/u;
const snapshotsIn = selectPaths((path) => snapshotFile.test(path));
