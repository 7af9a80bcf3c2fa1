// The mode of a new file. Unless an edit states it, it follows from the text and its neighbours.
import type { Entry, Mode, Path, Tree } from "../tree.ts";

/** Whether a file starts with a shebang line. */
export const isScript = (content: Entry["content"]): boolean =>
  typeof content === "string" && /^#![ \t]*\//.test(content);

/**
 * A script is executable, unless most scripts in its folder (or else in the tree) are not.
 * A command such as `bin/name` always is.
 */
export function modeOfNew(tree: Tree, path: Path, text: string): Mode {
  if (!isScript(text)) return "100644";
  if (/(?:^|\/)bin\/[^/.]+$/.test(path)) return "100755";
  const folderOf = (file: string): string => file.slice(0, file.lastIndexOf("/") + 1);
  const scripts = [...tree].filter(([, { content }]) => isScript(content));
  const beside = scripts.filter(([other]) => folderOf(other) === folderOf(path));
  const neighbours = beside.length > 0 ? beside : scripts;
  const executable = neighbours.filter(([, { mode }]) => mode === "100755");
  return executable.length * 2 >= neighbours.length ? "100755" : "100644";
}
