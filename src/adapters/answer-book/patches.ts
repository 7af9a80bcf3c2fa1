// Code and tests from the book: what its answers make of a tree, and whether a tree is a right one.
import { applyEdits } from "../../core/patch/apply.ts";
import { editsForText } from "../../core/patch/between.ts";
import type { Edit } from "../../core/patch/edit.ts";
import { readEdits, writeEdits } from "../../core/patch/format.ts";
import { textAt, withChanges, type Path, type Tree } from "../../core/tree.ts";
import type { BookEntry } from "./book.ts";

/** Whether right answers, one of each entry, turn `before` into `after`. */
export function isRightPatch(
  [entry, ...rest]: readonly BookEntry[],
  before: Tree,
  after: Tree | null,
): boolean {
  if (after === null) return false;
  if (!entry) return differingPaths(before, after).length === 0;
  return entry.right.some(({ text }) => {
    const next = treeAfter(before, text);
    return next !== null && isRightPatch(rest, next, after);
  });
}

// The edits that turn one tree into another, about as short as an agent would write them.

/** The tree after edits, or after a reply that holds them; null where they do not apply. */
export function treeAfter(tree: Tree, edits: string | readonly Edit[]): Tree | null {
  if (typeof edits === "string") {
    const read = readEdits(edits, tree);
    return read.ok ? treeAfter(tree, read.value) : null;
  }
  const changes = applyEdits(tree, edits);
  return changes.ok ? withChanges(tree, changes.value) : null;
}

const plainAt = (tree: Tree, path: Path): string | undefined =>
  textAt(tree, path)?.replace(/^\uFEFF|\r(?=\n)/gu, "");

/** The text files that differ in more than line endings. */
export const differingPaths = (a: Tree, b: Tree): readonly Path[] =>
  [...new Set([...a.keys(), ...b.keys()])].filter(
    (path) => a.get(path) !== b.get(path) && plainAt(a, path) !== plainAt(b, path),
  );

/** Edits in the form of an answer; empty where the trees are the same. */
export function editsBetween(before: Tree, after: Tree): string {
  const edits = differingPaths(before, after).flatMap((path): readonly Edit[] => {
    const [old, text] = [plainAt(before, path), plainAt(after, path)];
    if (text === undefined) return [{ kind: "delete", path }];
    if (old === undefined) return [{ kind: "create", path, text }];
    const hunks = editsForText(before, path, text);
    const tried = treeAfter(before, writeEdits(hunks));
    if (tried && plainAt(tried, path) === text) return hunks;
    return [
      { kind: "delete", path },
      { kind: "create", path, text },
    ];
  });
  return writeEdits(edits);
}
