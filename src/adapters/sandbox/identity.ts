// The host uid of each slot: never 0, and distinct so that resource limits are not shared.
import { readdirSync, readFileSync, statSync } from "node:fs";
import type { Outside } from "./provision.ts";

/** Ids that neither distributions nor systemd hand out: 60578 to 61183. */
const firstId = 60_600;
/** Always the same, because layers outlive the process and an overlay keeps their owner. */
const owner = { uid: firstId - 1, gid: firstId - 1 };
const idsEach = 8;
const families = 72;

export const slotsMax = idsEach;

let opened = 0;

/** One uid per place and one gid for all; null when this process is not root and keeps its own. */
export interface Identities {
  /** Owns the layers, and runs the jobs that use or make one. */
  readonly owner: Outside;
  outside(slot: number): Outside;
}

/** Different for every sandbox of this process, and most likely for other processes' too. */
export function newIdentities(): Identities {
  if (process.getuid?.() !== 0) return { owner: null, outside: () => null };
  const family = (process.pid + opened) % families;
  opened += 1;
  const first = firstId + family * idsEach;
  return { owner, outside: (slot) => ({ uid: first + slot, gid: owner.gid }) };
}

/**
 * Processes and threads that a run may have. The kernel counts all of one uid: where the uid is
 * shared, those already running come on top.
 * @param isNested the limit is set in a user namespace of the job's own, which counts separately.
 */
export function processesMax(cores: number, outside: Outside, isNested: boolean): number {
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
