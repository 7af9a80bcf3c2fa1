// Rate limits for one installation: writes are serial and spaced, reads run a few at a time.
import pLimit from "p-limit";
import type { Instant } from "../../../core/kernel.ts";
import { localLimits } from "../../../engine/limits/local.ts";
import type {
  Limit,
  LimitRule,
  Limits,
  RateWindow,
} from "../../../engine/limits/rates-and-pauses.ts";
import { OutsideError, passingError, type Clock } from "../../../engine/ports.ts";
import { wait } from "../../../engine/wait.ts";

export type Pacing = Readonly<typeof defaultPacing>;

/**
 * Below GitHub's own limits of 80 content writes a minute and 500 an hour.
 * Source: GitHub docs, "Rate limits for the REST API", secondary rate limits.
 */
export const defaultPacing = {
  /** Least time between the starts of two writes. */
  spacingMs: 1000,
  writesPerMinuteMax: 60,
  writesPerHourMax: 400,
  readsAtOnceMax: 10,
  /** A write that would wait longer than this fails instead, and is asked for again later. */
  waitMsMax: 90_000,
};

export type RateLimit = ReturnType<typeof makeRateLimit>;

const idleMs = 3000;
const minuteMs = 60_000;
const hourMs = 3_600_000;

/**
 * When the hour's writes are used up, a tenth more go to repositories that have had few of them,
 * so that one repository's backlog does not keep another's first issue waiting for an hour.
 */
export const hourWindow = (max: number) => ({ max, ms: hourMs, spare: Math.floor(max / 10) });

const ruleOf = (pacing: Pacing): LimitRule => ({
  atOnceMax: 1,
  windows: [
    { max: 1, ms: pacing.spacingMs },
    { max: pacing.writesPerMinuteMax, ms: minuteMs },
    hourWindow(pacing.writesPerHourMax),
  ],
  waitMsMax: pacing.waitMsMax,
});

/** Writes and pauses hold for all who share `limits`; reads are counted in this process. */
export function makeRateLimit(
  clock: Clock,
  pacing: Pacing,
  limits: Limits = localLimits(clock),
  installation = 0,
) {
  const limit = limits.open(`installation ${installation}`, ruleOf(pacing));
  const reads = pLimit(pacing.readsAtOnceMax);
  let writes = 0;

  return {
    /** Runs the write when the limit allows it. Throws OutsideError when that is too far away. */
    async write<T>(job: () => Promise<T>, repository?: number): Promise<T> {
      const entry = await limit.enter({ repository });
      if (entry.kind === "tooFar") throw rateLimitError(entry.waitMs);
      if (entry.kind === "ended") throw passingError(entry.because);
      writes += 1;
      try {
        return await job();
      } finally {
        entry.leave();
      }
    },
    async read<T>(job: () => Promise<T>): Promise<T> {
      await limit.known;
      for (let ms = limit.view().pausedMs; ms > 0; ms = limit.view().pausedMs) {
        if (ms > pacing.waitMsMax) throw rateLimitError(Math.ceil(ms));
        await wait(clock, Math.ceil(ms));
      }
      return await reads(job);
    },
    /** Whether nothing was written just now, and at most a quarter of the hour's writes is used. */
    isIdle() {
      const { running, waiting, readyInMs, starts } = limit.view();
      return (
        running + waiting === 0 && readyInMs <= -idleMs && starts < pacing.writesPerHourMax / 4
      );
    },
    /** Whether half of the hour's writes is used. */
    isShort: () => limit.view().starts >= pacing.writesPerHourMax / 2,
    /** Nothing is sent before this instant. */
    pause: (until: Instant) => limit.pause(until - clock.now()),
    /** How many writes this process sent. */
    figures: () => ({ writes }),
  };
}

/** The rule of an allowance for one kind of write, which refuses instead of waiting. */
export const allowanceRule = (window: RateWindow): LimitRule => ({
  atOnceMax: Infinity,
  windows: [window],
  waitMsMax: 0,
});

/** Counts one write. @returns false if the allowance is used up. Throws OutsideError. */
export async function spendAllowance(limit: Limit, repository: number): Promise<boolean> {
  const entry = await limit.enter({ repository });
  if (entry.kind === "ended") throw passingError(entry.because);
  if (entry.kind === "slot") entry.leave();
  return entry.kind === "slot";
}

function rateLimitError(ms: number): OutsideError {
  const minutes = Math.ceil(ms / minuteMs);
  return new OutsideError(
    `GitHub's rate limit for this installation resets in ${minutes} min. ` +
      "Quorum waits and resumes automatically.",
    { outcome: "none", retryAfterMs: ms },
  );
}
