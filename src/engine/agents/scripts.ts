// Scripts in the sandbox: those that agents write, and the one made of a brief's examples.
import { pathsOf, type Requirement, type Unit } from "../../core/brief/brief.ts";
import type { UnreachedLines } from "../../core/comparison/coverage.ts";
import { harnessOrShellFor, shellHarness } from "../../core/comparison/harness.ts";
import { compareTrees } from "../../core/comparison/undo-one-edit.ts";
import type { Cell, Patch } from "../../core/election/election.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import type { Syntax } from "../../core/patch/syntax-port.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Tree } from "../../core/tree.ts";
import { regeneratedIn } from "../../features/generated-files/model.ts";
import type { Harness } from "../../languages/scripts.ts";
import { changesBetween } from "../tree/merge.ts";
import type { RunSandbox } from "../verification/sandbox.ts";
import { findUnreached, observeSteadily } from "./probes.ts";

/** The harness for the code that a unit changes; null where that is no code that can be called. */
export const harnessOf = (tree: Tree, unit: Unit): Harness | null =>
  harnessOrShellFor(tree, pathsOf({ ...unit, tests: [] }));

/** A script with one row for each example, in order; empty where there is none. */
export function examplesScript(harness: Harness, requirements: readonly Requirement[]): string {
  // A brief's examples are expressions, which a shell cannot run.
  if (harness === shellHarness) return "";
  const examples = requirements.flatMap(({ example }) => example ?? []);
  const calls = examples.map(({ call }) => call);
  return examples[0] ? harness.scriptOf(examples[0].setup, calls) : "";
}

/** Today's code, and where scripts run. */
interface Today {
  readonly tree: Tree;
  readonly sandbox: RunSandbox;
}

/** Runs each script twice on a version; what differs between the two does not count. */
export async function cellsOf(
  today: Today,
  harness: Harness,
  version: Tree,
  scripts: readonly string[],
): Promise<readonly Cell[]> {
  const cells = scripts.map(async (text, script) => {
    if (text === "") return [];
    const rows = await observeSteadily(
      { harness, script: text },
      { ...today, tree: version },
      today,
    );
    return rows.map((row) => ({ script, ...row }));
  });
  return (await Promise.all(cells)).flat();
}

/** The lines that a version's author wrote and no script runs. */
export async function unreachedBy(
  { tree, sandbox, syntax }: Today & { readonly syntax: Syntax },
  harness: Harness,
  { edits, generation }: Pick<Patch, "edits" | "generation">,
  scripts: readonly string[],
): Promise<readonly UnreachedLines[]> {
  const probes = scripts.filter(Boolean).map((script) => ({ harness, script }));
  if (probes.length === 0) return [];
  const version = treeAfterEdits(tree, edits);
  const written = changesBetween(tree, version)
    .map(({ path }) => path)
    .filter((path) => !isTestPath(path, tree) && !regeneratedIn(generation).includes(path));
  return findUnreached(probes, compareTrees(tree, version, written), sandbox, syntax);
}
