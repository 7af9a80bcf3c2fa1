// What the repository's branch rules mean for a run, in words, before any work is done.
import type { BranchRules, MergeMethod, RunRules } from "../gate/branch-rules.ts";
import type { Config } from "../config/config.ts";
import type { Run } from "../run/state.ts";
import { many } from "./numbers.ts";
import { code } from "./prose.ts";

const namesMax = 5;

const methodNames: Readonly<Record<MergeMethod, string>> = {
  merge: "a merge commit",
  squash: "a squash merge",
  rebase: "a rebase merge",
};

/** A workflow's token cannot be on a bypass list. */
export const exempt = (isWorkflow: boolean): string =>
  "Exclude `quorum/**` from the ruleset" +
  (isWorkflow ? "" : ", or add the app to its bypass list");

/** Why no run can succeed under these rules, in Markdown; null when one can. */
export function rulesRefusal(
  { base, own }: RunRules,
  config: Config,
  isWorkflow: boolean,
): string | null {
  if (own.restrictsCreation)
    return `A ruleset does not let Quorum create its branches. ${exempt(isWorkflow)}`;
  if (config.merge.into !== "base" || base.mergeQueue || base.methods.length > 0) return null;
  return (
    "`merge.into: base` needs a merge method, but the repository's settings and the base " +
    "branch's rules together allow none. Allow squash merging"
  );
}

/** For the status comment, at most 1,500 characters. Child runs and finished work have none. */
export function rulesMarkdown({ started, phase }: Run): readonly string[] {
  if (started.parent || (started.follows && phase.kind === "done")) return [];
  const needs = started.rules ? needsOf(started.rules.base) : [];
  const obstacles = started.rules ? obstaclesOf(started.rules.own) : [];
  const remedy = exempt(started.workflowToken !== undefined);
  const base = code(started.base.branch, 60);
  return [
    needs.length > 0 && `**Merging into ${base} will need:** ${needs.join("; ")}.`,
    obstacles.length > 0 &&
      `**Rules on Quorum's own branches can block this run:** ${obstacles.join("; ")}. ${remedy}.`,
    started.ciSkipsDrafts &&
      "A workflow skips drafts, so Quorum opens its pull requests as ready for review.",
  ].filter((one) => typeof one === "string");
}

function listed(names: readonly string[]): string {
  const shown = names.slice(0, namesMax).map((name) => code(name, 40));
  const left = names.length - shown.length;
  return shown.join(", ") + (left > 0 ? ` and ${left} more` : "");
}

export function needsOf(rules: BranchRules): readonly string[] {
  const { approvals, checks, deployments, methods, mergeQueue } = rules;
  const method = methods.map((one) => methodNames[one]).join(" or ") || "an allowed merge method";
  return [
    approvals > 0 && many(approvals, "approving review"),
    rules.codeOwners && "a code owner's approval",
    rules.conversations && "resolved conversations",
    checks.length > 0 && `the ${checks.length === 1 ? "check" : "checks"} ${listed(checks)}`,
    deployments.length > 0 && `a deployment to ${listed(deployments)}`,
    rules.signatures && "signed commits (GitHub signs Quorum's)",
    rules.restrictsUpdates && "permission to bypass its rules",
    mergeQueue ? "the merge queue" : !methods.includes("merge") && method,
  ].filter((one) => typeof one === "string");
}

export const obstaclesOf = (rules: BranchRules): readonly string[] =>
  [
    (rules.restrictsUpdates || rules.pullRequest || rules.checks.length > 0) &&
      "it cannot push a second commit to a branch",
    rules.deployments.length > 0 && "each unit needs a deployment",
    rules.approvals > 0 && "each unit needs a review",
    rules.linearHistory && "it cannot update a pull request with a merge commit",
  ].filter((one) => typeof one === "string");
