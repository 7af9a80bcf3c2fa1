// Runs one job within its limits: writes its tree, builds its command, and reads its outcome.
import { randomBytes } from "node:crypto";
import { chmodSync, closeSync, openSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import type { Tree } from "../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import {
  agentShell,
  bubblewrapOptions,
  insideGit,
  insideHome,
  insidePath,
  insideTree,
  isolatedCommand,
  processesMax,
  type IsolationTools,
  type JobStorage,
  type SystemMounts,
} from "./bubblewrap.ts";
import { plainEnvironment, variableRefusalOf } from "./environment.ts";
import { changeOwner, sizeMb } from "./folders.ts";
import type { JobLimits } from "./memory-and-space-limits.ts";
import {
  copiedStorage,
  keptStorage,
  overlayStorage,
  persistentStorage,
} from "./overlay-or-copy.ts";
import type { HostUser, KeptFolders, Layer, Provision } from "./provision.ts";
import { abortedOutcome, awaitNamespaceEnd, supervise, type ProcessEnd } from "./supervise.ts";
import { fillFolder, type TreeFolder } from "./tree-folders.ts";
import { explainUnwritten } from "./write-tree.ts";

/** What all jobs of a sandbox share. */
export interface SandboxMachine {
  readonly tools: IsolationTools;
  readonly system: SystemMounts;
  /** The files of the filters for most jobs, and for those whose reads are recorded. */
  readonly seccomp: { readonly usual: string; readonly recording: string };
  readonly limits: JobLimits;
  readonly generated: Tree;
  readonly end: AbortSignal;
}

export interface Placement<Where = "copy" | "overlay" | Layer> {
  readonly provision: Provision;
  /** How /w and HOME are made, or the host folders that they are. */
  readonly storage: Where;
  readonly outside: HostUser;
  /** Empty, and the job's own. */
  readonly folder: string;
}

/** How long the processes that a command leaves behind may serve later commands. */
export const backgroundMaxMs = 2 * 60 * 60_000;

export const unavailableOutcome = (because: string): SandboxOutcome => ({
  kind: "unavailable",
  because,
});

/** Throws when the job's files cannot be created. */
export async function runJob(
  machine: SandboxMachine,
  job: SandboxJob,
  placement: Placement,
  tree: TreeFolder,
): Promise<SandboxOutcome> {
  const { provision, storage } = placement;
  const refused = variableRefusalOf(job.env ?? {});
  if (refused !== null) return unavailableOutcome(refused);
  const hasGenerated = typeof storage === "string" && machine.generated.size > 0;
  const files = hasGenerated ? new Map([...machine.generated, ...job.tree]) : job.tree;
  const treeMb = await fillFolder(tree, files, provision.snapshot?.ages).catch(explainUnwritten);
  if (typeof treeMb !== "number") return { kind: "unavailable", ...treeMb };
  const mounted = await storageOf(tree.root, treeMb, placement, machine.limits);
  if (job.signal?.aborted) return abortedOutcome;
  if (machine.end.aborted) return unavailableOutcome("The sandbox is closed.");
  const git = provision.mounts.some(({ at }) => at === insideGit) ? [`${insideGit}/checkout`] : [];
  const own = [...(storage === "overlay" ? [] : ["/src"]), ...git];
  const copies = [...mounted.copies, ...(own.length > 0 ? [{ from: own, at: insideTree }] : [])];
  const mark = randomBytes(16).toString("hex");
  const ended = await launch(machine, { ...job, mark }, placement, { ...mounted, copies });
  if (typeof storage !== "string") {
    await rm(join(storage.tree, ".git"), { recursive: true, force: true });
  }
  return job.signal?.aborted ? abortedOutcome : outcomeOf(ended, { ...job, mark }, provision);
}

/** Runs a command in a workspace's folder. It returns when its processes are gone, or paused. */
export async function runInKept(
  machine: SandboxMachine,
  job: SandboxJob,
  placement: Placement<KeptFolders>,
): Promise<SandboxOutcome> {
  const { provision, storage, folder } = placement;
  if (machine.end.aborted) return unavailableOutcome("The sandbox is closed.");
  const { stop, background } = storage;
  const mark = background?.paused?.mark ?? randomBytes(16).toString("hex");
  const ends = [machine.end, job.signal, stop];
  const ended = await (background?.paused
    ?.resume({ limitMs: job.limitMs, ends })
    .then((one) => ({ ...one, output: `${mark}\n${one.output}` })) ??
    launch(machine, { ...job, mark }, placement, keptStorage(folder, storage, provision), storage));
  if (background) background.paused = ended.paused;
  if (ended.paused) {
    const status = `"exit-code": ${ended.code}`;
    return outcomeOf({ ...ended, status }, { ...job, mark }, provision);
  }
  if (!(await awaitNamespaceEnd(ended))) {
    return unavailableOutcome("The command's processes did not end after they were killed.");
  }
  if (job.signal?.aborted) return abortedOutcome;
  // Bubblewrap reports no exit code when it is killed itself.
  return outcomeOf(
    stop?.aborted ? { ...ended, status: '"exit-code": 137' } : ended,
    { ...job, mark },
    provision,
  );
}

async function storageOf(
  tree: string,
  treeMb: number,
  placement: Placement,
  limits: JobLimits,
): Promise<JobStorage> {
  const { provision, storage, outside, folder } = placement;
  const { layers } = provision;
  const space = { treeMb: limits.spaceMaxMb, homeMb: limits.spaceMaxMb / 2 };
  if (storage === "copy") {
    return copiedStorage(tree, layers, {
      treeMb: space.treeMb + treeMb + (await sizeMb(layers.map((layer) => layer.tree))),
      homeMb: space.homeMb + (await sizeMb(layers.map((layer) => layer.home))),
    });
  }
  if (storage === "overlay") return overlayStorage(folder, tree, layers, space);
  for (const written of [storage.tree, storage.home]) await changeOwner(written, outside);
  return persistentStorage(tree, storage);
}

/** Linux takes no argument of 128 KiB, which a command that lists paths can reach. */
const argumentBytesMax = 127 * 1024;

/** A longer script travels as a file. */
function asArgument(script: string, name: string, folder: string) {
  if (Buffer.byteLength(script) <= argumentBytesMax) return { word: script, mounts: [] };
  const mount = { from: join(folder, name), at: `/opt/long/${name}` };
  writeFileSync(mount.from, script);
  chmodSync(mount.from, 0o644);
  return { word: `eval "$(cat ${mount.at})"`, mounts: [mount] };
}

function launch(
  { tools, system, seccomp, limits, end }: SandboxMachine,
  job: SandboxJob & { readonly mark: string },
  { provision, outside, folder }: Placement<unknown>,
  mounted: JobStorage,
  { stop, background }: Pick<KeptFolders, "stop" | "background"> = {},
): Promise<ProcessEnd> {
  const plain = plainEnvironment(insidePath(provision.path), insideHome, "/tmp");
  const env = { ...plain, ...provision.env, ...job.env };
  const cores = availableParallelism();
  const { servers } = provision;
  const bounds = {
    limitMs: job.limitMs + (servers?.startLimitMs ?? 0) + (background ? backgroundMaxMs : 0),
    spaceMaxMb: limits.spaceMaxMb,
    cores,
    processesMax: processesMax(cores, outside, mounted.wrapper.length > 0),
  };
  const optionsAt = join(folder, "options");
  const setup = asArgument(job.setup ?? "", "setup", folder);
  const command = asArgument(job.command, "command", folder);
  const mounts = [...provision.mounts, ...setup.mounts, ...command.mounts];
  const words = bubblewrapOptions(system, { mounts, env }, mounted, bounds);
  // A zero byte would end the value and start an option.
  if (words.some((word) => word.includes("\0"))) throw new Error("a value has a zero byte");
  writeFileSync(optionsAt, `${words.join("\0")}\0`, { mode: 0o600 });
  const shell = job.workspace === undefined ? "/bin/sh" : agentShell;
  const script = { mark: job.mark, setup: setup.word, command: command.word, shell };
  // Only the servers of a workspace leave data that anybody reads again.
  const around = { start: servers?.start, stop: stop && servers?.stop };
  const [program = "", ...args] = isolatedCommand(tools, outside, bounds, mounted, {
    ...script,
    ...around,
    ...(background && { mayPause: true, command: "" }),
  });
  const filter = provision.recordsReads ? seccomp.recording : seccomp.usual;
  const files = [optionsAt, filter].map((path) => openSync(path, "r"));
  const ending = supervise({
    program,
    args,
    env: {},
    folder: "/",
    files,
    reports: true,
    returnsFile: job.returnsFile,
    limitMs: job.limitMs,
    startLimitMs: servers?.startLimitMs,
    drainsFilters: job.workspace !== undefined,
    reportMark: job.printsReport ? job.mark : undefined,
    pauseMark: background && job.mark,
    memoryMaxBytes: limits.memoryMaxMb * 1024 * 1024,
    ends: [end, job.signal, stop],
  });
  for (const file of files) closeSync(file);
  return ending;
}

/** A reached limit decides. Otherwise a job has finished only with its mark and an exit code. */
function outcomeOf(
  ended: ProcessEnd,
  { mark, setup }: SandboxJob & { readonly mark: string },
  { servers }: Provision,
): SandboxOutcome {
  const { limit, ms, silentMs, file } = ended;
  const started = ended.output.startsWith(`${mark}\n`);
  const [first = "", ...rest] = (started ? ended.output.slice(mark.length + 1) : "").split(mark);
  const printed = {
    output: first + rest.join(mark),
    ...(setup && { setupChars: first.length }),
    ...(file && { file }),
  };
  if (limit !== null && !started && servers !== undefined) {
    return unavailableOutcome(`The services reached the job's ${limit} limit while they started.`);
  }
  if (limit !== null) return { kind: "limit", which: limit, ...printed, ms, silentMs };
  const said = (ended.complaint || ended.output).trim() || "it gave no reason";
  if (!started) return unavailableOutcome(`The sandbox could not start: ${said}.`);
  const code = /"exit-code": (\d+)/u.exec(ended.status)?.[1];
  if (code === undefined) {
    return unavailableOutcome("The sandbox was terminated before its command finished.");
  }
  return { kind: "finished", code: Number(code), ...printed, ms };
}
