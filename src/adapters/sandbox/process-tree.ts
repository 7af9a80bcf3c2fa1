// A process and its descendants, as /proc shows them: their memory, signals to all of them, and the
// open files that a child would inherit.
import { readdirSync, readFileSync } from "node:fs";
import { orElse } from "../../core/kernel.ts";
import { readOrEmpty } from "../read-limited.ts";

/** Kills a process or, when negative, a group; one that is already gone is fine. */
export function kill(pid: number | undefined, signal = "SIGKILL"): void {
  if (pid === undefined || pid === 0) return;
  orElse(() => process.kill(pid, signal), false);
}

/** A fork bomb is bounded elsewhere; this only bounds the time that one reading takes. */
const processesMax = 2000;

/** The process and its descendants: parents before their children, and older children first. */
function processesUnder(root: number): readonly number[] {
  const found = new Set([root]);
  for (const pid of found) {
    for (const task of listOrEmpty(`/proc/${pid}/task`)) {
      const children = readOrEmpty(`/proc/${pid}/task/${task}/children`).match(/\d+/gu) ?? [];
      for (const child of children) if (found.size < processesMax) found.add(Number(child));
    }
  }
  return [...found];
}

const filterName = /^(?:tail|head|grep|rg|sed|[gm]?awk|cut|sort|uniq|tr|wc|tee|cat|jq)\n$/u;

/** Filters print when their input ends. The shell is only paused, as the sandbox ends with it. */
export function killAllButFilters(root: number): void {
  const [, shell, ...others] = processesUnder(root);
  kill(shell, "SIGSTOP");
  for (const pid of others) if (!filterName.test(readOrEmpty(`/proc/${pid}/comm`))) kill(pid);
}

/**
 * Anonymous and shared pages in bytes, summed over the tree under `root`. Pages of files do not
 * count: they are shared and can be dropped. Processes that end meanwhile count nothing.
 */
export const heldBytes = (root: number): number =>
  processesUnder(root)
    .map((pid) => readOrEmpty(`/proc/${pid}/status`))
    .flatMap((status) => [...status.matchAll(/^Rss(?:Anon|Shmem):\s+(\d+) kB$/gmu)])
    .reduce((sum, [, kilobytes]) => sum + Number(kilobytes) * 1024, 0);

/**
 * Stops or continues a process and its descendants. One may fork meanwhile, so the list is read
 * until it holds no new one.
 */
export function signalAll(root: number, signal: "SIGSTOP" | "SIGCONT"): void {
  const told = new Set<number>();
  for (let fresh = [root]; fresh[0] && told.size < processesMax;) {
    for (const pid of fresh) kill(pid, signal);
    for (const pid of fresh) told.add(pid);
    fresh = processesUnder(root).filter((pid) => !told.has(pid));
  }
}

/** Changes whenever a process under `root` has had a processor. */
export const activityUnder = (root: number): string =>
  processesUnder(root)
    .map((pid) =>
      readOrEmpty(`/proc/${pid}/status`)
        .match(/ctxt_switches:.*/gu)
        ?.join(),
    )
    .join();

/** Whether this kernel tells the children of a process, without which nothing can be summed. */
export const canReadChildren = (): boolean =>
  listOrEmpty(`/proc/self/task/${process.pid}`).includes("children");

const listOrEmpty = (path: string): readonly string[] => orElse(() => readdirSync(path), []);

const closeOnExec = 0o2000000;

/** The open files that a child would inherit beside the standard three. */
export function inheritedDescriptors(): readonly number[] {
  return readdirSync("/proc/self/fdinfo").flatMap((name) => {
    const descriptor = Number(name);
    return descriptor > 2 && (flagsOf(name) & closeOnExec) === 0 ? [descriptor] : [];
  });
}

/** A descriptor that was closed in the meantime counts as close-on-exec. */
function flagsOf(name: string): number {
  const info = orElse(() => readFileSync(`/proc/self/fdinfo/${name}`, "utf8"), null);
  if (info === null) return closeOnExec;
  return Number.parseInt(/^flags:\s*([0-7]+)$/mu.exec(info)?.[1] ?? "0", 8);
}
