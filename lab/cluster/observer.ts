// Reads the database all the time, to know what it once held and who owned each shard when.
import { setTimeout } from "node:timers/promises";
import { openDatabase } from "../../src/adapters/postgres/database.ts";
import type { Scope } from "./scope.ts";

/** A run's newest record; its hash covers all earlier ones. */
export interface Head {
  readonly run: string;
  readonly version: number;
  readonly hash: string;
}

export interface Owners {
  /** The reading was taken between these instants. */
  readonly from: number;
  readonly to: number;
  /** The member that holds each shard, by its number. */
  readonly members: readonly (string | null)[];
}

const pauseMs = 250;

export async function observe(url: string, { atEnd }: Scope) {
  const db = await openDatabase(url, { isPatient: true });
  const heads = new Map<string, Head>();
  const owners: Owners[] = [];
  const end = new AbortController();
  async function look(): Promise<void> {
    const from = Date.now();
    const rows = await db.query<{ worker: string | null }>(
      "select worker from quorum.shard order by id",
    );
    owners.push({ from, to: Date.now(), members: rows.map(({ worker }) => worker) });
    const runs = await db.query<Head>("select id as run, version, hash from quorum.run");
    for (const one of runs) heads.set(one.hash, one);
  }
  const watching = (async () => {
    // The database is down on purpose now and then.
    while (!end.signal.aborted) await look().then(pause, pause);
  })();
  atEnd(() => (end.abort(), watching.then(() => db.close())));
  return { db, heads, owners };
}

const pause = (): Promise<void> => setTimeout(pauseMs);
