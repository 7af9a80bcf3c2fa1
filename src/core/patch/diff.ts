// A change as a unified diff for models and people to read; it is never applied.
import { isSameEntry, type Change, type Entry, type Tree } from "../tree.ts";
import { compareLines, linesOf, type Row } from "./lines.ts";

const contextLines = 3;
const lineCharsMax = 400;
const contextChars = 80;

/**
 * A unified diff with three lines of context and no final newline; "" when nothing changes.
 * Lines of over 400 characters are shortened around their difference.
 */
export function diffOf(tree: Tree, changes: readonly Change[]): string {
  return changes.flatMap((change) => fileDiff(tree, change)).join("\n");
}

/** Added plus removed lines, as `git diff --numstat` counts them; binary files have none. */
export function changedLines(tree: Tree, changes: readonly Change[]): number {
  return changes.flatMap((one) => rowsOf(tree, one) ?? []).filter(({ sign }) => sign !== " ")
    .length;
}

function rowsOf(tree: Tree, { path, entry }: Change): readonly Row[] | null {
  const [old, now] = [tree.get(path)?.content ?? "", entry?.content ?? ""];
  if (typeof old !== "string" || typeof now !== "string") return null;
  if (old.includes("\0") || now.includes("\0")) return null;
  return compareLines(linesOf(old), linesOf(now));
}

function fileDiff(tree: Tree, change: Change): readonly string[] {
  const { path, entry } = change;
  const old = tree.get(path);
  if (isSameEntry(old, entry ?? undefined)) return [];
  const modes = modeLines(old, entry);
  const head = modes.length === 0 ? [] : [`diff --git a/${path} b/${path}`, ...modes];
  if (old && entry && isSameEntry({ ...old, mode: entry.mode }, entry)) return head;
  const rows = rowsOf(tree, change);
  if (rows === null) {
    return [...head, `Binary file ${path} ${!old ? "is added" : entry ? "differs" : "is deleted"}`];
  }
  return [
    ...head,
    `--- ${old ? `a/${path}` : "/dev/null"}`,
    `+++ ${entry ? `b/${path}` : "/dev/null"}`,
    ...hunks(rows),
  ];
}

/** As Git writes them, but the usual mode of a new file goes without saying. */
function modeLines(old: Entry | undefined, now: Entry | null): readonly string[] {
  if (!now || now.mode === (old?.mode ?? "100644")) return [];
  return old ? [`old mode ${old.mode}`, `new mode ${now.mode}`] : [`new file mode ${now.mode}`];
}

function hunks(rows: readonly Row[]): readonly string[] {
  const spans: { start: number; end: number }[] = [];
  for (const [n, { sign }] of rows.entries()) {
    if (sign === " ") continue;
    const [last, end] = [spans.at(-1), n + contextLines + 1];
    if (last && n - contextLines <= last.end) last.end = end;
    else spans.push({ start: Math.max(0, n - contextLines), end });
  }
  return spans.flatMap(({ start, end }) => {
    const own = rows.slice(start, end);
    const range = (without: Row["sign"]): string => {
      const count = (some: readonly Row[]) => some.filter(({ sign }) => sign !== without).length;
      return `${count(rows.slice(0, start)) + Math.min(1, count(own))},${count(own)}`;
    };
    return [`@@ -${range("+")} +${range("-")} @@`, ...own.map(shown)];
  });
}

function shown({ sign, text }: Row, n: number, hunk: readonly Row[]): string {
  const line = text.replace(/\r?\n$/, "");
  const note = line === text && sign !== " " ? "\n\\ No newline at end of file" : "";
  if (line.length <= lineCharsMax) return sign + line + note;
  if (sign === " ") return ` ${line.slice(0, contextChars)}…`;
  // What is new is shown in full: a reviewer must be able to see all of it.
  const other = counterpart(n, hunk).replace(/\r?\n$/, "");
  const most = Math.min(line.length, other.length);
  let [head, tail] = [0, 0];
  while (head < most && line[head] === other[head]) head += 1;
  while (head + tail < most && line.at(-1 - tail) === other.at(-1 - tail)) tail += 1;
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
function counterpart(n: number, hunk: readonly Row[]): string {
  const start = hunk.findLastIndex(({ sign }, at) => at < n && sign === " ") + 1;
  const end = hunk.findIndex(({ sign }, at) => at > n && sign === " ");
  const same = ({ sign }: Row): boolean => sign === hunk[n]?.sign;
  const others = hunk.slice(start, end < 0 ? undefined : end).filter((row) => !same(row));
  return others[hunk.slice(start, n).filter(same).length]?.text ?? "";
}
