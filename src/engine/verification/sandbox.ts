// The sandbox as one run uses it; a command that ran on a tree is not run there again.
import type { Run } from "../../core/run/state.ts";
import type { Tree } from "../../core/tree.ts";
import type { Sandbox, SandboxJob, SandboxOutcome } from "../../core/verify/sandboxing.ts";
import { Aborted } from "../loop/abort.ts";
import { OutsideError } from "../ports.ts";
import { treeDigest } from "../tree/trees.ts";

const outcomesMax = 128;

/** `time` counts the runs of the same thing from 1. Both throw OutsideError without a sandbox. */
export interface RunSandbox {
  /** @param narrowed most test files were left out of the tree. */
  tests(tree: Tree, time: number, narrowed?: boolean): Promise<SandboxOutcome>;
  /** A command of Quorum's own: a script's, or a type check. */
  command(job: Pick<SandboxJob, "tree" | "command">, time: number): Promise<SandboxOutcome>;
  /** The next runs find no earlier outcome. */
  forget(): void;
}

/**
 * @returns the sandbox of a run; `tested` is called for each run of its whole test suite. Its jobs
 * throw Aborted once `signal` is aborted.
 */
export function openRunSandboxes(
  sandbox: Sandbox | null,
): (run: Run, tested: () => void, signal?: AbortSignal) => RunSandbox {
  const outcomes = new Map<string, Promise<SandboxOutcome>>();

  function once(job: SandboxJob, time: number, started?: () => void): Promise<SandboxOutcome> {
    if (sandbox === null) return Promise.reject(noSandbox());
    if (job.signal?.aborted) return Promise.reject(new Aborted());
    const key = JSON.stringify([time, job.command, job.setup, job.limitMs, treeDigest(job.tree)]);
    const known = outcomes.get(key);
    const outcome = known ?? runJob(sandbox, job);
    outcomes.delete(key);
    outcomes.set(key, outcome);
    if (known) {
      // The job may belong to another run, whose stop does not concern this one.
      return known.catch((error: unknown) => {
        if (error instanceof Aborted) return once(job, time, started);
        throw error;
      });
    }
    started?.();
    const forget = (): void => void outcomes.delete(key);
    outcome.then(({ kind }) => (kind === "unavailable" ? forget() : undefined), forget);
    const [oldest = ""] = outcomes.keys();
    if (outcomes.size > outcomesMax) outcomes.delete(oldest);
    return outcome;
  }

  return ({ started }, tested, signal) => {
    const { test: command, setup, limits } = started.config;
    return {
      tests(tree, time, narrowed = false) {
        if (command === null) return Promise.reject(noSandbox());
        const job = { tree, command, setup, limitMs: limits.testSeconds * 1000, signal };
        return once(job, time, narrowed ? undefined : tested);
      },
      command: (job, time) =>
        once({ ...job, setup, limitMs: limits.scriptSeconds * 1000, signal }, time),
      forget: () => outcomes.clear(),
    };
  };
}

/** Throws Aborted for a job that its signal ended, which says nothing about the tree. */
export async function runJob(sandbox: Sandbox, job: SandboxJob): Promise<SandboxOutcome> {
  const outcome = await sandbox.run(job);
  if (outcome.kind === "unavailable" && job.signal?.aborted) throw new Aborted();
  return outcome;
}

/** What is thrown where something has to be run and nothing may be. */
export const noSandbox = (): OutsideError =>
  new OutsideError("no sandbox is configured", { outcome: "none", lasting: true });

/** The outcome of a job that ran. Throws OutsideError where the sandbox could not run it. */
export function ran(outcome: SandboxOutcome): Exclude<SandboxOutcome, { kind: "unavailable" }> {
  if (outcome.kind !== "unavailable") return outcome;
  throw new OutsideError(outcome.because, { outcome: "none", lasting: outcome.lasting ?? false });
}
