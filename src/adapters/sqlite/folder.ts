// The SQLite files of a data folder: opened for the App, or read and written whole for a move.
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { lastingError } from "../../engine/ports.ts";
import {
  columns,
  moveRefusedError,
  tables,
  type Row,
  type StoreSource,
  type StoreTarget,
} from "../../engine/stored-data.ts";
import { openDays } from "./daily-spending.ts";
import { eraserOf } from "./forget.ts";
import { insertRun, storedRunsOf } from "./hash-chain.ts";
import { openInbox, type SqliteInbox } from "./inbox.ts";
import { lockJournal, openJournal, type SqliteJournal } from "./journal.ts";
import { openTakeovers, openWelcomes } from "./takeovers-and-welcomes.ts";

const files = {
  journal: "journal.db",
  inbox: "inbox.db",
  day: "days.db",
  takeover: "takeovers.db",
  welcome: "welcomes.db",
} as const;

/** While it exists, the files beside it are outdated or incomplete. It holds the reason. */
const noteOf = (folder: string): string => join(folder, "moved.txt");

/** Whether the folder has data of the App that was not moved elsewhere. */
export const holdsData = (folder: string): boolean =>
  existsSync(join(folder, files.journal)) && !existsSync(noteOf(folder));

/** Throws OutsideError when another process has the data, or it was moved. */
export function openFolder(folder: string) {
  const note = noteOf(folder);
  if (existsSync(note)) {
    const message = `the data in ${folder} is not current: ${readFileSync(note, "utf8").trim()}`;
    throw lastingError(message);
  }
  return openFiles(folder);
}

function openFiles(folder: string) {
  const journal = openJournal(join(folder, files.journal));
  const inbox: SqliteInbox = openInbox(join(folder, files.inbox));
  const days = openDays(join(folder, files.day));
  const takeovers = openTakeovers(join(folder, files.takeover));
  const welcomes = openWelcomes(join(folder, files.welcome));
  const close = (): void => {
    for (const file of [inbox, welcomes, takeovers, days, journal]) file.close();
  };
  const storage = {
    eraser: eraserOf(journal, folder),
    storedBytes: () => storedBytes(journal, folder),
  };
  return { journal, inbox, days, takeovers, welcomes, ...storage, close };
}

/** Plain connections to the files that `openFiles` made. The journal's lock keeps the App out. */
async function withFiles<T>(
  folder: string,
  work: (open: Record<keyof typeof files, DatabaseSync>) => Promise<T>,
): Promise<T> {
  const journal = lockJournal(join(folder, files.journal));
  const of = (name: keyof typeof files) => new DatabaseSync(join(folder, files[name]));
  const [inbox, day, takeover, welcome] = [of("inbox"), of("day"), of("takeover"), of("welcome")];
  try {
    return await work({ journal, inbox, day, takeover, welcome });
  } finally {
    for (const db of [inbox, day, takeover, welcome, journal]) db.close();
  }
}

/** Lets `work` copy a folder that `openFolder` has brought up to date, and marks it as moved. */
export function leaveFolder<T>(
  folder: string,
  to: string,
  work: (source: StoreSource) => Promise<T>,
) {
  return withFiles(folder, async (open) => {
    const result = await work({
      ...storedRunsOf(open.journal, join(folder, files.journal)),
      *rows(table) {
        const sql = `select ${columns[table].join()} from ${table} order by rowid`;
        for (const row of open[table].prepare(sql).iterate()) yield row as Row;
      },
    });
    const note =
      `it was moved to the database ${to}. Set QUORUM_DATABASE_URL, or bring it back with ` +
      "`quorum move`. To use this older copy anyway, delete moved.txt\n";
    writeFileSync(noteOf(folder), note, { flush: true });
    return result;
  });
}

/** Lets `work` fill a folder that is new, or whose data was moved away: that data is replaced. */
export async function enterFolder<T>(folder: string, work: (target: StoreTarget) => Promise<T>) {
  if (holdsData(folder))
    throw moveRefusedError(`${folder} already has data of the app. Name a new folder`);
  const note = "a move into this folder did not finish. Run `quorum move` again\n";
  writeFileSync(noteOf(folder), note, { flush: true });
  for (const name of Object.values(files)) {
    for (const end of ["", "-wal", "-shm"]) rmSync(join(folder, name + end), { force: true });
  }
  openFiles(folder).close();
  const result = await withFiles(folder, async (open) => {
    const all = [open.journal, ...tables.map((table) => open[table])];
    for (const db of all) db.exec("pragma synchronous = full; begin");
    const copied = await work({
      run: (stored) => insertRun(open.journal, stored),
      rows(table, rows) {
        const [names, marks] = [columns[table], columns[table].map(() => "?")];
        const insert = open[table].prepare(
          `insert into ${table} (${names.join()}) values (${marks.join()})`,
        );
        for (const row of rows) insert.run(...names.map((name) => row[name] ?? null));
      },
    });
    for (const db of all) db.exec("commit");
    return copied;
  });
  rmSync(noteOf(folder));
  return result;
}

const selectUsedBytes =
  "select (page_count - freelist_count) * page_size as bytes " +
  "from pragma_page_count, pragma_freelist_count, pragma_page_size";

/** The size of the files, without the journal's free pages, which new runs will use again. */
function storedBytes(journal: Pick<SqliteJournal, "maintain">, folder: string): number {
  const others = ["inbox", "days", "takeovers", "welcomes"].map(
    (name) => statSync(join(folder, `${name}.db`), { throwIfNoEntry: false })?.size ?? 0,
  );
  const own = Number(journal.maintain((db) => db.prepare(selectUsedBytes).get())?.["bytes"]);
  return others.reduce((sum, bytes) => sum + bytes, own);
}
