// How a language finds its imports, and helpers that look for them among the files of the tree and
// those that the brief announces.
import { memoizeWeakly } from "../core/kernel.ts";
import { decodeText } from "../core/text/encoding.ts";
import { fileNameOf, parseStoredPath, textAt, type Path, type Tree } from "../core/tree.ts";
import { pathFrom } from "./manifests.ts";
import { childAt, textOf, type SyntaxNode } from "./syntax.ts";

export interface Modules {
  /** What one node imports, as written: `./a.js`, `os.path`. Computed names are left out. */
  readonly namedBy: (node: SyntaxNode, text: string) => readonly ImportedName[];
  /** Which imports inside a node may be missing, such as those in a `try`; null for none. */
  readonly optionalIn?: (node: SyntaxNode, text: string) => "all" | "packages" | null;
  readonly resolve: (named: ImportedName, place: ImportPlace) => ImportResolution;
  /** The name that shows an import to be valid if another file imports it; null if none does. */
  readonly packageOf: (named: ImportedName, place: ImportPlace) => string | null;
}

/** One import. It is `relative` if its form shows that it names a path from the importing file. */
export interface ImportedName {
  readonly name: string;
  readonly relative: boolean;
}

export interface ImportPlace {
  /** The file that imports. */
  readonly path: Path;
  readonly tree: Tree;
  /** Files that the brief names and that may not exist yet. */
  readonly planned: ReadonlySet<string>;
}

/** True if the module exists, false if it does not, null if that cannot be decided. */
export type ImportResolution = boolean | null;

/** Whether the file exists or is planned. */
export function hasOrPlansFile({ tree, planned }: ImportPlace, path: string): boolean {
  const parsed = parseStoredPath(path);
  return parsed !== null && (tree.has(parsed) || planned.has(parsed));
}

/** The items by each word of their text. */
export function indexByWords<T>(items: Iterable<T>, textOfItem: (item: T) => string) {
  const index = new Map<string, T[]>();
  for (const item of items)
    for (const word of new Set(textOfItem(item).match(/\w+/g))) {
      if (!index.has(word)) index.set(word, []);
      index.get(word)?.push(item);
    }
  return index;
}

const pathsByWord = memoizeWeakly((tree: Tree) => indexByWords(tree.keys(), (path) => path));

/**
 * Whether the path of any existing or planned file passes the test.
 * @param part only paths with all of its words can. A change may have thousands of new imports.
 */
export function hasPathWhere(
  { tree, planned }: Omit<ImportPlace, "path">,
  part: string,
  holds: (path: string) => boolean,
): boolean {
  const lists = (part.match(/\w+/g) ?? []).map((word) => pathsByWord(tree).get(word) ?? []);
  const paths = lists.toSorted((a, b) => a.length - b.length)[0] ?? [...tree.keys()];
  return paths.some(holds) || [...planned].some(holds);
}

const manifestsMax = 50;

const textsByShape = memoizeWeakly((_tree: Tree) => new Map<string, readonly string[]>());

/** The texts of at most 50 files, in any folder, whose name matches. */
export function textsOfFilesLike({ tree }: ImportPlace, shape: RegExp): readonly string[] {
  const known = textsByShape(tree).get(String(shape));
  if (known) return known;
  const found: string[] = [];
  for (const path of tree.keys()) {
    if (!shape.test(fileNameOf(path))) continue;
    const text = textAt(tree, path);
    if (text !== null && found.length < manifestsMax) found.push(decodeText(text));
  }
  textsByShape(tree).set(String(shape), found);
  return found;
}

export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf("/")));

/** Resolves a path relative to a folder; null if it leaves the repository. */
export function joinInRepository(folder: string, more: string): string | null {
  const path = pathFrom(folder && `${folder}/`, more);
  return path.split("/")[0] === ".." ? null : path;
}

/**
 * Whether any of the manifests has one of the names; null without manifests.
 * @param shape matches the names of manifests.
 */
export function isInManifests(place: ImportPlace, shape: RegExp, names: readonly string[]) {
  const manifests = normalizeAll(textsOfFilesLike(place, shape));
  if (manifests.length === 0) return null;
  return names.some((name) => manifests.some((text) => text.includes(normalizePackageName(name))));
}

const normalizeAll = memoizeWeakly((texts: readonly string[]) => texts.map(normalizePackageName));

/** A package's name without case and separators, in which manifests and imports may differ. */
export const normalizePackageName = (text: string): string =>
  text.toLowerCase().replace(/[-_.]+/g, "");

/** The contents of a plain string; null for anything else. */
export function stringContentOf(node: SyntaxNode | undefined, text: string): string | null {
  const plain = /^(["'`])([^"'`\\\n$#{}]*)\1$/.exec(textOf(node, text));
  return plain?.[2] ?? null;
}

/** One import, or none without a name. */
export const importNamed = (name?: string | null, relative = false): readonly ImportedName[] =>
  name ? [{ name, relative }] : [];

export const isRelative = (name: string | null): boolean => /^\.{1,2}(?:\/|$)/.test(name ?? "");

/** The only argument of a call, if it is a plain string. */
export function onlyStringArgument(call: SyntaxNode, text: string): string | null {
  const [first, ...more] = (childAt(call, "arguments")?.children ?? []).filter((c) => c.named);
  return more.length === 0 ? stringContentOf(first, text) : null;
}
