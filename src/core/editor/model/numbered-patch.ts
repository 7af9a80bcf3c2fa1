// A patch whose changed lines have numbers, and the trees that some of those lines make.
import { digest } from "../../kernel.ts";
import { findMoves } from "../../patch/between.ts";
import { changedLines, compareLines, linesOf, type DiffRow } from "../../patch/diff.ts";
import { isSameEntry, type Change, type Entry, type Path, type Tree } from "../../tree.ts";

interface NumberedRow extends DiffRow {
  /** Null for a line that stays. */
  readonly number: number | null;
}

interface NumberedFile extends Change {
  /** Where the file was before. Its first number is the move, which the others imply. */
  readonly from?: Path;
  readonly first: number;
  readonly last: number;
  /** Null for a file that changes as a whole, under one number. */
  readonly rows: readonly NumberedRow[] | null;
  /** The lines that a reviewer reads if it changes as a whole. */
  readonly wholeLines: number;
}

export type NumberedPatch = readonly NumberedFile[];

/** Says whether the line or file of a number is among some. */
export type Selection = (number: number) => boolean;

const isPlainText = ({ mode, content }: Entry): boolean =>
  (mode === "100644" || mode === "100755") &&
  typeof content === "string" &&
  !content.includes("\0");

function rowsOf(old: Entry | undefined, now: Entry | null): readonly DiffRow[] | null {
  if (!now || !isPlainText(now) || (old && !isPlainText(old))) return null;
  // Lines in two encodings cannot be mixed in one commit.
  if (old && old.encoding !== now.encoding) return null;
  const rows = compareLines(linesOf(String(old?.content ?? "")), linesOf(String(now.content)));
  return rows.some(({ sign }) => sign !== " ") ? rows : null;
}

/** @param generated files that nobody reads, which are never divided. */
export function numberLines(
  base: Tree,
  changes: readonly Change[],
  generated: readonly Path[],
): NumberedPatch {
  const real = changes.filter(
    ({ path, entry }) => !isSameEntry(base.get(path), entry ?? undefined),
  );
  const removed = real.flatMap(({ path, entry }) => (entry ? [] : path));
  const added = real.flatMap(({ path, entry }) =>
    entry && !base.has(path) ? [[path, entry] as const] : [],
  );
  const sources = findMoves(base, removed, new Map(added));
  const [moved, made] = [new Set(sources.values()), new Set(generated)];
  let next = 1;
  return real
    .filter(({ path }) => !moved.has(path))
    .toSorted((a, b) => (a.path < b.path ? -1 : 1))
    .map(({ path, entry }) => {
      const [first, isGenerated, from] = [next, made.has(path), sources.get(path)];
      const plain = isGenerated ? null : rowsOf(base.get(from ?? path), entry);
      if (!plain || from) next += 1;
      const rows = plain?.map((row) => ({ ...row, number: row.sign === " " ? null : next++ }));
      const wholeLines = rows || isGenerated || from ? 0 : changedLines(base, [{ path, entry }]);
      return {
        path,
        entry,
        first,
        last: next - 1,
        rows: rows ?? null,
        wholeLines,
        ...(from && { from }),
      };
    });
}

const numbersOf = ({ first, last }: NumberedFile): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, n) => first + n);

export const countLines = (patch: NumberedPatch, has: Selection = () => true): number =>
  patch.reduce(
    (sum, file) => sum + numbersOf(file).filter(has).length * (file.rows ? 1 : file.wholeLines),
    0,
  );

export const pathsWith = (patch: NumberedPatch, has: Selection): readonly Path[] =>
  patch
    .filter((file) => numbersOf(file).some(has))
    .flatMap(({ path, from }) => (from ? [from, path] : path));

/** The changes to the base that the selected lines make. All lines together make the patch. */
export function changesWith(patch: NumberedPatch, has: Selection): readonly Change[] {
  return patch.flatMap((file) => {
    const { path, entry, rows, from } = file;
    if (!numbersOf(file).some(has)) return [];
    const gone = from ? [{ path: from, entry: null }] : [];
    if (!rows || !entry || numbersOf(file).every(has)) return [...gone, { path, entry }];
    const lines = rows
      .filter(({ sign, number }) => number === null || has(number) === (sign === "+"))
      .map(({ text }) => text);
    // A last line without a line break may now have others after it.
    const ended = lines.map((one, n) => (n < lines.length - 1 ? one.replace(/\n?$/u, "\n") : one));
    return [...gone, { path, entry: { ...entry, content: ended.join("") } }];
  });
}

/** Stays the same on a base that has moved, as long as each number means the same line. */
export const digestOfLines = (patch: NumberedPatch): string =>
  digest(
    JSON.stringify(
      patch.map(({ path, rows }) => [path, rows?.filter(({ number }) => number !== null)]),
    ),
  );

/** Where a file gives way to a folder of its name, or the reverse, only all changes make a tree. */
export const swapsFileAndFolder = (patch: NumberedPatch): boolean =>
  pathsWith(patch, () => true).some((path, _, all) =>
    all.some((other) => other.startsWith(`${path}/`)),
  );

const [contextLines, lineCharsMax] = [3, 200];

/** The patch as the editor reads it. */
export const numberedText = (patch: NumberedPatch): string => patch.map(fileText).join("\n\n");

function fileText({ path, entry, first, last, rows, wholeLines, from }: NumberedFile): string {
  if (!rows) {
    const what = from ? `is moved from ${from}` : entry ? "changes as a whole" : "is deleted";
    return `== ${path} ${what}, under the number ${first}, and counts as ${wholeLines} lines`;
  }
  const isShown = (at: number): boolean =>
    rows.slice(Math.max(0, at - contextLines), at + contextLines + 1).some(({ number }) => number);
  const lines = rows.flatMap(({ number, sign, text }, at) => {
    if (isShown(at)) return `${number ?? ""}${sign}${text.trimEnd().slice(0, lineCharsMax)}`;
    return at > 0 && isShown(at - 1) ? "…" : [];
  });
  const move = from ? [`${first} is the move from ${from}`] : [];
  return [`== ${path}, numbers ${first}-${last}`, ...move, ...lines].join("\n").toWellFormed();
}
