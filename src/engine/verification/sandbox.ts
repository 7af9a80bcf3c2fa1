// The sandbox as one run uses it; a command that ran on a tree is not run there again.
import { ok } from "../../core/kernel.ts";
import type { Run } from "../../core/run/state.ts";
import type { Tree } from "../../core/tree.ts";
import { commandsOf } from "../../core/run/tests.ts";
import type { Project, Sandbox, SandboxJob, SandboxOutcome } from "../../core/verify/sandboxing.ts";
import { Aborted } from "../loop/abort.ts";
import { OutsideError } from "../ports.ts";
import { treeDigest } from "../tree/trees.ts";
import { openOutcomes, type Kept } from "./outcomes.ts";

/** The whole suite on a commit or on a change of it, or a part of the suite on either. */
export type Scope = "base" | "change" | "part";

interface Use extends Pick<Kept, "owner"> {
  readonly scope: Scope;
  readonly tested: () => void;
}

/** `time` counts the runs of the same thing from 1. Both throw OutsideError without a sandbox. */
export interface RunSandbox {
  tests(tree: Tree, time: number, scope?: Scope): Promise<SandboxOutcome>;
  /** A command of Quorum's own: a script's, or a type check. */
  command(
    job: Pick<SandboxJob, "tree" | "command" | "library">,
    time: number,
  ): Promise<SandboxOutcome>;
  /**
   * An agent's command in its workspace. It always runs, and may take as long as the tests.
   * @param start the tree before the agent's first edit, which `git diff` compares with.
   */
  shell(workspace: string, tree: Tree, command: string, start?: Tree): Promise<SandboxOutcome>;
  release(workspace: string): Promise<void>;
  /** A prover's job, which gets neither the repository's `setup` nor its dependencies. */
  prove(job: SandboxJob): Promise<SandboxOutcome>;
  /** The repository's next jobs find no earlier outcome. */
  forget(): void;
}

export interface TrialSandbox extends Sandbox {
  /** Like `run`, for a job that does not count as a run of the tests. */
  probe?(job: SandboxJob): Promise<SandboxOutcome>;
}

export interface ActionSandbox extends RunSandbox {
  /** For trying test commands: `tests` reuses the outcome of the one that is chosen. */
  readonly trials: TrialSandbox;
  /** A command of the test script, without the detected build step. */
  readonly step: (command: string, tree: Tree, time: number) => Promise<SandboxOutcome>;
}

/**
 * @returns the sandbox of a run; `tested` is called for each run of its whole test suite. Its jobs
 * throw Aborted once `signal` is aborted.
 */
export function openRunSandboxes(
  sandbox: Sandbox | null,
  projectOf?: (run: Run, tree: Tree) => Promise<Project>,
): (run: Run, tested: () => void, signal?: AbortSignal) => ActionSandbox {
  const outcomes = openOutcomes();

  function once(job: SandboxJob, time: number, use: Use): Promise<SandboxOutcome> {
    if (sandbox === null) return Promise.reject(noSandbox());
    if (job.signal?.aborted) return Promise.reject(new Aborted());
    const [key, isBase] = [`${time} ${jobKey(job)}`, use.scope === "base"];
    const known = outcomes.find(key, isBase);
    if (known) {
      // The job may belong to another run, whose stop does not concern this one.
      return known.catch((error: unknown) => {
        if (error instanceof Aborted) return once(job, time, use);
        throw error;
      });
    }
    const outcome = runJob(sandbox, job);
    outcomes.keep(key, { outcome, owner: use.owner }, isBase);
    if (use.scope !== "part") use.tested();
    return outcome;
  }

  return (run, tested, signal) => {
    const owner = run.started.repository?.id ?? null;
    const of = (scope: Scope): Use => ({ owner, scope, tested });
    const { test: command, setup } = commandsOf(run);
    const { limits } = run.started.config;
    const shared = async (tree: Tree) => ({
      tree,
      setup,
      signal,
      ...(projectOf && { project: await projectOf(run, tree) }),
    });
    return {
      async tests(tree, time, scope = "change") {
        if (command === null) throw noSandbox();
        const job = { ...(await shared(tree)), command, limitMs: limits.testSeconds * 1000 };
        return once(job, time, of(scope));
      },
      async command(job, time) {
        const limitMs = limits.scriptSeconds * 1000 + 2 * (run.findings?.buildMs ?? 0);
        return once({ ...job, ...(await shared(job.tree)), limitMs }, time, of("part"));
      },
      async step(command, tree, time) {
        const job = { ...(await shared(tree)), command, setup: run.started.config.setup };
        return once({ ...job, limitMs: limits.testSeconds * 1000 }, time, of("part"));
      },
      async shell(name, tree, text, start) {
        if (sandbox === null) throw noSandbox();
        const job = { ...(await shared(tree)), command: text, workspace: { name, start } };
        return runJob(sandbox, { ...job, limitMs: limits.testSeconds * 1000 });
      },
      release: async (workspace) => sandbox?.release?.(workspace),
      prove: (job) => once({ ...job, signal }, 1, of("part")),
      trials: {
        run: (job) => once({ ...job, signal }, 1, of("base")),
        probe: (job) => once({ ...job, signal }, 1, of("part")),
        prepare: async (project) =>
          (await sandbox?.prepare?.(project, signal)) ?? ok({ lines: [], warnings: [] }),
      },
      forget: () => outcomes.forget(owner),
    };
  };
}

/** Equal for jobs that run the same thing. */
export function jobKey({ command, setup, limitMs, tree, project }: SandboxJob): string {
  const given = project && [
    project.id,
    project.base.head,
    project.install,
    project.folder,
    treeDigest(project.manifests),
  ];
  return JSON.stringify([command, setup, limitMs, treeDigest(tree), given]);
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
