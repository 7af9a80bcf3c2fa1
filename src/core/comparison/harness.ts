// Chooses how scripts run, by the language of the source files that they are about.
import type { Harness } from "../../languages/scripts.ts";
import { supportAt } from "../../languages/table.ts";
import { type Path, resolvePath, textAt, type Tree } from "../tree.ts";
import { shellHarness } from "./shell.ts";

/** The harness of the first path whose language has one, or null. A path need not exist yet. */
export function harnessFor(tree: Tree, paths: readonly string[]): Harness | null {
  for (const path of paths.flatMap((text) => resolvePath(tree, text) ?? [])) {
    const harness = supportAt(path)?.harness?.(path, tree);
    if (harness) return harness;
  }
  return null;
}

/** As `harnessFor`, with shell scripts for other source code, but not for documents or settings. */
export function harnessOrShellFor(tree: Tree, paths: readonly string[]): Harness | null {
  const needsShell = (path: Path): boolean => {
    const support = supportAt(path);
    if (support) return !support.harness;
    return /\.(?:ba)?sh$/u.test(path) || (textAt(tree, path) ?? "").startsWith("#!");
  };
  const resolved = paths.flatMap((text) => resolvePath(tree, text) ?? []);
  return harnessFor(tree, paths) ?? (resolved.some(needsShell) ? shellHarness : null);
}
