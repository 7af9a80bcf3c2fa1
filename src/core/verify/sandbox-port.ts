// The Sandbox port: jobs that run a command on a tree, and their outcomes.
import type { Library } from "../../languages/scripts.ts";
import type { ToolCache } from "../../languages/testing.ts";
import type { InstallOptions } from "../../languages/tooling.ts";
import type { Result, Sha } from "../kernel.ts";
import type { Recipe, Service } from "../recipe/recipe.ts";
import type { Toolchain } from "../recipe/toolchains.ts";
import type { Change, Tree } from "../tree.ts";

/** One verification: a tree, the command that judges it, and what it may use. */
export interface SandboxJob {
  readonly tree: Tree;
  /** Absent: the job gets no toolchains, no dependencies and no `.git`. */
  readonly project?: SandboxProject;
  /** Run by `/bin/sh -c` in a private copy of the tree. */
  readonly command: string;
  /** Run the same way before the command; the command runs only when it exits with 0. */
  readonly setup?: string | null;
  /**
   * `setup` may be skipped if the command reads nothing that it writes. The job then does not show
   * whether `setup` works on this tree, so it must not be the only evidence for a change.
   */
  readonly buildsOnDemand?: boolean;
  /** The command drops whatever `setup` has written to a database, so a build can be kept. */
  readonly buildsWithoutServers?: boolean;
  /**
   * It only describes a result, and nobody should wait for that. If its tree would need a long
   * build, it fails without running and without output.
   */
  readonly isDispensable?: boolean;
  /**
   * The `setup` of other jobs, which the command would otherwise run. If a build of this tree is
   * kept or can be, the variable QUORUM_BUILT names a folder with all files that it wrote in the
   * tree, and QUORUM_BUILT_HOME one with those in HOME.
   */
  readonly wantsBuild?: string;
  /** Makes the command quicker, where the sandbox can keep it. Null: its tree serves only once. */
  readonly cache?: ToolCache | null | undefined;
  /**
   * It starts once no other job runs on its machine, and none starts until it ends. It runs `setup`
   * itself, even where a build is kept.
   */
  readonly isExclusive?: boolean;
  /**
   * It is the suite on a commit. An outcome of the same job with the same toolchains and packages
   * will do, even from another process.
   */
  readonly mayReuseOutcome?: boolean;
  /** Its limit only asks whether it is quick, so an outcome that reached it may be reused too. */
  readonly isTimeBoxed?: boolean;
  /** It runs tests. Of more than 32 MiB of output, only their report and failures are kept. */
  readonly printsReport?: boolean;
  /**
   * What the command writes to descriptor 6 comes back as the outcome's `file`, apart from its
   * output. More than 32 MiB end it, like too much output. Not for a job with a `workspace`.
   */
  readonly returnsFile?: boolean;
  /** Wall time for setup and command together, in milliseconds. */
  readonly limitMs: number;
  /** Additional CI-like variables; never secrets. Names that could hold one are refused. */
  readonly env?: Readonly<Record<string, string>>;
  /** If present, the job reaches these URL prefixes and the registries of its project. */
  readonly registries?: readonly string[];
  /** Supplied besides the project's dependencies, or QUORUM_LIBRARY_PROBLEM says why not. */
  readonly library?: Library;
  /** Commands besides the project's toolchains. One that cannot be had exits with 127. */
  readonly toolchains?: readonly Toolchain[] | undefined;
  /** Languages whose `programs` folders are supplied in `.quorum-programs/`. */
  readonly programs?: readonly string[];
  /**
   * The command is an agent's, and its outcome says what it did to the files. Jobs that name the
   * same workspace run one after the other in one folder, where ignored files, build output, /tmp
   * and running processes stay; all other files are first made equal to `tree`. `setup` runs only
   * when the folder is made, with a `limitMs` of its own, and the command runs even if it fails.
   * With a null name, the folder serves this job alone.
   */
  readonly workspace?: {
    readonly name: string | null;
    /** Git's HEAD in a new folder: the tree before the agent's first edit. By default `tree`. */
    readonly start?: Tree | undefined;
    /** The agent builds its own edits, so a kept build of `start` will do in place of `setup`. */
    readonly mayLackEdits?: boolean;
  };
  /** Once it is aborted, the job is killed or never started, and is `unavailable`. */
  readonly signal?: JobSignal | undefined;
}

/** The repository that a job belongs to, which decides its toolchains and dependencies. */
export interface SandboxProject {
  /** Installed dependencies are never shared between different ids. */
  readonly id: string;
  readonly base: { readonly head: Sha; readonly tree: Tree };
  /** The tree to install from: the base, with the protected files of the job's tree. */
  readonly manifests: Tree;
  /** The folder of a monorepo's project, whose dependencies alone are installed. */
  readonly folder?: string;
  /** Without one, jobs get a plain environment, and npm installs Bun's and Deno's projects. */
  readonly recipe?: Recipe;
  /** Jobs get Quorum's own Node, whichever version the repository or the host has. */
  readonly usesOwnNode?: true;
  /** With `enabled: false`, nothing is installed. */
  readonly install: InstallOptions & { readonly enabled?: boolean };
}

/** What a project's jobs get, in sentences for people. */
export interface PreparedNotes {
  readonly lines: readonly string[];
  /** What may make tests fail, such as a missing version or skipped install scripts. */
  readonly warnings: readonly string[];
}

/** Ends the line of an install that was not repeated. Lines that differ only in it say the same. */
export const cachedMark = " (cached)";

export interface PrepareFailure {
  /** The cause and what to do about it. */
  readonly because: string;
  /** A retry cannot help. */
  readonly lasting: boolean;
  /** The end of what the failed command printed. */
  readonly output?: string;
  /** Those of the recipe's services that cannot be had, if they are the cause. */
  readonly unserved?: readonly Service[];
  /** conda-forge is not used on this machine, which only its operator can change. */
  readonly lacksConda?: true;
}

/** What a sandbox needs of an AbortSignal, a type that core does not have. */
export interface JobSignal {
  readonly aborted: boolean;
  addEventListener(type: "abort", listener: () => void): void;
  removeEventListener(type: "abort", listener: () => void): void;
}

/** What a command did to the files of its workspace, as seen from outside the sandbox. */
export interface FilesAfter {
  /** Against the job's tree, without new files that are ignored and without the work of `setup`. */
  readonly changes: readonly Change[];
  /** Changes that cannot be part of a solution, such as a link that points outside, and why. */
  readonly leftOut: readonly { readonly path: string; readonly cause: string }[];
  /** The folder was made for this job, so it has no ignored files of earlier commands. */
  readonly isNew: boolean;
  /** Processes that it or an earlier command started are paused until the next command. */
  readonly hasProcesses?: true;
}

interface RunOutput {
  /** Standard output and error in the order written; at most 32 MiB. */
  readonly output: string;
  readonly ms: number;
  /** The part of `ms` that did not pass, because the build came from a snapshot. */
  readonly savedMs?: number;
  /** So many characters of `output` come from `setup`: all of them, if it failed. */
  readonly setupChars?: number;
  /** Present for a job with `returnsFile`. */
  readonly file?: Uint8Array;
  /** Present for a job with a `workspace`. */
  readonly files?: FilesAfter;
}

export type SandboxOutcome =
  | (RunOutput & {
      readonly kind: "finished";
      /** Exit code of the command, or 128 + the signal that ended it. */
      readonly code: number;
      /** In a reused outcome, of which all time is saved: the time that passed when it ran. */
      readonly ranMs?: number;
    })
  | (RunOutput & {
      readonly kind: "limit";
      readonly which: "wall" | "output" | "memory";
      /** For how long it had printed nothing when it was stopped. */
      readonly silentMs?: number;
    })
  /**
   * No verdict: the sandbox could not start, or was ended from outside. Says why in a sentence.
   * Lasting: this tree can never be put into it.
   */
  | { readonly kind: "unavailable"; readonly because: string; readonly lasting?: boolean };

/** The port: runs one job and says what became of it. Never rejects for what a job does. */
export interface Sandbox {
  run(job: SandboxJob): Promise<SandboxOutcome>;
  /** Finds toolchains and installs dependencies ahead of the first job, which would do the same. */
  prepare?(
    project: SandboxProject,
    signal?: JobSignal,
  ): Promise<Result<PreparedNotes, PrepareFailure>>;
  /** Removes a workspace's folder, if there is one. */
  release?(workspace: string): Promise<void>;
  /** False while it is known that no job can run. */
  readonly isAvailable?: () => boolean;
}
