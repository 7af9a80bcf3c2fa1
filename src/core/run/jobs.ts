// The jobs that a run has the sandbox do: their kinds, and what is recorded of each.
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
   * Absent where the sandbox does not say, and for a job that was cancelled or could not start.
   */
  readonly ranMs?: number;
  /** Absent unless its process ended by itself. */
  readonly code?: number;
}

/** How long the latest successful jobs of each kind ran, in milliseconds. */
export type JobTimes = Readonly<Partial<Record<JobKind, readonly number[]>>>;
