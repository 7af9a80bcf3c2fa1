// Which of the plan's commands starts the application of a tree.
import { codePathsOf } from "../../../core/brief/brief.ts";
import { mergedBaseOf } from "../../../core/pull-request/state.ts";
import type { Run } from "../../../core/run/state.ts";
import { resolvePath, type Tree } from "../../../core/tree.ts";
import { digestAt } from "../../../engine/tree/digest.ts";
import type { Trees } from "../../../engine/tree/trees.ts";
import { preparedFiles } from "../../new-packages/run.ts";

/** That of the last unit whose work the tree has. Undefined where the recipe's command holds. */
export async function plannedStartOf(run: Run, trees: Pick<Trees, "at" | "forAgents">, tree: Tree) {
  const base = mergedBaseOf(run) ?? run.started.base.head;
  for (const [i, unit] of [...run.plan.units.entries()].toReversed()) {
    const state = run.units[i];
    if (!unit.start || !state || state.skipped) continue;
    if (state.phase.kind === "waiting" && !state.ahead) continue;
    const paths = [...codePathsOf(unit), ...preparedFiles(run, i).map(({ path }) => path)].flatMap(
      (path) => resolvePath(tree, path) ?? [],
    );
    const differsFrom = (other: Tree) =>
      paths.some((path) => digestAt(other, path) !== digestAt(tree, path));
    if (!differsFrom(await trees.at(run, base))) continue;
    // An earlier unit may have changed the same files.
    const isMerged = state.phase.kind === "merged";
    if (isMerged || differsFrom(await trees.forAgents(run, run.branch.head ?? base, i)))
      return unit.start;
  }
  return undefined;
}
