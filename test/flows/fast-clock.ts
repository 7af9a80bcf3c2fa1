// A clock for flow tests that do not need virtual time.
import type { Clock } from "../../src/engine/ports.ts";

/** Time that runs so many times faster, for waits of seconds and minutes. */
export function fastClock(times: number): Clock {
  const start = Date.now();
  const now = (): number => Math.floor(start + (Date.now() - start) * times);
  return {
    now,
    at(when, wake) {
      const timer = setTimeout(wake, Math.max(0, Math.ceil((when - now()) / times)));
      return () => clearTimeout(timer);
    },
  };
}
