// What a webhook asks of a run is only in memory until a poll has recorded it. This tells when that
// has happened, so that the webhook can stay in the inbox until then, and outlasts any stop.
import type { RunId } from "../../core/run/names.ts";
import { wantsPoll, type LoadedRun } from "./loaded-run.ts";

/** @param flush the journal's. Its failure must lead to `loseAll`. */
export function openAwaitedPolls(flush: () => Promise<void>) {
  const awaited = new Map<RunId, PromiseWithResolvers<void>>();
  /** Present while the engine does not know all open runs. */
  let resumption: PromiseWithResolvers<void> | null = null;
  let losses = 0;

  function polled(id: RunId): Promise<void> {
    const one = awaited.get(id) ?? Promise.withResolvers<void>();
    awaited.set(id, one);
    return one.promise;
  }

  function release(id: RunId): void {
    awaited.get(id)?.resolve();
    awaited.delete(id);
  }

  return {
    /** @param wake asks for polls, and returns the runs that have yet to make them. */
    async after(wake: () => readonly RunId[]): Promise<void> {
      for (;;) {
        const [wasComplete, lossesBefore, ids] = [resumption === null, losses, wake()];
        await Promise.all(ids.map(polled));
        if (ids.length > 0) await flush().catch(() => {});
        if (wasComplete && losses === lossesBefore) return;
        await resumption?.promise;
      }
    },
    /** Call it whenever a poll may have ended. */
    check(loaded: LoadedRun): void {
      const id = loaded.run.started.run;
      if (awaited.has(id) && !wantsPoll(loaded)) release(id);
    },
    /** This process will not poll for the run. */
    release,
    /** All runs were unloaded, so their polls are asked for again once they are resumed. */
    loseAll(): void {
      losses += 1;
      resumption ??= Promise.withResolvers();
      for (const id of awaited.keys()) release(id);
    },
    /** @param isComplete no open run is still being fetched. */
    resumed(isComplete: boolean): void {
      if (isComplete) resumption?.resolve();
      resumption = isComplete ? null : (resumption ?? Promise.withResolvers());
    },
  };
}
