// The sandbox through which all jobs of a run pass. It notes which are running, and when each ends.
import type { EndedJob, JobKind } from "../../core/run/jobs.ts";
import type { Sandbox, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import type { Clock } from "../ports.ts";
import type { LoadedRun } from "./loaded-run.ts";

/** Gives the sandbox whose jobs are noted as being of this kind. */
export type TimeJobs = (sandbox: Sandbox, kind: JobKind) => Sandbox;

type Ending = Pick<EndedJob, "ranMs" | "code">;

/** @param action the key of the action that asks for the jobs. */
export function timeJobsOf(loaded: LoadedRun, action: string, clock: Clock): TimeJobs {
  async function time<T>(job: JobKind, work: () => Promise<T>, endingOf?: (result: T) => Ending) {
    const started = { job, action, startedAt: clock.now() };
    let ending: Ending | undefined;
    loaded.jobs.add(started);
    try {
      const result = await work();
      ending = endingOf?.(result);
      return result;
    } finally {
      loaded.jobs.delete(started);
      loaded.endedJobs.push({ kind: "jobEnded", at: clock.now(), ...started, ...ending });
    }
  }

  return (sandbox, kind) => {
    const prepare = sandbox.prepare?.bind(sandbox);
    return {
      ...sandbox,
      run: (job) => time(job.workspace?.name ? "shell" : kind, () => sandbox.run(job), endingOfRun),
      ...(prepare && { prepare: (...all) => time("install", () => prepare(...all)) }),
    };
  };
}

function endingOfRun(outcome: SandboxOutcome): Ending {
  if (outcome.kind === "unavailable") return {};
  const ranMs = Math.round(outcome.ms - (outcome.savedMs ?? 0));
  return outcome.kind === "finished" ? { ranMs, code: outcome.code } : { ranMs };
}
