// The disk limits: whether there is room for a new run.
import { statfs } from "node:fs/promises";
import { causeOf, type Log } from "../engine/log.ts";
import type { StorageSettings } from "./storage-settings.ts";

const mb = 1024 * 1024;
const freeMinMbDefault = 1024;
const freeShareDefault = 0.1;

/**
 * @returns a function that measures anew, and logs when the answer has changed. While the
 * folder or the store cannot be measured, the last answer holds.
 */
export function roomIn(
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
