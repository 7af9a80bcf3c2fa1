// The jobs that the sandbox is doing for a run right now, and how long they usually take.
import type { Instant } from "../kernel.ts";
import { usualMsOf } from "../run/job-times.ts";
import { jobKinds, type StartedJob } from "../run/jobs.ts";
import type { Run } from "../run/state.ts";
import { duration } from "./numbers.ts";

/** Jobs of one kind, with the start of the oldest. */
export interface RunningJobs extends Pick<StartedJob, "job" | "startedAt"> {
  readonly count: number;
  readonly usualMs: number | undefined;
}

/** Oldest first. An agent's own commands are left out, because its step names them. */
export function groupJobs(all: readonly (readonly [Run, StartedJob])[]): readonly RunningJobs[] {
  const groups = new Map<StartedJob["job"], RunningJobs>();
  for (const [run, { job, startedAt }] of all.toSorted(
    ([, a], [, b]) => a.startedAt - b.startedAt,
  )) {
    if (job === "shell") continue;
    const group = groups.get(job) ?? { job, startedAt, count: 0, usualMs: usualMsOf(run, job) };
    groups.set(job, { ...group, count: group.count + 1 });
  }
  return [...groups.values()];
}

const kindsNamedMax = 3;

/** `in the sandbox: the whole test suite (1 min 5 s so far, usually 4 min 0 s)`; null for none. */
export function jobsText(groups: readonly RunningJobs[], now: Instant): string | null {
  const named = groups.slice(0, kindsNamedMax).map(({ job, startedAt, count, usualMs }) => {
    const facts = [
      ...(count > 1 ? [`${count} jobs`] : []),
      `${duration(now - startedAt)} so far`,
      ...(usualMs === undefined ? [] : [`usually ${duration(usualMs)}`]),
    ];
    return `${jobKinds[job]} (${facts.join(", ")})`;
  });
  return named.length > 0 ? `in the sandbox: ${named.join("; ")}` : null;
}
