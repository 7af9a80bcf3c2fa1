// The separate edits of a change. Undoing one at a time shows which of them causes a difference.
import type { ComparedChange } from "../../languages/scripts.ts";
import { hasNoCallers } from "../context/vendored-files.ts";
import { findReplacements, linesOf } from "../patch/diff.ts";
import { textAt, withChanges, type Path, type Tree } from "../tree.ts";
import { withMoves, type Moves } from "../patch/apply.ts";
import { isBuildOutput } from "./readable-diff.ts";

export interface Hunk {
  readonly path: Path;
  /** The first line after the change, from 1. For a removal, it is the line that follows. */
  readonly line: number;
  readonly added: number;
  readonly removed: readonly string[];
}

export const findHunks = (base: Tree, head: Tree, path: Path): readonly Hunk[] =>
  findReplacements(textAt(base, path) ?? "", textAt(head, path) ?? "").map(
    ({ newStart, added, removed }) => ({ path, line: newStart + 1, added: added.length, removed }),
  );

export const addedLines = ({ line, added }: Hunk): readonly number[] =>
  Array.from({ length: added }, (_, i) => line + i);

/** For code that is only removed from a block, its neighbour in that block stands in. */
function linesToRun(hunk: Hunk, head: Tree): readonly number[] {
  const first = hunk.removed.find((text) => !/^\s*(?:$|#|\/[/*]|\*)/u.test(text)) ?? "";
  const depth = first.search(/\S/u);
  if (hunk.added > 0 || depth <= 0) return addedLines(hunk);
  const lines = linesOf(textAt(head, hunk.path) ?? "");
  const isInBlock = (line: number): boolean => lines[line - 1]?.search(/\S/u) === depth;
  return [hunk.line, hunk.line - 1].filter(isInBlock).slice(0, 1);
}

/** @param paths changed source files. Those that a program wrote need not be reached. */
export function compareTrees(
  base: Tree,
  head: Tree,
  paths: readonly Path[],
  moves: Moves = new Map(),
): ComparedChange {
  const [moved, left] = [withMoves(base, moves), new Set(moves.values())];
  const lines = paths
    .filter((path) => !hasNoCallers(path, head) && !left.has(path))
    .filter((path) => !isBuildOutput(moved, { path, entry: head.get(path) ?? null }))
    .map(
      (path) =>
        [path, findHunks(moved, head, path).flatMap((one) => linesToRun(one, head))] as const,
    );
  return { head, lines: new Map(lines) };
}

export function undoHunk(head: Tree, { path, line, added, removed }: Hunk): Tree {
  const lines = linesOf(textAt(head, path) ?? "");
  const content = [lines.slice(0, line - 1), removed, lines.slice(line - 1 + added)]
    .flat()
    .join("");
  return withChanges(head, [{ path, entry: { mode: "100644", ...head.get(path), content } }]);
}
