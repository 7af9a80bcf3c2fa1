// Verifies the final pull request as a whole, against a commit of the base branch.
import { judgeWithProofs } from "./proofs.ts";
import type { Sha } from "../../core/kernel.ts";
import { isTestPath, protectedPath } from "../../core/redflag/paths.ts";
import { preparedFiles } from "../../core/run/unit/packages.ts";
import type { Tree } from "../../core/tree.ts";
import type { ActionContext } from "../actions/context.ts";
import { withFiles } from "../tree/prepared.ts";
import { changesBetween } from "../tree/trees.ts";
import type { Judged } from "./judge.ts";
import { judgeWithinLimit } from "./part.ts";
import { hasContract } from "../../core/run/contracts/binding.ts";
import { withContracts } from "./contracts.ts";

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
