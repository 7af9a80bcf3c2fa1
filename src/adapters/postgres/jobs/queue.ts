// Jobs in the database: pg-boss hands them out, and quorum.job holds their bytes and their workers.
import { PgBoss } from "pg-boss";
import { causeOf, type Log } from "../../../engine/log.ts";
import type { Database, Query } from "../database.ts";
import type { Member } from "../member.ts";

const queueNames = ["model", "sandbox"] as const;
export type QueueName = (typeof queueNames)[number];

/** Its payload is the name of a queue that has a new job, or the id of a worker that has news. */
export const channel = "quorum_jobs";

/** One worker, which both asks and performs. */
export interface Place {
  readonly db: Database;
  readonly member: Member;
  readonly log: Log;
}

export interface NewJob {
  readonly id: string;
  readonly queue: QueueName;
  readonly repository: string;
  readonly request: Uint8Array;
  /** Only this worker performs it. If that worker is gone, the job is lost. */
  readonly performer?: string | undefined;
}

export interface JobRef {
  readonly id: string;
  readonly queue: QueueName;
}

/** What a performer stores as a job's result. */
export type Reply<T> =
  /** `isInterrupted`: the performer ended the work for a reason of its own. */
  | { readonly kind: "done"; readonly value: T; readonly isInterrupted: boolean }
  | { readonly kind: "failed"; readonly because: string };

/** Each method rejects with OutsideError. */
export interface Queue extends Place {
  /** Safe to repeat. */
  send(job: NewJob): Promise<void>;
  /** Makes this worker the performer of up to `count` jobs. @returns whether any were waiting. */
  take(queue: QueueName, count: number): Promise<boolean>;
  remove(jobs: readonly JobRef[]): Promise<void>;
  close(): Promise<void>;
}

/**
 * Start-time fair queuing (Goyal, Vin and Cheng, 1996): a job's turn follows its repository's last
 * waiting job, and a repository's first job joins the turn that is being served.
 */
const insert = `
  insert into quorum.job (id, queue, repository, asker, request, turn)
  values ($1, $2, $3, $4, $5, coalesce(
    (select max(turn) + 1 from quorum.job where queue = $2 and repository = $3 and not taken),
    (select min(turn) from quorum.job where queue = $2 and not taken), 0))
  on conflict do nothing returning turn, pg_notify('${channel}', queue)`;

/** A job for one worker is taken from the start, so pg-boss never sees it. */
const assign = `
  insert into quorum.job (id, queue, repository, asker, request, turn, taken, performer)
  values ($1, $2, $3, $4, $5, 0, true, (select id from quorum.worker where id = $6 for key share))
  on conflict do nothing returning pg_notify('${channel}', $6)`;

const claim = `
  update quorum.job set taken = true, performer = $2
  where id = any($1) and not taken and not aborted and asker is not null returning id`;

const through = (query: Query) => ({
  // A script of several statements has no rows.
  executeSql: async (sql: string, values?: unknown[]) => ({
    rows: (await query(sql, values)) ?? [],
  }),
});

/** Installs pg-boss's schema if needed. Waits for the database while the lease holds. */
export async function openQueue(place: Place): Promise<Queue> {
  const { db, member } = place;
  const boss = await member.persist(() => startBoss(place));
  return {
    ...place,
    send: ({ id, queue, repository, request, performer }) =>
      db.transaction(async (query) => {
        const values = [id, queue, repository, member.id, request];
        if (performer !== undefined) return void (await query(assign, [...values, performer]));
        const [row] = await query<{ turn: number }>(insert, values);
        if (row) await boss.send(queue, null, { id, priority: 0 - row.turn, db: through(query) });
      }),
    take: (queue, batchSize) =>
      db.transaction(async (query) => {
        const jobs = await boss.fetch(queue, { batchSize, db: through(query) });
        if (jobs.length === 0) return false;
        const ids = jobs.map(({ id }) => id);
        const claimed = await query<{ id: string }>(claim, [ids, member.id]);
        const unwanted = ids.filter((id) => !claimed.some((row) => row.id === id));
        if (unwanted.length > 0) await boss.deleteJob(queue, unwanted, { db: through(query) });
        return true;
      }),
    async remove(jobs) {
      if (jobs.length === 0) return;
      // In the order in which `take` locks the rows.
      await db.transaction(async (query) => {
        for (const [queue, some] of Map.groupBy(jobs, (job) => job.queue)) {
          const ids = some.map(({ id }) => id);
          await boss.deleteJob(queue, ids, { db: through(query) });
        }
        await query("delete from quorum.job where id = any($1)", [jobs.map(({ id }) => id)]);
      });
    },
    close: () => boss.stop({ graceful: false }),
  };
}

/** Its expiry and retries stay off: only the end of a worker's lease frees a job. */
async function startBoss({ db, log }: Place): Promise<PgBoss> {
  const boss = new PgBoss({
    db: through(db.query),
    schema: "quorum_queue",
    supervise: false,
    schedule: false,
    registerInstance: false,
    openTelemetry: { enabled: false },
  });
  boss.on("error", (error) => log.debug({ because: causeOf(error.message) }, "pg-boss failed"));
  try {
    await boss.start();
    for (const name of queueNames) await boss.createQueue(name, { retryLimit: 0 });
    return boss;
  } catch (error) {
    await boss.stop({ graceful: false });
    throw error;
  }
}
