// One worker for the time of one lease: an engine and a GitHub edge over its shards.
import { setTimeout as delay } from "node:timers/promises";
import { machineClock } from "../adapters/clock.ts";
import type { RunSnapshot } from "../core/run/snapshot.ts";
import { DayLedger } from "../engine/budget/ledger.ts";
import { causeOf } from "../engine/log.ts";
import { httpFetch } from "../adapters/http.ts";
import { openModel } from "../adapters/models/model.ts";
import { dayLimits } from "../adapters/models/settings.ts";
import type { Database } from "../adapters/postgres/database.ts";
import { postgresDays } from "../adapters/postgres/days.ts";
import { openJobs } from "../adapters/postgres/jobs/jobs.ts";
import { postgresLimits } from "../adapters/postgres/limits.ts";
import { join, type Member } from "../adapters/postgres/member.ts";
import { openStores } from "../adapters/postgres/stores.ts";
import type { Service } from "./backend.ts";
import type { Machine } from "./machine.ts";
import { openWork } from "./work.ts";

export interface Worker {
  runs(): readonly RunSnapshot[];
  /** Resolves when the lease has ended. The worker has then dropped all its work. */
  readonly lost: Promise<void>;
  /** Finishes what it can and frees its shards for the other workers. Never rejects. */
  stop(): Promise<void>;
}

/** The process ends 9 s after a signal. By then, the shards must be free and the tokens revoked. */
const finishMs = 7000;

/** Joins the other workers and starts to work. Rejects with OutsideError. */
export async function openWorker(service: Service, db: Database, machine: Machine) {
  const member = await join(db, service.own.role ?? "all");
  try {
    return await work(service, db, member, machine);
  } catch (error) {
    await member.leave();
    throw error;
  }
}

async function work(service: Service, db: Database, member: Member, machine: Machine) {
  const { log } = service;
  const { models, agents, sandbox } = machine;
  const lost = new Promise<void>((resolve) => {
    member.lost.addEventListener("abort", () => resolve());
  });
  const { keep, share, ...stores } = await openStores(db, member, log);
  const days = postgresDays(db, member);
  const account = new DayLedger(days, dayLimits(models), machineClock.now);
  const limits = postgresLimits(db, member);
  const model = openModel(models, machineClock, account, limits);
  const jobs = await openJobs({ db, member, log }, { model, sandbox });
  const github = {
    ...service.github,
    share,
    limits,
    fetch: fenced(member, () => stores.journal.flush()),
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
    arrived: () => void (isWorking && edge.arrived()),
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
    lost,
    stop: () => (stopping ??= stop()),
  } satisfies Worker;
}

/**
 * Requests to GitHub start only under the lease, and writes only after all that the worker has
 * stored is durable. A token may always be revoked.
 */
const fenced =
  (member: Member, flush: () => Promise<void>): typeof fetch =>
  async (url, init) => {
    const method = init?.method ?? "GET";
    const { pathname } = new URL(url instanceof Request ? url.url : url);
    if (method !== "DELETE" || !pathname.endsWith("/installation/token")) {
      if (method !== "GET") await flush();
      member.check();
    }
    return await httpFetch(url, init);
  };
