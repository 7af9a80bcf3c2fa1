// What the running service does for its storage: it watches the room, and forgets expired runs.
import { statfs } from "node:fs/promises";
import { isPaused, type Paused } from "../adapters/github/paused-installations.ts";
import {
  dayMs,
  hasEndedBefore,
  openFamilies,
  type RunEraser,
} from "../engine/journal/forgetting.ts";
import { causeOf, type Log } from "../engine/log.ts";
import type { Clock } from "../engine/ports.ts";
import { soleShare, type RepositoryShare } from "../engine/stores.ts";
import type { Retention, StorageSettings } from "./settings.ts";

interface MaintenanceParts {
  readonly retention: Retention | undefined;
  readonly eraser: RunEraser;
  /** Among workers, the owner of shard 0 applies the retention. */
  readonly share: Pick<RepositoryShare, "ifOwned"> | undefined;
  /** What is paused for an incident is evidence, and is kept. */
  readonly paused: Paused | undefined;
  readonly hasRoom: () => Promise<boolean>;
  readonly clock: Clock;
  readonly log: Log;
}

const roundMs = 60_000;
const retentionMs = 3_600_000;

/** @returns a function that ends it. A round that is under way then deletes nothing more. */
export function startMaintenance(parts: MaintenanceParts): () => void {
  const { retention, eraser, share = soleShare, clock, log } = parts;
  const families = openFamilies(eraser);
  let [retentionAt, isStopped] = [0, false];
  let cancel = clock.at(clock.now(), () => void round());

  async function forgetExpired(days: Retention): Promise<void> {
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

  function logFailure(error: unknown): void {
    if (!isStopped) log.warn({ because: causeOf(error) }, "maintenance failed; it is retried");
  }

  async function round(): Promise<void> {
    if (retention && clock.now() >= retentionAt) {
      await share.ifOwned(0, () => forgetExpired(retention)).catch(logFailure);
    }
    if (!isStopped) await parts.hasRoom();
    if (!isStopped) cancel = clock.at(clock.now() + roundMs, () => void round());
  }

  return () => {
    isStopped = true;
    cancel();
  };
}

const mb = 1024 * 1024;
const freeMinMbDefault = 1024;
const freeShareDefault = 0.1;

/**
 * @returns a function that measures anew, and logs when the answer has changed. While the
 * folder or the store cannot be measured, the last answer holds.
 */
export function makeRoomCheck(
  settings: StorageSettings & { readonly data: string },
  storedBytes: () => number | Promise<number>,
  log: Log,
): () => Promise<boolean> {
  let hadRoom = true;

  async function shortage() {
    const { bavail, blocks, bsize } = await statfs(settings.data);
    const freeMb = (bavail * bsize) / mb;
    const { freeMinMb = Math.min(freeMinMbDefault, (blocks * bsize * freeShareDefault) / mb) } =
      settings;
    if (freeMb < freeMinMb) {
      const remedy = "free up space in QUORUM_DATA, or lower QUORUM_MIN_FREE_MB";
      return { freeMb: Math.floor(freeMb), limitMb: Math.ceil(freeMinMb), remedy };
    }
    if (settings.storedMaxMb === undefined) return null;
    const storedMb = Math.ceil((await storedBytes()) / mb);
    const remedy = "delete runs with `quorum forget`, or raise QUORUM_MAX_STORED_MB";
    return storedMb > settings.storedMaxMb
      ? { storedMb, limitMb: settings.storedMaxMb, remedy }
      : null;
  }

  return async () => {
    const short = await shortage().catch((error: unknown) => {
      log.warn({ because: causeOf(error) }, "the storage could not be measured");
    });
    if (short === undefined) return hadRoom;
    if (short && hadRoom) log.error(short, "storage is low: new runs are refused");
    if (!short && !hadRoom) log.info({}, "storage has room again: new runs are accepted");
    hadRoom = short === null;
    return hadRoom;
  };
}
