// Fills a data folder or a private PostgreSQL server with runs, as a stopped App leaves them.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { insertRun as insertIntoPostgres } from "../../src/adapters/postgres/archive.ts";
import { openDatabase } from "../../src/adapters/postgres/database.ts";
import { storeSnapshots } from "../../src/adapters/postgres/journal.ts";
import { insertRun } from "../../src/adapters/sqlite/hash-chain.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { Refusal } from "../../src/cli/verb.ts";
import type { Scope } from "../cluster/scope.ts";
import { postgresPrograms, startPostgres } from "../postgres/server.ts";
import type { StoredCopy } from "./copies.ts";

/** @param withSnapshots false for the data that an earlier version leaves. */
export function fillFolder(data: string, copies: Iterable<StoredCopy>, withSnapshots: boolean) {
  mkdirSync(data, { recursive: true });
  const journal = openJournal(join(data, "journal.db"));
  for (const { stored, snapshot } of copies) {
    journal.maintain((db) => {
      db.exec("begin");
      insertRun(db, stored);
      db.exec("commit");
    });
    if (withSnapshots) journal.snapshots?.save(stored.version, snapshot);
  }
  journal.close();
}

/** @returns the database's URL. */
export async function fillDatabase(
  { atEnd, stop }: Scope,
  copies: Iterable<StoredCopy>,
  withSnapshots: boolean,
) {
  if (postgresPrograms === null) throw new Refusal("Install PostgreSQL: apt install postgresql");
  const server = await startPostgres();
  atEnd(() => server.remove());
  const url = await server.create();
  const db = await openDatabase(url);
  try {
    for (const { stored, snapshot } of copies) {
      stop.throwIfAborted();
      await db.transaction(async (query) => {
        await insertIntoPostgres(query, stored);
        if (withSnapshots) await storeSnapshots(query, [{ version: stored.version, snapshot }]);
      });
    }
    // A database that has run for a while has statistics.
    await db.query("analyze");
    return url;
  } finally {
    await db.close();
  }
}
