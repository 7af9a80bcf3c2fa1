// Lets the samples of one question wait until the first has written their common prefix to the
// provider's cache.
import { digest } from "../../core/kernel.ts";
import type { WaitListener } from "../../core/prompts/call-waits.ts";
import type { Clock } from "../../engine/ports.ts";
import type { WireRequest } from "./wire.ts";

/** Providers cache no prefix below about 1,000 tokens. */
const sharedCharsMin = 4000;
/** Reading a prompt takes seconds. A server that needs longer is not waited for. */
const waitMsMax = 15_000;

/**
 * Samples of one question start together. Sent at once, each would pay for writing the common
 * prefix, at more than the input price, and none would read it.
 */
export function cacheWarming(clock: Clock) {
  const writing = new Map<string, Promise<void>>();

  /**
   * Waits while another call writes this prefix; otherwise this call becomes the one that does.
   * @returns what to call when the server has read the prompt, and when the call ends.
   */
  return async function enter(
    { prompt, without }: WireRequest,
    ended: AbortSignal | undefined,
    onWait?: WaitListener,
  ): Promise<() => void> {
    const { system, user, sharedChars = 0, turns = [] } = prompt;
    const isSeen = !without.has("stream") && !without.has("cache");
    if (!isSeen || turns.length > 0 || sharedChars === 0) return () => {};
    if (system.length + sharedChars < sharedCharsMin) return () => {};
    const key = digest(system + user.slice(0, sharedChars));
    const other = writing.get(key);
    const { promise, resolve } = Promise.withResolvers<void>();
    if (other === undefined) {
      writing.set(key, promise);
      void promise.then(() => writing.delete(key));
      return resolve;
    }
    const stop = (): void => resolve();
    const cancel = clock.at(clock.now() + waitMsMax, stop);
    ended?.addEventListener("abort", stop);
    onWait?.("cache");
    await Promise.race([other, promise]);
    onWait?.(null);
    cancel();
    ended?.removeEventListener("abort", stop);
    return () => {};
  };
}
