// The steps of a check run once for each candidate, and ask for the same jobs on the base.
import type { Sandbox, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { jobKey } from "../../../engine/verification/sandbox.ts";

/**
 * @returns a function that makes a sandbox for one step. Where two steps ask for the same job, it
 * runs once. A step that asks twice, to confirm an outcome, still gets two runs.
 */
export function shareJobs(sandbox: Sandbox): () => Sandbox {
  const outcomes = new Map<string, SandboxOutcome>();
  return () => {
    const asked = new Map<string, number>();
    return {
      ...sandbox,
      async run(job) {
        if (job.workspace) return await sandbox.run(job);
        const own = JSON.stringify([jobKey(job), job.env]);
        const times = (asked.get(own) ?? 0) + 1;
        asked.set(own, times);
        const outcome = outcomes.get(`${times} ${own}`) ?? (await sandbox.run(job));
        if (outcome.kind !== "unavailable") outcomes.set(`${times} ${own}`, outcome);
        return outcome;
      },
    };
  };
}
