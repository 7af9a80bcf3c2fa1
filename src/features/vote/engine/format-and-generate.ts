// Runs the repository's formatters, linters and build on a correction, as a run does on its
// answers. What the patch's own author left unformatted stays as it is.
import { treeAfterEdits } from "../../../core/patch/apply.ts";
import type { Tree } from "../../../core/tree.ts";
import { commandLimitMs } from "../../../core/verify/time-limits.ts";
import { causeIn } from "../../../core/verify/usable-test-command.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { requireRan } from "../../../engine/verification/sandbox.ts";
import type { CheckContext } from "../../check/engine/context.ts";
import { applyStyle, probeStyle, type ExecuteStyleCommand } from "../../formatting/model.ts";
import { regenerate, type GeneratorContext } from "../../generated-files/model.ts";

/** @param written the patch with the corrector's edits. */
export async function formatAndGenerate(
  written: Tree,
  { base, head, settings, sandbox }: CheckContext,
) {
  const paths = changesBetween(head.tree, written).map(({ path }) => path);
  if (paths.length === 0) return { tree: written, complaints: [] };
  const terms = { ...head.terms, limitMs: commandLimitMs(settings.limits) + 2 * head.buildMs };
  const execute: ExecuteStyleCommand = async (tree, command) =>
    requireRan(await sandbox.run({ ...terms, setup: null, tree, command })).output;
  const { tools } = await probeStyle(base.tree, settings, execute, causeIn);
  const draft = { base: head.tree, tree: written, paths, isAhead: false };
  const { edits, complaints } = await applyStyle(tools, draft, execute);
  const styled = treeAfterEdits(written, edits);
  if (!terms.setup) return { tree: styled, complaints };
  const building: GeneratorContext = {
    base: head.tree,
    generators: [{ command: terms.setup, setup: null, origin: "build", isImprovised: false }],
    planned: [],
    isProtected: () => false,
    execute: async ({ isBase: _base, time: _time, ...job }) =>
      requireRan(await sandbox.run({ ...terms, ...job, workspace: { name: null } })),
  };
  // The tests report a build that fails.
  const built = await regenerate(building, styled, false);
  return { tree: built.ok ? built.value.tree : styled, complaints };
}
