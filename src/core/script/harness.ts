// Chooses how scripts run, by the language of the source files that they are about.
import { parsePath, type Tree } from "../tree.ts";
import { goHarness } from "./go.ts";
import { javascriptHarness } from "./javascript.ts";
import type { Harness } from "./language.ts";
import { pythonHarness } from "./python.ts";
import { rubyHarness } from "./ruby.ts";
import { rustHarness } from "./rust.ts";

export type { Harness } from "./language.ts";

const languages = [
  [/(?<!\.d)\.(?:[cm]?[jt]s|[jt]sx)$/u, javascriptHarness],
  [/\.py$/u, pythonHarness],
  [/\.go$/u, goHarness],
  [/\.rb$/u, rubyHarness],
  [/\.rs$/u, rustHarness],
] as const;

/** The harness of the first path whose language has one, or null. A path need not exist yet. */
export function harnessFor(tree: Tree, paths: readonly string[]): Harness | null {
  for (const path of paths.flatMap((text) => parsePath(text) ?? [])) {
    const harness = languages.find(([ending]) => ending.test(path))?.[1](path, tree);
    if (harness) return harness;
  }
  return null;
}
