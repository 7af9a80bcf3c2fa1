// Compares, merges and rebases trees. Nothing here follows renames, so a moved file that both sides
// changed conflicts.
import { no, ok, type Result } from "../../core/kernel.ts";
import { mergeText } from "../../core/patch/diff.ts";
import { decodeAs, encode } from "../../core/text/encoding.ts";
import { bytesOf, readContent, type FileContent } from "../../core/text/file-content.ts";
import {
  isSameEntry as isSameAsHeld,
  pathsReplaced,
  withChanges,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../../core/tree.ts";
import { digestOf } from "./digest.ts";

export interface MergedTree {
  /** Has `theirs` wherever the two conflict. */
  readonly tree: Tree;
  /** `isText`: both have it as a text, and only lines conflict. */
  readonly conflicts: readonly { readonly path: Path; readonly isText: boolean }[];
}

const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a === b || (!!a && !!b && (isSameAsHeld(a, b) || digestOf(a) === digestOf(b)));

const isFile = ({ mode }: Entry): boolean => mode === "100644" || mode === "100755";

export function mergeTrees(common: Tree, ours: Tree, theirs: Tree): MergedTree {
  const changes: Change[] = [];
  const conflicts: { path: Path; isText: boolean }[] = [];
  for (const path of new Set([...common.keys(), ...ours.keys()])) {
    const [before, own, other] = [common.get(path), ours.get(path), theirs.get(path)];
    if (isSameEntry(before, own) || isSameEntry(own, other)) continue;
    const merged = isSameEntry(before, other)
      ? { entry: own ?? null, isClean: true }
      : mergeEntry(before, own, other);
    if (merged) changes.push({ path, entry: merged.entry });
    if (!merged?.isClean) conflicts.push({ path, isText: merged !== null });
  }
  const tree = withChanges(theirs, changes);
  const clashes = clashingPaths(tree, changes).map((path) => ({ path, isText: false }));
  return { tree, conflicts: [...conflicts, ...clashes] };
}

/** Null unless both sides have a text file there. */
function mergeEntry(before: Entry | undefined, own: Entry | undefined, other: Entry | undefined) {
  if (!own || !other || !isFile(own) || !isFile(other)) return null;
  const sides: readonly FileContent[] = [before ?? { content: "" }, own, other];
  if (sides.some(({ content }) => typeof content !== "string")) return null;
  // The sides may differ in their encoding. As in Git, their bytes are merged then.
  const encoding = sides.find((one) => one.encoding)?.encoding;
  const [common = "", ours = "", theirs = ""] = sides.map((one) =>
    encoding ? decodeAs(encoding, bytesOf(one)) : String(one.content),
  );
  const { text, isClean } = mergeText(common, ours, theirs);
  const mode = own.mode === before?.mode ? other.mode : own.mode;
  const merged = encoding ? readContent(encode(text, encoding)) : { content: text };
  return { entry: { mode, ...merged }, isClean };
}

/** Written paths that are a file on one side and a folder on the other. */
function clashingPaths(tree: Tree, changes: readonly Change[]): readonly Path[] {
  const foldersOf = (path: string): readonly string[] =>
    [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
  const files = new Set<string>(tree.keys());
  const folders = new Set([...files].flatMap(foldersOf));
  return changes.flatMap(({ path, entry }) =>
    entry && (folders.has(path) || foldersOf(path).some((one) => files.has(one))) ? [path] : [],
  );
}

/**
 * Applies what a child run or a person changed to the target branch, exactly or not at all.
 * @param base the tree that their branch began with.
 * @param made the tree that it has now.
 * @returns the changes against `onto`; an error if a file was changed differently there.
 */
export function rebaseChanges(
  base: Tree,
  made: Tree,
  onto: Tree,
): Result<readonly Change[], string> {
  const changes: Change[] = [];
  for (const path of new Set([...base.keys(), ...made.keys()])) {
    const [before, after, there] = [base.get(path), made.get(path), onto.get(path)];
    if (isSameEntry(before, after) || isSameEntry(there, after)) continue;
    if (!isSameEntry(there, before)) {
      return no(`${path} was changed on both branches`);
    }
    changes.push({ path, entry: after ?? null });
  }
  return ok(changes);
}

/** The changes that turn one tree into the other. */
export function changesBetween(before: Tree, after: Tree): readonly Change[] {
  return pathsReplaced(before, after).flatMap((path) => {
    const [old, entry = null] = [before.get(path), after.get(path)];
    return old && entry && isSameEntry(old, entry) ? [] : [{ path, entry }];
  });
}
