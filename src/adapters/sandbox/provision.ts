// What a job gets in addition to its tree and the system's programs.
import type { Result } from "../../core/kernel.ts";
import type {
  JobSignal,
  PreparedNotes,
  PrepareFailure,
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../core/verify/sandbox-port.ts";
import type { Install } from "../../languages/tooling.ts";
import type { InstallSettings } from "./install/registries.ts";
import type { PausedProgram } from "./supervise.ts";
import type { FileAges } from "./write-tree.ts";

/** A file or folder of the host, read-only at a path inside. */
export interface Mount {
  readonly from: string;
  readonly at: string;
  /** The cache's entry that it lies in, which is kept from eviction while a job runs. */
  readonly entry?: string;
}

/** Two host folders: files that lie below a job's tree, and files of its HOME. */
export interface Layer {
  readonly tree: string;
  readonly home: string;
}

/** Folders of the host that outlast the command: a workspace, or a snapshot in the making. */
export interface KeptFolders {
  /** Holds `tree`, `home` and `tmp`, and `tree-work` and `home-work` for overlays. */
  readonly top: string;
  /** Whether this job has the layers below its folders, copies them in, or needs neither. */
  readonly layers: "overlay" | "copy" | "none";
  /** Kills the command, whose output is still reported. */
  readonly stop?: AbortSignal;
  /** If present, what the command leaves running is kept here, and the next command joins it. */
  readonly background?: { paused?: PausedProgram | undefined };
}

export interface Provision {
  readonly mounts: readonly Mount[];
  /** Absolute folders inside, which come first on PATH. */
  readonly path: readonly string[];
  /** Not checked, unlike the variables of a job. */
  readonly env: Readonly<Record<string, string>>;
  /** A later one hides an earlier one. Jobs change only their own view of them. */
  readonly layers: readonly Layer[];
  readonly servers?: Servers | undefined;
  /** The parts of the built base that the job gets. */
  readonly snapshot?: SnapshotParts | undefined;
  /** The job's own cache. It lies above all others, and decides no build. */
  readonly warm?: readonly Layer[] | undefined;
  /** The job has no way to read a file that leaves its access time as it is. */
  readonly recordsReads?: boolean;
}

interface SnapshotParts {
  /** The same for all parts of one build. */
  readonly id: string;
  readonly layers: readonly Layer[];
  readonly ages: FileAges;
}

/** The cache's entries that it mounts. */
export const entriesOf = ({ mounts }: Provision): readonly string[] =>
  mounts.flatMap(({ entry }) => entry ?? []);

/** Puts the layers of a snapshot above the others. */
export const withSnapshot = (provision: Provision, snapshot?: SnapshotParts): Provision => ({
  ...provision,
  layers: [...provision.layers, ...(snapshot?.layers ?? []), ...(provision.warm ?? [])],
  snapshot,
});

/** Shell commands of Quorum's own around a job. */
interface Servers {
  /** Runs before anything of the job. It is silent unless it fails; the job then has no verdict. */
  readonly start: string;
  /** How long `start` may take, which does not count towards the job's limit. */
  readonly startLimitMs: number;
  /** Runs after each command of a workspace, whose servers keep their data. */
  readonly stop: string;
}

/** Later provisions take precedence, also on PATH. */
export const combineProvisions = (...all: readonly Partial<Provision>[]): Provision => ({
  mounts: all.flatMap((one) => one.mounts ?? []),
  path: all.toReversed().flatMap((one) => one.path ?? []),
  env: Object.fromEntries(all.flatMap((one) => Object.entries(one.env ?? {}))),
  layers: all.flatMap((one) => one.layers ?? []),
  servers: all.findLast((one) => one.servers !== undefined)?.servers,
  snapshot: all.findLast((one) => one.snapshot !== undefined)?.snapshot,
  warm: all.findLast((one) => one.warm !== undefined)?.warm,
  recordsReads: all.some((one) => one.recordsReads),
});

/** Who a job is on the host: null keeps the caller's own uid, which must not be 0. */
export type HostUser = { readonly uid: number; readonly gid: number } | null;

/** What a project gets without an install: toolchains, `.git`, and a checkout's own packages. */
export interface HostProvision extends PreparedNotes {
  readonly provision: Provision;
  /** The versions and origins of what is provided. Installs and builds are cached by them. */
  readonly identities: readonly string[];
  /** Whether the checkout already has what this install would add. */
  covers(install: Install): boolean;
  /** The warnings about toolchains that are missing, which may explain why an install fails. */
  readonly lacks: readonly PrepareFailure[];
  /** Why the recipe's packages are missing. */
  readonly failure: PrepareFailure | null;
  /** The job's own toolchains, which no install sees. */
  readonly extra?: Provision;
}

export interface HostingOptions {
  readonly toolchains?: SandboxJob["toolchains"];
  readonly signal?: JobSignal | undefined;
  /** Tries again to get what was missing for earlier jobs. */
  readonly isRetried?: boolean;
}

export interface CondaRequest {
  /** Lower-case letters and digits. The environment is mounted at `/opt/conda/LABEL`. */
  readonly label: string;
  readonly main?: {
    readonly name: string;
    /** Semver ranges, of which the first that conda-forge has is used. */
    readonly ranges: readonly string[];
    /** Narrows the first range, if that leaves a version. */
    readonly preferred?: string | undefined;
  };
  /** Each is `name` or `name=version`; any other text is refused. */
  readonly packages?: readonly string[] | undefined;
  /** Leaves out the packages that these depend on. */
  readonly isAlone?: boolean | undefined;
  /** Entries of `include` that are linked into one of its folders, unless that has its own. */
  readonly headers?: { readonly folder: string; readonly names: readonly string[] } | undefined;
}

export interface CondaEnvironment {
  /** Its mount, and its programs on PATH. */
  readonly provision: Provision;
  /** Its folder inside. */
  readonly prefix: string;
  /** Of the main package. */
  readonly version: string | null;
  /** Of every package in it, by name. */
  readonly versions: ReadonlyMap<string, string>;
}

export interface Conda {
  /** Never rejects. For an environment that is in the cache, it only reads that folder. */
  provide(
    request: CondaRequest,
    project: Pick<SandboxProject, "id">,
    signal?: JobSignal,
  ): Promise<Result<CondaEnvironment, PrepareFailure>>;
}

/** What it takes to run an install. */
export interface Workbench {
  /**
   * @param into two existing folders that are the job's /w and HOME and keep what it writes, its
   * tree included. The provision's layers are then left out, unless it is `Kept`.
   */
  run(job: SandboxJob, provision: Provision, into?: Layer | KeptFolders): Promise<SandboxOutcome>;
  /** Owns the files of every layer, and must be able to reach layers and mounts. */
  readonly owner: HostUser;
  /** A temporary folder that the owner can pass through; removed when the sandbox closes. */
  readonly folder: string;
  readonly settings: InstallSettings;
}

/** The sandbox as the code that prepares projects sees it. */
export interface Workshop extends Workbench {
  host(project: SandboxProject, options?: HostingOptions): Promise<HostProvision>;
  readonly conda: Conda;
}
