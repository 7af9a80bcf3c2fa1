// Saves the outcomes of a sandbox in a file, so that a second measurement pays only for new jobs.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { ok } from "../../src/core/kernel.ts";
import type { Sandbox, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";
import { jobKey } from "../../src/engine/verification/sandbox.ts";

/** `times` holds those of the jobs that ran, and `savedMs` that of all others. */
export function openSavedJobs(file: string) {
  const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n").slice(0, -1) : [];
  const pairs = lines.map((line) => JSON.parse(line) as [string, SandboxOutcome]);
  const saved = Map.groupBy(pairs, ([key]) => key);
  const times = { installMs: 0, savedMs: 0, jobsMs: [] as number[] };
  const msOf = (outcome: SandboxOutcome): number =>
    "ms" in outcome ? Math.round(outcome.ms - (outcome.savedMs ?? 0)) : 0;

  const observed = (sandbox: Sandbox): Sandbox => ({
    ...sandbox,
    async prepare(project, signal) {
      const start = performance.now();
      const prepared = await sandbox.prepare?.(project, signal);
      times.installMs += Math.round(performance.now() - start);
      return prepared ?? ok({ lines: [], warnings: [] });
    },
    async run(job) {
      const key = jobKey(job);
      const [, known] = saved.get(key)?.shift() ?? [];
      if (known) {
        times.savedMs += msOf(known);
        return known;
      }
      const outcome = await sandbox.run(job);
      if (outcome.kind === "unavailable") return outcome;
      if (!job.workspace) appendFileSync(file, `${JSON.stringify([key, outcome])}\n`);
      times.jobsMs.push(msOf(outcome));
      return outcome;
    },
  });
  return { observed, times };
}
