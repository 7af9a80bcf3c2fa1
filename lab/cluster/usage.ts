// What the parts of a cluster have used so far; the difference of two readings is a measurement.
import type { Query } from "../../src/adapters/postgres/database.ts";
import type { Cluster } from "./cluster.ts";
import { familyCpuMs } from "./process.ts";

export type Usage = Awaited<ReturnType<typeof usageOf>>;

const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0);

export async function usageOf({ web, workers, github }: Cluster, query: Query) {
  const [size] = await query<{ bytes: number; logBytes: number }>(
    "select pg_database_size(current_database()) as bytes, " +
      `(pg_current_wal_lsn() - '0/0')::bigint as "logBytes"`,
  );
  const [server] = await query<{ pid: number }>(
    "select split_part(pg_read_file('postmaster.pid'), E'\\n', 1)::integer as pid",
  );
  const own = workers.map((one) => one.process().usage());
  const requests = github.forge.admin.requests();
  return {
    ms: Date.now(),
    statements: sum([web, ...workers].map((one) => one.statements())),
    trafficBytes: sum([web, ...workers].map((one) => one.database.bytes())),
    storedBytes: size?.bytes ?? 0,
    logBytes: size?.logBytes ?? 0,
    databaseCpuMs: familyCpuMs(server?.pid ?? 0),
    webCpuMs: web.process().usage().cpuMs,
    workerCpuMs: sum(own.map(({ cpuMs }) => cpuMs)),
    reads: requests.filter(({ method, status }) => method === "GET" && status !== 304).length,
  };
}
