// Whether a tree still has the work of a unit. Only lines count and no history, so a squash or a
// rebase keeps the work, and a revert loses it just like a reset.
import { isProse, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { hashContent } from "../patch/edit.ts";
import type { Path, Tree } from "../tree.ts";

/** What a unit did to one file. */
interface FileStep {
  readonly path: Path;
  readonly kind: "code" | "prose" | "test";
  readonly isNew: boolean;
  /** The lines that the file had before. */
  readonly old: ReadonlySet<string>;
  readonly added: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
}

export interface UnitStep {
  readonly unit: number;
  readonly isAmendment: boolean;
  readonly files: readonly FileStep[];
}

/**
 * Each as its tokens with spaces between them, without a trailing comment or what a formatter
 * changes. Lines that are only punctuation are left out.
 */
function linesIn(tree: Tree, path: Path): readonly string[] {
  const content = tree.get(path)?.content;
  if (typeof content !== "string") return [];
  return content
    .split("\n")
    .map((line) => line.replace(/(?<=\S)\s+(?:#|\/\/)\s.*/u, "").replace(/['`]/gu, '"'))
    .filter((line) => /[\p{L}\d]/u.test(line))
    .map((line) => line.match(/[\p{L}\d_]+|[^\s;,]/gu)?.join(" ") ?? "");
}

/** Brackets, dots and quotes are in most lines, so they do not make two of them alike. */
const tokensOf = (line: string): ReadonlySet<string> => new Set(line.match(/[^ ()[\]{}.:"]+/gu));

function isEditedIn(edits: readonly ReadonlySet<string>[], line: string): boolean {
  const tokens = [...tokensOf(line)];
  return edits.some((edit) => tokens.filter((one) => edit.has(one)).length * 2 > tokens.length);
}

/** It stands for the lines of a binary file, and of a change that only moves or repeats lines. */
const wholeFile = (tree: Tree, path: Path): string =>
  `\0${tree.get(path)?.mode} ${hashContent(tree.get(path))}`;

export function fileStepOf(before: Tree, after: Tree, path: Path): FileStep {
  const [old, fresh] = [new Set(linesIn(before, path)), new Set(linesIn(after, path))];
  const [added, removed] = [fresh.difference(old), old.difference(fresh)];
  if (added.size + removed.size === 0) removed.add(wholeFile(before, path));
  const kind = isTestPath(path, after) ? "test" : isProse(path) ? "prose" : "code";
  return { path, kind, isNew: !before.has(path), old, added, removed };
}

/**
 * The planned units whose work the tree lacks.
 * @param steps in the order of their merges.
 * @param changes all that the tree differs in from the base of the run.
 */
export function findMissingUnits(
  steps: readonly UnitStep[],
  tree: Tree,
  changes: readonly FileStep[],
): readonly number[] {
  const planned = Map.groupBy(
    steps.flatMap(({ isAmendment, files }) => (isAmendment ? [] : files)),
    ({ path }) => path,
  );
  const rewrites = changes.map(({ path, added }) => {
    const isPlanned = (line: string) => planned.get(path)?.some((one) => one.added.has(line));
    return { path, lines: [...added].filter((line) => !isPlanned(line)) };
  });
  const kept: UnitStep[] = [];
  for (const [n, step] of [...steps.entries()].toReversed()) {
    const { code, prose, test = [] } = Object.groupBy(step.files, ({ kind }) => kind);
    const around = { tree, rewrites, earlier: steps.slice(0, n), later: kept };
    const signs = (code ?? prose ?? test).flatMap((file) => signsOf(file, around));
    // Half is enough, because people may edit the work. Undoing it leaves nothing.
    if (signs.filter(Boolean).length * 2 >= signs.length) kept.push(step);
  }
  return steps.flatMap((step) => (step.isAmendment || kept.includes(step) ? [] : step.unit));
}

interface Surroundings {
  readonly tree: Tree;
  /** The new lines of each file that no planned unit wrote there. They may be its work, edited. */
  readonly rewrites: readonly { readonly path: Path; readonly lines: readonly string[] }[];
  readonly earlier: readonly UnitStep[];
  /** Only those that the tree has. */
  readonly later: readonly UnitStep[];
}

/** For each changed line, whether the tree has that change, or later work that has replaced it. */
function signsOf(file: FileStep, { tree, rewrites, earlier, later }: Surroundings): boolean[] {
  // Similar lines count only where the work is, because a merge of the base brings many others.
  const rewritten = rewrites
    .filter(({ path, lines }) => path === file.path || lines.some((one) => file.added.has(one)))
    .flatMap(({ lines }) => lines.filter((one) => !file.old.has(one)));
  const [moved, edits] = [new Set(rewritten), rewritten.map(tokensOf)];
  const present = new Set([...linesIn(tree, file.path), wholeFile(tree, file.path)]);
  const inFile = (steps: readonly UnitStep[], how: "added" | "removed") => {
    const files = steps.flatMap((step) => step.files.filter(({ path }) => path === file.path));
    return new Set(files.flatMap((one) => [...one[how]]));
  };
  const replacing = later.filter((step) => replaces(step, file));
  const [replaced, restored] = [inFile(replacing, "removed"), inFile(replacing, "added")];
  const [addedLater, addedEarlier] = [inFile(later, "added"), inFile(earlier, "added")];
  return [
    ...[...file.added].flatMap((line) => {
      if (replaced.has(line)) return true;
      // A line that later work has written too says nothing about this work.
      return addedLater.has(line)
        ? []
        : present.has(line) || moved.has(line) || isEditedIn(edits, line);
    }),
    ...[...file.removed].flatMap((line) => {
      if (present.has(line)) return restored.has(line);
      // Neither does the absence of a line that may have gone with earlier work.
      return addedEarlier.has(line) ? [] : true;
    }),
  ];
}

/** An amendment that writes nothing in the place of earlier work has taken that out. */
const replaces = ({ isAmendment, files }: UnitStep, earlier: FileStep): boolean =>
  !isAmendment ||
  files.some(({ path, kind, isNew, added }) =>
    path === earlier.path ? !added.isSubsetOf(earlier.removed) : kind === "code" && isNew,
  );
