// The journal on node:sqlite, with its snapshots and conversations: one owning process, group
// commit, one row for each append.
import { DatabaseSync } from "node:sqlite";
import { no, ok } from "../../core/kernel.ts";
import type { Event } from "../../core/run/event.ts";
import { issuePrefix, parseRunId, type RunId } from "../../core/run/names.ts";
import { parseSnapshot, type RunSnapshot } from "../../core/run/snapshot.ts";
import type { Archive } from "../../engine/journal/archive.ts";
import { chainStart, recordHash } from "../../engine/journal/chain.ts";
import {
  lastingError,
  OutsideError,
  type ConversationStore,
  type Journal,
  type SnapshotStore,
  type Version,
} from "../../engine/ports.ts";
import { redactedEvent } from "../../engine/secrets.ts";
import { openDisk } from "./flush-to-disk.ts";
import { damagedError, readable } from "./guard.ts";
import { chainOlderEvents, chainSchema, linksMax, openChains, type Link } from "./hash-chain.ts";
import { archiveOf } from "./reader.ts";

const schema = `
  create table if not exists run (
    id text primary key, number integer not null unique, version integer not null,
    over integer not null
  ) strict, without rowid;
  create table if not exists event (
    run integer not null, version integer not null, body text not null,
    primary key (run, version)
  ) strict, without rowid;
`;

/** Appends that may gather before they are committed anyway. */
const commitRows = 4000;
const commitMs = 20;
const chunkRows = 1000;
const headsMax = 1000;

interface Head {
  readonly number: number;
  version: number;
  hash: string;
  /** The records whose hashes are not written yet. */
  readonly links: Link[];
}

export interface SqliteJournal extends Journal {
  /** Undoes `end`, so that a finished local run which works again is resumed after a crash. */
  reopen(run: RunId): void;
  readonly archive: Archive;
  /** Commits, then lends the connection. What `work` leaves uncommitted by throwing is undone. */
  maintain<T>(work: (db: DatabaseSync) => T): T;
  close(): void;
}

/**
 * Opens the file, or memory with ":memory:". The lock is exclusive: a second process is refused
 * with a sentence that says so. Flushed means synced to disk; what nobody waits for is synced a
 * moment later.
 */
export function openJournal(file: string, diskOf = openDisk): SqliteJournal {
  const db = lockJournal(file);
  const disk = diskOf(file);
  const insert = db.prepare("insert into event values (?, ?, ?)");
  const bump = db.prepare("update run set version = ? where id = ?");
  const create = db.prepare(
    "insert into run values (?, (select coalesce(max(number), 0) + 1 from run), ?, ?)",
  );
  const close = db.prepare("update run set over = 1 where id = ?");
  const find = db.prepare("select number, version from run where id = ?");
  const page = db.prepare(
    "select version, body from event where run = ? and version > ? order by version limit ?",
  );
  const under = db.prepare(
    "select id, over from run where id >= ? and id < ? order by number desc",
  );
  const chains = openChains(db);
  const conversations = openConversations(db, () => commitSoon());
  const snapshots = openSnapshots(db, () => commitSoon());
  const known = new Map<RunId, Head>();
  let rows = 0;
  let timer: NodeJS.Timeout | null = null;
  let unseen: OutsideError | null = null;

  function head(run: RunId) {
    const cached = known.get(run);
    if (cached) return cached;
    const row = find.get(run);
    if (!row) return null;
    const [number, version] = [Number(row["number"]), Number(row["version"])];
    const entry: Head = { number, version, hash: chains.end(run)?.hash ?? chainStart, links: [] };
    known.set(run, entry);
    return entry;
  }

  /** Commits what is open. Throws OutsideError, also for an earlier commit that failed unseen. */
  function commit(): void {
    if (timer) clearTimeout(timer);
    timer = null;
    if (unseen) throw takeUnseen(unseen);
    orGiveUp(() => {
      disk.check();
      if (!db.isTransaction && snapshots.hasChanges()) db.exec("begin immediate");
      if (db.isTransaction) {
        for (const [run, entry] of known) if (entry.links.length > 0) writeHead(run, entry);
        snapshots.write();
        // Every head is in the file now, and keeping them would grow with the open runs.
        if (known.size > headsMax) known.clear();
        db.exec("commit");
        rows = 0;
      }
      conversations.write();
    });
  }

  function writeHead(run: RunId, entry: Head): void {
    bump.run(entry.version, run);
    chains.extend(run, entry.links.splice(0), entry);
  }

  function takeUnseen(fault: OutsideError): OutsideError {
    unseen = null;
    return fault;
  }

  /** Undoes what is not committed: the engine folds again from what is. */
  function giveUp(error: unknown): OutsideError {
    if (error instanceof OutsideError) return error;
    if (timer) clearTimeout(timer);
    timer = null;
    rows = 0;
    known.clear();
    conversations.discard();
    snapshots.discard();
    if (db.isTransaction) db.exec("rollback");
    const what = error instanceof Error ? error.message : String(error);
    const room = isFull(error) ? ". Free up space: Quorum resumes automatically" : "";
    return new OutsideError(`the journal ${file} cannot be written: ${what}${room}`, {
      outcome: "none",
      cause: error,
    });
  }

  function orGiveUp<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      throw giveUp(error);
    }
  }

  function write(run: RunId, seen: number, events: readonly Event[]) {
    if (unseen) throw takeUnseen(unseen);
    disk.check();
    const entry = head(run);
    // A forgotten run keeps its row, with version 0, so that its id is not used again.
    if ((entry?.version ?? 0) !== seen || entry?.version === 0) return no("stale" as const);
    if (!db.isTransaction) db.exec("begin immediate");
    const version = seen + events.length;
    if (!entry) create.run(run, version, 0);
    const now = head(run);
    if (!now) throw new Error("A bug in Quorum: the run was not created");
    const body = JSON.stringify(events.map(redactedEvent));
    insert.run(now.number, version, body);
    now.version = version;
    now.hash = recordHash(now.hash, run, version, body);
    if (now.links.push({ version, hash: now.hash }) === linksMax) writeHead(run, now);
    rows += 1;
    if (rows >= commitRows) {
      commit();
      syncQuietly();
    } else commitSoon();
    return ok(version);
  }

  function commitSoon(): void {
    // After a failure that nobody has seen, the events before a conversation are lost.
    if (unseen) [conversations, snapshots].forEach((store) => store.discard());
    else timer ??= setTimeout(commitQuietly, commitMs);
  }

  /** What fails here drops events that nobody waits for yet: the next caller is told. */
  function commitQuietly(): void {
    try {
      commit();
      syncQuietly();
    } catch (error) {
      unseen = giveUp(error);
    }
  }

  /** Nobody waits for it: the next caller is told by check() what went wrong. */
  const syncQuietly = (): void => void disk.sync().catch(() => {});

  function* read(run: RunId): Generator<readonly Event[]> {
    const entry = head(run);
    if (!entry) return;
    const { number } = entry;
    const missing = (there: number): OutsideError =>
      damagedError(file, `of ${entry.version} events of the run ${run} only ${there} are there`);
    let after = 0;
    for (;;) {
      const found = readable(file, () => page.all(number, after, chunkRows));
      for (const row of found) {
        const events = readable(file, () => JSON.parse(String(row["body"])) as readonly Event[]);
        if (after + events.length !== Number(row["version"])) throw missing(after);
        after += events.length;
        yield events;
      }
      if (found.length < chunkRows) break;
    }
    if (after !== entry.version) throw missing(after);
  }

  const ids = (sql: string): RunId[] =>
    readable(file, () => db.prepare(sql).all()).flatMap(
      (row) => parseRunId(String(row["id"])) ?? [],
    );

  return {
    append: (run, seen, events) => orGiveUp(() => write(run, seen, events)),
    async flush() {
      commit();
      try {
        await disk.sync();
      } catch (error) {
        throw giveUp(error);
      }
    },
    read,
    conversations: conversations.store,
    snapshots: snapshots.store,
    archive: archiveOf(db),
    live() {
      commit();
      return ids("select id from run where over = 0 order by number");
    },
    all({ repositoryId, countMax = -1 } = {}) {
      commit();
      const own = repositoryId === undefined ? "" : `and id glob '${repositoryId}/*'`;
      return ids(
        `select id from run where version > 0 ${own} order by number desc limit ${countMax}`,
      );
    },
    ofIssue(repositoryId, issue) {
      const prefix = issuePrefix(repositoryId, issue);
      return under.all(prefix, prefixEnd(prefix)).flatMap((row) => {
        const run = parseRunId(String(row["id"]));
        return run === null ? [] : [{ run, ended: row["over"] === 1 }];
      });
    },
    end(run) {
      commit();
      conversations.removeAll(run);
      close.run(run);
      known.delete(run);
    },
    reopen(run) {
      commit();
      db.prepare("update run set over = 0 where id = ?").run(run);
    },
    maintain(work) {
      commit();
      known.clear();
      return orGiveUp(() => work(db));
    },
    lastHash: (run) => known.get(run)?.hash ?? chains.end(run)?.hash ?? null,
    close() {
      commit();
      db.close();
      disk.close();
    },
  };
}

/** The least text that is greater than every one with this beginning; the beginning is ASCII. */
const prefixEnd = (prefix: string): string =>
  prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);

/** The database, chained, for this process alone. Throws OutsideError when another one has it. */
export function lockJournal(file: string): DatabaseSync {
  let db: DatabaseSync | null = null;
  try {
    db = new DatabaseSync(file);
    db.exec(
      "pragma locking_mode = exclusive; pragma journal_mode = wal; pragma synchronous = normal",
    );
    db.exec("begin immediate; commit");
    db.exec(schema + chainSchema + conversationSchema + snapshotSchema);
    chainOlderEvents(db, Date.now());
    return db;
  } catch (error) {
    db?.close();
    throw openError(file, error);
  }
}

/** SQLITE_FULL, https://sqlite.org/rescode.html. */
const isFull = (error: unknown): boolean =>
  error instanceof Error && (Number(Reflect.get(error, "errcode")) & 0xff) === 13;

function openError(file: string, error: unknown): OutsideError {
  const what = error instanceof Error ? error.message : String(error);
  if (/malformed/.test(what)) return damagedError(file, what);
  const because = /locked|busy/.test(what)
    ? `another process has the journal ${file} open. Quorum changed nothing. Stop the other ` +
      "process, or give this one a journal of its own (QUORUM_DATA)"
    : isFull(error)
      ? `the journal ${file} cannot be opened: the disk is full. Free up space, then restart Quorum`
      : `the journal ${file} cannot be opened: ${what}. Check the folder and its permissions`;
  return lastingError(because, error);
}

// The snapshots of open runs.

/** The trigger also serves versions that do not know the table, when they end or forget a run. */
const snapshotSchema = `
  create table if not exists snapshot (
    run text primary key, version integer not null, body text not null
  ) strict;
  create trigger if not exists run_ended after update of over on run when new.over = 1
    begin delete from snapshot where run = new.id; end;
`;

/** @param changed asks for a `write` soon. */
function openSnapshots(db: DatabaseSync, changed: () => void) {
  const find = db.prepare(
    "select body from snapshot join run using (version) where id = ?1 and snapshot.run = ?1",
  );
  const put = db.prepare(
    "insert or replace into snapshot select id, ?, ? from run where id = ? and over = 0",
  );
  const unwritten = new Map<RunId, readonly [Version, RunSnapshot]>();
  return {
    store: {
      read: (run) => parseSnapshot(find.get(run)?.["body"]?.toString()),
      save(version, snapshot) {
        unwritten.set(snapshot.id, [version, snapshot]);
        changed();
      },
    } satisfies SnapshotStore,
    /** Writes what has changed, within the transaction of the events that changed it. */
    write() {
      for (const [run, [version, one]] of unwritten) put.run(version, JSON.stringify(one), run);
      unwritten.clear();
    },
    hasChanges: () => unwritten.size > 0,
    /** The events before the changes were lost. */
    discard: () => unwritten.clear(),
  };
}

// The conversations of unfinished samples.

const conversationSchema = `
  create table if not exists conversation (
    run text not null, key text not null, body text not null, primary key (run, key)
  ) strict;
`;

/** @param changed asks for a `write` soon. A sample that answers before it costs no write. */
function openConversations(db: DatabaseSync, changed: () => void) {
  // Otherwise the text of a removed conversation would outlast the deletion of its run.
  db.exec("pragma secure_delete = on");
  const list = db.prepare("select key from conversation where run = ?");
  const find = db.prepare("select body from conversation where run = ? and key = ?");
  const put = db.prepare(
    "insert or replace into conversation select id, ?, ? from run where id = ? and over = 0",
  );
  const remove = db.prepare("delete from conversation where run = ? and key = ?");
  const removeAll = db.prepare("delete from conversation where run = ?");
  const unwritten = new Map<RunId, Map<string, string | null>>();
  let failure: { readonly error: unknown } | null = null;

  return {
    store: {
      keys(run) {
        const stored = list.all(run).map((row) => [String(row["key"]), ""] as const);
        const all = new Map<string, string | null>([...stored, ...(unwritten.get(run) ?? [])]);
        return [...all].flatMap(([key, json]) => (json === null ? [] : key));
      },
      async load(run, key) {
        const newer = unwritten.get(run)?.get(key);
        const json = newer === undefined ? find.get(run, key)?.["body"] : newer;
        return typeof json === "string" ? json : null;
      },
      save(run, key, json) {
        unwritten.set(run, (unwritten.get(run) ?? new Map<string, string>()).set(key, json));
        changed();
        const earlier = failure;
        failure = null;
        if (earlier) throw earlier.error;
      },
    } satisfies ConversationStore,
    /**
     * Writes what has changed, outside any transaction: a full disk then undoes no events. Never
     * throws; the next `save` reports a failure.
     */
    write() {
      for (const [run, all] of unwritten) {
        for (const [key, json] of all) {
          try {
            if (json === null) remove.run(run, key);
            else put.run(key, json, run);
          } catch (error) {
            failure = { error };
          }
        }
      }
      unwritten.clear();
    },
    /** The events before the changes were lost. */
    discard: () => unwritten.clear(),
    removeAll: (run: RunId) => void removeAll.run(run),
  };
}
