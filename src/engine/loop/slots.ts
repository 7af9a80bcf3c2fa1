// Two limits on concurrent work: repositories that are worked on, and samples that are in flight.
import type { Clock } from "../ports.ts";
import type { LoadedRun } from "./loaded-run.ts";

/** After this long in its slot, a repository's further work waits behind other repositories. */
const timeSliceMs = 300_000;

interface Slot {
  users: number;
  readonly since: number;
}

/**
 * Limits how many repositories are worked on at once, since work in progress holds their trees in
 * memory. One slot serves all runs of a repository, which share most of their files.
 * @returns a function that does work when its repository has a slot, at once if one is free. While
 * it waits, it rejects with the signal's reason.
 */
export function openRepositorySlots(count: number, clock: Pick<Clock, "now" | "at">) {
  const taken = new Map<number, Slot>();
  /** Longest waiting first. */
  const waiting = new Map<number, Set<(slot: Slot) => void>>();

  function enter(repository: number): Slot | null {
    const own = taken.get(repository);
    const mustYield = own
      ? clock.now() - own.since > timeSliceMs && waiting.size > 0
      : taken.size >= count;
    if (mustYield) return null;
    const slot = own ?? { users: 0, since: clock.now() };
    slot.users += 1;
    taken.set(repository, slot);
    return slot;
  }

  function queue(repository: number, signal: AbortSignal): Promise<Slot> {
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<Slot>();
    const own = waiting.get(repository) ?? new Set();
    waiting.set(repository, own.add(resolve));
    const leave = (): void => {
      if (own.delete(resolve) && own.size === 0) waiting.delete(repository);
      reject(signal.reason);
    };
    signal.addEventListener("abort", leave);
    return promise.finally(() => signal.removeEventListener("abort", leave));
  }

  function release(repository: number, slot: Slot): void {
    if ((slot.users -= 1) > 0) return;
    taken.delete(repository);
    for (const [next, all] of waiting) {
      if (taken.has(next)) continue;
      const given = { users: all.size, since: clock.now() };
      taken.set(next, given);
      waiting.delete(next);
      for (const admit of all) admit(given);
      return all.clear();
    }
  }

  return async <T>(repository: number, signal: AbortSignal, work: () => Promise<T>): Promise<T> => {
    const slot = enter(repository) ?? (await queue(repository, signal));
    try {
      return await work();
    } finally {
      // The run's next step starts a moment later, and should find its trees still in memory.
      if (waiting.size > 0) clock.at(clock.now() + 1, () => release(repository, slot));
      else release(repository, slot);
    }
  };
}

interface Pool {
  used: number;
  /** Runs that were refused a slot, longest waiting first. */
  readonly waiting: Set<LoadedRun>;
}

const topRunOf = ({ run: { started } }: LoadedRun): string =>
  started.parent?.top?.run ?? started.parent?.run ?? started.run;

const limitOf = ({ run }: LoadedRun): number => run.started.config.limits.samplesInFlightMax;

/**
 * Limits the samples in flight. A run shares the limit with all of its descendants.
 * @param restart starts what is due in a run for which a slot has become free.
 */
export function openSampleSlots(restart: (loaded: LoadedRun) => void) {
  const pools = new Map<string, Pool>();
  return {
    /** False if none is free. */
    take(loaded: LoadedRun): boolean {
      const pool = pools.get(topRunOf(loaded)) ?? { used: 0, waiting: new Set() };
      pools.set(topRunOf(loaded), pool);
      const isFree = pool.used < limitOf(loaded);
      if (isFree) pool.used += 1;
      else pool.waiting.add(loaded);
      return isFree;
    },
    release(loaded: LoadedRun): void {
      const pool = pools.get(topRunOf(loaded));
      if (!pool) return;
      pool.used -= 1;
      for (const next of pool.waiting) {
        if (pool.used >= limitOf(next)) break;
        pool.waiting.delete(next);
        next.allDirty = true;
        // The releasing run continues by itself, once the sample's result is recorded.
        if (next !== loaded) restart(next);
      }
      if (pool.used === 0) pools.delete(topRunOf(loaded));
    },
  };
}
