// What the running service does for its storage: it watches the room, and forgets expired runs.
import { dayMs, familiesIn, hasEndedBefore, type RunEraser } from "../engine/journal/forgetting.ts";
import { causeOf, type Log } from "../engine/log.ts";
import type { Clock } from "../engine/ports.ts";
import type { Share } from "../engine/share.ts";
import { isPaused, type Paused } from "../adapters/github/paused.ts";
import type { Retention } from "./storage-settings.ts";

interface Parts {
  readonly retention: Retention | undefined;
  readonly eraser: RunEraser;
  /** Among workers, the owner of shard 0 applies the retention. */
  readonly share: Pick<Share, "ifOwned"> | undefined;
  /** What is paused for an incident is evidence, and is kept. */
  readonly paused: Paused | undefined;
  readonly hasRoom: () => Promise<boolean>;
  readonly clock: Clock;
  readonly log: Log;
}

const roundMs = 60_000;
const retentionMs = 3_600_000;

/** @returns a function that ends it. A round that is under way then deletes nothing more. */
export function startMaintenance(parts: Parts): () => void {
  const { retention, eraser, share, clock, log } = parts;
  const families = familiesIn(eraser);
  let [retentionAt, isStopped] = [0, false];
  let cancel = clock.at(clock.now(), () => void round());

  async function expire(days: Retention): Promise<void> {
    for (const family of await families()) {
      const [{ installation }] = family;
      const kept = days.get(installation ?? "default") ?? days.get("default") ?? Infinity;
      if (isStopped || isPaused(parts.paused, installation)) continue;
      if (!hasEndedBefore(family, clock.now() - kept * dayMs)) continue;
      const runs = family.map(({ run }) => run);
      for (const one of await eraser.erase(runs, clock.now())) {
        log.info({ ...one, days: kept }, "run was forgotten");
      }
    }
    retentionAt = clock.now() + retentionMs;
  }

  function failed(error: unknown): void {
    if (!isStopped) log.warn({ because: causeOf(error) }, "maintenance failed; it is retried");
  }

  async function round(): Promise<void> {
    if (retention && clock.now() >= retentionAt) {
      await (share ? share.ifOwned(0, () => expire(retention)) : expire(retention)).catch(failed);
    }
    if (!isStopped) await parts.hasRoom();
    if (!isStopped) cancel = clock.at(clock.now() + roundMs, () => void round());
  }

  return () => {
    isStopped = true;
    cancel();
  };
}
