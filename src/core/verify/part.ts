// The part of a long suite that the sandbox runs. The command stays; other test files are deleted.
import { stemOf } from "../context/look.ts";
import { folderOf } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { isTestPath } from "../red-flags/paths.ts";
import { textAt, type Change, type Path, type Tree } from "../tree.ts";
import { caseFilesIn } from "./narrow.ts";

export interface Part {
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

export const recordOf = ({ files, deletions }: Part): PartRun => ({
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
export function samplePart(tree: Tree, { command, folder }: Suite): Part {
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
): Part {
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

function partWith(
  chosen: readonly Path[],
  all: readonly Path[],
  tree: Tree,
  command: string,
): Part {
  const named = all.filter((path) => command.includes(nameOf(path)));
  const kept = new Set(withNeeded([...chosen, ...named], all, tree));
  return {
    files: [...kept],
    deletions: all.flatMap((path) => (kept.has(path) ? [] : { path, entry: null })),
  };
}

const nameOf = (path: Path): string => path.slice(path.lastIndexOf("/") + 1, path.lastIndexOf("."));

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
