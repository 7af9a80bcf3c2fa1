// Time that never goes back: the machine's clock may be set back, and no wait may grow by that.
import type { Instant } from "../../core/kernel.ts";
import type { Clock } from "../ports.ts";

/** Compensates for every backward jump. */
export function monotonicClock(clock: Clock) {
  let ahead = 0;
  let last = Number.NEGATIVE_INFINITY;

  function now(): Instant {
    const seen = clock.now() + ahead;
    if (seen < last) ahead += last - seen;
    last = Math.max(last, seen);
    return last;
  }

  return {
    now,
    at: (when: Instant, wake: () => void) => clock.at(when - ahead, wake),
    /** Ensures that the clock never returns a time before this one, which a journal recorded. */
    notBefore(instant: Instant): void {
      if (now() >= instant) return;
      ahead += instant - last;
      last = instant;
    },
  };
}
