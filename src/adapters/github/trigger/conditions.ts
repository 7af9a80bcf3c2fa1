// What a repository requires of pull requests, read before a run starts.
import { isDeepStrictEqual } from "node:util";
import { noRules, type RunRules } from "../../../core/gate/branch-rules.ts";
import { runBranch, type RunId } from "../../../core/run/names.ts";
import { textAt, type Tree } from "../../../core/tree.ts";
import type { Repository } from "../../../engine/ports.ts";

/** Null when neither branch has rules. Throws OutsideError when GitHub cannot say. */
export async function readRules(
  repository: Repository,
  branch: string,
  run: RunId,
): Promise<RunRules | null> {
  const rules = {
    base: await repository.rules(branch),
    own: await repository.rules(runBranch(run)),
  };
  return isDeepStrictEqual(rules, { base: noRules, own: noRules }) ? null : rules;
}

/** Skipped jobs pass, so on a draft such a workflow would be green without having run the code. */
export const skipsDrafts = (tree: Tree): boolean =>
  [...tree.keys()].some(
    (path) =>
      path.startsWith(".github/workflows/") && textAt(tree, path)?.includes("pull_request.draft"),
  );
