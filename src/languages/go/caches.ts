// Go's build cache.
import { hasFile } from "../manifests.ts";
import { textAt, type Tree } from "../../core/tree.ts";
import type { BuildCache } from "../caches.ts";

/** Compiles the tests without linking them, which Go would not cache. */
const compile = "go list -e -export -deps -test $(go list -m -f '{{.Dir}}/...') >/dev/null";

/** Go compiles most of its own tools only when they are first used, which takes seconds. */
function toolsRunByTests(tree: Tree): readonly string[] {
  const tests = [...tree.keys()].filter((path) => path.endsWith("_test.go"));
  const names = tests.flatMap(
    (path) => textAt(tree, path)?.match(/(?<="tool", ")\w+(?=")/gu) ?? [],
  );
  return [...new Set(names)];
}

export function caches(tree: Tree): readonly BuildCache[] {
  if (!hasFile(tree, "go.mod") && !hasFile(tree, "go.work")) return [];
  // Go does not notice a change of C code outside a package's folder.
  const hasC = [...tree.keys()].some((path) => /^(?!vendor\/).*\.(?:[ch](?:pp)?|cc)$/u.test(path));
  const limits = hasC && { sources: /\.go$/u, standalone: /\.go$/u };
  const fill = [compile, ...toolsRunByTests(tree).map((name) => `go tool -n ${name}`)].join("; ");
  return [{ paths: ["~/.cache/go-build"], fill, ...limits }];
}
