// One query for all viewers, however many there are.
import type { Instant } from "../../core/kernel.ts";
import type { Clock } from "../../engine/ports.ts";

/** A result is used for a second, or for twenty times as long as it took, up to 20 seconds. */
export function shared<T>(clock: Pick<Clock, "now">, query: () => Promise<T>): () => Promise<T> {
  let until: Instant = 0;
  let result: Promise<T> | null = null;
  return () => {
    const began = clock.now();
    if (result !== null && began < until) return result;
    until = Infinity;
    result = query().finally(() => {
      until = clock.now() + Math.min(20_000, Math.max(1000, 20 * (clock.now() - began)));
    });
    return result;
  };
}
