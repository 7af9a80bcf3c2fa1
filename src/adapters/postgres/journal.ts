// The journal of a worker's shards, with its snapshots and conversations. Snapshots are in memory;
// a run's events are fetched when they are read.
import { setImmediate } from "node:timers/promises";
import { no, ok } from "../../core/kernel.ts";
import { issuePrefix, prefixOf, type RunId } from "../../core/run/names.ts";
import { parseSnapshot, takeSnapshot, type RunSnapshot } from "../../core/run/snapshot.ts";
import { parseRecord } from "../../engine/journal/archive.ts";
import { chainStart, recordHash, type StoredRecord } from "../../engine/journal/chain.ts";
import { foldJournal, NotLoaded } from "../../engine/journal/fold.ts";
import { lastingError, type ConversationStore, type Journal } from "../../engine/ports.ts";
import { redactedEvent } from "../../engine/secrets.ts";
import type { Database, Query } from "./database.ts";
import { shardOf, shards } from "./schema.ts";
import { repositoryOf, type ShardedStore, type ShardParts } from "./shards.ts";

interface Entry {
  readonly id: RunId;
  /** Orders the runs. */
  readonly number: number;
  version: number;
  ended: boolean;
  hash: string;
  /** Null while they are only in the database. */
  records: RecordRow[] | null;
  /** Null where the run has ended, or has newer events. */
  snapshot: RunSnapshot | null;
}

/** Fetched records stay in memory this long, so that a retry finds them. */
const keepMs = 120_000;
/** The records of so many runs are in memory while their snapshots are made. */
const rebuildsAtOnce = 20;

export function openJournal(parts: ShardParts): Journal & ShardedStore {
  const { db, member, writer, owned } = parts;
  const index = new RunIndex();
  const store = writer.table(storeRecords);
  const conversations = openConversations(parts);
  const storeSnapshot = writer.table(storeSnapshots);
  const expire = (entry: Entry): void =>
    void setTimeout(() => (entry.records = null), keepMs).unref();

  async function fetchRecords(entry: Entry): Promise<void> {
    for (let version = -1; version !== entry.version;) {
      ({ version } = entry);
      await writer.flush();
      const records = await member.persist(() => loadRecords(db, [entry.id]));
      // The run was forgotten since its shard was loaded.
      if (!records.has(entry.id)) {
        Object.assign(entry, { version: (version = 0), ended: true, snapshot: null });
      }
      if (version === entry.version) entry.records ??= records.get(entry.id) ?? [];
    }
    expire(entry);
  }

  /** Snapshots are missing after an upgrade or a move. An unreadable run keeps its records. */
  async function rebuildSnapshots(entries: readonly Entry[]): Promise<void> {
    for (let from = 0; from < entries.length; from += rebuildsAtOnce) {
      const some = entries.slice(from, from + rebuildsAtOnce);
      const records = await loadRecords(
        db,
        some.map(({ id }) => id),
      );
      for (const entry of some) {
        const own = records.get(entry.id) ?? [];
        const { run, unreadable } = foldJournal(
          { read: () => parseAllRecords(entry, own, db.name) },
          entry.id,
        );
        if (run === null || unreadable !== null) entry.records = own;
        else entry.snapshot = takeSnapshot(run);
        if (entry.snapshot) storeSnapshot({ version: entry.version, snapshot: entry.snapshot });
        await setImmediate();
      }
    }
  }

  return {
    append(run, seen, events) {
      member.check();
      owned.demand(repositoryOf(run));
      const known = index.get(run);
      // A forgotten run stays in the index, with version 0, so that its id is not used again.
      if ((known?.version ?? 0) !== seen || known?.version === 0) return no("stale");
      const entry = known ?? index.create(run);
      if (!known) expire(entry);
      const [version, body] = [seen + events.length, JSON.stringify(events.map(redactedEvent))];
      entry.hash = recordHash(entry.hash, run, version, body);
      entry.version = version;
      entry.snapshot = null;
      entry.records?.push({ version, body });
      store({ run, version, body, hash: entry.hash }, body.length);
      return ok(version);
    },
    flush: () => writer.flush(),
    conversations: conversations.store,
    snapshots: {
      read: (run) => index.get(run)?.snapshot ?? null,
      save(version, snapshot) {
        const entry = index.get(snapshot.id);
        if (entry?.version !== version || entry.ended) return;
        entry.snapshot = snapshot;
        storeSnapshot({ version, snapshot });
      },
    },
    *read(run) {
      owned.demand(repositoryOf(run));
      const entry = index.get(run);
      if (!entry || entry.version === 0) return;
      if (!entry.records) throw new NotLoaded(run, fetchRecords(entry));
      yield* parseAllRecords(entry, entry.records, db.name);
    },
    folded(run) {
      const entry = index.get(run);
      // Without a snapshot, the next start would have to fetch them again to tell what the run is.
      if (entry?.snapshot) entry.records = null;
    },
    live: () => index.all().flatMap(({ id, ended }) => (ended ? [] : id)),
    all: () =>
      index
        .all()
        .flatMap(({ id, version }) => (version === 0 ? [] : id))
        .reverse(),
    ofIssue(repository, issue) {
      owned.demand(repository);
      return index
        .under(issuePrefix(repository, issue))
        .map(({ id, ended }) => ({ run: id, ended }));
    },
    end(run) {
      const entry = index.get(run);
      if (!entry) return;
      entry.ended = true;
      entry.snapshot = null;
      conversations.ended(run);
      writer.write("update quorum.run set ended = true where id = $1", [run]);
    },
    lastHash: (run) => index.get(run)?.hash ?? null,
    async load(shard) {
      const [runs, snapshots] = [await loadRuns(db, shard), await loadSnapshots(db, shard)];
      const entries = runs.map((run): Entry => ({
        ...run,
        records: null,
        snapshot: snapshots.get(run.id) ?? null,
      }));
      await rebuildSnapshots(entries.filter(({ ended, snapshot }) => !ended && !snapshot));
      const addConversations = await conversations.load(shard);
      return () => {
        addConversations();
        for (const entry of entries) index.add(entry);
      };
    },
    drop(shard) {
      index.remove((id) => shardOf(repositoryOf(id)) === shard);
      conversations.drop(shard);
    },
  };
}

function* parseAllRecords({ id, version }: Entry, records: readonly RecordRow[], database: string) {
  let count = 0;
  for (const record of records) {
    const events = parseRecord(record.body);
    if (count + events.length !== record.version) break;
    count = record.version;
    yield events;
  }
  if (count !== version) {
    const what = `of ${version} events of the run ${id} only ${count} are there`;
    throw lastingError(`the journal in ${database} is damaged: ${what}. Restore it from a backup`);
  }
}

class RunIndex {
  readonly #byIssue = new Map<string, Entry[]>();
  #ordered: Entry[] | null = null;
  #highest = 0;

  get = (id: RunId): Entry | undefined => this.under(prefixOf(id)).find((one) => one.id === id);

  /** Newest first. */
  under = (prefix: string): readonly Entry[] => this.#byIssue.get(prefix) ?? [];

  /** Oldest first. */
  all = (): readonly Entry[] =>
    (this.#ordered ??= [...this.#byIssue.values()].flat().sort((a, b) => a.number - b.number));

  /** The entry must be the newest of its issue. */
  add(entry: Entry): Entry {
    this.#byIssue.set(prefixOf(entry.id), [entry, ...this.under(prefixOf(entry.id))]);
    this.#highest = Math.max(this.#highest, entry.number);
    this.#ordered = null;
    return entry;
  }

  create(id: RunId): Entry {
    const [number, empty] = [this.#highest + 1, { records: [], snapshot: null }];
    return this.add({ id, number, version: 0, ended: false, hash: chainStart, ...empty });
  }

  remove(wanted: (id: RunId) => boolean): void {
    for (const [prefix, entries] of this.#byIssue) {
      const kept = entries.filter(({ id }) => !wanted(id));
      if (kept.length > 0) this.#byIssue.set(prefix, kept);
      else this.#byIssue.delete(prefix);
    }
    this.#ordered = null;
  }
}

// The statements that read and write the journal's rows.

/** The events of one append. `version` counts the run's events, these included. */
type RecordRow = Omit<StoredRecord, "hash">;

type AppendedRow = StoredRecord & { readonly run: RunId };

type RunRow = Readonly<Pick<Entry, "id" | "number" | "version" | "ended" | "hash">>;

const insertRuns = `
  insert into quorum.run (id, repository, version, ended, hash)
  select id, repository, version, false, hash
  from unnest($1::text[], $2::bigint[], $3::int[], $4::text[])
    as new (id, repository, version, hash)
  on conflict (id) do update set version = excluded.version, hash = excluded.hash
  where run.forgotten_at is null returning id`;
const insertEvents =
  "insert into quorum.event select * from unnest($1::text[], $2::int[], $3::text[], $4::text[])";

async function storeRecords(query: Query, rows: readonly AppendedRow[]): Promise<void> {
  const heads = [...new Map(rows.map((row) => [row.run, row])).values()];
  const column = (of: readonly AppendedRow[], name: keyof AppendedRow) =>
    of.map((row) => row[name]);
  const repositories = heads.map(({ run }) => repositoryOf(run));
  const [versions, hashes] = [column(heads, "version"), column(heads, "hash")];
  const written = await query(insertRuns, [column(heads, "run"), repositories, versions, hashes]);
  if (written.length < heads.length) {
    throw lastingError("an open run was forgotten");
  }
  const names = ["run", "version", "body", "hash"] as const;
  await query(
    insertEvents,
    names.map((name) => column(rows, name)),
  );
}

/** Oldest first. A forgotten run has version 0. */
const loadRuns = (db: Database, shard: number): Promise<RunRow[]> =>
  db.query<RunRow>(
    "select id, number, case when forgotten_at is null then version else 0 end as version, " +
      "ended, hash from quorum.run " +
      `where repository % ${shards} = $1 order by number`,
    [shard],
  );

/** So that one query stays within its time limit, however long a run is. */
const runsAtOnce = 50;
const recordsAtOnce = 5000;

const selectRecords = `
  select wanted.run, version, body from unnest($1::text[], $2::int[]) as wanted (run, after),
  lateral (
    select version, body from quorum.event where run = wanted.run and version > wanted.after
    order by version limit $3
  ) as page order by version`;

async function loadRecords(db: Database, runs: readonly RunId[]) {
  const found = new Map<RunId, RecordRow[]>();
  const unread = [...runs];
  while (unread.length > 0) {
    const some = unread.splice(-runsAtOnce);
    const after = some.map((run) => found.get(run)?.at(-1)?.version ?? -1);
    const each = Math.floor(recordsAtOnce / some.length);
    const rows = await db.query<RecordRow & { run: RunId }>(selectRecords, [some, after, each]);
    for (const [run, page] of Map.groupBy(rows, (row) => row.run)) {
      found.set(run, found.get(run)?.concat(page) ?? page);
      if (page.length === each) unread.push(run);
    }
  }
  return found;
}

// The statements that read and write the snapshots of open runs.

interface SnapshotRow {
  readonly version: number;
  readonly snapshot: RunSnapshot;
}

/** The lock orders this with `quorum forget`, which ends the run. */
const upsertSnapshots = `
  insert into quorum.snapshot
  select id, new.version, body
  from unnest($1::text[], $2::int[], $3::text[]) as new (id, version, body)
  join quorum.run using (id) where not ended for share of run
  on conflict (run) do update set version = excluded.version, body = excluded.body`;

const selectCurrentSnapshots = `
  select id, body from quorum.snapshot join quorum.run on id = snapshot.run
  where repository % ${shards} = $1 and run.version = snapshot.version`;

export async function storeSnapshots(query: Query, rows: readonly SnapshotRow[]): Promise<void> {
  const newest = [...new Map(rows.map((row) => [row.snapshot.id, row])).values()];
  await query(upsertSnapshots, [
    newest.map(({ snapshot }) => snapshot.id),
    newest.map(({ version }) => version),
    newest.map(({ snapshot }) => JSON.stringify(snapshot)),
  ]);
}

/** Reads the snapshots of a shard that were taken at the last event of their runs. */
async function loadSnapshots(db: Database, shard: number) {
  const rows = await db.query<{ id: RunId; body: string }>(selectCurrentSnapshots, [shard]);
  return new Map(rows.map(({ id, body }) => [id, parseSnapshot(body)]));
}

// The conversations of unfinished samples. They go through the worker's writer, so that they are
// fenced by its lease and never committed before the events that count their cost.

interface ConversationRow {
  readonly run: RunId;
  readonly key: string;
  readonly json: string | null;
}

/** The lock orders this with `quorum forget`, which ends the run. */
const upsertConversation = `
  insert into quorum.conversation
  select id, $2, $3 from quorum.run where id = $1 and not ended for share
  on conflict (run, key) do update set body = excluded.body`;
const deleteConversations = `
  delete from quorum.conversation
  where (run, key) in (select * from unnest($1::text[], $2::text[]))`;
const selectConversation = "select body from quorum.conversation where run = $1 and key = $2";
const selectConversationKeys = `
  select run, key from quorum.conversation join quorum.run on id = run
  where repository % ${shards} = $1`;

function openConversations({ db, member, writer, owned }: ShardParts) {
  const keys = new Map<RunId, Set<string>>();
  const add = (run: RunId, key: string) => keys.set(run, (keys.get(run) ?? new Set()).add(key));
  let failure: { readonly error: unknown } | null = null;

  /** A refusal must not fail the batch, whose events would be lost with it. */
  const queue = writer.table(async (query, rows: readonly ConversationRow[]) => {
    await query("savepoint conversations");
    try {
      await storeNewest(query, rows);
    } catch (error) {
      await query("rollback to conversations");
      failure = { error };
    }
  });

  return {
    store: {
      keys: (run) => [...(keys.get(run) ?? [])],
      async load(run, key) {
        await writer.flush();
        const [row] = await member.persist(() =>
          db.query<{ body: string }>(selectConversation, [run, key]),
        );
        return row?.body ?? null;
      },
      save(run, key, json) {
        member.check();
        owned.demand(repositoryOf(run));
        if (json === null) keys.get(run)?.delete(key);
        else add(run, key);
        queue({ run, key, json }, json?.length);
        const earlier = failure;
        failure = null;
        if (earlier) throw earlier.error;
      },
    } satisfies ConversationStore,
    /** The run has ended, whereupon the database removes its conversations. */
    ended: (run: RunId) => void keys.delete(run),
    async load(shard: number) {
      const rows = await db.query<Omit<ConversationRow, "json">>(selectConversationKeys, [shard]);
      return () => rows.forEach(({ run, key }) => add(run, key));
    },
    drop(shard: number) {
      for (const run of keys.keys()) if (shardOf(repositoryOf(run)) === shard) keys.delete(run);
    },
  };
}

async function storeNewest(query: Query, rows: readonly ConversationRow[]): Promise<void> {
  const newest = [...new Map(rows.map((row) => [`${row.run} ${row.key}`, row])).values()];
  const gone = newest.filter(({ json }) => json === null);
  if (gone.length > 0)
    await query(deleteConversations, [gone.map((r) => r.run), gone.map((r) => r.key)]);
  for (const { run, key, json } of newest)
    if (json !== null) await query(upsertConversation, [run, key, json]);
}
