// Takeovers and welcomes of a worker's shards, in memory and written behind.
import type { TakeoverStore } from "../../engine/takeover-store.ts";
import type { WelcomeStore } from "../../engine/welcome-store.ts";
import { shardOf, shards } from "./schema.ts";
import type { Sharded, ShardParts } from "./shards.ts";

interface Row<Body> {
  readonly repository: number;
  readonly body: Body;
}

const upsert = (table: string): string =>
  `insert into quorum.${table} values ($1, $2) on conflict (repository) do update set body = $2`;

export function openTakeovers({ db, writer, owned }: ShardParts): TakeoverStore & Sharded {
  const records = new Map<number, string>();
  return {
    read: (repository) => records.get(repository) ?? null,
    write(repository, json) {
      owned.demand(repository);
      records.set(repository, json);
      writer.write(upsert("takeover"), [repository, json]);
    },
    async load(shard) {
      const sql = `select * from quorum.takeover where repository % ${shards} = $1`;
      const rows = await db.query<Row<string>>(sql, [shard]);
      return () => rows.forEach(({ repository, body }) => records.set(repository, body));
    },
    drop(shard) {
      for (const id of records.keys()) if (shardOf(id) === shard) records.delete(id);
    },
  };
}

/** All of them belong to shard 0, whose owner handles the webhooks about installations. */
export function openWelcomes({ db, writer, owned }: ShardParts): WelcomeStore & Sharded {
  /** Null: it was welcomed. */
  const bodies = new Map<number, string | null>();
  const set = (repository: number, body: string | null): void => {
    bodies.set(repository, body);
    writer.write(upsert("welcome"), [repository, body]);
  };
  return {
    waiting: () => [...bodies.values()].filter((body) => body !== null),
    put(all) {
      owned.demand(0);
      for (const [id, json] of all) if (bodies.get(id) !== null) set(id, json);
    },
    end(repository, isWelcomed) {
      owned.demand(0);
      if (isWelcomed || bodies.get(repository) === null) return set(repository, null);
      bodies.delete(repository);
      writer.write("delete from quorum.welcome where repository = $1", [repository]);
    },
    async load(shard) {
      const rows = shard === 0 ? await db.query<Row<string | null>>("table quorum.welcome") : [];
      return () => rows.forEach(({ repository, body }) => bodies.set(repository, body));
    },
    drop: (shard) => void (shard === 0 && bodies.clear()),
  };
}
