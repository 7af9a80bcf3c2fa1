// Writes a journal file as the releases before hash chains did, with their own statements.
import { DatabaseSync } from "node:sqlite";

const schema = `
  pragma journal_mode = wal; pragma synchronous = off;
  create table if not exists run (
    id text primary key, number integer not null unique, version integer not null,
    over integer not null
  ) strict, without rowid;
  create table if not exists event (
    run integer not null, version integer not null, body text not null,
    primary key (run, version)
  ) strict, without rowid;
`;

/** Appends one record for each list of events. */
export function appendAsOlder(
  file: string,
  runs: Readonly<Record<string, readonly (readonly object[])[]>>,
): void {
  const db = new DatabaseSync(file);
  db.exec(`${schema} begin`);
  const insert = db.prepare("insert into event values (?, ?, ?)");
  for (const [run, records] of Object.entries(runs)) {
    db.prepare(
      "insert or ignore into run values (?, (select coalesce(max(number), 0) + 1 from run), ?, ?)",
    ).run(run, 0, 0);
    const row = db.prepare("select number, version from run where id = ?").get(run) ?? {};
    let version = Number(row["version"]);
    for (const events of records) {
      version += events.length;
      insert.run(Number(row["number"]), version, JSON.stringify(events));
    }
    db.prepare("update run set version = ? where id = ?").run(version, run);
  }
  db.exec("commit");
  db.close();
}

/** Changes a closed file by hand. */
export function execute(file: string, sql: string): void {
  const db = new DatabaseSync(file);
  db.exec(`pragma synchronous = off; ${sql}`);
  db.close();
}
