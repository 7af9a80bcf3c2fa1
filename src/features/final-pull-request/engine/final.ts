// Verifies the final pull request as a whole, against a commit of the base branch.
import { judgeWithProofs } from "../../proofs/engine/proofs.ts";
import type { Sha } from "../../../core/kernel.ts";
import { isTestPath, protectedPath } from "../../../core/red-flags/paths.ts";
import { preparedFiles } from "../../new-packages/run.ts";
import type { Tree } from "../../../core/tree.ts";
import type { ActionContext } from "../../../engine/actions/context.ts";
import { withFiles } from "../../../engine/tree/prepared.ts";
import { changesBetween } from "../../../engine/tree/trees.ts";
import type { Judged } from "../../../engine/verification/judge.ts";
import { judgeWithinLimit } from "../../../engine/verification/part.ts";
import { hasContract } from "../../contracts/run/binding.ts";
import { withContracts } from "../../contracts/engine/verification-contracts.ts";

/**
 * Its tests and protected files are taken as they are: each came with a verified unit, or from a
 * person, whose commits leave the gate neutral. Throws OutsideError without a sandbox.
 */
export async function judgeFinal(
  tree: Tree,
  onto: Sha,
  { run, trees, sandbox }: Pick<ActionContext, "run" | "trees" | "sandbox">,
): Promise<Judged> {
  // Without a starter's files, there are no tests to compare with.
  const setup = run.plan.units.flatMap((unit, i) => (unit.starter ? preparedFiles(run, i) : []));
  const base = withFiles(await trees.at(run, onto), setup);
  const changes = changesBetween(base, tree);
  const paths = changes.map(({ path }) => path).filter((path) => isTestPath(path, base));
  const candidate = {
    base,
    tree,
    prepared: changes.filter(({ path }) => protectedPath(path)),
    elected: { paths, names: [] },
    outdated: run.plan.units.flatMap(({ outdated }) => outdated),
    runs: 1,
    script: run.findings?.test.script && { ...run.findings.test.script, run: sandbox.step },
  };
  const judged = await judgeWithProofs(run, { base, tree, refs: [] }, sandbox, () =>
    judgeWithinLimit(run, candidate, sandbox),
  );
  if (judged.verdict === "inconclusive") sandbox.forget();
  return await withContracts(judged, sandbox, tree, run.requirements.filter(hasContract));
}
