// Runs one program to its end or to a limit, keeps what it printed, and leaves no process behind.
// A workspace's sandbox may instead ask to be paused until its next command.
import { spawn, type ChildProcess } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import { setTimeout as sleep } from "node:timers/promises";
import { openCondenser } from "../../core/verify/long-output.ts";
import type { JobSignal, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import {
  activityUnder,
  heldBytes,
  inheritedDescriptors,
  kill,
  killAllButFilters,
  signalAll,
} from "./process-tree.ts";

interface Launch {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly folder: string;
  /** Open files that the program gets as descriptors 3, 4, … */
  readonly files: readonly number[];
  /** Whether bubblewrap reports on the next descriptor that it started and how it ended. */
  readonly reports: boolean;
  /** Whether `fileDescriptor` takes a file from the command. */
  readonly returnsFile?: boolean | undefined;
  readonly limitMs: number;
  /** If present, the limit until the first output; `limitMs` counts from then. */
  readonly startLimitMs?: number | undefined;
  /** Whether filters such as `tail` may still print what they hold when the time is up. */
  readonly drainsFilters?: boolean;
  /** If present, long output is condensed to a report of tests, and the lines with this word. */
  readonly reportMark?: string | undefined;
  /** If present, a line of this word, `paused` and an exit code pauses the program. */
  readonly pauseMark?: string | undefined;
  readonly memoryMaxBytes: number;
  /** Kills the program when one of them is aborted. */
  readonly ends?: readonly (JobSignal | undefined)[];
}

/** The outcome of a job whose signal was aborted, whatever its exit code. */
export const abortedOutcome: SandboxOutcome = {
  kind: "unavailable",
  because: "The job was aborted.",
};

export interface ProcessEnd {
  /** Exit code of the program itself; null when a signal ended it or it never started. */
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly limit: "wall" | "output" | "memory" | null;
  readonly output: string;
  readonly file?: Uint8Array;
  /** What the program wrote to its standard error before the command took it over. */
  readonly complaint: string;
  readonly status: string;
  readonly ms: number;
  /** The time from the last output to the end. */
  readonly silentMs: number;
  /** Present if it has not ended. `code` is then the one that it has printed. */
  readonly paused?: PausedProgram;
}

/** Its processes are stopped, and keep their memory. */
export interface PausedProgram {
  readonly mark: string;
  readonly bytes: number;
  /** False once it was killed. */
  isAlive(): boolean;
  /** Sends it an empty line, and supervises it as before. Call it only once. */
  resume(terms: Pick<Launch, "limitMs" | "ends">): Promise<ProcessEnd>;
  /** Resolves with true when no process is left. */
  end(): Promise<boolean>;
}

/** JSON reports of large suites take several MiB. */
const outputMaxBytes = 32 * 1024 * 1024;
/** What a suite may print in all, of which `outputMaxBytes` are kept. */
const printedMaxBytes = 1024 * 1024 * 1024;
const complaintKeptBytes = 4096;
const statusKeptBytes = 4096;
const memoryPollMs = 100;
/** How long streams may stay open after the program is gone, held by what escaped its group. */
const drainMs = 1000;
const pausedPollMs = 500;
const dyingMaxMs = 60_000;
/** The longest time that a timer can wait: 24 days. */
const timerMaxMs = 2 ** 31 - 1;
/** The highest descriptor that can be replaced for a child; above it nothing is started. */
const coverableMax = 1023;
/** The Sandbox port names it. Bubblewrap's own descriptors lie below it. */
const fileDescriptor = 6;

/** Keeps the first bytes of a stream and counts all of them. */
function captureStream(stream: Readable | null, max: number, arrived?: (total: number) => void) {
  const chunks: Buffer[] = [];
  let total = 0;
  stream?.on("error", () => undefined);
  stream?.on("data", (chunk: Buffer) => {
    if (total < max) chunks.push(chunk.subarray(0, max - total));
    total += chunk.length;
    arrived?.(total);
  });
  const bytes = (): Buffer => Buffer.concat(chunks);
  return { bytes, text: (): string => bytes().toString("utf8"), stream };
}

/** @param arrived is told whether the output is now too long. */
function captureOutput(
  stream: Readable | null,
  reportMark: string | undefined,
  arrived: (isTooLong: boolean) => void,
) {
  if (reportMark === undefined)
    return captureStream(stream, outputMaxBytes, (total) => arrived(total > outputMaxBytes));
  const [chunks, decoder] = [[] as Buffer[], new StringDecoder()];
  const condenser = openCondenser(reportMark, outputMaxBytes);
  let [total, kept] = [0, 0];
  stream?.on("error", () => undefined);
  stream?.on("data", (chunk: Buffer) => {
    total += chunk.length;
    if (kept <= outputMaxBytes) chunks.push(chunk);
    if (total > outputMaxBytes)
      for (const one of chunks.splice(0)) kept = condenser.add(decoder.write(one));
    arrived(kept > outputMaxBytes || total > printedMaxBytes);
  });
  const text = () => (total > outputMaxBytes ? condenser.end() : Buffer.concat(chunks).toString());
  return { text, stream };
}

/** The process inside the sandbox's own namespace, once bubblewrap has told it. */
const childIn = (status: string): number | undefined => {
  const pid = /"child-pid": (\d+)/u.exec(status)?.[1];
  return pid === undefined ? undefined : Number(pid);
};

/**
 * Bubblewrap's child leaves the group before it is set to die with its parent. Its id has been
 * written by then, but may be read only after the kill, which is then repeated for it.
 */
function watchChild(child: ChildProcess, launch: Launch) {
  let isKillOwed = false;
  const killReported = (): void => {
    const pid = childIn(status.text());
    isKillOwed = pid === undefined;
    kill(pid);
  };
  const status = captureStream(reportOf(child, launch), statusKeptBytes, () => {
    if (isKillOwed) killReported();
  });
  const killAll = (): void => {
    if (child.pid !== undefined) kill(-child.pid);
    killReported();
  };
  return { status, killAll };
}

/** Never rejects: a program that cannot be started ends with a complaint. */
export function supervise(launch: Launch): Promise<ProcessEnd> {
  const child = startChild(launch);
  if (typeof child === "string") return Promise.resolve({ ...notStarted, complaint: child });
  return watch(adopt(child, launch), launch);
}

type Program = ReturnType<typeof adopt>;

/** What holds for the whole life of a child, however often it is paused. */
function adopt(child: ChildProcess, launch: Launch) {
  const complaint = captureStream(child.stderr, complaintKeptBytes);
  const { status, killAll } = watchChild(child, launch);
  let failure = "";
  child.stdin?.on("error", () => undefined);
  child.on("exit", () => {
    if (child.pid !== undefined) kill(-child.pid);
    const drained = setTimeout(() => {
      for (const stream of child.stdio) stream?.destroy();
    }, drainMs);
    child.on("close", () => clearTimeout(drained));
  });
  const closed = new Promise<Pick<ProcessEnd, "code" | "signal">>((resolve) => {
    child.on("error", (error) => {
      failure = `${error.message}\n`;
      if (child.pid === undefined) resolve({ code: null, signal: null });
    });
    child.on("close", (code, signal) => resolve({ code, signal }));
  });
  return { child, status, killAll, closed, complaint: () => failure + complaint.text() };
}

/** Applies the limits until the program ends or pauses. */
async function watch(program: Program, launch: Launch): Promise<ProcessEnd> {
  const { child, status, killAll } = program;
  const began = performance.now();
  let limit = null as ProcessEnd["limit"];
  const stop = (which: Exclude<ProcessEnd["limit"], null>): void => {
    const root = !limit && which === "wall" && launch.drainsFilters && childIn(status.text());
    limit ??= which;
    if (!root) return killAll();
    killAllButFilters(root);
    wall = stopAfter(drainMs);
  };
  let printedAt = began;
  const output = captureOutput(child.stdout, launch.reportMark, (isTooLong) => {
    printedAt = performance.now();
    if (isTooLong) stop("output");
  });
  const file = captureStream(pipeAt(child, fileDescriptor), outputMaxBytes, (total) => {
    if (total > outputMaxBytes) stop("output");
  });
  const stopAfter = (ms: number) => setTimeout(() => stop("wall"), Math.min(ms, timerMaxMs));
  let wall = stopAfter(launch.startLimitMs ?? launch.limitMs);
  const restartClock = (): void => {
    clearTimeout(wall);
    wall = stopAfter(launch.limitMs);
  };
  if (launch.startLimitMs !== undefined) child.stdout?.once("data", restartClock);
  const memory = setInterval(() => {
    const root = childIn(status.text()) ?? child.pid;
    if (root !== undefined && heldBytes(root) > launch.memoryMaxBytes) stop("memory");
  }, memoryPollMs);
  for (const end of launch.ends ?? []) end?.addEventListener("abort", killAll);
  const stopWatching = (): void => {
    for (const end of launch.ends ?? []) end?.removeEventListener("abort", killAll);
    child.off("exit", stopWatching).stdout?.off("data", restartClock);
    clearTimeout(wall);
    clearInterval(memory);
  };
  child.on("exit", stopWatching);
  const asked = await Promise.race([awaitPauseLine(child, launch), program.closed]);
  const root = limit === null && "line" in asked ? childIn(status.text()) : undefined;
  const { code, signal } = root === undefined ? await program.closed : { ...asked, signal: null };
  stopWatching();
  return {
    code,
    signal,
    limit,
    output: "line" in asked ? output.text().replace(asked.line, "") : output.text(),
    ...(launch.returnsFile && { file: file.bytes() }),
    complaint: program.complaint(),
    status: status.text(),
    ms: Math.round(performance.now() - began),
    silentMs: Math.round(performance.now() - printedAt),
    ...(root !== undefined && { paused: pause(program, root, launch) }),
  };
}

const awaitPauseLine = ({ stdout }: ChildProcess, { pauseMark }: Launch) =>
  new Promise<{ readonly line: string; readonly code: number }>((resolve) => {
    if (pauseMark === undefined) return;
    const form = new RegExp(`${pauseMark} paused (\\d{1,3})\\n`, "u");
    let recent = "";
    stdout?.on("data", (chunk: Buffer) => {
      recent = recent.slice(-100) + chunk.toString("latin1");
      const [line, code] = form.exec(recent) ?? [];
      if (line) resolve({ line, code: Number(code) });
    });
  });

/** A timer can wake a stopped process, which no limit would then apply to. That ends them all. */
function pause(program: Program, root: number, launch: Launch): PausedProgram {
  const { child, status, killAll, closed } = program;
  signalAll(root, "SIGSTOP");
  child.stdout?.removeAllListeners("data").pause();
  const state = { isAlive: true, activity: null as string | null };
  const end = async (): Promise<boolean> => {
    if (state.isAlive) killAll();
    state.isAlive = false;
    child.stdout?.resume();
    await closed;
    return awaitNamespaceEnd({ status: status.text() });
  };
  const guard = setInterval(() => {
    const activity = activityUnder(root);
    if (activity !== (state.activity ??= activity)) void end();
  }, pausedPollMs);
  const onExit = (): void => {
    clearInterval(guard);
    state.isAlive = false;
  };
  child.once("exit", onExit);
  return {
    mark: launch.pauseMark ?? "",
    bytes: heldBytes(root),
    isAlive: () => state.isAlive,
    end,
    resume(terms) {
      clearInterval(guard);
      const ending = watch(program, { ...launch, ...terms, startLimitMs: undefined });
      child.off("exit", onExit).stdout?.resume();
      signalAll(root, "SIGCONT");
      child.stdin?.write("\n");
      return ending;
    },
  };
}

/**
 * Bubblewrap returns before the kernel has killed what the command left running. The first process
 * of a namespace ends only after all the others.
 * @returns whether it has ended.
 */
export async function awaitNamespaceEnd({ status }: Pick<ProcessEnd, "status">): Promise<boolean> {
  const pid = childIn(status);
  const deadline = performance.now() + dyingMaxMs;
  if (pid === undefined) return true;
  for (;;) {
    const stat = await readFile(`/proc/${pid}/stat`, "utf8").catch((error: unknown) => {
      if (/ENOENT|ESRCH/u.test(String(error))) return null;
      throw error;
    });
    if (stat === null || /^[ZX]/u.test(stat.slice(stat.lastIndexOf(")") + 2))) break;
    if (performance.now() > deadline) return false;
    await sleep(2);
  }
  return true;
}

const notStarted: ProcessEnd = {
  code: null,
  signal: null,
  limit: null,
  output: "",
  complaint: "",
  status: "",
  ms: 0,
  silentMs: 0,
};

/**
 * Terminals and editors leave open files behind that every child inherits; the child gets
 * /dev/null in their place. No other code runs between looking and starting.
 * @returns the child, or why none could be made.
 */
function startChild(launch: Launch): ChildProcess | string {
  const input = launch.pauseMark === undefined ? "ignore" : "pipe";
  const stdio: ("ignore" | "pipe" | number)[] = [input, "pipe", "pipe", ...launch.files];
  if (launch.reports) stdio.push("pipe");
  while (stdio.length < fileDescriptor) stdio.push("ignore");
  if (launch.returnsFile) stdio.push("pipe");
  const devNull = openSync("/dev/null", "r");
  try {
    for (const inherited of inheritedDescriptors()) {
      if (inherited > coverableMax) return `the open file ${inherited} would be inherited`;
      while (stdio.length <= inherited) stdio.push("ignore");
      if (stdio[inherited] === "ignore") stdio[inherited] = devNull;
    }
    const { program, args, folder: cwd } = launch;
    return spawn(program, args, { cwd, env: { ...launch.env }, detached: true, stdio });
  } catch (error) {
    return error instanceof Error ? error.message : "unknown";
  } finally {
    closeSync(devNull);
  }
}

/** The stream that bubblewrap reports on: the descriptor after the files. */
const reportOf = (child: ChildProcess, launch: Launch): Readable | null =>
  launch.reports ? pipeAt(child, 3 + launch.files.length) : null;

function pipeAt(child: ChildProcess, descriptor: number): Readable | null {
  const stream = child.stdio[descriptor];
  return stream && "read" in stream ? stream : null;
}
