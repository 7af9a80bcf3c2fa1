// Fits a patch to a branch that has moved: the edits that still apply stay, and an agent is shown
// the others.
import type { Change, Path, Tree } from "../tree.ts";
import { applyEdits } from "./apply.ts";
import { changedLines, compareLines, linesOf } from "./diff.ts";
import type { Edit } from "./edit.ts";
import { writeEdits } from "./format.ts";

export function refitEdits(tree: Tree, edits: readonly Edit[]) {
  if (applyEdits(tree, edits).ok) return { kept: edits, rejected: [] };
  const [kept, rejected]: [Edit[], Edit[]] = [[], []];
  // After a failed move or creation, later edits would hit somebody else's file, or delete the
  // source.
  const foreign = new Set<Path>();
  const after = new Map(tree);
  for (const edit of edits) {
    const paths = edit.kind === "copy" ? [edit.path, edit.from] : [edit.path];
    const changes = applyEdits(after, [edit]);
    if (changes.ok && !paths.some((path) => foreign.has(path))) {
      kept.push(edit);
      for (const { path, entry } of changes.value)
        if (entry) after.set(path, entry);
        else after.delete(path);
    } else {
      rejected.push(edit);
      if (edit.kind !== "replace") for (const path of paths) foreign.add(path);
    }
  }
  return { kept, rejected };
}

function sizeOf(edit: Edit): number {
  if (edit.kind === "replace") {
    const rows = compareLines(linesOf(edit.old), linesOf(edit.new));
    return rows.filter(({ sign }) => sign !== " ").length;
  }
  const text = edit.kind === "put" ? edit.content : "text" in edit && edit.text;
  return typeof text === "string" ? linesOf(text).length : 1;
}

/** Changed lines of a patch that a conflict has taken out of a file. */
export interface LostLines {
  readonly path: Path;
  readonly lines: number;
}

export const lostLinesOf = (edit: Edit): LostLines => ({ path: edit.path, lines: sizeOf(edit) });

/** Whether a file's changes are too short to restore what it lost: under half of those lines. */
export function omitsEdits(tree: Tree, changes: readonly Change[], lost: readonly LostLines[]) {
  const byPath = Map.groupBy(changes, ({ path }) => path);
  return [...Map.groupBy(lost, ({ path }) => path)].some(([path, edits]) => {
    const lines = changedLines(tree, byPath.get(path) ?? []);
    return 2 * lines < edits.reduce((sum, edit) => sum + edit.lines, 0);
  });
}

export const rejectedText = (edits: readonly Edit[]): string =>
  edits
    .map((edit) =>
      edit.kind === "put" ? `${edit.path} was replaced as a whole.` : writeEdits([edit]),
    )
    .join("\n");
