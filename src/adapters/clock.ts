// The machine's clock behind the Clock port. Only the program's entry points hand it out.
import type { Clock } from "../engine/ports.ts";
import type { TimeSlices } from "../engine/tree/indexes.ts";

const timerMsMax = 2 ** 31 - 1;

/** Resolves after everything else that is waiting has run. */
export const yieldToEventLoop = (): Promise<void> =>
  new Promise((resolve) => setImmediate(resolve));

/** Other work waits no longer than this, plus one piece of work. */
const timeSliceMs = 20;

/** Time slices by the clock: one is over once it has lasted `timeSliceMs`. */
export function machineTimeSlices(): TimeSlices {
  let since = performance.now();
  return {
    due: () => performance.now() - since > timeSliceMs,
    async pass() {
      await yieldToEventLoop();
      since = performance.now();
    },
  };
}

/** Waits use the monotonic clock, so setting the system's time makes none longer or shorter. */
export const machineClock: Clock = {
  now: () => Date.now(),
  at(when, wake) {
    const end = performance.now() + when - Date.now();
    let timer = setTimeout(check, delay());
    function delay(): number {
      return Math.min(timerMsMax, Math.max(0, Math.ceil(end - performance.now())));
    }
    function check(): void {
      if (performance.now() >= end) wake();
      else timer = setTimeout(check, delay());
    }
    return () => clearTimeout(timer);
  },
};
