// Go's build cache.
import { hasFile } from "../../project/read.ts";
import type { Tree } from "../../tree.ts";
import type { BuildCache } from "../caches.ts";

/** Compiles the tests without linking them, which Go would not cache. */
const fill = "go list -e -export -deps -test $(go list -m -f '{{.Dir}}/...') >/dev/null";

export function caches(tree: Tree): readonly BuildCache[] {
  if (!hasFile(tree, "go.mod") && !hasFile(tree, "go.work")) return [];
  // Go does not notice a change of C code outside a package's folder.
  const hasC = [...tree.keys()].some((path) => /^(?!vendor\/).*\.(?:[ch](?:pp)?|cc)$/u.test(path));
  const limits = hasC && { sources: /\.go$/u, standalone: /\.go$/u };
  return [{ paths: ["~/.cache/go-build"], fill, ...limits }];
}
