// Chooses how scripts run, by the language of the source files that they are about.
import { parsePath, type Tree } from "../tree.ts";
import { goHarness } from "../language/go/script.ts";
import { javascriptHarness } from "../language/javascript/script.ts";
import type { Harness } from "../language/harness.ts";
import { pythonHarness } from "../language/python/script.ts";
import { rubyHarness } from "../language/ruby/script.ts";
import { rustHarness } from "../language/rust/script.ts";

export type { Harness } from "../language/harness.ts";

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
