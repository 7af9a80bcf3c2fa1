// How CI will see a run, and whether the run can succeed, given who Quorum acts as.
import type { Config } from "../../../core/config/config.ts";
import type { RunRules } from "../../../core/gate/branch-rules.ts";
import { rulesRefusal } from "../../../core/report/repository.ts";
import { appInputs, workflowList } from "../../../core/report/workflow-token.ts";
import type { Started } from "../../../core/run/started.ts";
import { checkName, gateName, runBranch, unitBranch, type RunId } from "../../../core/run/names.ts";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import type { Tree } from "../../../core/tree.ts";
import type { Place } from "../webhook/outcome.ts";
import { ciRoute, ciWithToken } from "./workflows.ts";

interface Base {
  readonly branch: string;
  readonly tree: Tree;
  readonly config: Config;
  readonly rules: RunRules | null;
}

const branchesOf = (base: string, run: RunId) => ({
  base,
  line: runBranch(run),
  unit: unitBranch(run, { id: "u1", title: "some unit" }),
});

/** @param more.url the repository's web address. */
export function ciTerms(
  place: Place,
  run: RunId,
  { branch, tree, config, rules }: Base,
  more: { readonly url: string; readonly hasOtherCi: boolean },
): Pick<Started, "ciRoute" | "workflowToken"> {
  const branches = branchesOf(branch, run);
  if (!usesWorkflowToken(place.repository)) return { ciRoute: ciRoute(tree, config, branches) };
  const { route, unstarted, finalCovers } = ciWithToken(tree, config, branches);
  const isRuled =
    rules !== null &&
    (rules.own.checks.some((name) => name !== gateName && name !== checkName) ||
      rules.own.deployments.length > 0);
  // As soon as another system reports a required check on a unit, the gate waits for all of them.
  const isMixed = more.hasOtherCi && config.checks.required.length > 0;
  const ciAtEnd = config.merge.into === "line" && finalCovers && !isRuled && !isMixed;
  return { ciRoute: route, workflowToken: { url: more.url, unstarted, ciAtEnd } };
}

/** Why no run can succeed, in Markdown; null when one can. */
export function runRefusal(place: Place, run: RunId, base: Base): string | null {
  const isWorkflow = usesWorkflowToken(place.repository);
  const byRules = base.rules && rulesRefusal(base.rules, base.config, isWorkflow);
  return byRules ?? (isWorkflow ? tokenRefusal(run, base) : null);
}

function tokenRefusal(run: RunId, base: Base): string | null {
  const { tree, config, rules } = base;
  const merges = config.merge.into === "base";
  if (merges && rules?.base.mergeQueue && rules.base.checks.length > 0) {
    return (
      "A workflow's token starts no checks in the merge queue, so `merge.into: base` could merge " +
      `nothing. Remove that setting, or ${appInputs}`
    );
  }
  const { route, unstarted } = ciWithToken(tree, config, branchesOf(base.branch, run));
  // Named checks are all that the gate waits for, but only where some workflow starts.
  const isNeeded = config.checks.required.length > 0 ? route === "none" : merges;
  if (unstarted.length === 0 || !isNeeded) return null;
  const why = merges
    ? "`merge.into: base` would merge without that CI"
    : "`checks.required` could never pass";
  return (
    `A workflow's token cannot start ${workflowList(unstarted)}, so ${why}. Add \`pull_request\` ` +
    `to its \`on:\`, remove that setting, or ${appInputs}`
  );
}
