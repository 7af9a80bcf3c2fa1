// What node:sqlite keeps for each repository, durable at once: its takeover and its welcome.
import { DatabaseSync } from "node:sqlite";
import type { WelcomeStore } from "../../engine/stores.ts";
import { makeGuard } from "./guard.ts";

const takeoverSchema = `
  pragma busy_timeout = 2000; pragma synchronous = full; pragma secure_delete = on;
  create table if not exists takeover (repository integer primary key, body text not null) strict;
`;
const eraseTexts =
  "update takeover set body = json_set(body, '$.unsent', json('[]'), '$.owed', json('{}'), " +
  "'$.step', 'done') where repository = ?";

/** Opens the file, or memory with ":memory:". Throws OutsideError, as every call does. */
export function openTakeovers(file: string) {
  const guarded = makeGuard(`the record of takeovers, ${file}, cannot be used`);
  const db = guarded(() => new DatabaseSync(file));
  guarded(() => db.exec(takeoverSchema));
  const select = db.prepare("select body from takeover where repository = ?");
  const upsert = db.prepare("insert or replace into takeover values (?, ?)");
  return {
    read: (repository: number) =>
      guarded(() => select.get(repository)?.["body"]?.toString() ?? null),
    write: (repository: number, json: string) => guarded(() => void upsert.run(repository, json)),
    /** Deletes the texts of a repository. Its row stays, so its runs are not imported again. */
    forget: (repository: number) => guarded(() => void db.prepare(eraseTexts).run(repository)),
    close: () => db.close(),
  };
}

/** A repository whose row has a body waits for its welcome; one without a body has had it. */
const welcomeSchema = `
  pragma busy_timeout = 2000; pragma synchronous = full; pragma secure_delete = on;
  create table if not exists welcome (repository integer primary key, body text) strict;
`;

/** Opens the file, or memory with ":memory:". */
export function openWelcomes(file: string): WelcomeStore & { close(): void } {
  const db = new DatabaseSync(file);
  db.exec(welcomeSchema);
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
