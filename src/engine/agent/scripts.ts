// Scripts in the sandbox: those that agents write, and the one made of a brief's examples.
import { pathsOf, type Unit } from "../../core/brief/plan.ts";
import type { Requirement } from "../../core/brief/requirement.ts";
import type { Cell } from "../../core/election/election.ts";
import type { Harness } from "../../core/language/harness.ts";
import { harnessOrShellFor } from "../../core/script/harness.ts";
import { readRows, steadyPart } from "../../core/script/row.ts";
import { shellHarness } from "../../core/script/shell.ts";
import type { Tree } from "../../core/tree.ts";
import { ran, type RunSandbox } from "../verification/sandbox.ts";

/** The harness for the code that a unit changes; null where that is no code that can be called. */
export const harnessOf = (tree: Tree, unit: Unit): Harness | null =>
  harnessOrShellFor(tree, pathsOf({ ...unit, tests: [] }));

/** What a script prints on a tree. Throws OutsideError where the sandbox cannot run it. */
export async function runScript(
  sandbox: RunSandbox,
  harness: Harness,
  tree: Tree,
  script: string,
  time = 1,
): Promise<ReturnType<typeof readRows>> {
  const job = harness.job(tree, script);
  const first = ran(await sandbox.command(job, time));
  // The harness itself ends a row that hangs, so a job that runs out of time has a slow machine.
  const isLate = first.kind === "limit" && first.which === "wall";
  return readRows((isLate ? ran(await sandbox.command(job, time, true)) : first).output);
}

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
    const first = await runScript(sandbox, harness, tree, text);
    const second = await runScript(sandbox, harness, tree, text, 2);
    const again = new Map(second.rows.map(({ input, result }) => [input, result]));
    return first.rows
      .filter(({ input }) => again.has(input))
      .map(({ input, result }) => ({
        script,
        input,
        result: steadyPart(result, again.get(input) ?? ""),
      }));
  });
  return (await Promise.all(cells)).flat();
}
