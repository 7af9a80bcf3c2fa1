// The conversations of unfinished samples. They go through the worker's writer, so that they are
// fenced by its lease and never committed before the events that count their cost.
import type { RunId } from "../../core/run/names.ts";
import type { ConversationStore } from "../../engine/ports.ts";
import type { Query } from "./database.ts";
import { shardOf, shards } from "./schema.ts";
import { repositoryOf, type Sharded, type ShardParts } from "./shards.ts";

interface Row {
  readonly run: RunId;
  readonly key: string;
  readonly json: string | null;
}

/** The lock orders this with `quorum forget`, which ends the run. */
const put = `
  insert into quorum.conversation
  select id, $2, $3 from quorum.run where id = $1 and not ended for share
  on conflict (run, key) do update set body = excluded.body`;
const remove = `
  delete from quorum.conversation
  where (run, key) in (select * from unnest($1::text[], $2::text[]))`;
const find = "select body from quorum.conversation where run = $1 and key = $2";
const list = `
  select run, key from quorum.conversation join quorum.run on id = run
  where repository % ${shards} = $1`;

interface PostgresConversations extends Sharded {
  readonly store: ConversationStore;
  /** The run has ended, whereupon the database removes its conversations. */
  ended(run: RunId): void;
}

export function openConversations(parts: ShardParts): PostgresConversations {
  const { db, member, writer, owned } = parts;
  const keys = new Map<RunId, Set<string>>();
  const add = (run: RunId, key: string) => keys.set(run, (keys.get(run) ?? new Set()).add(key));
  let failure: { readonly error: unknown } | null = null;

  /** A refusal must not fail the batch, whose events would be lost with it. */
  const queue = writer.table(async (query, rows: readonly Row[]) => {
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
        const [row] = await member.persist(() => db.query<{ body: string }>(find, [run, key]));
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
    },
    ended: (run) => void keys.delete(run),
    async load(shard) {
      const rows = await db.query<Omit<Row, "json">>(list, [shard]);
      return () => rows.forEach(({ run, key }) => add(run, key));
    },
    drop(shard) {
      for (const run of keys.keys()) if (shardOf(repositoryOf(run)) === shard) keys.delete(run);
    },
  };
}

async function storeNewest(query: Query, rows: readonly Row[]): Promise<void> {
  const newest = [...new Map(rows.map((row) => [`${row.run} ${row.key}`, row])).values()];
  const gone = newest.filter(({ json }) => json === null);
  if (gone.length > 0) await query(remove, [gone.map((r) => r.run), gone.map((r) => r.key)]);
  for (const { run, key, json } of newest) if (json !== null) await query(put, [run, key, json]);
}
