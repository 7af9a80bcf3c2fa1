// Scripts in the sandbox: those that agents write, and the one made of a brief's examples.
import { pathsOf, type Unit } from "../../core/brief/plan.ts";
import type { Requirement } from "../../core/brief/requirement.ts";
import { steadyRows } from "../../core/comparison/difference.ts";
import type { Cell } from "../../core/election/election.ts";
import type { Harness } from "../../core/language/harness.ts";
import { harnessOrShellFor } from "../../core/script/harness.ts";
import { shellHarness } from "../../core/script/shell.ts";
import type { Tree } from "../../core/tree.ts";
import { runProbe } from "../comparison/probes.ts";
import type { RunSandbox } from "../verification/sandbox.ts";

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

/** Whether a result says that the call itself is wrong, or names what does not exist. */
export const isSlip = (result: string): boolean =>
  /^throws (?:Reference|Name|Import|ModuleNotFound)Error/u.test(result) ||
  /^does not compile|^exits with code 12[67]\b|Cannot find (?:module|package)/u.test(result);

/** Runs each script twice on a tree; what differs between the two does not count. */
export async function cellsOf(
  sandbox: RunSandbox,
  harness: Harness,
  tree: Tree,
  scripts: readonly string[],
): Promise<readonly Cell[]> {
  const cells = scripts.map(async (text, script) => {
    if (text === "") return [];
    const run = (time: number) => runProbe({ harness, script: text }, { tree, sandbox }, time);
    const rows = steadyRows((await run(1)).rows, (await run(2)).rows);
    return rows.map(({ input, result }) => ({ script, input, result }));
  });
  return (await Promise.all(cells)).flat();
}
