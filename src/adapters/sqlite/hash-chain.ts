// The hash chains of a journal file, and whole runs with their hashes. The chains have tables of
// their own, which older versions of Quorum ignore, so those can still append to the file.
import type { DatabaseSync } from "node:sqlite";
import type { Instant } from "../../core/kernel.ts";
import type { RunId } from "../../core/run/names.ts";
import {
  chainStart,
  lateNote,
  recordHash,
  type ChainEnd,
  type StoredRecord,
  type StoredRun,
  type StoredRuns,
} from "../../engine/journal/chain.ts";
import { readable } from "./guard.ts";

/**
 * `chain` has each run's whole last hash, which covers all its records. A record's own hash only
 * locates a change, so `link` keeps its first bytes: one row for the records of one commit, under
 * the version of the first.
 */
export const chainSchema = `
  create table if not exists chain (
    run text primary key, version integer not null, hash text not null,
    late text not null default '', forgotten_at integer
  ) strict, without rowid;
  create table if not exists link (
    run text not null, version integer not null, hashes blob not null, primary key (run, version)
  ) strict, without rowid;
`;

const linkDigits = 16;
/** Rows of this size fill their pages well. */
export const linksMax = 48;
const recordsPerCommit = 20_000;

export type Link = Pick<StoredRecord, "version" | "hash">;

/** Writes are part of the caller's transaction. */
export function openChains(db: DatabaseSync) {
  const find = db.prepare("select * from chain where run = ?");
  const insert = db.prepare("insert or replace into link values (?, ?, unhex(?))");
  const move = db.prepare(
    "insert into chain values (?, ?, ?, ?, ?) on conflict do update set " +
      "version = excluded.version, hash = excluded.hash, late = late || excluded.late",
  );
  return {
    end: (run: string): ChainEnd | null => readEnd(find.get(run)),
    /** @param end its `late` is added to the notes that the run has. */
    extend(run: string, links: readonly Link[], end: Link & Partial<ChainEnd>): void {
      for (let from = 0; from < links.length; from += linksMax) {
        const row = links.slice(from, from + linksMax);
        const digits = row.map(({ hash }) => hash.slice(0, linkDigits).padEnd(linkDigits, "0"));
        insert.run(run, row[0]?.version ?? 0, digits.join(""));
      }
      move.run(run, end.version, end.hash, end.late ?? "", end.forgottenAt ?? null);
    },
  };
}

function readEnd(row: Record<string, unknown> | undefined): ChainEnd | null {
  if (row === undefined) return null;
  return {
    version: Number(row["version"]),
    hash: String(row["hash"]),
    late: String(row["late"]),
    forgottenAt: row["forgotten_at"] === null ? null : Number(row["forgotten_at"]),
  };
}

/**
 * Chains the events that an older version wrote, and notes when. Hashes that exist are never
 * computed again. A run is chained in one transaction, so a crash leaves it whole or untouched.
 */
export function chainOlderEvents(db: DatabaseSync, at: Instant): void {
  const chains = openChains(db);
  const older = db.prepare(
    "select id, number from run left join chain on chain.run = id " +
      "where run.version > coalesce(chain.version, 0) and forgotten_at is null order by number",
  );
  const records = db.prepare(
    "select version, body from event where run = ? and version > ? order by version",
  );
  let pending = 0;
  for (const row of older.all()) {
    const run = String(row["id"]);
    const start: Link = chains.end(run) ?? { version: 0, hash: chainStart };
    const links: Link[] = [];
    let last = start;
    for (const record of records.iterate(Number(row["number"]), start.version)) {
      const version = Number(record["version"]);
      last = { version, hash: recordHash(last.hash, run, version, String(record["body"])) };
      links.push(last);
    }
    if (links.length === 0) continue;
    if (!db.isTransaction) db.exec("begin immediate");
    const late = lateNote(run, { from: start.version + 1, to: last.version, at });
    chains.extend(run, links, { ...last, late });
    pending += links.length;
    if (pending < recordsPerCommit) continue;
    db.exec("commit");
    pending = 0;
  }
  if (db.isTransaction) db.exec("commit");
}

/**
 * Gives each record its stored hash: the whole one if it starts with the bytes that were kept,
 * and otherwise just those.
 */
function withHashes(
  db: DatabaseSync,
  run: string,
  records: readonly Omit<StoredRecord, "hash">[],
): StoredRecord[] {
  const rows = db.prepare("select version, lower(hex(hashes)) as hex from link where run = ?");
  const links = new Map(rows.all(run).map((row) => [Number(row["version"]), String(row["hex"])]));
  let [digits, previous] = ["", chainStart];
  return records.map(({ version, body }) => {
    digits = links.get(version) ?? digits.slice(linkDigits);
    previous = recordHash(previous, run, version, body);
    const kept = digits.slice(0, linkDigits);
    return { version, body, hash: kept === previous.slice(0, linkDigits) ? previous : kept };
  });
}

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

  return {
    ids: async () =>
      readable(file, () => [
        ...(isChained ? column(orphans) : []),
        ...column("select id from run order by number"),
      ]),
    stored: async (run) => readable(file, () => stored(run)),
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
