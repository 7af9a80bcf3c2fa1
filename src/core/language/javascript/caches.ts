// What TypeScript's incremental builds keep.
import { pathFrom } from "../../project/read.ts";
import { textAt, type Tree } from "../../tree.ts";
import type { BuildCache } from "../caches.ts";

/** The compiler's record is valid only together with all that it wrote. */
export function caches(tree: Tree): readonly BuildCache[] {
  const configs = [...tree.keys()]
    .filter((path) => /(?:^|\/)tsconfig[\w.-]*\.json$/u.test(path))
    // These files have comments, so they are not JSON.
    .map((path) => ({ path, text: (textAt(tree, path) ?? "").replace(/^\s*\/[/*].*/gmu, "") }));
  const has = (option: RegExp): boolean => configs.some(({ text }) => option.test(text));
  if (!has(/"(?:incremental|composite)":\s*true/u) || has(/"(?:declarationDir|outFile)"/u)) {
    return [];
  }
  const paths = configs.flatMap(({ path, text }) => {
    const output = /"outDir":\s*"([\w./-]+)"/u.exec(text)?.[1];
    return output ? [pathFrom(path, output), path.replace(/json$/u, "tsbuildinfo")] : [];
  });
  return paths.length === 0 ? [] : [{ paths, sources: /\.[cm]?tsx?$/u, holdsOutput: true }];
}
