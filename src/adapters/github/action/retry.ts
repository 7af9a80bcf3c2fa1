// The waits of a job, and the retries of its own requests to GitHub, which are spaced like those of
// the App's deliveries.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import { wait } from "../../../engine/wait.ts";
import { nextDeliveryTryAt } from "../webhook/dispatch.ts";

/** In milliseconds. */
export const jobTimes = {
  /** From the start of one save to the next, so that an answer is saved within 20 s. */
  saveMs: 18_000,
  /** A job starts no write and no model call later than this after the start of its last save. */
  holdMs: 40_000,
  /** The timeout of a request. */
  requestMs: 20_000,
  /** How long reads may fail to show a write. */
  lagMs: 40_000,
  /** Between two reads of new comments. */
  tickMs: 4000,
  /** Between two reads of issue events. */
  eventsMs: 12_000,
  /** No model call starts when the newest comments that took effect were read longer ago. */
  stopMs: 9000,
  /** Between two checks of whether the job is done. */
  idleMs: 500,
  /** CI is read once more this much later, since reads may lag behind the event of its end. */
  recheckMs: 15_000,
  /** How long a job waits for another that holds the lease. */
  queueMs: 300_000,
  /** A job waits for work that is due this soon, such as after a rate limit. */
  lingerMs: 3_660_000,
};

export type JobTimes = Readonly<typeof jobTimes>;

/** The same waits, so many times shorter. */
export function speedUpTimes<Times extends Record<keyof Times, number>>(
  times: Times,
  speed: number,
) {
  const shorter = Object.entries<number>(times).map(([name, ms]) => [name, Math.ceil(ms / speed)]);
  return { ...times, ...Object.fromEntries(shorter) } satisfies Times;
}

/** How long others stay away after a save: until the job's last possible write can be read. */
export const leaseMs = ({ holdMs, requestMs, lagMs }: JobTimes): number =>
  holdMs + requestMs + lagMs;

interface RetryParts {
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Throws the last error when it is lasting, after ten tries, or when no retry is wanted.
 * @param endsWait cuts the wait before a retry short.
 */
export async function retryJobRequest<T>(
  { clock, log }: RetryParts,
  job: () => Promise<T>,
  isWanted: (tries: number) => boolean,
  endsWait?: AbortSignal,
): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await job();
    } catch (error) {
      const again = nextDeliveryTryAt(tries, error, clock.now());
      if (again === null || !isWanted(tries)) throw error;
      log.warn({ tries, because: causeOf(error) }, "a request to GitHub will be retried");
      await wait(clock, again - clock.now(), endsWait);
      if (!isWanted(tries)) throw error;
    }
  }
}

/**
 * For a request that the job waits for before it can end. A cancel ends the retries at once,
 * because their waits are longer than a cancelled job lives. There are five tries, since a runner
 * is paid by the minute.
 */
export async function retryUntilCancelled<T>(
  parts: RetryParts & { readonly cancelled: AbortSignal },
  job: () => Promise<T>,
): Promise<Result<T, "cancelled">> {
  const { cancelled } = parts;
  const isWanted = (tries: number): boolean => tries < 5 && !cancelled.aborted;
  try {
    return ok(await retryJobRequest(parts, job, isWanted, cancelled));
  } catch (error) {
    if (cancelled.aborted && error instanceof OutsideError) return no("cancelled");
    throw error;
  }
}
