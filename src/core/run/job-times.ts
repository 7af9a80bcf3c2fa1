// How long each kind of job usually takes, by what the run has measured.
import type { EndedJob, JobKind } from "./jobs.ts";
import type { Run } from "./state.ts";

/** The other kinds run very different commands, so one job says nothing about the next. */
const comparableKinds: readonly JobKind[] = ["suite", "tests", "scene", "prover"];

const timesMax = 5;

/** A quicker job has found a kept outcome, or needs no forecast. */
const forecastMsMin = 1000;

/** A job that fails may have ended early, so it does not count. */
export function recordJobTime(run: Run, { job, ranMs = 0, code }: EndedJob): Run {
  if (code !== 0 || ranMs < forecastMsMin || !comparableKinds.includes(job)) return run;
  const { spend } = run;
  const times = [...(spend.jobTimes?.[job] ?? []), ranMs].slice(-timesMax);
  return { ...run, spend: { ...spend, jobTimes: { ...spend.jobTimes, [job]: times } } };
}

/**
 * The median of the run's latest jobs of this kind. Until there is one, the suite takes as long as
 * it did on the base, or on the parent's. Undefined where nothing was measured.
 */
export function usualMsOf({ spend, baseTests, started }: Run, job: JobKind) {
  const times = spend.jobTimes?.[job]?.toSorted((a, b) => a - b);
  if (times) return times[Math.floor(times.length / 2)];
  if (job !== "suite" && job !== "baseTests") return undefined;
  const baseMs = (baseTests.findings?.test ?? started.inheritedTest)?.time?.baseMs ?? 0;
  return baseMs < forecastMsMin ? undefined : baseMs;
}
