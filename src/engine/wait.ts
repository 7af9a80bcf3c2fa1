// Waits by the clock port.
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
