// What differs when Quorum acts with a workflow's token: its pushes start no workflow, and the
// workflow runs of its pull requests wait for a person. Source: GitHub docs, "GITHUB_TOKEN".
import type { RepositoryRef } from "./names.ts";

/** Who a workflow's token is to GitHub. Every job of Actions CI reports as the same app. */
export const actionsApp = {
  id: 15_368,
  slug: "github-actions",
  login: "github-actions[bot]",
} as const;

/**
 * Only for a repository on GitHub. Local runs have the installation 0 too, so code about a run
 * reads `started.workflowToken`.
 */
export const usesWorkflowToken = ({ installation }: RepositoryRef): boolean => installation === 0;

/** What the trigger found out for a run that starts with a workflow's token. */
export interface TokenTerms {
  /** The repository's web address. */
  readonly url: string;
  /** Paths of the workflows that an App's pushes would start, and this token's never do. */
  readonly unstarted: readonly string[];
  /** The final pull request starts all CI that units' pull requests do, and no rule needs more. */
  readonly ciAtEnd: boolean;
}

export const pullsSetting = "Allow GitHub Actions to create and approve pull requests";
