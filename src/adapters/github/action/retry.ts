// Retries a job's own requests to GitHub, with the waits that the App uses for a delivery.
import { causeOf, type Log } from "../../../engine/log.ts";
import type { Clock } from "../../../engine/ports.ts";
import { wait } from "../waiting.ts";
import { againAt } from "../webhook/dispatch.ts";

/**
 * Throws the last error when it is lasting, after ten tries, or when no retry is wanted.
 * @param isWanted by default five tries, since a runner is paid by the minute.
 */
export async function retrying<T>(
  { clock, log }: { readonly clock: Clock; readonly log: Log },
  job: () => Promise<T>,
  isWanted = (tries: number): boolean => tries < 5,
): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await job();
    } catch (error) {
      const again = againAt(tries, error, clock.now());
      if (again === null || !isWanted(tries)) throw error;
      log.warn({ tries, because: causeOf(error) }, "a request to GitHub will be retried");
      await wait(clock, again - clock.now());
      if (!isWanted(tries)) throw error;
    }
  }
}
