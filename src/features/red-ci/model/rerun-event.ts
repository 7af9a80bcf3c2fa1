// What the journal and the run keep of failed jobs that are run again.
import type { WorkflowAttempt } from "../../../core/gate/confirm.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";

/** The failed jobs of a workflow run were started again, unless GitHub refused that. */
export interface JobsRerun extends WorkflowAttempt {
  readonly kind: "jobsRerun";
  readonly at: Instant;
  readonly refused?: true;
}

export interface Rerun extends WorkflowAttempt {
  readonly head: Sha;
  /** The names of the checks that had failed. */
  readonly checks: readonly string[];
  readonly state: "due" | "started" | "refused" | "passed";
}
