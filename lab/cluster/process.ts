// `quorum start` as a process of its own: its log, and what it takes by the kernel's count.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { Refusal } from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";

export type Variables = Readonly<Record<string, string>>;

export type Quorum = ReturnType<typeof startQuorum>;

/** What `npm start` and the image run. */
const npmStart = [
  process.execPath,
  "--max-semi-space-size=8",
  packageFile("bin/quorum.js"),
  "start",
];

/** `/proc` counts processor time in hundredths of a second. */
const tickMs = 10;

/**
 * @param folder gets its data and temporary files; it reads no `.env` of the user's.
 * @param core the only processor that it and its sandbox may use.
 */
export function startQuorum(folder: string, variables: Variables, core?: number) {
  mkdirSync(folder, { recursive: true });
  const env = { PATH: process.env["PATH"], TMPDIR: folder, QUORUM_DATA: "data", ...variables };
  const pinned = core === undefined ? [] : ["taskset", "-c", String(core)];
  const [program, ...args] = [...pinned, ...npmStart];
  const child = spawn(program ?? "", args, { cwd: folder, env, stdio: ["ignore", "pipe", "pipe"] });
  let said = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk: Buffer) => (said += chunk.toString()));
  }
  const ended = once(child, "close");
  const read = (file: string): string => {
    const end = child.exitCode ?? child.signalCode;
    if (end !== null) throw new Refusal(`Quorum has ended with ${end}:\n${said.slice(-2000)}`);
    return readFileSync(`/proc/${child.pid}/${file}`, "utf8");
  };
  return {
    said: () => said,
    /** What the kernel says that it is doing. */
    state: () => `${/^State:\s*(.*)/mu.exec(read("status"))?.[1]} in ${read("wchan")}`,
    signal: (signal: NodeJS.Signals): void => void child.kill(signal),
    async kill(): Promise<void> {
      child.kill("SIGKILL");
      await ended;
    },
    /** Throws Refusal if the process has ended. */
    usage: () => ({
      ...cpuIn(read("stat")),
      peakBytes: 1024 * Number(/^VmHWM:\s*(\d+)/mu.exec(read("status"))?.[1]),
    }),
  };
}

/** The processor time of a process and of its ended children. Source: proc_pid_stat(5). */
function cpuIn(stat: string): { readonly cpuMs: number; readonly childrenCpuMs: number } {
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const ms = (index: number) => (Number(fields[index]) + Number(fields[index + 1])) * tickMs;
  return { cpuMs: ms(11), childrenCpuMs: ms(13) };
}

/** The processor time of a process and of its children, running or ended. */
export function familyCpuMs(pid: number): number {
  const read = (file: string) => (existsSync(file) ? readFileSync(file, "utf8") : "");
  const children = read(`/proc/${pid}/task/${pid}/children`).split(" ");
  return [String(pid), ...children.filter((one) => one !== "")]
    .map((one) => cpuIn(read(`/proc/${one}/stat`)))
    .reduce((sum, { cpuMs, childrenCpuMs }) => sum + (cpuMs + childrenCpuMs || 0), 0);
}

/** @returns whether the condition held within the limit. Rejects with the signal's reason. */
export async function until(
  holds: () => boolean | Promise<boolean>,
  limitMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  for (const end = Date.now() + limitMs; Date.now() < end; await setTimeout(100)) {
    signal.throwIfAborted();
    if (await holds()) return true;
  }
  return false;
}

/** The body of a successful response from a port of this machine; null for anything else. */
export const textAt = (port: number, path: string): Promise<string | null> =>
  fetch(`http://127.0.0.1:${port}${path}`, { signal: AbortSignal.timeout(5000) })
    .then((response) => (response.ok ? response.text() : null))
    .catch(() => null);

/** The sum of a metric over its labels. */
export const totalOf = (metrics: string | null, name: string): number =>
  (metrics ?? "")
    .split("\n")
    .filter((line) => line.startsWith(`${name}{`) || line.startsWith(`${name} `))
    .reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(" "))), 0);
