// Rate limits for one installation: writes are serial and spaced, reads run a few at a time.
import pLimit from "p-limit";
import { OutsideError, type Clock } from "../../engine/ports.ts";
import type { Instant } from "../../core/kernel.ts";
import { wait } from "../waiting.ts";

export interface Pacing {
  /** Least time between the starts of two writes. */
  readonly spacingMs: number;
  readonly writesPerMinuteMax: number;
  readonly writesPerHourMax: number;
  readonly readsAtOnceMax: number;
  /** A write that would wait longer than this fails instead, and is asked for again later. */
  readonly waitMsMax: number;
}

/**
 * Below GitHub's own limits of 80 content writes a minute and 500 an hour.
 * Source: GitHub docs, "Rate limits for the REST API", secondary rate limits.
 */
export const defaultPacing: Pacing = {
  spacingMs: 1000,
  writesPerMinuteMax: 60,
  writesPerHourMax: 400,
  readsAtOnceMax: 10,
  waitMsMax: 90_000,
};

export interface RateLimit {
  /** Runs the job when its turn comes. Throws OutsideError when that is too far away. */
  write<T>(job: () => Promise<T>): Promise<T>;
  read<T>(job: () => Promise<T>): Promise<T>;
  /** Whether nothing was written just now, and at most a quarter of the hour's writes is used. */
  isIdle(): boolean;
  /** Nothing is sent before this instant. */
  pause(until: Instant): void;
  /** How many writes were sent, and the least time between two of them; null before the second. */
  figures(): { readonly writes: number; readonly spacingMsLeast: number | null };
}

const idleMs = 3000;
const minuteMs = 60_000;
const hourMs = 3_600_000;

export function makeRateLimit(clock: Clock, pacing: Pacing): RateLimit {
  let pausedUntil: Instant = Number.NEGATIVE_INFINITY;
  let writes = 0;
  let spacingMsLeast: number | null = null;
  /** Starts of the writes of the last hour, oldest first. */
  let starts: Instant[] = [];
  const oneAtATime = pLimit(1);
  const reads = pLimit(pacing.readsAtOnceMax);

  const due = (): Instant => {
    const now = clock.now();
    // Where the clock was set back, a write of the future counts as one of now.
    starts = starts.filter((at) => at > now - hourMs).map((at) => Math.min(at, now));
    return Math.max(
      pausedUntil,
      (starts.at(-1) ?? Number.NEGATIVE_INFINITY) + pacing.spacingMs,
      windowEnd(starts, pacing.writesPerMinuteMax, minuteMs),
      windowEnd(starts, pacing.writesPerHourMax, hourMs),
    );
  };

  const untilDue = async (when: () => Instant): Promise<void> => {
    for (let ms = when() - clock.now(); ms > 0; ms = when() - clock.now()) {
      if (ms > pacing.waitMsMax) throw tooFar(ms);
      await wait(clock, ms);
    }
  };

  const turn = async <T>(job: () => Promise<T>): Promise<T> => {
    await untilDue(due);
    const now = clock.now();
    const before = starts.at(-1);
    if (before !== undefined) {
      spacingMsLeast = Math.min(spacingMsLeast ?? Number.POSITIVE_INFINITY, now - before);
    }
    starts.push(now);
    writes += 1;
    return await job();
  };

  return {
    write: (job) => oneAtATime(() => turn(job)),
    async read(job) {
      await untilDue(() => pausedUntil);
      return await reads(job);
    },
    isIdle: () =>
      oneAtATime.activeCount === 0 &&
      due() <= clock.now() - idleMs &&
      starts.length < pacing.writesPerHourMax / 4,
    pause(until) {
      pausedUntil = Math.max(pausedUntil, until);
    },
    figures: () => ({ writes, spacingMsLeast }),
  };
}

/** When a window that holds `max` starts has room again. */
function windowEnd(starts: readonly Instant[], max: number, windowMs: number): Instant {
  const oldest = starts.at(-max);
  return oldest === undefined ? Number.NEGATIVE_INFINITY : oldest + windowMs;
}

function tooFar(ms: number): OutsideError {
  const minutes = Math.ceil(ms / minuteMs);
  return new OutsideError(
    `GitHub's rate limit for this installation resets in ${minutes} min. ` +
      "Quorum waits and resumes automatically.",
    { outcome: "none", retryAfterMs: ms },
  );
}
