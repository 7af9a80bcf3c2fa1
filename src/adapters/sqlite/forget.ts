// Deletes runs, webhooks and texts from the App's files.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setImmediate } from "node:timers/promises";
import type { Instant } from "../../core/kernel.ts";
import { parseRunId, type RunId } from "../../core/run/names.ts";
import type { Eraser, EraseScope, ForgottenRun } from "../../engine/journal/forgetting.ts";
import type { SqliteJournal } from "./journal.ts";
import { openTakeovers } from "./takeovers-and-welcomes.ts";

type Owner = Pick<SqliteJournal, "maintain">;

/** With the runs of which only the chain is left, because an older version deleted them. */
const selectKept = `
  select id, over, number from run where version > 0 union all
  select run, 1, 0 from chain where forgotten_at is null and run not in (select id from run)
  order by number`;
const ofRun = "from event where run = (select number from run where id = ?)";

/** @param journal the open journal of the folder. */
export const eraserOf = (journal: Owner, folder: string): Eraser => ({
  kept: async () =>
    journal
      .maintain((db) => db.prepare(selectKept).all())
      .flatMap((row) => {
        const run = parseRunId(String(row["id"]));
        return run ? [{ run, ended: row["over"] === 1 }] : [];
      }),
  async outerRecords(run) {
    // The App's other work can go on between runs.
    await setImmediate();
    const body = (db: DatabaseSync, order: string): string =>
      String(db.prepare(`select body ${ofRun} order by version ${order}`).get(run)?.["body"] ?? "");
    return journal.maintain((db) => [body(db, "asc"), body(db, "desc")]);
  },
  async erase(runs, at) {
    await setImmediate();
    return journal.maintain((db) => {
      db.exec("pragma secure_delete = on; begin immediate");
      const forgotten = runs.map((run) => eraseRun(db, run, at));
      db.exec("commit");
      return forgotten;
    });
  },
  eraseDeliveries: async (...all) =>
    withFile(join(folder, "inbox.db"), (db) => eraseDeliveries(db, ...all)) ?? 0,
  async eraseTexts(scope, repositories) {
    const takeovers = openTakeovers(join(folder, "takeovers.db"));
    for (const { id } of repositories) takeovers.forget(id);
    takeovers.close();
    const waiting =
      "delete from welcome where body is not null and (?2 is null or repository = ?2) " +
      "and (?1 is null or body ->> '$.ref.installation' = ?1)";
    withFile(join(folder, "welcomes.db"), (db) => db.prepare(waiting).run(...valuesOf(scope)));
  },
});

/** The run's row stays, so that its label, its webhook or an import does not start it again. */
function eraseRun(db: DatabaseSync, run: RunId, at: Instant): ForgottenRun {
  db.prepare(`delete ${ofRun}`).run(run);
  db.prepare("delete from conversation where run = ?").run(run);
  db.prepare("delete from link where run = ?").run(run);
  db.prepare("update run set version = 0, over = 1 where id = ?").run(run);
  const end = db.prepare("update chain set forgotten_at = ? where run = ? returning hash");
  return { run, hash: String(end.get(at, run)?.["hash"] ?? "") };
}

const valuesOf = (scope: EraseScope) => [scope.installation ?? null, scope.repository ?? null];

function eraseDeliveries(
  db: DatabaseSync,
  scope: EraseScope,
  before: Instant | null,
  isDry: boolean,
) {
  const where = `where case when json_valid(payload) then
    (?1 is null or payload ->> '$.installation.id' = ?1) and
    (?2 is null or payload ->> '$.repository.id' = ?2) and
    (?3 is null or state = 'dead' and at < ?3) end`;
  const sql = isDry
    ? `select 1 from inbox ${where}`
    : `update inbox set state = 'done', payload = '', because = '' ${where} returning 1`;
  return db.prepare(sql).all(...valuesOf(scope), before).length;
}

/** Writes the journal and the inbox anew, without what was deleted. Needs room for a copy. */
export function compactFiles(journal: Owner, folder: string): void {
  journal.maintain((db) => db.exec("vacuum"));
  withFile(join(folder, "inbox.db"), (db) => db.exec("vacuum"));
}

function withFile<T>(file: string, work: (db: DatabaseSync) => T): T | null {
  if (!existsSync(file)) return null;
  const db = new DatabaseSync(file);
  try {
    db.exec("pragma busy_timeout = 2000; pragma secure_delete = on");
    return work(db);
  } finally {
    db.close();
  }
}
