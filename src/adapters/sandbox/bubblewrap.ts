// The exact command that isolates one job: it drops the real uid, sets limits, and starts
// bubblewrap. Also chooses the uids.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { hostname } from "node:os";
import { packageText } from "../../core/package-files.ts";
import { fillTemplate } from "../../core/text/templates.ts";
import type { HostUser, Mount, Provision } from "./provision.ts";

export interface IsolationTools {
  readonly bwrap: string;
  readonly prlimit: string;
  readonly setpriv: string;
  readonly timeout: string;
}

/** What every job mounts; all must be readable by the dropped uid. */
export interface SystemMounts {
  readonly etc: readonly Mount[];
  readonly node: string;
  /** npm's own package folder; null when npm lies under /usr or does not exist. */
  readonly npm: string | null;
  /** The library with which Quorum's programs read TypeScript. */
  readonly amaro: string;
}

/** How /w and HOME are made. */
export interface JobStorage {
  /** Arguments of a second bubblewrap around the sandbox; empty if none is needed. */
  readonly wrapper: readonly string[];
  readonly options: readonly string[];
  /** Folders inside whose contents are copied, in this order, before the job starts. */
  readonly copies: readonly { readonly from: readonly string[]; readonly at: string }[];
}

interface Bounds {
  readonly limitMs: number;
  /** Processes and threads of the uid, all of them together. */
  readonly processesMax: number;
  readonly cores: number;
  readonly spaceMaxMb: number;
}

interface Script extends Readonly<Record<"mark" | "setup" | "command" | "shell", string>> {
  /** The commands that start and stop the job's servers. */
  readonly start?: string | undefined;
  readonly stop?: string | undefined;
  /** Its commands come from `insideNext`, one after the other, while it has processes left. */
  readonly mayPause?: boolean;
}

/** Descriptors as bubblewrap sees them. */
const descriptors = { options: 3, seccomp: 4, status: 5 } as const;

const mebibyte = 1024 * 1024;
const sharedMemoryMb = 64;
/** Room for the largest file that a tree can hold. */
const fileLimitMinMb = 1024;
/** How long after the wall limit the command ends by itself if nobody supervises it any more. */
const graceSeconds = 5;

export const insideHostname = "sandbox";
export const insideHome = "/home/u";
export const insideTree = "/w";
/** Quorum's own Node; `node` may be the repository's. */
export const insideNode = "/opt/node/bin/node";
/** Holds `objects`, and `checkout/.git`, of which every job gets a copy. */
export const insideGit = "/opt/git";

/** Holds a workspace's next `command`, and the `files` to write and to be `removed` before it. */
export const insideNext = "/opt/next";

/** Agents write bash. The inside has the host's /usr. */
export const agentShell = existsSync("/usr/bin/bash") ? "/usr/bin/bash" : "/bin/sh";

export const insidePath = (first: readonly string[]): string =>
  [...new Set([...first, "/opt/node/bin", "/usr/local/bin", "/usr/bin", "/bin"])].join(":");

export const readOnly = (from: string, at: string): string[] => ["--ro-bind", from, at];

export function tmpfs(sizeMb: number, at: string): string[] {
  return ["--size", String(sizeMb * mebibyte), "--tmpfs", at];
}

/** Bubblewrap's options, for a descriptor, so that no path or value is on a command line. */
export function bubblewrapOptions(
  system: SystemMounts,
  { mounts, env }: Pick<Provision, "mounts" | "env">,
  storage: JobStorage,
  bounds: Bounds,
): readonly string[] {
  const npmAt = "/opt/node/lib/node_modules/npm";
  const npmLink = (name: string): string[] => [
    "--symlink",
    `../lib/node_modules/npm/bin/${name}-cli.js`,
    `/opt/node/bin/${name}`,
  ];
  return [
    ["user", "ipc", "pid", "net", "uts", "cgroup-try"].map((name) => `--unshare-${name}`),
    ["--disable-userns", "--uid", "1000", "--gid", "1000"],
    // Podman's seccomp profile allows all of the sandbox but this call.
    hostname() === insideHostname ? [] : ["--hostname", insideHostname],
    ["--die-with-parent", "--new-session", "--cap-drop", "ALL", "--clearenv"],
    Object.entries(env).flatMap(([k, v]) => ["--setenv", k, v]),
    readOnly("/usr", "/usr"),
    ["bin", "lib", "lib64", "sbin"].flatMap((n) => ["--symlink", `usr/${n}`, `/${n}`]),
    system.etc.flatMap(({ from, at }) => readOnly(from, at)),
    ["--proc", "/proc", "--dev", "/dev", ...tmpfs(sharedMemoryMb, "/dev/shm")],
    ["--remount-ro", "/dev", ...tmpfs(bounds.spaceMaxMb / 2, "/tmp")],
    readOnly(system.node, insideNode),
    system.npm === null ? [] : [...readOnly(system.npm, npmAt), ...["npm", "npx"].flatMap(npmLink)],
    readOnly(system.amaro, "/opt/libraries/node_modules/amaro"),
    storage.options,
    mounts.flatMap(({ from, at }) => readOnly(from, at)),
    ["--chdir", insideTree, "--remount-ro", "/"],
    ["--seccomp", String(descriptors.seccomp), "--json-status-fd", String(descriptors.status)],
  ].flat();
}

/**
 * The script of the shell inside. It prints the mark, $1, before any generated code runs, and again
 * after a setup that passed.
 */
function insideScript({ copies }: JobStorage, { shell, start, stop, mayPause }: Script): string {
  const once = [
    `printf '%s\\n' "$1"`,
    'if [ -n "$2" ]; then /bin/sh -c "$2" || exit; printf %s "$1"; fi',
    stop === undefined ? `exec ${shell} -c "$3"` : `${shell} -c "$3"; code=$?; ${stop}; exit $code`,
  ];
  return [
    "exec 2>&1",
    ...copies.map(
      ({ from, at }) => `/bin/cp -a --remove-destination ${from.join("/. ")}/. ${at}/ || exit`,
    ),
    ...(start === undefined ? [] : [`${start} || exit`]),
    ...(mayPause ? [commandLoop(shell), stop ?? ":", "exit $code"] : once),
  ].join("; ");
}

const commandLoop = (shell: string): string =>
  fillTemplate(packageText("src/adapters/sandbox/workspaces/templates/command-loop.sh"), {
    shell,
    next: insideNext,
  }).trim();

/** A limit can only be lowered, so it must not exceed this process's own. */
function openFilesMax(): number {
  const own = /^Max open files +\S+ +(\d+)/mu.exec(readFileSync("/proc/self/limits", "utf8"));
  return Math.min(8192, Number(own?.[1] ?? Infinity));
}

/**
 * The chain that drops the uid, sets limits and becomes bubblewrap; run it with an empty
 * environment, because /proc/1/environ inside shows the one it got.
 * @param mark a word that the inside prints before anything of the job runs.
 */
export function isolatedCommand(
  tools: IsolationTools,
  outside: HostUser,
  bounds: Bounds,
  storage: JobStorage,
  job: Script,
): readonly string[] {
  const seconds = Math.ceil(bounds.limitMs / 1000);
  const processor = seconds * bounds.cores;
  const ids = outside && [`--reuid=${outside.uid}`, `--regid=${outside.gid}`];
  const drop = ids === null ? [] : [...ids, "--clear-groups", "--bounding-set=-all"];
  return [
    tools.setpriv,
    ...drop,
    "--no-new-privs",
    "--inh-caps=-all",
    "--pdeathsig",
    "KILL",
    "--",
    ...(storage.wrapper.length === 0 ? [] : [tools.bwrap, ...storage.wrapper]),
    tools.prlimit,
    `--nproc=${bounds.processesMax}`,
    `--fsize=${Math.max(fileLimitMinMb, bounds.spaceMaxMb) * mebibyte}`,
    `--cpu=${processor}:${processor + 2}`,
    `--nofile=${openFilesMax()}`,
    "--core=0",
    "--memlock=0",
    "--",
    tools.timeout,
    "--signal=KILL",
    String(seconds + graceSeconds),
    tools.bwrap,
    "--args",
    String(descriptors.options),
    "--",
    "/bin/sh",
    "-c",
    insideScript(storage, job),
    "sh",
    job.mark,
    job.setup,
    job.command,
  ];
}

// Each slot has a uid on the host: never 0, and distinct so that resource limits are not shared.

/** Ids that neither distributions nor systemd hand out: 60578 to 61183. */
const firstId = 60_600;
/** Always the same, because layers outlive the process and an overlay keeps their owner. */
const owner = { uid: firstId - 1, gid: firstId - 1 };
const idsEach = 8;
const families = 72;

export const slotsMax = idsEach;

let sandboxesOpened = 0;

/** One uid per slot and one gid for all; null when this process is not root and keeps its own. */
export interface HostIdentities {
  /** Owns the layers, and runs the jobs that use or make one. */
  readonly owner: HostUser;
  outside(slot: number): HostUser;
}

/** Different for every sandbox of this process, and most likely for other processes' too. */
export function newIdentities(): HostIdentities {
  if (process.getuid?.() !== 0) return { owner: null, outside: () => null };
  const family = (process.pid + sandboxesOpened) % families;
  sandboxesOpened += 1;
  const first = firstId + family * idsEach;
  return { owner, outside: (slot) => ({ uid: first + slot, gid: owner.gid }) };
}

/**
 * Processes and threads that a run may have. The kernel counts all of one uid: where the uid is
 * shared, those already running come on top.
 * @param isNested the limit is set in a user namespace of the job's own, which counts separately.
 */
export function processesMax(cores: number, outside: HostUser, isNested: boolean): number {
  const own = 384 + 64 * Math.max(2, cores);
  if (isNested || (outside !== null && outside.uid !== owner.uid)) return own;
  return own + runningThreads(outside?.uid ?? process.getuid?.() ?? 0);
}

function runningThreads(uid: number): number {
  let threads = 0;
  for (const name of readdirSync("/proc")) {
    if (!/^\d+$/u.test(name)) continue;
    try {
      if (statSync(`/proc/${name}`).uid !== uid) continue;
      const status = readFileSync(`/proc/${name}/status`, "utf8");
      threads += Number(/^Threads:\s+(\d+)$/mu.exec(status)?.[1] ?? 1);
    } catch {
      continue;
    }
  }
  return threads;
}
