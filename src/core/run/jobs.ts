// The jobs that a run has the sandbox do: their kinds, and how long each kind usually takes.
import type { Instant } from "../kernel.ts";

/** Journals store the keys. The words are for people. */
export const jobKinds = {
  install: "an installation of packages",
  baseTests: "the tests on the base branch",
  trial: "a trial of the test setup",
  suite: "the whole test suite",
  tests: "some of the tests",
  check: "one of the repository's own checks",
  script: "a probe, type check or linter",
  scene: "the application in a browser",
  generator: "a generator",
  prover: "a prover",
  shell: "an agent's command",
  other: "a command",
} as const;

export type JobKind = keyof typeof jobKinds;

/** A job from the moment at which the sandbox is asked for it. It may still wait for its turn. */
export interface StartedJob {
  readonly job: JobKind;
  /** The key of the action that asked for it. The job may outlast that action. */
  readonly action: string;
  readonly startedAt: Instant;
}

export interface EndedJob extends StartedJob {
  /**
   * How long its process ran, without waits for the sandbox and without a kept build or outcome.
   * Absent for an installation, and for a job that was cancelled or could not start.
   */
  readonly ranMs?: number;
  /** Absent unless its process ended by itself. */
  readonly code?: number;
}

/** How long the latest successful jobs of each kind ran, in milliseconds. */
export type JobTimes = Readonly<Partial<Record<JobKind, readonly number[]>>>;

/** The other kinds run very different commands, so one job says nothing about the next. */
const comparableKinds: readonly JobKind[] = ["suite", "tests", "scene", "prover"];

const timesMax = 5;

/** A quicker job has found a kept outcome, or needs no forecast. */
const telltaleMs = 1000;

/** A job that fails may have ended early, so it does not count. */
export function recordJobTime<T extends { readonly jobTimes?: JobTimes }>(
  run: T,
  { job, ranMs = 0, code }: EndedJob,
): T {
  if (code !== 0 || ranMs < telltaleMs || !comparableKinds.includes(job)) return run;
  const times = [...(run.jobTimes?.[job] ?? []), ranMs].slice(-timesMax);
  return { ...run, jobTimes: { ...run.jobTimes, [job]: times } };
}
