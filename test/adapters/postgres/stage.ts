// A PostgreSQL server for one test file, and databases that end with their test.
import { afterAll, onTestFinished } from "vitest";
import {
  postgresPrograms,
  startPostgres,
  type PostgresServer,
} from "../../../lab/postgres/server.ts";
import { openDatabase, type Database } from "../../../src/adapters/postgres/database.ts";
import { joinWorkers, type Member } from "../../../src/adapters/postgres/member.ts";

export const hasPostgres = postgresPrograms !== null;
export const needsPostgres = hasPostgres ? "" : " (skipped: PostgreSQL is not installed)";

/** Call it at the top of a file. The server starts with its first use. */
export function usePostgres() {
  let started: Promise<PostgresServer> | undefined;
  afterAll(async () => await (await started)?.remove());
  const server = () => (started ??= startPostgres());
  return { server, create: async () => await (await server()).create() };
}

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
