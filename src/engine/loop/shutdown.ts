// The actions in progress, and how long a process that ends waits for them.
import type { Action } from "../../core/run/action.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Log } from "../log.ts";
import type { Clock } from "../ports.ts";

/** For GitHub to confirm a write. One that it does not is looked for later, as after a crash. */
const waitMs = 5000;

export function trackRunning(clock: Clock, log: Log) {
  const all = new Map<Action, { readonly run: RunId; readonly key: string }>();
  let idle: (() => void) | null = null;

  return {
    begin: (action: Action, run: RunId, key: string): void => void all.set(action, { run, key }),
    end(action: Action): void {
      all.delete(action);
      if (all.size === 0) idle?.();
    },
    /** Resolves with true when nothing is in progress; after 5 s with false, and logs the rest. */
    async settled(): Promise<boolean> {
      if (all.size === 0) return true;
      const done = Promise.withResolvers<void>();
      idle = done.resolve;
      const cancel = clock.at(clock.now() + waitMs, done.resolve);
      await done.promise;
      cancel();
      const message = "actions did not finish before shutdown; the next start retries them";
      for (const [run, left] of Map.groupBy(all.values(), (one) => one.run)) {
        log.warn({ run, keys: left.map(({ key }) => key), waitedMs: waitMs }, message);
      }
      return all.size === 0;
    },
  };
}
