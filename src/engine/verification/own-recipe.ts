// What Quorum checks of a change that brings its own recipe, beyond its tests.
import { addedRecipeLines, hasOwnRecipe } from "../../core/verify/own-recipe.ts";
import { tailOf } from "../../core/verify/test-baseline.ts";
import { withPlantedFault } from "../../core/verify/test-report.ts";
import type { Tree } from "../../core/tree.ts";
import { passingError } from "../ports.ts";
import { requireRan, type RunSandbox } from "./sandbox.ts";

interface Sides {
  readonly base: Tree;
  readonly tree: Tree;
}

/**
 * Tests may pass without an install, so it is tried by itself. Throws OutsideError where a retry
 * may help.
 * @returns why the change cannot be installed although the base can, or null.
 */
export async function findBrokenInstall({ base, tree }: Sides, sandbox: RunSandbox) {
  const own = hasOwnRecipe(base, tree) ? await sandbox.install?.(tree) : null;
  if (!own || own.ok || (await sandbox.install?.(base))?.ok === false) return null;
  const { because, lasting, output = "" } = own.error;
  if (!lasting) throw passingError(because);
  return `the install fails with the change: ${because}\n${tailOf(output, 1200)}`.trim();
}

/** @returns a refusal if a planted fault turns the base's tests red, and not the change's. */
export async function findBlindTests({ base, tree }: Sides, command: string, sandbox: RunSandbox) {
  // A script that the change runs in place of the tests would fail only by its own planted fault.
  async function staysGreen(side: Tree): Promise<boolean> {
    const broken = withPlantedFault(side, [command, ...addedRecipeLines(base, tree)].join("\n"));
    const outcome = requireRan(await sandbox.tests(broken, 1, "part built"));
    return outcome.kind === "finished" && outcome.code === 0;
  }
  const isBlind = hasOwnRecipe(base, tree) && (await staysGreen(tree)) && !(await staysGreen(base));
  return isBlind ? "with the change, the test command passes even when all code is broken" : null;
}
