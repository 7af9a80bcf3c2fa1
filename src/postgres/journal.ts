// The journal of a worker's shards. Open runs are in memory; an ended run is loaded when read.
import { no, ok } from "../core/kernel.ts";
import { issuePrefix, prefixOf, type RunId } from "../core/run/names.ts";
import { parseRecord } from "../engine/journal/archive.ts";
import { chained, chainStart } from "../engine/journal/chain.ts";
import { NotLoaded } from "../engine/journal/not-loaded.ts";
import { OutsideError, type Journal } from "../engine/ports.ts";
import { redactedEvent } from "../engine/secrets.ts";
import { openConversations } from "./conversations.ts";
import { loadRecords, loadRuns, storeRecords, type Stored } from "./records.ts";
import { repositoryOf, type Sharded, type ShardParts } from "./shards.ts";
import { shardOf } from "./schema.ts";

interface Entry {
  readonly id: RunId;
  /** Orders the runs. */
  readonly number: number;
  version: number;
  ended: boolean;
  hash: string;
  /** Null while they are only in the database. */
  records: Stored[] | null;
}

/** The records of an ended run stay in memory this long, so that a retry finds them. */
const keepMs = 120_000;

export function openJournal(parts: ShardParts): Journal & Sharded {
  const { db, member, writer, owned } = parts;
  const index = new Index();
  const store = writer.table(storeRecords);
  const conversations = openConversations(parts);
  const expire = (entry: Entry): void =>
    void setTimeout(() => void unload(entry).catch(() => {}), keepMs).unref();
  const unload = (entry: Entry) => writer.flush().then(() => (entry.records = null));

  async function fetchRecords(entry: Entry): Promise<void> {
    const records = await member.persist(() => loadRecords(db, [entry.id]));
    // The run was forgotten since its shard was loaded.
    if (!records.has(entry.id)) entry.version = 0;
    entry.records ??= records.get(entry.id) ?? [];
    expire(entry);
  }

  return {
    append(run, seen, events) {
      member.check();
      owned.demand(repositoryOf(run));
      const known = index.get(run);
      // A forgotten run stays in the index, with version 0, so that its id is not used again.
      if ((known?.version ?? 0) !== seen || known?.version === 0) return no("stale");
      const entry = known ?? index.create(run);
      const [version, body] = [seen + events.length, JSON.stringify(events.map(redactedEvent))];
      entry.hash = chained(entry.hash, run, version, body);
      entry.version = version;
      entry.records?.push({ version, body });
      store({ run, version, body, hash: entry.hash }, body.length);
      return ok(version);
    },
    flush: () => writer.flush(),
    conversations: conversations.store,
    *read(run) {
      owned.demand(repositoryOf(run));
      const entry = index.get(run);
      if (!entry || entry.version === 0) return;
      if (!entry.records) throw new NotLoaded(run, fetchRecords(entry));
      yield* whole(entry, entry.records, db.name);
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
      conversations.ended(run);
      writer.write("update quorum.run set ended = true where id = $1", [run]);
      expire(entry);
    },
    lastHash: (run) => index.get(run)?.hash ?? null,
    async load(shard) {
      const runs = await loadRuns(db, shard);
      const open = runs.flatMap(({ id, ended }) => (ended ? [] : id));
      const records = await loadRecords(db, open);
      const addConversations = await conversations.load(shard);
      return () => {
        addConversations();
        for (const run of runs) {
          index.add({ ...run, records: run.ended ? null : (records.get(run.id) ?? []) });
        }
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
    const number = this.#highest + 1;
    return this.add({ id, number, version: 0, ended: false, hash: chainStart, records: [] });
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
