// What a repository's owners have set: rulesets, classic branch protection and merge methods.

export type Method = "merge" | "squash" | "rebase";

/** Source: GitHub docs, "Available rules for rulesets". */
interface Rules {
  readonly restrictsCreation?: true;
  readonly restrictsUpdates?: true;
  readonly pullRequest?: {
    readonly approvals?: number;
    readonly codeOwners?: true;
    readonly conversations?: true;
    readonly methods?: readonly Method[];
  };
  readonly linearHistory?: true;
  readonly signatures?: true;
  readonly checks?: readonly string[];
  /** "Require branches to be up to date before merging"; it needs `checks`. */
  readonly upToDate?: true;
  readonly deployments?: readonly string[];
  readonly mergeQueue?: true;
}

export interface Ruleset extends Rules {
  readonly branches: "all" | readonly string[];
  /** Slugs of the apps that it does not apply to. */
  readonly bypass?: readonly string[];
  /** A branch protection rule, which the REST route for rules leaves out. */
  readonly classic?: true;
}

export interface Policy {
  readonly rulesets?: readonly Ruleset[];
  readonly methods?: readonly Method[];
  /** As in private repositories of the Free plan. */
  readonly withoutDrafts?: true;
  /** The narrow reading of GitHub's page on indirect merges: only on the default branch. */
  readonly indirectMerges?: "default branch";
}

/** A pull request in the merge queue, with the commit of its merge group. */
export interface QueueEntry {
  readonly ref: string;
  readonly base: string;
  readonly head: string;
}
