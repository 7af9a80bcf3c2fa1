// A folder of a repository, treated as a repository of its own. "" is the top.
import { parseStoredPath, type Tree } from "../core/tree.ts";
import { shellWord } from "./manifests.ts";

export const isInFolder = (folder: string, path: string): boolean =>
  folder === "" || path.startsWith(`${folder}/`);

/** A path as commands in the folder name it. One outside the folder stays as it is. */
export const pathIn = (folder: string, path: string): string =>
  folder !== "" && isInFolder(folder, path) ? path.slice(folder.length + 1) : path;

/** A command for the top of the tree that runs this one in the folder. */
export const inFolder = (folder: string, command: string): string =>
  folder === "" ? command : `cd ${shellWord(`./${folder}`)} || exit; ${command}`;

/** The folder and those above it, the nearest first. */
export const upFrom = (folder: string): readonly string[] =>
  folder === "" ? [""] : [folder, ...upFrom(folder.slice(0, Math.max(0, folder.lastIndexOf("/"))))];

/** The files below the folder, by their paths from there. */
export function subtree(tree: Tree, folder: string): Tree {
  if (folder === "") return tree;
  return new Map(
    [...tree].flatMap(([path, entry]) => {
      const inner = isInFolder(folder, path) && parseStoredPath(pathIn(folder, path));
      return inner ? [[inner, entry] as const] : [];
    }),
  );
}
