// The parts of the Repository port that tell what is wrong with a pull request.
import type { WorkflowAttempt } from "../core/gate/confirm.ts";
import type { Sha } from "../core/kernel.ts";

interface WorkflowRun extends WorkflowAttempt {
  /** The id of its check suite. */
  readonly suite: number | null;
  readonly isOver: boolean;
}

/** The jobs of GitHub Actions. */
export interface Jobs {
  /** The end of a job's log, redacted. Null where it has expired or cannot be read. */
  log(job: number): Promise<string | null>;
  workflowRuns(head: Sha): Promise<readonly WorkflowRun[]>;
  /** False where the permission is known to be missing. */
  mayRerun(): Promise<boolean>;
  /** Runs the failed jobs of a workflow run again. @returns false if GitHub refuses. */
  rerun(run: number): Promise<boolean>;
}
