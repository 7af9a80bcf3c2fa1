// One step's process, and the ways in which a runner ends it.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";

export interface Endings {
  /** SIGINT, then SIGTERM, then SIGKILL. */
  readonly cancel: AbortSignal;
  /** SIGKILL at once, as when the runner is lost. */
  readonly kill: AbortSignal;
  /** Milliseconds before SIGTERM, and from there to SIGKILL. */
  readonly graceMs: readonly [number, number];
}

/** Source: GitHub docs, "Workflow cancellation reference". */
export const githubGraceMs = [7500, 2500] as const;

/** `.ci/run --full` names the version that GitHub's runners have. */
const node = (): string => process.env["TEST_RUNNER_NODE"] ?? process.execPath;

/**
 * Runs a script with that Node and only these variables. No process of its group outlives it.
 * @returns the exit code, or null after a signal. Rejects when it cannot be started.
 */
export async function runScript(
  script: string,
  where: { readonly cwd: string; readonly env: Readonly<Record<string, string>> },
  { cancel, kill, graceMs: [interruptMs, terminateMs] }: Endings,
  print: (line: string) => void,
): Promise<number | null> {
  const child = spawn(node(), [script], {
    ...where,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  for (const input of [child.stdout, child.stderr]) createInterface({ input }).on("line", print);
  const killAll = (): void => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
    } catch {
      // The group is empty already.
    }
  };
  const timers: NodeJS.Timeout[] = [];
  const interrupt = (): void => {
    child.kill("SIGINT");
    timers.push(setTimeout(() => child.kill("SIGTERM"), interruptMs));
    timers.push(setTimeout(killAll, interruptMs + terminateMs));
  };
  cancel.addEventListener("abort", interrupt);
  kill.addEventListener("abort", killAll);
  process.on("exit", killAll);
  child.on("exit", killAll);
  try {
    return await new Promise((ended, failed) => child.on("close", ended).on("error", failed));
  } finally {
    timers.forEach(clearTimeout);
    cancel.removeEventListener("abort", interrupt);
    kill.removeEventListener("abort", killAll);
    process.off("exit", killAll);
  }
}
