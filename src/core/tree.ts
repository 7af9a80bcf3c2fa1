// A repository's files at one commit, as plain values. A changed tree shares its unchanged entries
// with the tree that it was made from. A unit makes some 60 trees, so what is derived from a base
// is kept, and only the changed files are read again.
import { memoizeWeakly, type Brand } from "./kernel.ts";
import { bytesOf, type FileContent } from "./text/file-content.ts";

/**
 * A relative path that stays in the repository: no empty, `.`, `..` or `.git`-like part. It may
 * contain any other character, so quote it for a shell and escape it for Markdown.
 */
export type Path = Brand<string, "Path">;

/** Git file modes: file, executable, symbolic link, submodule. */
export type Mode = "100644" | "100755" | "120000" | "160000";

export interface Entry extends FileContent {
  readonly mode: Mode;
  /** A submodule's files, where they are available. Only tests see them. */
  readonly submodule?: Tree;
  /** What a Git LFS pointer stands for, where it is available. Only tests see it. */
  readonly lfs?: Uint8Array;
}

export type Tree = ReadonlyMap<Path, Entry>;

/** What happens to one path: its new entry, or null for a deletion. */
export interface Change {
  readonly path: Path;
  readonly entry: Entry | null;
}

const pathLengthMax = 400;
/** Code points that HFS+ ignores in names, so that `.g\u200cit` is `.git` there. */
const ignorable = /[\u200c-\u200f\u202a-\u202e\u206a-\u206f\ufeff]/gu;

/** A path for a new file; null when a file system, git or a command could misread it. */
export function parsePath(text: string): Path | null {
  if (text.length > pathLengthMax || /(?:^|\/)-/u.test(text)) return null;
  if (/[\u0000-\u001f\u007f\\:*?"<>|]/u.test(text) || text.normalize("NFC") !== text) return null;
  return text.replace(ignorable, "") === text ? parseStoredPath(text) : null;
}

/** The path of an existing file; null when git itself would refuse to check it out. */
export function parseStoredPath(text: string): Path | null {
  const outside = /(?:^|\/)\.{0,2}(?:\/|$)|\0/u;
  const gitFolder = /(?:^|[/\\])(?:\.git|git~\d+)[ .]*(?:[/\\:]|$)/iu;
  return outside.test(text) || gitFolder.test(text.replace(ignorable, "")) ? null : (text as Path);
}

/** The file with this name, or else the only one whose accents are merely composed differently. */
export function findPath(tree: Tree, text: string): Path | null {
  const path = parseStoredPath(text);
  if (path === null || tree.has(path)) return path;
  if (!/\P{ASCII}/u.test(text)) return null;
  const [only = null, other] = [...tree.keys()].filter(
    (one) => one.normalize() === text.normalize(),
  );
  return other === undefined ? only : null;
}

/** The last part of a path. */
export const fileNameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** The folder of a path with a final slash; empty at the top of the tree. */
export const folderPrefixOf = (path: string): string => path.slice(0, path.lastIndexOf("/") + 1);

/** The bytes of a name that is not UTF-8 are lost, so a commit would write another file. */
export const isUndecodable = (path: string): boolean => path.includes("\uFFFD");

/**
 * Resolves a path that a model wrote. Existing files and folders may have any name; new ones must
 * pass `parsePath`.
 */
export function resolvePath(tree: Tree, text: string): Path | null {
  if (text === "" || isUndecodable(text)) return null;
  const found = findPath(tree, text);
  if (found !== null || text.length > pathLengthMax) return found;
  if (parsePath(text) !== null && !/\P{ASCII}/u.test(text)) return parsePath(text);
  const [parts, paths] = [text.split("/"), [...tree.keys()]];
  for (let depth = parts.length - 1; depth > 0; depth -= 1) {
    const rest = parsePath(parts.slice(depth).join("/"));
    if (rest === null) return null;
    const folder = `${parts.slice(0, depth).join("/")}/`;
    const neighbour =
      paths.find((one) => one.startsWith(folder)) ??
      paths.find((one) => one.normalize().startsWith(folder.normalize()));
    if (neighbour) return parseStoredPath([...neighbour.split("/", depth), rest].join("/"));
  }
  return parsePath(text);
}

/**
 * The tree after the changes, in the order given. It shares all else with the tree before, so that
 * must stay as it is.
 */
export function withChanges(tree: Tree, more: readonly Change[]): Tree {
  // Caches are keyed by a tree's identity, so an unchanged tree must stay the same object.
  if (more.length === 0) return tree;
  const { base, changes: earlier } = layersOf(tree);
  const changes = new Map(earlier);
  for (const { path, entry } of more) {
    if (entry === (base.get(path) ?? null)) changes.delete(path);
    else changes.set(path, entry);
  }
  if (changes.size === 0) return base;
  const layered = new Layered(base, changes);
  return changes.size <= changesMax ? layered : new Map(layered);
}

/** The paths whose entries are not one and the same object in both trees. */
export function pathsReplaced(before: Tree, after: Tree): readonly Path[] {
  const [one, other] = [layersOf(before), layersOf(after)];
  const sides = one.base === other.base ? [one.changes, other.changes] : [before, after];
  const paths = new Set(sides.flatMap((side) => [...side.keys()]));
  return [...paths].filter((path) => before.get(path) !== after.get(path));
}

/**
 * @returns a function that lists the paths which pass the test, in the order of the tree. After a
 * change, only the changed files are tested again.
 */
export function selectPaths(test: (path: Path, entry: Entry) => boolean) {
  const ofBase = memoizeWeakly((base: Tree) => {
    const paths: Path[] = [];
    base.forEach((entry, path) => test(path, entry) && paths.push(path));
    return paths;
  });
  return (tree: Tree): readonly Path[] => {
    const { base, changes } = layersOf(tree);
    const [added, left]: [Path[], Set<Path>] = [[], new Set()];
    for (const [path, entry] of changes) {
      const old = base.get(path);
      const [was, is] = [old !== undefined && test(path, old), entry !== null && test(path, entry)];
      if (is && !was) added.push(path);
      if (was && !is) left.add(path);
    }
    const kept = left.size === 0 ? ofBase(base) : ofBase(base).filter((path) => !left.has(path));
    return added.length === 0 ? kept : kept.concat(added);
  };
}

const foldersOf = memoizeWeakly((base: Tree) => {
  const folders = new Set<string>();
  for (const path of base.keys()) {
    let end = path.lastIndexOf("/");
    for (; end > 0 && !folders.has(path.slice(0, end)); end = path.lastIndexOf("/", end - 1)) {
      folders.add(path.slice(0, end));
    }
  }
  return folders;
});

/** Whether any file lies below the path. */
export function hasFolder(tree: Tree, folder: string): boolean {
  const { base, changes } = layersOf(tree);
  const isInside = (path: string): boolean => path.startsWith(`${folder}/`);
  const changed = [...changes].filter(([path]) => isInside(path));
  if (changed.length === 0) return foldersOf(base).has(folder);
  return changed.some(([, entry]) => entry !== null) || [...tree.keys()].some(isInside);
}

/** Whether both have the same mode and content, or both are absent. */
export function isSameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  if (!a || !b || a.mode !== b.mode) return a === b;
  const [one, other] =
    a.encoding === b.encoding ? [a.content, b.content] : [bytesOf(a), bytesOf(b)];
  if (one === other || typeof one === "string" || typeof other === "string") return one === other;
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}

/** The text at a path; null when it is absent, not a regular file, or no text. */
export function textAt(tree: Tree, path: Path): string | null {
  const entry = tree.get(path);
  if (!entry || (entry.mode !== "100644" && entry.mode !== "100755")) return null;
  return typeof entry.content === "string" ? entry.content : null;
}

// Layers: a tree with a few changes on top of a base, which is shared and not copied.

/** Null stands for a deleted file. */
type Changes = ReadonlyMap<Path, Entry | null>;

/** Beyond so many changes, a copy is quicker to read and hardly slower to make. */
const changesMax = 200;

/** Iterates like a copy of the base to which the changes were applied. */
class Layered implements Tree {
  readonly base: Tree;
  readonly changes: Changes;
  readonly size: number;

  constructor(base: Tree, changes: Changes) {
    [this.base, this.changes, this.size] = [base, changes, base.size];
    for (const [path, entry] of changes)
      this.size += Number(entry !== null) - Number(base.has(path));
  }

  get(path: Path): Entry | undefined {
    const changed = this.changes.get(path);
    return changed === undefined ? this.base.get(path) : (changed ?? undefined);
  }

  has(path: Path): boolean {
    return this.get(path) !== undefined;
  }

  forEach(visit: (entry: Entry, path: Path, tree: Tree) => void): void {
    this.base.forEach((old, path) => {
      const changed = this.changes.get(path);
      if (changed !== null) visit(changed ?? old, path, this);
    });
    this.changes.forEach(
      (entry, path) => entry && !this.base.has(path) && visit(entry, path, this),
    );
  }

  #list<T>(pick: (entry: Entry, path: Path) => T): ArrayIterator<T> {
    const all: T[] = [];
    this.forEach((entry, path) => all.push(pick(entry, path)));
    return all.values();
  }

  keys(): MapIterator<Path> {
    return this.#list((_, path) => path);
  }

  values(): MapIterator<Entry> {
    return this.#list((entry) => entry);
  }

  entries(): MapIterator<[Path, Entry]> {
    return this.#list((entry, path): [Path, Entry] => [path, entry]);
  }

  [Symbol.iterator](): MapIterator<[Path, Entry]> {
    return this.entries();
  }
}

const none: Changes = new Map();

/** The tree as a base and the changes on top, so that results cached for the base can be reused. */
export const layersOf = (tree: Tree): { readonly base: Tree; readonly changes: Changes } =>
  tree instanceof Layered ? tree : { base: tree, changes: none };

/** The number of the line, from 1, that holds an offset. */
export const lineAt = (text: string, offset: number): number =>
  text.slice(0, offset).split("\n").length;
