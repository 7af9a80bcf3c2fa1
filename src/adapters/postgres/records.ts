// The statements that read and write the journal's rows.
import type { RunId } from "../../core/run/names.ts";
import { OutsideError } from "../../engine/ports.ts";
import type { Database, Query } from "./database.ts";
import { shards } from "./schema.ts";
import { repositoryOf } from "./shards.ts";

/** The events of one append. `version` counts the run's events, these included. */
export interface Stored {
  readonly version: number;
  readonly body: string;
}

interface Appended extends Stored {
  readonly run: RunId;
  readonly hash: string;
}

interface RunRow {
  readonly id: RunId;
  readonly number: number;
  readonly version: number;
  readonly ended: boolean;
  readonly hash: string;
}

const insertRuns = `
  insert into quorum.run (id, repository, version, ended, hash)
  select id, repository, version, false, hash
  from unnest($1::text[], $2::bigint[], $3::int[], $4::text[])
    as new (id, repository, version, hash)
  on conflict (id) do update set version = excluded.version, hash = excluded.hash
  where run.forgotten_at is null returning id`;
const insertEvents =
  "insert into quorum.event select * from unnest($1::text[], $2::int[], $3::text[], $4::text[])";

export async function storeRecords(query: Query, rows: readonly Appended[]): Promise<void> {
  const heads = [...new Map(rows.map((row) => [row.run, row])).values()];
  const column = (of: readonly Appended[], name: keyof Appended) => of.map((row) => row[name]);
  const repositories = heads.map(({ run }) => repositoryOf(run));
  const [versions, hashes] = [column(heads, "version"), column(heads, "hash")];
  const written = await query(insertRuns, [column(heads, "run"), repositories, versions, hashes]);
  if (written.length < heads.length) {
    throw new OutsideError("an open run was forgotten", { outcome: "none", lasting: true });
  }
  const names = ["run", "version", "body", "hash"] as const;
  await query(
    insertEvents,
    names.map((name) => column(rows, name)),
  );
}

/** Oldest first. A forgotten run has version 0. */
export const loadRuns = (db: Database, shard: number): Promise<RunRow[]> =>
  db.query<RunRow>(
    "select id, number, case when forgotten_at is null then version else 0 end as version, " +
      "ended, hash from quorum.run " +
      `where repository % ${shards} = $1 order by number`,
    [shard],
  );

/** So that one query stays within its time limit, however long a run is. */
const runsAtOnce = 50;
const recordsAtOnce = 5000;

const selectRecords = `
  select wanted.run, version, body from unnest($1::text[], $2::int[]) as wanted (run, after),
  lateral (
    select version, body from quorum.event where run = wanted.run and version > wanted.after
    order by version limit $3
  ) as page order by version`;

export async function loadRecords(db: Database, runs: readonly RunId[]) {
  const found = new Map<RunId, Stored[]>();
  const unread = [...runs];
  while (unread.length > 0) {
    const some = unread.splice(-runsAtOnce);
    const after = some.map((run) => found.get(run)?.at(-1)?.version ?? -1);
    const each = Math.floor(recordsAtOnce / some.length);
    const rows = await db.query<Stored & { run: RunId }>(selectRecords, [some, after, each]);
    for (const [run, page] of Map.groupBy(rows, (row) => row.run)) {
      found.set(run, found.get(run)?.concat(page) ?? page);
      if (page.length === each) unread.push(run);
    }
  }
  return found;
}
