// The Sandbox port over bubblewrap: runs generated code without secrets or network access.
import { realpathSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { no, ok, type Result } from "../../core/kernel.ts";
import type { Tree } from "../../core/tree.ts";
import type { Sandbox } from "../../core/verify/sandbox-port.ts";
import { newIdentities, slotsMax, type HostIdentities } from "./bubblewrap.ts";
import { openConda, withMountsHeld } from "./conda-forge.ts";
import { writeEtc } from "./environment.ts";
import { findTools, npmFolder, systemFolders } from "./find-tools.ts";
import { openHost, type HostWorkflow, type LocalCheckout } from "./host/host.ts";
import { readInstallSettings, type InstallSettings } from "./install/registries.ts";
import { withSubmoduleDownloads, type SubmoduleOptions } from "./install/submodules.ts";
import { openRunner, openSlots } from "./job-slots.ts";
import { unavailableOutcome, type SandboxMachine } from "./job.ts";
import { withKeptOutcomes } from "./kept-outcomes.ts";
import { limitsOf, type JobLimits } from "./memory-and-space-limits.ts";
import { canReadChildren } from "./process-tree.ts";
import { amaroFolder } from "./programs.ts";
import { openProjects } from "./project-dependencies.ts";
import type { Conda, Workshop } from "./provision.ts";
import { archOf, seccompProgram, type Arch } from "./seccomp.ts";
import { selfTest, withRetests, type Retest } from "./self-test.ts";
import { openSnapshots } from "./snapshots/snapshots.ts";
import { openStage, type Stage } from "./staging-folder.ts";
import {
  missingToolRefusal,
  noChildrenRefusal,
  noFolderRefusal,
  platformRefusal,
  type SandboxRefusal,
} from "./unavailable-reasons.ts";

export interface SandboxOptions extends Partial<JobLimits> {
  readonly local?: LocalCheckout;
  readonly workflow?: HostWorkflow;
  /** The server that has the projects, such as `https://github.com`. Absent in a local run. */
  readonly site?: string;
  /** Says where toolchains are, and which limits jobs have; this process's by default. */
  readonly env?: NodeJS.ProcessEnv;
  /** Files that every job finds, unless its tree has one of that name. */
  readonly generated?: Tree;
  /** By default those of a local command, from this process's variables. */
  readonly install?: InstallSettings;
  /** Jobs side by side, apart from agents' commands: 1 to 8, and by default one per processor. */
  readonly slots?: number;
  /** The Node for Quorum's own programs inside; this process's own by default. */
  readonly node?: string;
  /** Where bwrap, setpriv, prlimit and timeout are looked for; the system's folders by default. */
  readonly toolFolders?: readonly string[];
  readonly retest?: Retest;
  readonly submoduleLimits?: SubmoduleOptions["limits"];
  /** Where toolchains and servers come from; conda-forge by default. */
  readonly conda?: Conda;
}

export interface OpenSandbox extends Sandbox {
  release(workspace: string): Promise<void>;
  /** Kills nothing that runs; waits for it, then removes every staged file. */
  close(): Promise<void>;
  /** Kills what runs, then closes. */
  end(): Promise<void>;
  /** False where each job copies its dependencies instead. */
  canOverlay(): Promise<boolean>;
  /** Jobs that run now. */
  readonly running: number;
  /** Jobs that can run at once. */
  readonly slots: number;
}

/**
 * Builds the sandbox, attacks it from inside, and opens it only when nothing got out.
 * @returns the sandbox, or why nothing may be executed here and what to do. There is no way to run
 * unsandboxed from here.
 */
export async function openSandbox(
  wanted: SandboxOptions,
): Promise<Result<OpenSandbox, SandboxRefusal>> {
  const arch = archOf(process.arch);
  if (process.platform !== "linux" || arch === null) {
    return no(platformRefusal(process.platform, process.arch));
  }
  const tools = findTools(wanted.toolFolders ?? systemFolders);
  if (!tools.ok) return no(missingToolRefusal(tools.error));
  if (!canReadChildren()) return no(noChildrenRefusal);
  const install = wanted.install ? ok(wanted.install) : readInstallSettings({}, null);
  if (!install.ok) {
    return no({ because: `${install.error.join(". ")}.`, remedy: "See docs/dependencies.md." });
  }
  const defaults = limitsOf(wanted.env ?? process.env);
  if (!defaults.ok) return defaults;
  const limits: JobLimits = { ...defaults.value, ...wanted };
  const identities = newIdentities();
  const node = identities.owner === null ? tmpdir() : (wanted.node ?? process.execPath);
  const near = wanted.local?.installed.length ? wanted.local.path : node;
  let stage: Stage | null = null;
  try {
    stage = openStage(identities.owner?.gid ?? null, near);
    const staged = await stageAll(stage, wanted, arch);
    const generated = wanted.generated ?? new Map();
    const machine = { ...staged, tools: tools.value, limits, generated };
    const options = { ...wanted, install: install.value, arch };
    const sandbox = assembleSandbox(machine, stage, identities, options);
    const refusal = await selfTest(sandbox, arch, stage.folder);
    if (refusal === null) return ok(sandbox);
    await sandbox.close();
    return no(refusal);
  } catch (error) {
    await stage?.close();
    return no(noFolderRefusal(error instanceof Error ? error.message : "unknown"));
  }
}

/** Makes Node, npm and amaro readable, and writes the seccomp programs. */
async function stageAll(stage: Stage, wanted: SandboxOptions, arch: Arch) {
  const path = wanted.node ?? process.execPath;
  const npmPath = npmFolder(path, process.env);
  const node = await stage.reachable(path);
  const npm = npmPath === null ? null : await stage.reachable(npmPath);
  const amaro = await stage.reachable(amaroFolder());
  const seccomp = {
    usual: join(stage.folder, "seccomp"),
    recording: join(stage.folder, "seccomp-recording"),
  };
  writeFileSync(seccomp.usual, seccompProgram(arch), { mode: 0o600 });
  // On an overlay, this call reads a file without changing its access time.
  writeFileSync(seccomp.recording, seccompProgram(arch, ["copy_file_range"]), { mode: 0o600 });
  return { system: { etc: writeEtc(stage.newFolder()), node, npm, amaro }, seccomp };
}

function submoduleOptionsOf(wanted: SandboxOptions): SubmoduleOptions {
  const { local, site, submoduleLimits: limits } = wanted;
  return {
    checkout: local?.path,
    limits,
    isLocal: site === undefined,
    remoteOf: ({ id }) => (site ? `${site}/${id}` : (local?.remote ?? null)),
  };
}

function assembleSandbox(
  machine: Omit<SandboxMachine, "end">,
  stage: Stage,
  identities: HostIdentities,
  wanted: SandboxOptions & { readonly install: InstallSettings; readonly arch: Arch },
): OpenSandbox {
  const count = Math.min(slotsMax, Math.max(1, Math.trunc(wanted.slots ?? availableParallelism())));
  const slots = openSlots(count);
  const end = new AbortController();
  const [{ owner }, settings] = [identities, wanted.install];
  const runner = openRunner({ ...machine, end: end.signal }, stage, identities, slots);
  const { workspaces } = runner;
  const bench = { run: withMountsHeld(runner.run), owner, folder: stage.folder, settings };
  const conda = wanted.conda ?? openConda(bench, stage);
  const { node = process.execPath, env = process.env, local = null, workflow = null } = wanted;
  const host = openHost(
    stage,
    { ...bench, conda },
    { node: realpathSync(node), env, local, workflow },
  );
  const workshop: Workshop = { ...bench, host, conda };
  const builder = { ...bench, generated: machine.generated, spaceMaxMb: machine.limits.spaceMaxMb };
  const snapshots = withKeptOutcomes(openSnapshots(builder), builder);
  const installed = openProjects(workshop, snapshots, local?.path);
  const projects = withSubmoduleDownloads(installed, bench, submoduleOptionsOf(wanted));
  const test = () => selfTest(projects, wanted.arch, stage.folder);
  const work = withRetests(projects, test, wanted.retest ?? {}, end.signal);
  const running = new Set<Promise<unknown>>();
  let closed = false;

  /** Work that close() waits for, and that reports an error as its result. */
  function tracked<T>(start: () => Promise<T>, failed: (because: string) => T): Promise<T> {
    if (closed) return Promise.resolve(failed("The sandbox is closed."));
    const result = start().catch((error: unknown) => {
      const why = error instanceof Error ? error.message : "unknown";
      return failed(`The sandbox could not be prepared: ${why}.`);
    });
    running.add(result);
    return result.finally(() => running.delete(result));
  }

  async function close(): Promise<void> {
    closed = true;
    await Promise.allSettled(running);
    await workspaces.close();
    await stage.close();
  }

  return {
    run: (job) => tracked(() => work.run(job), unavailableOutcome),
    prepare: (project, signal) =>
      tracked(
        () => work.prepare(project, signal),
        (because) => no({ because, lasting: false }),
      ),
    release: (name) =>
      tracked(
        () => workspaces.release(name),
        () => undefined,
      ),
    isAvailable: work.isAvailable,
    canOverlay: runner.canOverlay,
    slots: count,
    close,
    end() {
      end.abort();
      return close();
    },
    get running() {
      return slots.taken;
    },
  };
}
