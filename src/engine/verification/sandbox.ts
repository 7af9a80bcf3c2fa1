// What all users of the sandbox share, in a run or outside one: the kinds of jobs, their keys and
// outcomes, and the project of a base commit.
import { installSettings, type Config } from "../../core/config/settings.ts";
import type { Started } from "../../core/run/started.ts";
import { withChanges, type Change, type Tree } from "../../core/tree.ts";
import type {
  Sandbox,
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../core/verify/sandbox-port.ts";
import type { GeneratorJob } from "../../features/generated-files/model.ts";
import { lastingError, OutsideError } from "../ports.ts";
import { treeDigest } from "../tree/digest.ts";

/**
 * The whole suite on a commit or on a change of it, or a part of the suite on either. A run that is
 * `built` skips no build. One that is `alone` takes no shortcut, and no other job runs beside it.
 */
export type TestScope = "base" | "change" | "part" | "part built" | "whole alone" | "part alone";
export const isPart = (scope: TestScope): boolean => scope.startsWith("part");
export const isAlone = (scope: TestScope): boolean =>
  scope === "whole alone" || scope === "part alone";

/** The same kind of run, without some test files. */
export const asPart = (scope: TestScope = "part"): TestScope =>
  isPart(scope) ? scope : isAlone(scope) ? "part alone" : "part";

export type EndedOutcome = Exclude<SandboxOutcome, { readonly kind: "unavailable" }>;

/** A run of the test command, with the kind of evidence that it gives. */
export type TestOutcome = SandboxOutcome & { readonly byExitCode?: boolean };

/** `time` counts the runs of the same thing from 1. Both throw OutsideError without a sandbox. */
export interface RunSandbox {
  /**
   * @param base with it, a fault of the machine is retried, or thrown as an OutsideError.
   * @param stop ends the run early, which then throws Aborted.
   */
  tests(
    tree: Tree,
    time: number,
    scope?: TestScope,
    base?: Tree,
    stop?: AbortSignal,
  ): Promise<TestOutcome>;
  /** The outcome of the whole suite on a commit, if this process has it. It starts no job. */
  knownTests?(base: Tree): Promise<TestOutcome | null>;
  /**
   * A command of Quorum's own: a script's, or a type check.
   * @param job `isUnbuilt` says whether it runs without the detected build step. Otherwise, it is
   * built if it reads what the build writes.
   * @param isPatient gives it several times as long.
   */
  command(
    job: Pick<
      SandboxJob,
      "tree" | "command" | "library" | "programs" | "isDispensable" | "cache" | "toolchains"
    > & {
      readonly isUnbuilt?: boolean;
      readonly isScene?: true;
      readonly installsFrom?: Tree;
    },
    time: number,
    isPatient?: boolean,
  ): Promise<SandboxOutcome>;
  /**
   * An agent's command in its workspace. It always runs.
   * @param trees `start` is the one before the agent's first edit, which `git diff` compares with.
   * An edited manifest may not fit its lockfile yet, so the dependencies are those of another.
   */
  shell(
    workspace: string,
    tree: Tree,
    command: string,
    trees?: { readonly start: Tree; readonly installsFrom: Tree },
  ): Promise<SandboxOutcome>;
  /** Installs the dependencies of a tree, as its first job would. */
  install?(tree: Tree): ReturnType<NonNullable<Sandbox["prepare"]>>;
  release(workspace: string): Promise<void>;
  /** A generator's job, in a fresh folder. Its outcome says what it did to the files. */
  generate(job: GeneratorJob): Promise<SandboxOutcome>;
  /** A package manager's job, which reaches registries. @param from the tree of its install. */
  online?(
    job: Pick<SandboxJob, "tree" | "command" | "registries">,
    from: Tree,
  ): Promise<SandboxOutcome>;
  /** A prover's job, which gets neither the repository's `setup` nor its dependencies. */
  prove(job: SandboxJob): Promise<SandboxOutcome>;
  /** The repository's next jobs find no earlier outcome, or only those of bases and commands. */
  forget(which?: "changes"): void;
}

export interface TrialSandbox extends Sandbox {
  /** Like `run`, for a job that does not count as a run of the tests. */
  probe?(job: SandboxJob): Promise<SandboxOutcome>;
}

/** The sandbox whose tests run without these files, on the base and on a change alike. */
export const withoutFiles = (sandbox: RunSandbox, deletions: readonly Change[]): RunSandbox => ({
  ...sandbox,
  tests: (tree, time, scope, base, stop) =>
    sandbox.tests(
      withChanges(tree, deletions),
      time,
      asPart(scope),
      base && withChanges(base, deletions),
      stop,
    ),
});

/** The tests of changes to a base, without faults of the machine. */
export const testsOn =
  (sandbox: RunSandbox, base: Tree) =>
  (tree: Tree, time: number, scope?: TestScope, stop?: AbortSignal) =>
    sandbox.tests(tree, time, scope ?? (tree === base ? "base" : "change"), base, stop);

/** Equal for jobs that run the same thing. */
export function jobKey(job: SandboxJob, identify = treeDigest): string {
  const { command, setup, limitMs, tree, project } = job;
  const given = project && [
    project.id,
    project.base.head,
    project.install,
    project.folder,
    project.recipe,
    identify(project.manifests),
  ];
  const maySkipSetup = Boolean((setup || job.wantsBuild) && job.buildsOnDemand);
  const terms = [command, setup, maySkipSetup, limitMs, identify(tree), given];
  return JSON.stringify([...terms, ...(job.toolchains ?? [])]);
}

/** Like `Promise.all`, but fails only once all have ended, so that no job outlives its caller. */
export async function allEnded<const T extends readonly unknown[]>(
  work: T,
): Promise<{ -readonly [K in keyof T]: Awaited<T[K]> }> {
  await Promise.allSettled(work);
  return Promise.all(work);
}

/** What is thrown where something has to be run and nothing may be. */
export const noSandboxError = (): OutsideError => lastingError("no sandbox is configured");

/** The outcome of a job that ran. Throws OutsideError where the sandbox could not run it. */
export function requireRan(outcome: SandboxOutcome): EndedOutcome {
  if (outcome.kind !== "unavailable") return outcome;
  throw new OutsideError(outcome.because, { outcome: "none", lasting: outcome.lasting ?? false });
}

/** A project that installs from its base commit. */
export function baseProject(
  { owner, name }: NonNullable<Started["repository"]>,
  base: SandboxProject["base"],
  config: Config,
  folder?: string,
): SandboxProject {
  const [id, install] = [`${owner}/${name}`, installSettings(config)];
  return { id, base, manifests: base.tree, install, ...(folder !== undefined && { folder }) };
}

export const withoutInstall = (project: SandboxProject): SandboxProject => ({
  ...project,
  install: { ...project.install, enabled: false },
});
