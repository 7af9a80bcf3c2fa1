// Does work once for all who ask at the same time, and aborts it when the last of them has left.
import type { JobSignal } from "../../../core/verify/sandbox-port.ts";

interface Work<T> {
  readonly result: Promise<T>;
  readonly stop: AbortController;
  waiting: number;
}

/** @returns a function that joins or starts the work of a key; it gives null once aborted. */
export function sharedWork<T>() {
  const running = new Map<string, Work<T>>();
  return async function join(
    key: string,
    signal: JobSignal | undefined,
    start: (signal: AbortSignal) => Promise<T>,
  ): Promise<T | null> {
    if (signal?.aborted) return null;
    const stop = new AbortController();
    const work = running.get(key) ?? { result: start(stop.signal), stop, waiting: 0 };
    running.set(key, work);
    work.waiting += 1;
    const aborted = Promise.withResolvers<null>();
    const leave = (): void => aborted.resolve(null);
    signal?.addEventListener("abort", leave);
    try {
      return await Promise.race([work.result, aborted.promise]);
    } finally {
      signal?.removeEventListener("abort", leave);
      work.waiting -= 1;
      if (work.waiting === 0) {
        running.delete(key);
        work.stop.abort();
        // The last to leave waits for the cleanup.
        await Promise.allSettled([work.result]);
      }
    }
  };
}
