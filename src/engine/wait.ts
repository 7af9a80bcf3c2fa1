// Waits by the clock port, or for work that a signal cuts short.
import type { JobSignal } from "../core/verify/sandbox-port.ts";
import type { Clock } from "./ports.ts";

/**
 * @param ms milliseconds to wait; 0 and less resolve at the clock's next tick.
 * @param ended resolves it at once, if it is aborted during the wait.
 */
export const wait = (clock: Clock, ms: number, ended?: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    const cutShort = (): void => {
      clearTimer();
      resolve();
    };
    const clearTimer = clock.at(clock.now() + Math.max(0, ms), () => {
      ended?.removeEventListener("abort", cutShort);
      resolve();
    });
    ended?.addEventListener("abort", cutShort, { once: true });
  });

/** The work's result, or null if the signal is aborted meanwhile. The work itself goes on. */
export function untilAborted<T>(work: Promise<T>, signal?: JobSignal): Promise<T | null> {
  const aborted = Promise.withResolvers<null>();
  const leave = (): void => aborted.resolve(null);
  signal?.addEventListener("abort", leave);
  return Promise.race([work, aborted.promise]).finally(() =>
    signal?.removeEventListener("abort", leave),
  );
}
