// The parts of the Repository port that tell what is wrong with a pull request.
import type { Remark } from "../features/review-comments/prompts.ts";
import type { WorkflowAttempt } from "../core/gate/confirm.ts";
import type { Sha } from "../core/kernel.ts";
import type { Actor } from "../core/run/started.ts";

interface WorkflowRun extends WorkflowAttempt {
  /** The id of its check suite. */
  readonly suite: number | null;
  /** Its first attempt only waited for approval, and ran no job. */
  readonly wasHeld?: true;
  readonly isOver: boolean;
}

/** The jobs of GitHub Actions. */
export interface Jobs {
  /** The end of a job's log, redacted. Null where it has expired or cannot be read. */
  log(job: number): Promise<string | null>;
  /** Without the runs of Quorum's own workflow. */
  workflowRuns(head: Sha): Promise<readonly WorkflowRun[]>;
  /** False where the permission is known to be missing. */
  mayRerun(): Promise<boolean>;
  /** Runs the failed jobs of a workflow run again. @returns false if GitHub refuses. */
  rerun(run: number): Promise<boolean>;
}

/** A review by a person that was submitted and not dismissed. */
export interface Submitted {
  readonly id: number;
  readonly by: Actor;
  readonly approves: boolean;
  readonly body: string;
}

export interface RemarkPort {
  /**
   * What those of the reviews ask whose authors have write access now, without thanks, commands,
   * and threads that are resolved or answered. `mayLag`: one of them shows no comment yet.
   */
  read(
    pull: number,
    reviews: readonly Submitted[],
  ): Promise<{ readonly remarks: readonly Remark[]; readonly mayLag: boolean }>;
  /** Creates or rewrites the one reply with this marker, unless its thread was deleted. */
  reply(pull: number, thread: number, marker: string, body: string): Promise<void>;
}
