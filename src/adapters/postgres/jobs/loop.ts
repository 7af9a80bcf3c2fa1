// Repeats a step when it is woken and at intervals, one at a time, while the worker's lease holds.
import { causeOf } from "../../../engine/log.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { channel, type Place } from "./queue.ts";

interface Loop {
  /** The step begins once more after this call. */
  readonly wake: () => void;
  /** Resolves when the last step has ended. */
  stop(): Promise<void>;
}

/** @param payloads the notifications that wake it. */
export function openLoop(
  { db, member, log }: Place,
  { everyMs, payloads = [] }: { readonly everyMs: number; readonly payloads?: readonly string[] },
  step: () => Promise<void>,
): Loop {
  let running: Promise<void> | null = null;
  let [isWoken, isStopped] = [false, false];

  function failed(error: unknown): void {
    const isOutage = error instanceof OutsideError && !error.lasting;
    log[isOutage ? "debug" : "error"]({ because: causeOf(error) }, "the job queue failed");
  }

  function wake(): void {
    isWoken = running !== null;
    if (isWoken || isStopped) return;
    running = Promise.resolve()
      .then(step)
      .catch(failed)
      .then(() => {
        running = null;
        if (isWoken) wake();
      });
  }

  const timer = setInterval(wake, everyMs).unref();
  const unlisten = db.listen(channel, (payload) => {
    if (payload === null || payloads.includes(payload)) wake();
  });

  async function stop(): Promise<void> {
    isStopped = true;
    clearInterval(timer);
    unlisten();
    await running;
  }

  member.lost.addEventListener("abort", () => void stop());
  return { wake, stop };
}
