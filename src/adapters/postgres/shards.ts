// Divides the repositories among the workers: each leases an equal share of the shards.
import pLimit from "p-limit";
import type { RunId } from "../../core/run/names.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import { passingError } from "../../engine/ports.ts";
import type { Database } from "./database.ts";
import { shardOf, shards } from "./schema.ts";
import type { Member } from "./worker-lease.ts";
import type { Writer } from "./writer.ts";

export const repositoryOf = (run: RunId): number => Number(run.slice(0, run.indexOf("/")));

/** The shards that a worker has loaded. Repository 0 stands for the app as a whole. */
export class OwnedShards {
  /** For each shard, the number of jobs that keep it from being handed over. */
  readonly uses = new Map<number, number>();

  has = (repository: number): boolean => this.uses.has(shardOf(repository));

  /** Throws OutsideError for another worker's repository. */
  demand(repository: number): void {
    if (this.has(repository)) return;
    throw passingError(`another worker owns the repository ${repository}`);
  }

  /** Keeps the repository's shard here. @returns a function that ends this; call it once. */
  hold(repository: number): () => void {
    const add = (n: number): void =>
      void this.uses.set(shardOf(repository), (this.uses.get(shardOf(repository)) ?? 0) + n);
    this.demand(repository);
    add(1);
    return () => add(-1);
  }
}

export interface ShardParts {
  readonly db: Database;
  readonly member: Member;
  readonly writer: Writer;
  readonly owned: OwnedShards;
}

/** A store that keeps something in memory for each shard. */
export interface ShardedStore {
  /** Reads the shard and changes nothing. @returns a function that makes it part of the store. */
  load(shard: number): Promise<() => void>;
  drop(shard: number): void;
}

export interface ShardOwner {
  /** Shards were loaded. */
  gained(): void;
  /** Stops all work for these repositories if none is in progress. @returns whether it did. */
  release(wanted: (repository: number) => boolean): boolean;
}

/**
 * One statement, whose result is all that the worker holds, so that a lost answer is harmless.
 * Only workers that ran it lately get a share: one that is starting or dead would take nothing.
 */
const lease = `
  with seen as (update quorum.worker set leasing = now() where id = $1),
  share as (select ceil(${shards}.0 / greatest(count(*), 1))::int as size from quorum.worker
    where id = $1 or leasing > now() - interval '1.5 seconds'),
  held as (select id from quorum.shard where worker = $1),
  taken as (
    update quorum.shard set worker = $1 where id in (
      select id from quorum.shard where worker is null order by id
      limit greatest((select size from share) - (select count(*) from held), 0)
      for update skip locked
    ) returning id
  )
  select size, array(select id from held union select id from taken order by id) as ids from share`;

/** More would keep the queries of running work waiting for a connection. */
const loadsAtOnceMax = 4;

/**
 * Takes free shards up to the worker's share, and hands over the idle ones beyond it.
 * @returns one round, which never rejects. Rounds must not overlap.
 */
export function makeBalancer(
  parts: ShardParts,
  stores: readonly ShardedStore[],
  owner: ShardOwner,
  log: Log,
) {
  const { db, member, writer, owned } = parts;
  const failing = new Set<number>();

  /** Null where the shard cannot be loaded. The next round tries it again. */
  const load = (shard: number) =>
    Promise.all(stores.map((store) => store.load(shard))).catch((error: unknown) => {
      const level = failing.has(shard) ? "debug" : "warn";
      log[level]({ shard, because: causeOf(error) }, "a shard was not loaded; it is retried");
      failing.add(shard);
      return null;
    });

  /** All are read before any run resumes, because its work would delay the reading of the rest. */
  async function gain(ids: readonly number[]): Promise<void> {
    const loaded = await pLimit(loadsAtOnceMax).map(ids, load);
    member.check();
    for (const [i, shard] of ids.entries()) {
      const adds = loaded[i];
      if (!adds) continue;
      failing.delete(shard);
      owned.uses.set(shard, 0);
      for (const add of adds) add();
    }
    if (loaded.some(Boolean)) owner.gained();
  }

  function handOver(shard: number): void {
    if (owned.uses.get(shard) !== 0) return;
    if (!owner.release((repository) => shardOf(repository) === shard)) return;
    owned.uses.delete(shard);
    for (const store of stores) store.drop(shard);
    writer.write("update quorum.shard set worker = null where id = $1", [shard]);
  }

  async function round(): Promise<void> {
    await writer.flush();
    const [row] = await db.query<{ size: number; ids: number[] }>(lease, [member.id]);
    if (!row) return;
    const before = owned.uses.size;
    await gain(row.ids.filter((shard) => !owned.uses.has(shard)));
    for (const shard of row.ids.toReversed()) if (owned.uses.size > row.size) handOver(shard);
    if (owned.uses.size !== before) log.info({ shards: owned.uses.size }, "shards leased");
  }

  return () =>
    round().catch((error: unknown) => log.debug({ because: causeOf(error) }, "shards not leased"));
}
