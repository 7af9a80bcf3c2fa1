// Reads runs from PostgreSQL, for the Archive or whole with their hashes, and copies runs into it.
import { parseRecord, type Archive, type JournalHead } from "../../engine/journal/archive.ts";
import type { ChainEnd, StoredRecord, StoredRun, StoredRuns } from "../../engine/journal/chain.ts";
import type { Database, Query } from "./database.ts";

export const openArchive = (db: Database): Archive => ({
  heads: () =>
    db.query<JournalHead>(
      "select id as run, version, ended from quorum.run " +
        "where forgotten_at is null order by number desc",
    ),
  async events(run, after) {
    const sql = "select body from quorum.event where run = $1 and version > $2 order by version";
    const rows = await db.query<{ body: string }>(sql, [run, after]);
    return rows.flatMap(({ body }) => parseRecord(body));
  },
});

export const storedRunsOf = (db: Database): StoredRuns => ({
  async ids() {
    const rows = await db.query<{ id: string }>("select id from quorum.run order by number");
    return rows.map(({ id }) => id);
  },
  stored: (run) =>
    db.transaction(async (query) => {
      // A worker may append between the two reads.
      await query("set transaction isolation level repeatable read, read only");
      const [row] = await query<ChainEnd & Pick<StoredRun, "ended">>(
        'select version, ended, hash, late, forgotten_at as "forgottenAt" ' +
          "from quorum.run where id = $1",
        [run],
      );
      if (!row) return null;
      const records = await query<StoredRecord>(
        "select version, body, hash from quorum.event where run = $1 order by version",
        [run],
      );
      const { ended, ...chain } = row;
      return { run, version: chain.forgottenAt === null ? row.version : 0, ended, chain, records };
    }),
});

/** Adds a run as another store holds it, which must have chained it. Verifies nothing. */
export async function insertRun(query: Query, { run, ended, chain, records }: StoredRun) {
  await query(
    "insert into quorum.run (id, repository, version, ended, hash, late, forgotten_at) " +
      "values ($1, split_part($1, '/', 1)::bigint, $2, $3, $4, $5, $6)",
    [run, chain?.version, ended, chain?.hash, chain?.late, chain?.forgottenAt],
  );
  await query(
    "insert into quorum.event (run, version, body, hash) " +
      "select $1, * from unnest($2::integer[], $3::text[], $4::text[])",
    [run, ...(["version", "body", "hash"] as const).map((key) => records.map((one) => one[key]))],
  );
}
