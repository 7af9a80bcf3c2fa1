// The App as one of many processes that share a PostgreSQL database.
import { causeOf, type Log } from "../engine/log.ts";
import { OutsideError } from "../engine/ports.ts";
import { dayLimits } from "../adapters/models/settings.ts";
import { openArchive } from "../adapters/postgres/archive.ts";
import { takeCensus } from "../adapters/postgres/census.ts";
import { openDatabase, type Database } from "../adapters/postgres/database.ts";
import { readHealth } from "../adapters/postgres/health.ts";
import { openIntake } from "../adapters/postgres/intake.ts";
import { checkCurrent } from "../adapters/postgres/move.ts";
import { holdsData } from "../adapters/sqlite/folder.ts";
import type { Backend, Service } from "./backend.ts";
import { openMachine, type MachineSettings } from "./machine.ts";
import { openWorker, type Worker } from "./worker.ts";

/** A database that is restarting is waited for; a wrong address must still end the start. */
const startMs = 20_000;
const pauseMs = 1000;

/**
 * Throws OutsideError when the database cannot be used.
 * @param settings null for the role `web`.
 */
export async function openCluster(
  service: Service,
  url: string,
  settings: MachineSettings | null,
): Promise<Backend> {
  const db = await connect(url, service.log);
  await checkCurrent(db).catch((error: unknown) => db.close().then(() => Promise.reject(error)));
  if (holdsData(service.own.data)) {
    const fields = { folder: service.own.data, remedy: "`quorum move` brings it over" };
    service.log.warn(fields, "the SQLite data in this folder is not used");
  }
  const machine = settings && (await openMachine(settings, service));
  const joining = machine && keepJoined(() => openWorker(service, db, machine), service.log);
  const health = watch(db, service.log);
  return {
    inbox: openIntake(db),
    archive: openArchive(db),
    health: () => readHealth(db, machine && dayLimits(machine.models), Date.now()),
    hasSandbox: Boolean(machine?.sandbox),
    arrived: () => {},
    runs: () => joining?.worker()?.runs() ?? [],
    census: () => takeCensus(db),
    isReady: () => health.isUp() && joining?.worker() !== null,
    start: () => joining?.start(),
    async stop(closed) {
      await Promise.all([joining?.stop(), closed]);
      await machine?.sandbox?.end();
      health.end();
      await db.close();
    },
  };
}

async function connect(url: string, log: Log): Promise<Database> {
  const until = performance.now() + startMs;
  for (;;) {
    try {
      return await openDatabase(url);
    } catch (error) {
      if (!(error instanceof OutsideError) || error.lasting || performance.now() > until) {
        throw error;
      }
      log.warn({ because: error.message }, "waiting for the database");
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }
}

/** Logs each outage once, with its end. */
function watch(db: Database, log: Log) {
  let [isUp, isAsking] = [true, false];
  const ask = async (): Promise<void> => {
    isAsking = true;
    const because = await db.query("select").then(() => null, causeOf);
    if (because !== null && isUp) log.error({ because }, "work waits for the database");
    if (because === null && !isUp) log.info({}, "the database is available again");
    [isUp, isAsking] = [because === null, false];
  };
  const timer = setInterval(() => void (isAsking || ask()), pauseMs);
  return { isUp: () => isUp, end: () => clearInterval(timer) };
}

/** Joins again, as a new worker, whenever the lease is lost. */
function keepJoined(open: () => Promise<Worker>, log: Log) {
  let worker: Worker | null = null;
  let timer: NodeJS.Timeout | undefined;
  let current = Promise.resolve();
  let isOver = false;
  /** Why the last attempt failed. Each cause is logged once. */
  let cause: string | null = null;

  const again = (): void => {
    worker = null;
    if (!isOver) timer = setTimeout(start, pauseMs);
  };
  async function attempt(): Promise<void> {
    try {
      worker = await open();
      cause = null;
      void worker.lost.then(again);
    } catch (error) {
      const isOutage = error instanceof OutsideError && !error.lasting;
      const because = causeOf(error);
      if (because !== cause)
        log[isOutage ? "warn" : "error"]({ because }, "the worker cannot join");
      cause = because;
      again();
    }
  }
  const start = (): void => void (current = attempt());

  return {
    start,
    worker: () => worker,
    async stop() {
      isOver = true;
      clearTimeout(timer);
      await current;
      await worker?.stop();
    },
  };
}
