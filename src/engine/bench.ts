// The sandbox as one run uses it; a command that ran on a tree is not run there again.
import type { Run } from "../core/run/state.ts";
import type { Tree } from "../core/tree.ts";
import type { Sandbox, SandboxJob, SandboxOutcome } from "../core/verify/sandboxing.ts";
import { Faltered } from "./ports.ts";
import { treeDigest } from "./trees.ts";

const outcomesMax = 128;

/** `time` counts the runs of the same thing from 1. Both throw Faltered without a sandbox. */
export interface Bench {
  /** @param narrowed most test files were left out of the tree. */
  tests(tree: Tree, time: number, narrowed?: boolean): Promise<SandboxOutcome>;
  /** A command of Quorum's own: a script's, or a type check. */
  command(job: Pick<SandboxJob, "tree" | "command">, time: number): Promise<SandboxOutcome>;
  /** The next runs find no earlier outcome. */
  forget(): void;
}

/** @returns the bench of a run; `tested` is called for each run of its whole test suite. */
export function openBenches(sandbox: Sandbox | null): (run: Run, tested: () => void) => Bench {
  const outcomes = new Map<string, Promise<SandboxOutcome>>();

  function once(job: SandboxJob, time: number, started?: () => void): Promise<SandboxOutcome> {
    if (sandbox === null) return Promise.reject(noSandbox());
    const key = JSON.stringify([time, job.command, job.setup, job.limitMs, treeDigest(job.tree)]);
    const known = outcomes.get(key);
    const outcome = known ?? sandbox.run(job);
    outcomes.delete(key);
    outcomes.set(key, outcome);
    if (known) return known;
    started?.();
    const forget = (): void => void outcomes.delete(key);
    outcome.then(({ kind }) => (kind === "unavailable" ? forget() : undefined), forget);
    const [oldest = ""] = outcomes.keys();
    if (outcomes.size > outcomesMax) outcomes.delete(oldest);
    return outcome;
  }

  return ({ started }, tested) => {
    const { test: command, setup, limits } = started.config;
    return {
      tests(tree, time, narrowed = false) {
        if (command === null) return Promise.reject(noSandbox());
        const job = { tree, command, setup, limitMs: limits.testSeconds * 1000 };
        return once(job, time, narrowed ? undefined : tested);
      },
      command: (job, time) => once({ ...job, setup, limitMs: limits.scriptSeconds * 1000 }, time),
      forget: () => outcomes.clear(),
    };
  };
}

/** What is thrown where something has to be run and nothing may be. */
export const noSandbox = (): Faltered =>
  new Faltered("no sandbox is configured", { outcome: "none", lasting: true });

/** The outcome of a job that ran. Throws Faltered where the sandbox could not run it. */
export function ran(outcome: SandboxOutcome): Exclude<SandboxOutcome, { kind: "unavailable" }> {
  if (outcome.kind !== "unavailable") return outcome;
  throw new Faltered(outcome.because, { outcome: "none", lasting: outcome.lasting ?? false });
}
