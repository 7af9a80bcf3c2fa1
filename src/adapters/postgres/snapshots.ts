// The statements that read and write the snapshots of open runs.
import type { RunId } from "../../core/run/names.ts";
import { parseSnapshot, type RunSnapshot } from "../../core/run/snapshot.ts";
import type { Database, Query } from "./database.ts";
import { shards } from "./schema.ts";

interface Row {
  readonly version: number;
  readonly snapshot: RunSnapshot;
}

/** The lock orders this with `quorum forget`, which ends the run. */
const put = `
  insert into quorum.snapshot
  select id, new.version, body
  from unnest($1::text[], $2::int[], $3::text[]) as new (id, version, body)
  join quorum.run using (id) where not ended for share of run
  on conflict (run) do update set version = excluded.version, body = excluded.body`;

const current = `
  select id, body from quorum.snapshot join quorum.run on id = snapshot.run
  where repository % ${shards} = $1 and run.version = snapshot.version`;

export async function storeSnapshots(query: Query, rows: readonly Row[]): Promise<void> {
  const newest = [...new Map(rows.map((row) => [row.snapshot.id, row])).values()];
  await query(put, [
    newest.map(({ snapshot }) => snapshot.id),
    newest.map(({ version }) => version),
    newest.map(({ snapshot }) => JSON.stringify(snapshot)),
  ]);
}

/** Those of a shard that were taken at the last event of their runs. */
export async function loadSnapshots(db: Database, shard: number) {
  const rows = await db.query<{ id: RunId; body: string }>(current, [shard]);
  return new Map(rows.map(({ id, body }) => [id, parseSnapshot(body)]));
}
