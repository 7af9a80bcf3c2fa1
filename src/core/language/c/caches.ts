// CMake's build folder.
import { hasFile } from "../../project/read.ts";
import { textAt, type Tree } from "../../tree.ts";
import type { BuildCache } from "../caches.ts";

/** CMake knows what its compilers read, but has to be told what these commands do. */
const ownRules = /\b(?:ExternalProject_Add|add_custom_command)\b/iu;

export function caches(tree: Tree): readonly BuildCache[] {
  const hasOwnRules = [...tree.keys()].some(
    (path) => /(?:CMakeLists\.txt|\.cmake)$/u.test(path) && ownRules.test(textAt(tree, path) ?? ""),
  );
  if (!hasFile(tree, "CMakeLists.txt") || hasOwnRules) return [];
  return ["build", "build-quorum"].map((folder) => ({
    paths: [folder],
    sources: /\.(?:[ch](?:pp|xx)?|cc|hh)$/u,
    holdsOutput: true,
    usedBy: new RegExp(String.raw`\bcmake --build ${folder}(?![\w/-])`, "u"),
  }));
}
