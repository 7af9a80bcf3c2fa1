// Compares and merges texts by lines, and writes a change as a unified diff, to read or to apply.
import { diffArrays } from "diff";
import { isReencoded } from "../text/file-content.ts";
import { isSameEntry, type Change, type Entry, type Tree } from "../tree.ts";

/** A line that is kept, removed or added. */
export interface DiffRow {
  readonly sign: " " | "-" | "+";
  readonly text: string;
}

/** Time and memory grow with the square of this. */
const distanceMax = 2000;

/** Every line with its line ending; the last may have none. */
export const linesOf = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** The line ending that most lines of a text have; `\n` for a text of one line. */
export function endingOf(text: string): "\n" | "\r\n" {
  const windows = text.split("\r\n").length - 1;
  return windows * 2 > text.split("\n").length - 1 ? "\r\n" : "\n";
}

/**
 * All lines of both lists with the fewest removed and added. Beyond 2,000 of those, all between the
 * first and last difference count as replaced.
 */
export function compareLines(old: readonly string[], now: readonly string[]): readonly DiffRow[] {
  const [head, tail] = sharedEnds(old, now);
  const [a, b] = [old.slice(head, old.length - tail), now.slice(head, now.length - tail)];
  const rows = diffArrays(a, b, { maxEditLength: distanceMax })?.flatMap((part) =>
    withSign(part.added ? "+" : part.removed ? "-" : " ", part.value),
  );
  return [
    ...withSign(" ", old.slice(0, head)),
    ...(rows ?? [...withSign("-", a), ...withSign("+", b)]),
    ...withSign(" ", old.slice(old.length - tail)),
  ];
}

/** Lines that are replaced without a kept line between them. */
interface Replacement {
  /** How many lines of the old text, and of the new one, come before it. */
  readonly oldStart: number;
  readonly newStart: number;
  readonly removed: string[];
  readonly added: string[];
}

export function findReplacements(old: string, now: string): readonly Replacement[] {
  const found: Replacement[] = [];
  const rows = compareLines(linesOf(old), linesOf(now));
  let [oldStart, newStart] = [0, 0];
  for (const [n, { sign, text }] of rows.entries()) {
    const isFirst = sign !== " " && (rows[n - 1]?.sign ?? " ") === " ";
    if (isFirst) found.push({ oldStart, newStart, removed: [], added: [] });
    if (sign !== " ") found.at(-1)?.[sign === "+" ? "added" : "removed"].push(text);
    if (sign !== "+") oldStart += 1;
    if (sign !== "-") newStart += 1;
  }
  return found;
}

/** How many items two sequences share at their start, and how many of the rest at their end. */
export function sharedEnds<T extends string | readonly string[]>(a: T, b: T): [number, number] {
  const most = Math.min(a.length, b.length);
  let [head, tail] = [0, 0];
  while (head < most && a[head] === b[head]) head += 1;
  while (head + tail < most && a.at(-1 - tail) === b.at(-1 - tail)) tail += 1;
  return [head, tail];
}

const withSign = (sign: DiffRow["sign"], lines: readonly string[]): readonly DiffRow[] =>
  lines.map((text) => ({ sign, text }));

const contextLines = 3;
const lineCharsMax = 400;
const contextChars = 80;

/**
 * A unified diff with three lines of context and no final newline; "" when nothing changes.
 * Lines of over 400 characters are shortened around their difference.
 */
export function diffOf(tree: Tree, changes: readonly Change[]): string {
  return changes.flatMap((change) => fileDiff(tree, change, rowText)).join("\n");
}

/** The same with every line as it is, so that `git apply` takes it. Binary files are only named. */
export const exactDiffOf = (tree: Tree, changes: readonly Change[]): string =>
  changes.flatMap((change) => fileDiff(tree, change, exactRowText)).join("\n");

const exactRowText = ({ sign, text }: DiffRow): string =>
  sign + (text.endsWith("\n") ? text.slice(0, -1) : `${text}\n\\ No newline at end of file`);

/** Added plus removed lines, as `git diff --numstat` counts them; binary files have none. */
export function changedLines(tree: Tree, changes: readonly Change[]): number {
  return changes.flatMap((one) => rowsOf(tree, one) ?? []).filter(({ sign }) => sign !== " ")
    .length;
}

function rowsOf(tree: Tree, { path, entry }: Change): readonly DiffRow[] | null {
  const [old, now] = [tree.get(path)?.content ?? "", entry?.content ?? ""];
  if (typeof old !== "string" || typeof now !== "string") return null;
  if (old.includes("\0") || now.includes("\0")) return null;
  return compareLines(linesOf(old), linesOf(now));
}

function fileDiff(tree: Tree, change: Change, show: typeof rowText): readonly string[] {
  const { path, entry } = change;
  const old = tree.get(path);
  if (isSameEntry(old, entry ?? undefined)) return [];
  const notes = [...modeLines(old, entry), ...encodingLines(old, entry)];
  const head = notes.length === 0 ? [] : [`diff --git a/${path} b/${path}`, ...notes];
  if (old && entry && isSameEntry({ ...old, mode: entry.mode }, entry)) return head;
  const rows = rowsOf(tree, change);
  if (rows === null) {
    return [...head, `Binary file ${path} ${!old ? "is added" : entry ? "differs" : "is deleted"}`];
  }
  return [
    ...head,
    `--- ${old ? `a/${path}` : "/dev/null"}`,
    `+++ ${entry ? `b/${path}` : "/dev/null"}`,
    ...hunkLines(rows, show),
  ];
}

/** As Git writes them, but the usual mode of a new file goes without saying. */
function modeLines(old: Entry | undefined, now: Entry | null): readonly string[] {
  if (!now || now.mode === (old?.mode ?? "100644")) return [];
  return old ? [`old mode ${old.mode}`, `new mode ${now.mode}`] : [`new file mode ${now.mode}`];
}

const encodingLines = (old: Entry | undefined, now: Entry | null): readonly string[] =>
  old && now && isReencoded(old, now)
    ? [`old encoding ${old.encoding ?? "utf-8"}`, `new encoding ${now.encoding ?? "utf-8"}`]
    : [];

function hunkLines(rows: readonly DiffRow[], show: typeof rowText): readonly string[] {
  const spans: { start: number; end: number }[] = [];
  for (const [n, { sign }] of rows.entries()) {
    if (sign === " ") continue;
    const [last, end] = [spans.at(-1), n + contextLines + 1];
    if (last && n - contextLines <= last.end) last.end = end;
    else spans.push({ start: Math.max(0, n - contextLines), end });
  }
  return spans.flatMap(({ start, end }) => {
    const own = rows.slice(start, end);
    const range = (without: DiffRow["sign"]): string => {
      const count = (some: readonly DiffRow[]) =>
        some.filter(({ sign }) => sign !== without).length;
      return `${count(rows.slice(0, start)) + Math.min(1, count(own))},${count(own)}`;
    };
    return [`@@ -${range("+")} +${range("-")} @@`, ...own.map(show)];
  });
}

function rowText({ sign, text }: DiffRow, n: number, hunk: readonly DiffRow[]): string {
  const line = text.replace(/\r?\n$/, "");
  const note = line === text && sign !== " " ? "\n\\ No newline at end of file" : "";
  if (line.length <= lineCharsMax) return sign + line + note;
  if (sign === " ") return ` ${line.slice(0, contextChars)}…`;
  // What is new is shown in full: a reviewer must be able to see all of it.
  const other = counterpartOf(n, hunk).replace(/\r?\n$/, "");
  const [head, tail] = sharedEnds(line, other);
  const from = Math.max(0, head - contextChars);
  const to = Math.min(
    line.length - tail + contextChars,
    sign === "-" ? from + lineCharsMax : Infinity,
  );
  return (
    sign + `${from > 0 ? "…" : ""}${line.slice(from, to)}${to < line.length ? "…" : ""}` + note
  );
}

/** The line that replaces row `n` or is replaced by it, by position; "" when there is none. */
function counterpartOf(n: number, hunk: readonly DiffRow[]): string {
  const start = hunk.findLastIndex(({ sign }, at) => at < n && sign === " ") + 1;
  const end = hunk.findIndex(({ sign }, at) => at > n && sign === " ");
  const same = ({ sign }: DiffRow): boolean => sign === hunk[n]?.sign;
  const others = hunk.slice(start, end < 0 ? undefined : end).filter((row) => !same(row));
  return others[hunk.slice(start, n).filter(same).length]?.text ?? "";
}

/** The line of `old` in whose place a line of `now` stands, counted from 1; "" without one. */
export function replacedLine(old: string, now: string, line: number): string {
  const rows = compareLines(linesOf(old), linesOf(now));
  const at = [...rows.keys()].filter((n) => rows[n]?.sign !== "-")[line - 1] ?? -1;
  return rows[at]?.sign === "+" ? counterpartOf(at, rows) : "";
}

/** Replaces the lines of the common text from `start` up to `end`. */
interface Hunk {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly isOurs: boolean;
}

/**
 * A three-way merge by lines. As in Git, changes that touch each other conflict.
 * @returns the merged text, which has `theirs` wherever the two conflict.
 */
export function mergeText(common: string, ours: string, theirs: string) {
  const lines = linesOf(common);
  const hunks = [...hunksOf(common, ours, true), ...hunksOf(common, theirs, false)];
  const groups: { start: number; end: number; hunks: Hunk[] }[] = [];
  for (const hunk of hunks.toSorted((a, b) => a.start - b.start)) {
    const last = groups.at(-1);
    if (last && hunk.start <= last.end) {
      last.end = Math.max(last.end, hunk.end);
      last.hunks.push(hunk);
    } else groups.push({ start: hunk.start, end: hunk.end, hunks: [hunk] });
  }
  let isClean = true;
  const chosen = groups.flatMap(({ start, end, hunks: all }) => {
    const [own, other] = [all.filter((one) => one.isOurs), all.filter((one) => !one.isOurs)];
    if (own.length === 0 || other.length === 0) return all;
    isClean &&= applyHunks(lines, own, start, end) === applyHunks(lines, other, start, end);
    return other;
  });
  return { text: applyHunks(lines, chosen, 0, lines.length), isClean };
}

const hunksOf = (common: string, changed: string, isOurs: boolean): readonly Hunk[] =>
  findReplacements(common, changed).map(({ oldStart: start, removed, added }) => ({
    start,
    end: start + removed.length,
    text: added.join(""),
    isOurs,
  }));

function applyHunks(lines: readonly string[], hunks: readonly Hunk[], start: number, end: number) {
  let [text, at] = ["", start];
  for (const hunk of hunks) {
    text += lines.slice(at, hunk.start).join("") + hunk.text;
    at = hunk.end;
  }
  return text + lines.slice(at, end).join("");
}
