// The App as one of many processes that share a PostgreSQL database.
import { setTimeout as delay } from "node:timers/promises";
import { machineClock } from "../adapters/clock.ts";
import { checkedFetch, httpFetch } from "../adapters/http.ts";
import { openModel } from "../adapters/models/model.ts";
import { dayLimits } from "../adapters/models/settings.ts";
import { openArchive } from "../adapters/postgres/archive.ts";
import { postgresDays } from "../adapters/postgres/daily-spending.ts";
import { openDatabase, type Database } from "../adapters/postgres/database.ts";
import { readHealth, takeCensus } from "../adapters/postgres/health.ts";
import { openIntake } from "../adapters/postgres/inbox.ts";
import { openJobs } from "../adapters/postgres/jobs/jobs.ts";
import { checkNotMoved } from "../adapters/postgres/move.ts";
import { postgresLimits } from "../adapters/postgres/shared-rate-limits.ts";
import { openStores } from "../adapters/postgres/stores.ts";
import { joinWorkers, type Member } from "../adapters/postgres/worker-lease.ts";
import { holdsData } from "../adapters/sqlite/folder.ts";
import { DayLedger } from "../engine/budget/daily-limits.ts";
import { causeOf, type Log } from "../engine/log.ts";
import { OutsideError } from "../engine/ports.ts";
import type { Backend, Service } from "./backend.ts";
import { openMachine, openWork, type Machine, type MachineSettings } from "./work.ts";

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
  await checkNotMoved(db).catch((error: unknown) => db.close().then(() => Promise.reject(error)));
  if (holdsData(service.own.data)) {
    const fields = { folder: service.own.data, remedy: "`quorum move` brings it over" };
    service.log.warn(fields, "the SQLite data in this folder is not used");
  }
  const machine = settings && (await openMachine(settings, service));
  const joining = machine && keepJoined(() => openWorker(service, db, machine), service.log);
  const health = watchDatabase(db, service.log);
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
function watchDatabase(db: Database, log: Log) {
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

// One worker for the time of one lease: an engine and a GitHub edge over its shards.

type Worker = Awaited<ReturnType<typeof startWorker>>;

/** The process ends 9 s after a signal. By then, the shards must be free and the tokens revoked. */
const finishMs = 7000;

/** Joins the other workers and starts to work. Rejects with OutsideError. */
async function openWorker(service: Service, db: Database, machine: Machine) {
  const member = await joinWorkers(db, service.own.role ?? "all");
  try {
    return await startWorker(service, db, member, machine);
  } catch (error) {
    await member.leave();
    throw error;
  }
}

async function startWorker(service: Service, db: Database, member: Member, machine: Machine) {
  const { log } = service;
  const { models, agents, sandbox } = machine;
  const lost = new Promise<void>((resolve) => {
    member.lost.addEventListener("abort", () => resolve());
  });
  const { keep, share, ...stores } = await openStores(db, member, log);
  const days = postgresDays(db, member);
  const account = new DayLedger(days, dayLimits(models), machineClock.now);
  const limits = postgresLimits(db, member);
  const leasedFetch = checkedFetch(() => member.check());
  const model = openModel(models, machineClock, account, limits, leasedFetch);
  const jobs = await openJobs({ db, member, log }, { model, sandbox });
  const github = {
    ...service.github,
    share,
    limits,
    fetch: fencedFetch(leasedFetch, () => stores.journal.flush()),
  };
  const parts = { ...stores, days, agents, model: model.sentTo(jobs.model), sandbox: jobs.sandbox };
  const { engine, edge, maintain } = openWork({ ...service, github }, parts);
  let isWorking = false;
  const stopLeasing = await keep({
    gained() {
      engine.resume();
      edge.gained();
    },
    release: (wanted) => engine.release(wanted),
    arrived: () => {
      if (isWorking) edge.arrived();
    },
    installation: (id, gone) => edge.installation(id, gone),
  });
  isWorking = true;
  edge.start();
  void lost.then(maintain());
  log.info({ worker: member.id, database: db.name }, "joined as a worker");

  let stopping: Promise<void> | undefined;
  async function finish(): Promise<void> {
    await stopLeasing();
    const idle = engine.stop().finally(() => jobs.close());
    await Promise.allSettled([idle.then(() => account.release()), edge.drain()]);
    await stores.journal.flush().catch(() => {});
  }
  async function stop(): Promise<void> {
    await Promise.race([finish(), delay(finishMs, null, { ref: false })]);
    await Promise.all([member.leave(), edge.revokeTokens()]);
  }
  void lost.then(() => {
    if (stopping) return;
    service.metrics.leaseLost();
    log.error({ because: causeOf(member.lost.reason) }, "other workers take over; joining again");
    stopping = stop();
    void member.leave();
  });
  return {
    runs: () => engine.snapshots(),
    /** Resolves when the lease has ended. The worker has then dropped all its work. */
    lost,
    /** Finishes what it can and frees its shards for the other workers. Never rejects. */
    stop: () => (stopping ??= stop()),
  };
}

/**
 * Requests to GitHub are sent only under the lease, and writes only after all that the worker has
 * stored is durable. A token may always be revoked.
 */
const fencedFetch =
  (leasedFetch: typeof fetch, flush: () => Promise<void>): typeof fetch =>
  async (url, init) => {
    const method = init?.method ?? "GET";
    const { pathname } = new URL(url instanceof Request ? url.url : url);
    const revokes = method === "DELETE" && pathname.endsWith("/installation/token");
    if (revokes) return await httpFetch(url, init);
    if (method !== "GET") await flush();
    return await leasedFetch(url, init);
  };
