// CI that a person has approved. GitHub does not document whether its end starts a workflow, so
// jobs wait for it until one such event has arrived in the repository.
import { z } from "zod";
import type { Sha } from "../../../core/kernel.ts";
import { headsAwaitingCi } from "../../../core/run/awaited.ts";
import type { Run } from "../../../core/run/state.ts";
import { OutsideError, type Repository } from "../../../engine/ports.ts";
import * as answers from "../api/responses.ts";
import { isOwnWorkflow, wasHeld } from "../repository/own-checks.ts";

const payloadShape = z.object({ workflow_run: answers.workflowRun });

/** Whether a job's event tells of the end of CI that had waited for approval. */
export function endsApprovedCi(payload: unknown): boolean {
  const run = payloadShape.safeParse(payload).data?.workflow_run;
  // The held attempt ends too, with any conclusion, and that proves nothing.
  return !!run && wasHeld(run) && (run.run_attempt ?? 1) > 1 && !isOwnWorkflow(run);
}

/** Null where no run waits for CI. An outage of GitHub ends the wait, and does not fail the job. */
export async function isCiRunning(runs: readonly Run[], { jobs, usesWorkflowToken }: Repository) {
  const heads = usesWorkflowToken ? runs.flatMap(headsAwaitingCi) : [];
  if (!jobs || heads.length === 0) return null;
  const isRunningOn = async (head: Sha) =>
    (await jobs.workflowRuns(head)).some(({ isOver }) => !isOver);
  try {
    return (await Promise.all(heads.map(isRunningOn))).includes(true);
  } catch (error) {
    if (error instanceof OutsideError) return null;
    throw error;
  }
}
