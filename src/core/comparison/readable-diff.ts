// A change as the agents who probe and judge it read it: with line numbers, and without the files
// that a program wrote.
import { diffOf } from "../patch/diff.ts";
import { isMarkedGenerated, isMinifiedCode } from "../patch/generated-files.ts";
import { clipText } from "../text/clip.ts";
import type { Change, Path, Tree } from "../tree.ts";

const bundlePath = /^(?!(?:.*\/)?src\/)(?:.*\/)?dist\/|\.min\.\w+$|\.(?:[cm]?js|css)\.map$/u;

/**
 * Whether a changed file is bundled or minified. A path counts only if the base has it, so that an
 * author cannot hide new code by its name.
 */
export function isBundle(base: Tree, { path, entry }: Change): boolean {
  return isMinifiedCode(path, entry ?? base.get(path)) || (base.has(path) && bundlePath.test(path));
}

/** Whether it is a bundle, or the base marks it as generated. */
export const isBuildOutput = (base: Tree, change: Change): boolean =>
  isBundle(base, change) || isMarkedGenerated(base, change.path);

/** A unified diff whose kept and added lines begin with their numbers after the change. */
export function numberedDiff(base: Tree, changes: readonly Change[]): string {
  const lines = changes.flatMap((change) => {
    let next: number | null = null;
    return (diffOf(base, [change]).match(/[^\n]+/gu) ?? []).map((line) => {
      const start = /^@@ -\S+ \+(\d+)/u.exec(line)?.[1];
      if (start !== undefined) next = Number(start);
      if (start !== undefined || next === null) return line;
      if (!/^[ +]/u.test(line)) return `${" ".repeat(String(next).length)} ${line}`;
      next += 1;
      return `${next - 1} ${line}`;
    });
  });
  return lines.join("\n");
}

const movedLinesMin = 4;

/**
 * Shortens each block that a numbered diff removes in one place and adds in another to its first
 * line. Only its indentation as a whole may differ, and a second copy is new.
 */
export function foldMovedBlocks(diff: string): string {
  const lines: (string | null)[] = diff.split("\n");
  const codeAfter = (sign: RegExp) => lines.map((line) => sign.exec(line ?? "")?.[1]);
  const [removed, added] = [codeAfter(/^ +-(.*)/su), codeAfter(/^\d+ \+(.*)/su)];
  const keyAt = (side: typeof added, at: number): string =>
    side
      .slice(at, at + movedLinesMin)
      .map((code) => code?.trimStart())
      .join("\n");
  const starts = Map.groupBy(removed.keys(), (at) => keyAt(removed, at));
  for (const [to, code] of added.entries()) {
    if (!code?.trim()) continue;
    const from = starts.get(keyAt(added, to))?.find((at) => removed[at] !== undefined);
    if (from === undefined) continue;
    const shift = code.length - (removed[from]?.length ?? 0);
    let length = 0;
    while (isShifted(removed[from + length], added[to + length], shift)) length += 1;
    if (length < movedLinesMin) continue;
    for (const [side, at] of [
      [removed, from],
      [added, to],
    ] as const) {
      side.fill(undefined, at, at + length);
      lines.fill(null, at + 1, at + length);
      lines[at + 1] = `[moved with the next ${length - 1} lines]`;
    }
  }
  return lines.filter((line) => line !== null).join("\n");
}

/** For how many lines of the diff this one stands; 0 unless it is the mark of a folded block. */
export const foldedLinesIn = (line: string): number =>
  Number(/^\[moved with the next (\d+) lines\]$/u.exec(line)?.[1] ?? 0);

function isShifted(old: string | undefined, now: string | undefined, shift: number): boolean {
  if (old === undefined || old.trimStart() !== now?.trimStart()) return false;
  return old.trim() === "" || now.length - old.length === shift;
}

/** The line that stands in a diff for the files that it leaves out; empty for none. */
export const leftOutText = (paths: readonly Path[]): string =>
  paths.length === 0
    ? ""
    : `\nGenerated, copied or minified, and not shown: ${clipText(paths.join(", "), 1000)}`;
