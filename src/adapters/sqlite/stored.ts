// Reads whole runs of a journal file with their hashes, and copies runs into one.
import type { DatabaseSync } from "node:sqlite";
import type { RunId } from "../../core/run/names.ts";
import type { StoredRun, StoredRuns } from "../../engine/journal/stored.ts";
import { causeOf } from "../../engine/log.ts";
import { OutsideError } from "../../engine/ports.ts";
import { openChains, readEnd, withHashes } from "./chain.ts";

/** Only reads, also a file that has no chains yet. */
export function storedRunsOf(db: DatabaseSync, file: string): StoredRuns {
  const isChained = db.prepare("select 1 from sqlite_schema where name = 'chain'").get();
  const orphans = "select run as id from chain where run not in (select id from run)";
  const column = (sql: string) =>
    db
      .prepare(sql)
      .all()
      .map((row) => String(row["id"]));

  function stored(run: RunId): StoredRun | null {
    const row = db.prepare("select number, version, over from run where id = ?").get(run);
    const chain = readEnd(isChained && db.prepare("select * from chain where run = ?").get(run));
    if (!row && !chain) return null;
    const found = db
      .prepare("select version, body from event where run = ? order by version")
      .all(row?.["number"] ?? null)
      .map((one) => ({ version: Number(one["version"]), body: String(one["body"]), hash: "" }));
    const records = isChained ? withHashes(db, run, found) : found;
    const [version, ended] = [Number(row?.["version"] ?? 0), row?.["over"] !== 0];
    return { run, version, ended, chain, records };
  }

  async function reading<T>(work: () => T): Promise<T> {
    try {
      return work();
    } catch (cause) {
      const message = `the journal ${file} is damaged: ${causeOf(cause)}. Restore it from a backup`;
      throw new OutsideError(message, { outcome: "none", lasting: true, cause });
    }
  }

  return {
    ids: () =>
      reading(() => [
        ...(isChained ? column(orphans) : []),
        ...column("select id from run order by number"),
      ]),
    stored: (run) => reading(() => stored(run)),
  };
}

/** Adds a run as another store holds it, within the caller's transaction. Verifies nothing. */
export function insertRun(db: DatabaseSync, { run, version, ended, chain, records }: StoredRun) {
  const row = db
    .prepare(
      "insert into run values (?, (select coalesce(max(number), 0) + 1 from run), ?, ?) " +
        "returning number",
    )
    .get(run, version, Number(ended));
  const insert = db.prepare("insert into event values (?, ?, ?)");
  for (const one of records) insert.run(Number(row?.["number"]), one.version, one.body);
  if (chain) openChains(db).extend(run, records, chain);
}
