// Reads a journal file: as the Archive of an open one, or from a copy, so that nothing is locked
// while another process writes it.
import {
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  statSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setImmediate } from "node:timers/promises";
import type { Event } from "../../core/run/event.ts";
import { parseRunId } from "../../core/run/names.ts";
import { parseRecord, type Archive, type JournalHead } from "../../engine/journal/archive.ts";
import type { StoredRuns } from "../../engine/journal/chain.ts";
import { lastingError, passingError, type Journal, type OutsideError } from "../../engine/ports.ts";
import { makeGuard } from "./guard.ts";
import { storedRunsOf } from "./hash-chain.ts";

interface JournalReader extends Pick<Journal, "read" | "all">, StoredRuns {
  close(): void;
  readonly archive: Archive;
}

type CopyFile = (from: string, to: string) => void;
const copyFile: CopyFile = (from, to) => copyFileSync(from, to, constants.COPYFILE_FICLONE);

const copiesMax = 5;
const walHeaderBytes = 32;
const magic = Buffer.from("SQLite format 3\0");

/**
 * What the journal held a moment ago. The file and its folder are only read: its owner keeps the
 * exclusive lock. Not for the owner's own process, where closing the file would drop that lock.
 * Throws OutsideError with a sentence when the file is no journal.
 */
export function openReader(file: string, copyOne = copyFile): JournalReader {
  const isFile = statSync(file, { throwIfNoEntry: false })?.isFile() ?? false;
  if (!isFile || !startOf(file, magic.length)?.equals(magic)) throw noJournalError(file, null);
  const folder = mkdtempSync(join(tmpdir(), "quorum-read-"));
  const close = (): void => rmSync(folder, { recursive: true, force: true });
  try {
    const copy = join(folder, "journal.db");
    copyWhole(file, copy, copyOne);
    return readerOfCopy(file, copy, close);
  } catch (error) {
    close();
    throw error;
  }
}

/**
 * Copies a database in WAL mode while its owner writes. A checkpoint may tear the copy of the
 * database, but each page that it moves is in the log, too, which is copied after it and replayed
 * on opening. That holds as long as the log was not reset meanwhile: then the salts in its
 * header differ, and everything is copied again.
 * Source: sqlite.org, "Database File Format" §4.1 (header, salts) and §4.4 (recovery).
 */
function copyWhole(file: string, copy: string, copyOne: CopyFile): void {
  const log = (name: string): string => `${name}-wal`;
  for (let n = 0; n < copiesMax; n += 1) {
    const before = startOf(log(file), walHeaderBytes);
    copyOne(file, copy);
    rmSync(log(copy), { force: true });
    if (before !== null) copyLog(log(file), log(copy), copyOne);
    const after = startOf(log(file), walHeaderBytes);
    if (before === null ? after === null : after !== null && before.equals(after)) return;
  }
  const what = `the journal ${file} is written faster than it can be read; try again later`;
  throw passingError(what);
}

/** The owner removes its log when it ends: then the headers differ, and there is another round. */
function copyLog(from: string, to: string, copyOne: CopyFile): void {
  try {
    copyOne(from, to);
  } catch (error) {
    if (existsSync(from)) throw error;
  }
}

/** The first bytes of a file, fewer where it is shorter; null where there is none. */
function startOf(file: string, bytes: number): Buffer | null {
  if (!existsSync(file)) return null;
  const buffer = Buffer.alloc(bytes);
  const handle = openSync(file, "r");
  try {
    return buffer.subarray(0, readSync(handle, buffer));
  } finally {
    closeSync(handle);
  }
}

function readerOfCopy(file: string, copy: string, gone: () => void): JournalReader {
  const db = new DatabaseSync(copy);
  const { all, find, page } = prepareStatements(db, file);
  return {
    ...storedRunsOf(db, file),
    *read(run) {
      const number = find.get(run)?.["number"];
      if (number === undefined) return;
      for (const row of page.iterate(Number(number))) {
        yield JSON.parse(String(row["body"])) as readonly Event[];
      }
    },
    all: () => all.all().flatMap((row) => parseRunId(String(row["id"])) ?? []),
    archive: archiveOf(db),
    close() {
      db.close();
      gone();
    },
  };
}

/** A database without the tables and columns of a journal is none. */
function prepareStatements(db: DatabaseSync, file: string) {
  try {
    return {
      all: db.prepare("select id from run where version > 0 order by number desc"),
      find: db.prepare("select number from run where id = ?"),
      page: db.prepare("select body from event where run = ? order by version"),
    };
  } catch (error) {
    db.close();
    throw noJournalError(file, error);
  }
}

const noJournalError = (file: string, cause: unknown): OutsideError =>
  lastingError(
    `${file} is not a Quorum journal. Nothing was changed. The app keeps its journal in ` +
      "journal.db in QUORUM_DATA, `demo` and `run` in the folder that they name",
    cause,
  );

/** Other work can go on after this many runs. */
const pageRows = 1000;
const selectHeads =
  "select id, number, over, (select max(version) from event where run = number) as version " +
  `from run where run.version > 0 and number < ? order by number desc limit ${pageRows}`;
const selectRecords =
  "select body from event where run = (select number from run where id = ?) and version > ? " +
  "order by version";

export function archiveOf(db: DatabaseSync): Archive {
  const reading = makeGuard("the journal cannot be read");
  const rows = (sql: string, ...values: (string | number)[]) => db.prepare(sql).all(...values);
  return {
    async heads() {
      const all: JournalHead[] = [];
      for (let before = Number.MAX_SAFE_INTEGER; ; await setImmediate()) {
        const page = reading(() => rows(selectHeads, before));
        for (const row of page) {
          const run = parseRunId(String(row["id"]));
          if (run) all.push({ run, version: Number(row["version"]), ended: row["over"] === 1 });
          before = Number(row["number"]);
        }
        if (page.length < pageRows) return all;
      }
    },
    events: async (run, after) =>
      reading(() =>
        rows(selectRecords, run, after).flatMap((row) => parseRecord(String(row["body"]))),
      ),
  };
}
