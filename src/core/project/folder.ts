// A folder of a repository, treated as a repository of its own. "" is the top.
import { shellWord } from "./read.ts";

export const isInFolder = (folder: string, path: string): boolean =>
  folder === "" || path.startsWith(`${folder}/`);

/** A command for the top of the tree that runs this one in the folder. */
export const inFolder = (folder: string, command: string): string =>
  folder === "" ? command : `cd ${shellWord(`./${folder}`)} || exit; ${command}`;
