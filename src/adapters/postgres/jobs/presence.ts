// Whether any worker has a working sandbox, from the time at which one last said so.
import type { Sandbox } from "../../../core/verify/sandbox-port.ts";
import type { Place } from "./queue.ts";

export interface Presence {
  /**
   * Whether new runs count on a sandbox. It outlasts restarts and outages, so that they make runs
   * wait, and never leave their verification to CI alone.
   */
  readonly isKnown: () => boolean;
  /** Calls `giveUp` once no sandbox has been seen for the waiting time. @returns its undoing. */
  watch(giveUp: () => void): () => void;
  /** Reports this worker's sandbox and reads the others'. Rejects with OutsideError. */
  refresh(): Promise<void>;
}

const knownMs = 24 * 3_600_000;
const probeMs = 60_000;

export function openPresence({ db }: Place, local: Sandbox | null, waitMs: number): Presence {
  const watchers = new Map<() => void, number>();
  let ageMs = Infinity;
  let probedAt = performance.now();

  /** A sandbox that has failed its self-test repeats it only before a job. */
  function probe(): void {
    if (performance.now() - probedAt < probeMs) return;
    probedAt = performance.now();
    void local?.run({ tree: new Map(), command: "true", limitMs: 10_000 });
  }

  return {
    isKnown: () => ageMs < knownMs,
    watch(giveUp) {
      watchers.set(giveUp, performance.now());
      return () => void watchers.delete(giveUp);
    },
    async refresh() {
      if (local?.isAvailable?.() === false) probe();
      else if (local) await db.query("update quorum.sandbox set seen = now()");
      const [row] = await db.query<{ ms: number | null }>(
        "select (1000 * extract(epoch from now() - seen))::bigint as ms from quorum.sandbox",
      );
      ageMs = row?.ms ?? Infinity;
      for (const [giveUp, since] of watchers) {
        if (Math.min(ageMs, performance.now() - since) > waitMs) giveUp();
      }
    },
  };
}
