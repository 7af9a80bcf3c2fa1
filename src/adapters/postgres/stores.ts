// The stores of one worker, and the loop that keeps its share of the repositories in them.
import type { Log } from "../../engine/log.ts";
import type { RepositoryShare, TakeoverStore, WelcomeStore } from "../../engine/stores.ts";
import type { Database } from "./database.ts";
import { eraserOf, forgottenChannel } from "./forget.ts";
import { inboxChannel, openInbox, type WorkerInbox } from "./inbox.ts";
import { openJournal } from "./journal.ts";
import { shardOf, shards } from "./schema.ts";
import {
  makeBalancer,
  OwnedShards,
  type ShardedStore,
  type ShardOwner,
  type ShardParts,
} from "./shards.ts";
import type { Member } from "./worker-lease.ts";
import { openWriter } from "./writer.ts";

interface Listener extends ShardOwner {
  /** New deliveries can be claimed. */
  arrived(): void;
  /** Another worker was told that the app was installed, removed, suspended or unsuspended. */
  installation(id: number, gone: boolean): void;
}

const installationChannel = "quorum_installation";
const roundMs = 500;

/** Rejects with OutsideError once the lease is lost. */
export async function openStores(db: Database, member: Member, log: Log) {
  const [writer, owned] = [await openWriter(db, member, log), new OwnedShards()];
  const parts = { db, member, writer, owned };
  let listener: Listener | undefined;
  const inbox: WorkerInbox = openInbox(parts, () => listener?.arrived());
  const stores = {
    journal: openJournal(parts),
    inbox,
    takeovers: openTakeovers(parts),
    welcomes: openWelcomes(parts),
  };
  const share: RepositoryShare = {
    async ifOwned(repository, job) {
      if (!owned.has(repository)) return;
      const release = owned.hold(repository);
      await job().finally(release);
    },
    announce: (id, gone) =>
      writer.write("select pg_notify($1, $2)", [installationChannel, `${member.id} ${id} ${gone}`]),
  };

  /** Resolves after the first round. @returns a function that ends the loop; the shards stay. */
  async function keep(given: Listener): Promise<() => Promise<void>> {
    listener = given;
    const balance = makeBalancer(parts, Object.values(stores), given, log);
    const ends = [
      db.listen(inboxChannel, (repository) => {
        if (repository === null || owned.has(Number(repository))) void inbox.refresh();
      }),
      // A worker that misses this is stopped by its next write to a forgotten run.
      db.listen(forgottenChannel, (repository) => {
        if (repository === null || !owned.has(Number(repository))) return;
        log.warn({ repository }, "`quorum forget` deleted data in use; loading the shards again");
        void member.leave();
      }),
      db.listen(installationChannel, (payload) => {
        const [sender, id, gone] = payload?.split(" ") ?? [member.id];
        if (sender !== member.id) given.installation(Number(id), gone === "true");
      }),
    ];
    let timer: NodeJS.Timeout | undefined;
    let isOver = false;
    const round = async (): Promise<void> => {
      await balance();
      await inbox.refresh();
      if (!isOver && !member.lost.aborted) timer = setTimeout(() => (current = round()), roundMs);
    };
    let current = round();
    await current;
    return () => {
      isOver = true;
      clearTimeout(timer);
      for (const end of ends) end();
      return current;
    };
  }

  const storedBytes = async (): Promise<number> => {
    const sql = "select pg_database_size(current_database()) as bytes";
    return (await db.query<{ bytes: number }>(sql))[0]?.bytes ?? 0;
  };
  return { ...stores, share, keep, eraser: eraserOf(db), storedBytes };
}

// Takeovers and welcomes are held in memory, and written to the database afterwards.

interface Row<Body> {
  readonly repository: number;
  readonly body: Body;
}

const upsert = (table: string): string =>
  `insert into quorum.${table} values ($1, $2) on conflict (repository) do update set body = $2`;

function openTakeovers({ db, writer, owned }: ShardParts): TakeoverStore & ShardedStore {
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
function openWelcomes({ db, writer, owned }: ShardParts): WelcomeStore & ShardedStore {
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
    drop: (shard) => {
      if (shard === 0) bodies.clear();
    },
  };
}
