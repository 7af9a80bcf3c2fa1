// The journal of a worker's shards. Snapshots are in memory; a run's events are fetched when read.
import { setImmediate } from "node:timers/promises";
import { no, ok } from "../../core/kernel.ts";
import { issuePrefix, prefixOf, type RunId } from "../../core/run/names.ts";
import { takeSnapshot, type RunSnapshot } from "../../core/run/snapshot.ts";
import { parseRecord } from "../../engine/journal/archive.ts";
import { chained, chainStart } from "../../engine/journal/chain.ts";
import { fold } from "../../engine/journal/fold.ts";
import { NotLoaded } from "../../engine/journal/not-loaded.ts";
import { OutsideError, type Journal } from "../../engine/ports.ts";
import { redactedEvent } from "../../engine/secrets.ts";
import { openConversations } from "./conversations.ts";
import { loadRecords, loadRuns, storeRecords, type Stored } from "./records.ts";
import { repositoryOf, type Sharded, type ShardParts } from "./shards.ts";
import { shardOf } from "./schema.ts";
import { loadSnapshots, storeSnapshots } from "./snapshots.ts";

interface Entry {
  readonly id: RunId;
  /** Orders the runs. */
  readonly number: number;
  version: number;
  ended: boolean;
  hash: string;
  /** Null while they are only in the database. */
  records: Stored[] | null;
  /** Null where the run has ended, or has newer events. */
  snapshot: RunSnapshot | null;
}

/** Fetched records stay in memory this long, so that a retry finds them. */
const keepMs = 120_000;
/** The records of so many runs are in memory while their snapshots are made. */
const rebuildsAtOnce = 20;

export function openJournal(parts: ShardParts): Journal & Sharded {
  const { db, member, writer, owned } = parts;
  const index = new Index();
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
        const { run, unreadable } = fold({ read: () => whole(entry, own, db.name) }, entry.id);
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
      entry.hash = chained(entry.hash, run, version, body);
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
      yield* whole(entry, entry.records, db.name);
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

function* whole({ id, version }: Entry, records: readonly Stored[], database: string) {
  const damaged = (what: string): OutsideError =>
    new OutsideError(`the journal in ${database} is damaged: ${what}. Restore it from a backup`, {
      outcome: "none",
      lasting: true,
    });
  let count = 0;
  for (const record of records) {
    const events = parseRecord(record.body);
    if (count + events.length !== record.version) break;
    count = record.version;
    yield events;
  }
  if (count !== version) {
    throw damaged(`of ${version} events of the run ${id} only ${count} are there`);
  }
}

class Index {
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
