// Small trees for the tests of patches.
import {
  parseStoredPath,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../../../src/core/tree.ts";

export function pathAt(text: string): Path {
  const path = parseStoredPath(text);
  if (path === null) throw new Error(`not a path: ${text}`);
  return path;
}

export const treeOf = (files: Readonly<Record<string, string | Entry>>): Tree =>
  new Map(
    Object.entries(files).map(([path, file]) => [
      pathAt(path),
      typeof file === "string" ? { mode: "100644", content: file } : file,
    ]),
  );

/** New texts by path, null for a deletion; files keep the mode that they have in `before`. */
export const changesOf = (
  files: Readonly<Record<string, string | null>>,
  before?: Tree,
): readonly Change[] =>
  Object.entries(files).map(([name, content]) => {
    const path = pathAt(name);
    const mode = before?.get(path)?.mode ?? "100644";
    return { path, entry: content === null ? null : { mode, content } };
  });
