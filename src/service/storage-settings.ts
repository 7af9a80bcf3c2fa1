// The settings of how long runs are kept and how much room they may take.
import type { Complain } from "../core/config/variables.ts";

export const storageVariables = {
  QUORUM_RETENTION_DAYS:
    "days after which a run that has ended is deleted, for all installations or by their ids, " +
    "such as `90,1234=30,5678=never`; never by default",
  QUORUM_MIN_FREE_MB:
    "no run starts while the file system of QUORUM_DATA has fewer MiB free; default 1024, or a " +
    "tenth of its size if that is less; 0 turns the check off",
  QUORUM_MAX_STORED_MB:
    "no run starts while the SQLite files or the PostgreSQL database hold more MiB; " +
    "no limit by default",
} as const;

/** Days by installation id; Infinity keeps for ever. */
export type Retention = ReadonlyMap<number | "default", number>;

export interface StorageSettings {
  readonly retention?: Retention;
  readonly freeMinMb?: number;
  readonly storedMaxMb?: number;
}

type Wrong = Complain<typeof storageVariables>;

export function readStorage(
  env: Readonly<Record<string, string | undefined>>,
  complain: Wrong,
): StorageSettings {
  const [days, free, stored] = Object.keys(storageVariables).map((name) => env[name]?.trim());
  if (free && !/^\d{1,9}$/.test(free)) complain("QUORUM_MIN_FREE_MB", "is no whole number");
  if (stored && !/^[1-9]\d{0,8}$/.test(stored)) {
    complain("QUORUM_MAX_STORED_MB", "is no whole number above 0");
  }
  return {
    ...(days && { retention: readRetention(days, complain) }),
    ...(free && { freeMinMb: Number(free) }),
    ...(stored && { storedMaxMb: Number(stored) }),
  };
}

function readRetention(text: string, complain: Wrong): Retention {
  const retention = new Map<number | "default", number>();
  for (const entry of text.split(",")) {
    const [, id, days] = /^(?:([1-9]\d{0,14})=)?([1-9]\d{0,4}|never)$/.exec(entry.trim()) ?? [];
    const key = id === undefined ? "default" : Number(id);
    if (days === undefined) complain("QUORUM_RETENTION_DAYS", "has an entry that is not valid");
    else if (retention.has(key)) complain("QUORUM_RETENTION_DAYS", `has two entries for ${key}`);
    else retention.set(key, days === "never" ? Infinity : Number(days));
  }
  return retention;
}
