// The work of the MCP server. Each job is a command of Quorum in a process of its own, so that it
// can be ended at any time, and its output never reaches the protocol's stream.
import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import pLimit from "p-limit";

interface Command {
  readonly args: readonly string[];
  readonly folder: string;
  readonly input: string;
}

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
  const child = spawn(
    process.execPath,
    [...process.execArgv, ...process.argv.slice(1, 2), ...command.args],
    { cwd: command.folder, env: { ...process.env, INIT_CWD: command.folder } },
  );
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
  let count = 0;

  function start(command: Command): Job {
    const stopper = new AbortController();
    const events: Job["events"] = new EventEmitter();
    let steps: readonly string[] = [];
    function onStep(step: string): void {
      steps = [...steps, step].slice(-stepsMax);
      events.emit("step", step);
    }
    const job: Job = {
      handle: `${command.args[0]}-${(count += 1)}`,
      outcome: inTurn(() => runCommand(command, stopper.signal, onStep)).then((output) => {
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
    },
  };
}

export type Jobs = ReturnType<typeof openJobs>;
