// The Archive on PostgreSQL.
import { parseRecord, type Archive, type Head } from "../../engine/journal/archive.ts";
import type { Database } from "./database.ts";

export const openArchive = (db: Database): Archive => ({
  heads: () =>
    db.query<Head>(
      "select id as run, version, ended from quorum.run " +
        "where forgotten_at is null order by number desc",
    ),
  async events(run, after) {
    const sql = "select body from quorum.event where run = $1 and version > $2 order by version";
    const rows = await db.query<{ body: string }>(sql, [run, after]);
    return rows.flatMap(({ body }) => parseRecord(body));
  },
});
