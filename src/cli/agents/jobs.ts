// The work of the MCP server. A job is a command of Quorum in a process of its own, so that it can
// be ended at any time. Only probes run in the server.
import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import pLimit from "p-limit";
import { commandArguments } from "../verb.ts";
import type { Command } from "./warm-probes.ts";

interface Outcome {
  /** Standard output, which is empty if the command was refused or ended. */
  readonly output: string;
  /** The end of standard error. */
  readonly steps: readonly string[];
}

export interface Job {
  readonly handle: string;
  readonly outcome: Promise<Outcome>;
  readonly events: EventEmitter<{ step: [string] }>;
  step(): string;
  stop(): void;
}

/** Older results are forgotten. */
const [jobsMax, stepsMax] = [20, 20];

async function runCommand(command: Command, signal: AbortSignal, onStep: (step: string) => void) {
  if (signal.aborted) return "";
  const { verb, options, operands, folder } = command;
  const own = [...process.execArgv, ...process.argv.slice(1, 2)];
  const args = [...own, ...commandArguments(verb, { ...options, operands })];
  const env = { ...process.env, INIT_CWD: folder };
  const child = spawn(process.execPath, args, { cwd: folder, env });
  signal.addEventListener("abort", () => child.kill());
  // A command that is refused does not read its input.
  child.stdin.on("error", () => {}).end(command.input);
  createInterface(child.stderr).on("line", onStep);
  try {
    const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
    return output;
  } catch (error) {
    onStep(error instanceof Error ? error.message : String(error));
    return "";
  }
}

/** One job runs at a time, because a check on a busy machine tries fewer calls. */
export function openJobs() {
  const jobs = new Map<string, Job>();
  const open = new Set<Job>();
  const inTurn = pLimit(1);
  let probes: Promise<typeof import("./warm-probes.ts")> | undefined;
  let count = 0;

  /** Loads what it needs only now: a host may omit the tools of a server that is slow to start. */
  async function runJob(command: Command, stop: AbortSignal, onStep: (step: string) => void) {
    const { needsContainer } = await import("../container/run.ts");
    const isWarm = command.options["quick"] && !needsContainer(command.verb, command.options);
    if (!isWarm) return runCommand(command, stop, onStep);
    const { runProbeHere } = await (probes ??= import("./warm-probes.ts"));
    return runProbeHere(command, { stop, onStep });
  }

  function start(command: Command): Job {
    const stopper = new AbortController();
    const events: Job["events"] = new EventEmitter();
    let steps: readonly string[] = [];
    function onStep(step: string): void {
      steps = [...steps, step].slice(-stepsMax);
      events.emit("step", step);
    }
    const job: Job = {
      handle: `${command.verb}-${(count += 1)}`,
      outcome: inTurn(() => runJob(command, stopper.signal, onStep)).then((output) => {
        open.delete(job);
        return { output, steps };
      }),
      events,
      step: () => steps.at(-1) ?? "waiting for its turn",
      stop: () => stopper.abort(),
    };
    for (const old of [...jobs.values()].slice(0, 1 - jobsMax)) {
      if (!open.has(old)) jobs.delete(old.handle);
    }
    jobs.set(job.handle, job);
    open.add(job);
    return job;
  }
  return {
    start,
    find: (handle: string): Job | undefined => jobs.get(handle),
    async close(): Promise<void> {
      for (const job of open) job.stop();
      await Promise.all([...open].map(({ outcome }) => outcome));
      await (await probes)?.warmth.close();
    },
  };
}

export type Jobs = ReturnType<typeof openJobs>;
