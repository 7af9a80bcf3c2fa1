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
  /** A regular expression that the message of each pushed commit must match. */
  readonly messagePattern?: string;
  /** Regular expressions. They are listed among the rules, and not enforced. */
  readonly namePattern?: string;
  readonly authorPattern?: string;
}

/** Where no source says what GitHub does, the forge can also do what is less likely. */
interface Unsettled {
  /** The narrow reading of GitHub's page on indirect merges: only on the default branch. */
  readonly indirectMerges?: "default branch";
  /** A workflow run that was approved sends no `workflow_run` event when it ends. */
  readonly approvedRuns?: "end silently";
  /** A check that joins a held run's suite gives it its conclusion, which can remove the button. */
  readonly heldRuns?: "take the gate's conclusion";
  /** A new attempt of a workflow run hides the checks that had joined its suite. */
  readonly newAttempts?: "hide the gate";
  /** Rules do not see a check that joined a suite of Actions, as if a later run had hidden it. */
  readonly joinedChecks?: "not counted";
  /** An app may not push a changed workflow file even if another branch has the same one. */
  readonly workflowChanges?: "always refused";
  /** Git's services answer only a token that has asked for `info/refs`. */
  readonly gitDiscovery?: "required";
  /** A ruleset does not tell an installation whether it may bypass it. */
  readonly bypassField?: "absent";
}

export interface Policy extends Unsettled {
  readonly rulesets?: readonly Ruleset[];
  readonly methods?: readonly Method[];
  /** As in private repositories of the Free plan until May 2025. */
  readonly withoutDrafts?: true;
  /** The setting "Automatically delete head branches". */
  readonly deletesMergedBranches?: true;
}

/** A pull request in the merge queue, with the commit of its merge group. */
export interface QueueEntry {
  readonly ref: string;
  readonly base: string;
  readonly head: string;
}
