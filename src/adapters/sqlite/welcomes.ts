// The repositories that wait for a welcome, on node:sqlite. A row without a body has had one.
import { DatabaseSync } from "node:sqlite";
import type { WelcomeStore } from "../../engine/welcome-store.ts";

const setUp = `
  pragma busy_timeout = 2000; pragma synchronous = full; pragma secure_delete = on;
  create table if not exists welcome (repository integer primary key, body text) strict;
`;

/** Opens the file, or memory with ":memory:". */
export function openWelcomes(file: string): WelcomeStore & { close(): void } {
  const db = new DatabaseSync(file);
  db.exec(setUp);
  const select = db.prepare("select body from welcome where body is not null");
  const upsert = db.prepare(
    "insert into welcome select value ->> 0, value ->> 1 from json_each(?) where true " +
      "on conflict do update set body = excluded.body where body is not null",
  );
  const keep = db.prepare("insert or replace into welcome values (?, null)");
  const drop = db.prepare("delete from welcome where repository = ? and body is not null");
  return {
    waiting: () => select.all().map((row) => String(row["body"])),
    put: (all) => void upsert.run(JSON.stringify(all)),
    end: (repository, isWelcomed) => void (isWelcomed ? keep : drop).run(repository),
    close: () => db.close(),
  };
}
