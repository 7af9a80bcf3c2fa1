// The outcomes of repositories: read one at a time, only when somebody looks, and kept for a while.
import { setImmediate } from "node:timers/promises";
import type { Instant } from "../../../core/kernel.ts";
import type { Outcomes } from "../../../features/outcomes/run/counts.ts";
import type { Archive, Head } from "../../../engine/journal/archive.ts";
import { readOutcomes, type CommitLogs } from "../../../features/outcomes/engine.ts";
import type { Clock } from "../../../engine/ports.ts";
import { Recent } from "../recent.ts";

interface Reading {
  readonly outcomes: Outcomes;
  readonly at: Instant;
}

interface Kept {
  last: Reading | null;
  failure: { readonly error: unknown } | null;
  dueAt: Instant;
  work: Promise<void>;
}

export const outcomesKeptMinutes = 10;
const retryMs = 60_000;
const patienceMs = 1000;
const repositoriesMax = 100;

/**
 * @returns a function from one repository's runs to the latest reading, which is null while the
 * first is in progress. It rejects with OutsideError.
 */
export function makeOutcomes(archive: Archive, logs: CommitLogs, clock: Clock, stop: AbortSignal) {
  const all = new Recent<number, Kept>(repositoriesMax);
  let queue = Promise.resolve();
  const pause = () => setImmediate(undefined, { signal: stop });
  const renew = async (kept: Kept, id: number, heads: readonly Head[]): Promise<void> => {
    // Access is by the id, so a journal must not lead to the history of another repository.
    const own: CommitLogs = (ref) => (ref.id === id ? logs(ref) : null);
    try {
      const readers = heads.map(
        ({ run }) =>
          () =>
            archive.events(run, 0),
      );
      const outcomes = await readOutcomes(readers, own, clock.now(), pause);
      kept.last = { outcomes, at: clock.now() };
      kept.failure = null;
      kept.dueAt = clock.now() + outcomesKeptMinutes * 60_000;
    } catch (error) {
      kept.failure = { error };
      kept.dueAt = clock.now() + retryMs;
    }
  };
  return async (repository: number, heads: readonly Head[]): Promise<Reading | null> => {
    const kept = all.get(repository) ?? { last: null, failure: null, dueAt: 0, work: queue };
    all.set(repository, kept);
    if (kept.dueAt <= clock.now()) {
      kept.dueAt = Infinity;
      kept.work = queue = queue.then(() => renew(kept, repository, heads));
    }
    const late = Promise.withResolvers<void>();
    const cancel = clock.at(clock.now() + patienceMs, late.resolve);
    await Promise.race([kept.work, late.promise]).finally(cancel);
    if (kept.failure) throw kept.failure.error;
    return kept.last;
  };
}
