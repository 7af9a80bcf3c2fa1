// CMake's build folder.
import { hasFile } from "../manifests.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import type { BuildCache } from "../caches.ts";

/** CMake does not know what these commands read, or does not repeat them in a used folder. */
const ownRules =
  /\b(?:ExternalProject_Add|add_custom_command|try_compile|try_run|EXISTS\s+\S*BINARY_DIR)\b/iu;
const plainBuild =
  /^cmake (?:-S ?\. )?-B ?([\w-]+)(?: -D[\w=.:-]+)* && cmake --build \1(?: -j ?\d*)?$/u;

export function caches(tree: Tree): readonly BuildCache[] {
  const hasOwnRules = [...tree.keys()].some(
    (path) => /(?:CMakeLists\.txt|\.cmake)$/u.test(path) && ownRules.test(textAt(tree, path) ?? ""),
  );
  if (!hasFile(tree, "CMakeLists.txt") || hasOwnRules) return [];
  return ["build", "build-quorum"].map((folder) => ({
    paths: [folder],
    sources: /\.(?:[ch](?:pp|xx)?|cc|hh)$/u,
    holdsOutput: true,
    isRenewedBy: (command) => plainBuild.exec(command)?.[1] === folder,
  }));
}
