// A PostgreSQL server for one test file, and databases that end with their test.
import { afterAll, onTestFinished } from "vitest";
import {
  postgresPrograms,
  startPostgres,
  type PostgresServer,
} from "../../../lab/postgres/server.ts";
import { openDatabase, type Database } from "../../../src/adapters/postgres/database.ts";
import { joinWorkers, type Member } from "../../../src/adapters/postgres/worker-lease.ts";

export const hasPostgres = postgresPrograms !== null;
export const needsPostgres = hasPostgres ? "" : " (skipped: PostgreSQL is not installed)";

/** The tests crash the server but not the machine, so no write has to reach the disk. */
const settings = ["fsync=off", "wal_init_zero=off", "wal_level=minimal", "max_wal_senders=0"];

/**
 * Call it at the top of a file. The server starts with its first use.
 * @param prepare fills one database, of which all others are copies. By default they are empty.
 */
export function usePostgres(prepare?: (url: string) => Promise<void>) {
  let started: Promise<PostgresServer> | undefined;
  let template: Promise<string> | undefined;
  afterAll(async () => await (await started)?.remove());
  const server = () => (started ??= startPostgres(settings));
  async function create(): Promise<string> {
    const running = await server();
    if (prepare) template ??= running.create().then((url) => prepare(url).then(() => url));
    return await running.create(await template);
  }
  return { server, create };
}

export const withTables = async (url: string): Promise<void> => (await openDatabase(url)).close();

/** Gives all shards but these to a worker that does nothing, so that no other loads them. */
export async function leaveShards(db: Database, free: readonly number[]): Promise<void> {
  await db.query("insert into quorum.worker values ('idle', 'worker', 'host', 'infinity')");
  await db.query("update quorum.shard set worker = 'idle' where id <> all($1)", [free]);
}

/** Skips the ten seconds for which the lease of a killed worker outlasts it. */
export async function outwait(db: Database, killed: { said(): string }): Promise<void> {
  const sql = "update quorum.worker set until = until - interval '10 seconds' where id = $1";
  await db.query(sql, [workerIdOf(killed)]);
}

/** The id under which a process has joined. */
export const workerIdOf = (app: { said(): string }): string =>
  /"worker":"([^"]+)"/.exec(app.said())?.[1] ?? "";

export async function connect(url: string): Promise<Database> {
  const db = await openDatabase(url);
  onTestFinished(() => db.close());
  return db;
}

/** A worker with connections of its own. */
export async function worker(url: string, leaseMs?: number) {
  const db = await connect(url);
  const member: Member = await joinWorkers(db, "worker", leaseMs);
  onTestFinished(() => member.leave());
  return { db, member };
}
