// What queued jobs keep in the database: their rows, which pg-boss hands out, the large values that
// they refer to, and when a worker last had a working sandbox.
import { hash } from "node:crypto";
import { deserialize, serialize } from "node:v8";
import { PgBoss } from "pg-boss";
import type { Sandbox } from "../../../core/verify/sandbox-port.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { passingError } from "../../../engine/ports.ts";
import type { Database, Query } from "../database.ts";
import type { Member } from "../worker-lease.ts";

const queueNames = ["model", "sandbox"] as const;
export type QueueName = (typeof queueNames)[number];

/** Its payload names a queue with a new job, a worker that has news, or a model call that waits. */
export const jobChannel = "quorum_jobs";

/** One worker, which both asks and performs. */
export interface QueueWorker {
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

export type JobRef = Pick<NewJob, "id" | "queue">;

/** What a performer stores as a job's result. */
export type JobReply<T> =
  /** `isInterrupted`: the performer ended the work for a reason of its own. */
  | { readonly kind: "done"; readonly value: T; readonly isInterrupted: boolean }
  | { readonly kind: "failed"; readonly because: string };

/** Each method rejects with OutsideError. */
export type Queue = Awaited<ReturnType<typeof openQueue>>;

/**
 * Start-time fair queuing (Goyal, Vin and Cheng, 1996). `turn` is a job's place in the fair queue:
 * after its repository's last waiting job, or, if there is none, the place that is being served.
 */
const insertJob = `
  insert into quorum.job (id, queue, repository, asker, request, turn)
  values ($1, $2, $3, $4, $5, coalesce(
    (select max(turn) + 1 from quorum.job where queue = $2 and repository = $3 and not taken),
    (select min(turn) from quorum.job where queue = $2 and not taken), 0))
  on conflict do nothing returning turn, pg_notify('${jobChannel}', queue)`;

/** A job for one worker is taken from the start, so pg-boss never sees it. */
const insertAssignedJob = `
  insert into quorum.job (id, queue, repository, asker, request, turn, taken, performer)
  values ($1, $2, $3, $4, $5, 0, true, (select id from quorum.worker where id = $6 for key share))
  on conflict do nothing returning pg_notify('${jobChannel}', $6)`;

const lockWorker = "select from quorum.worker where id = $1 for key share";

const claimJobs = `
  update quorum.job set taken = true, performer = $2
  where id = any($1) and not taken and not aborted and asker is not null returning id`;

const bossDatabaseOf = (query: Query) => ({
  // A script of several statements has no rows.
  executeSql: async (sql: string, values?: unknown[]) => ({
    rows: (await query(sql, values)) ?? [],
  }),
});

/** Installs pg-boss's schema if needed. Waits for the database while the lease holds. */
export async function openQueue(place: QueueWorker) {
  const { db, member } = place;
  const boss = await member.persist(() => startBoss(place));
  return {
    ...place,
    /** Safe to repeat. */
    send: ({ id, queue, repository, request, performer }: NewJob) =>
      db.transaction(async (query) => {
        const values = [id, queue, repository, member.id, request];
        if (performer !== undefined) {
          await query(insertAssignedJob, [...values, performer]);
          return;
        }
        const [row] = await query<{ turn: number }>(insertJob, values);
        if (row)
          await boss.send(queue, null, { id, priority: 0 - row.turn, db: bossDatabaseOf(query) });
      }),
    /** Makes this worker the performer of some jobs. @returns whether any were waiting. */
    take: (queue: QueueName, batchSize: number) =>
      db.transaction(async (query) => {
        const jobs = await boss.fetch(queue, { batchSize, db: bossDatabaseOf(query) });
        if (jobs.length === 0) return false;
        // The lease may have ended since this step began. The rollback leaves the jobs to others.
        if ((await query(lockWorker, [member.id])).length === 0)
          throw passingError("this worker's lease has ended");
        const ids = jobs.map(({ id }) => id);
        const claimed = await query<{ id: string }>(claimJobs, [ids, member.id]);
        const unwanted = ids.filter((id) => !claimed.some((row) => row.id === id));
        if (unwanted.length > 0)
          await boss.deleteJob(queue, unwanted, { db: bossDatabaseOf(query) });
        return true;
      }),
    async remove(jobs: readonly JobRef[]) {
      if (jobs.length === 0) return;
      // In the order in which `take` locks the rows.
      await db.transaction(async (query) => {
        for (const [queue, some] of Map.groupBy(jobs, (job) => job.queue)) {
          const ids = some.map(({ id }) => id);
          await boss.deleteJob(queue, ids, { db: bossDatabaseOf(query) });
        }
        await query("delete from quorum.job where id = any($1)", [jobs.map(({ id }) => id)]);
      });
    },
    close: () => boss.stop({ graceful: false }),
  };
}

/** Its expiry and retries stay off: only the end of a worker's lease frees a job. */
async function startBoss({ db, log }: QueueWorker): Promise<PgBoss> {
  const boss = new PgBoss({
    db: bossDatabaseOf(db.query),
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

// Values in quorum.blob, by repository and SHA-256, in pieces that one statement carries easily.

/** The hashes of a value's pieces, joined by commas. */
export type BlobRef = string;

export interface StoredBlob<T> {
  readonly value: T;
  readonly bytes: number;
}

const pieceBytes = 4 * 1024 * 1024;
const piecesInBatch = 1000;
const keptMinutes = 60;
/** What `putBlobs` has stored or found outlasts every job that is sent within this time. */
export const trustedMs = (keptMinutes / 2) * 60_000;

const findPieces = `
  with touched as (
    update quorum.blob set used = now()
    where repository = $1 and hash = any($2) and used < now() - interval '${keptMinutes / 4} min')
  select hash from quorum.blob where repository = $1 and hash = any($2)`;

const insertPieces = `
  insert into quorum.blob (repository, hash, bytes)
  select $1, * from unnest($2::text[], $3::bytea[]) order by 2 on conflict do nothing`;

/** Stops after the piece that reaches the size, so no answer is much larger than two pieces. */
const selectPieces = `
  select hash, bytes from (
    select hash, bytes, sum(length(bytes)) over (order by hash) - length(bytes) as before
    from quorum.blob where repository = $1 and hash = any($2)) as sized
  where before < ${pieceBytes}`;

/** Deletes pieces that no job can need, however long it has waited. */
export const deleteUnusedBlobs = `
  delete from quorum.blob where (repository, hash) in (
    select repository, hash from quorum.blob as b
    where used < now() - interval '${keptMinutes} min' and not exists (
      select from quorum.job
      where repository = b.repository and sent < b.used + interval '${keptMinutes} min')
    limit 10000 for update skip locked)`;

/** Sends the pieces that the database lacks. Waits for it while the lease holds. */
export async function putBlobs(
  { db, member }: QueueWorker,
  repository: string,
  values: readonly unknown[],
): Promise<BlobRef[]> {
  const batch = new Map<string, Buffer>();
  let size = 0;
  async function flush(): Promise<void> {
    const found = await db.query<{ hash: string }>(findPieces, [repository, [...batch.keys()]]);
    for (const row of found) batch.delete(row.hash);
    if (batch.size > 0)
      await db.query(insertPieces, [repository, [...batch.keys()], [...batch.values()]]);
    batch.clear();
    size = 0;
  }
  const refs: BlobRef[] = [];
  for (const value of values) {
    const [bytes, hashes] = [serialize(value), new Array<string>()];
    for (let from = 0; from < bytes.length; from += pieceBytes) {
      const piece = bytes.subarray(from, from + pieceBytes);
      const digest = hash("sha256", piece, "base64url");
      hashes.push(digest);
      batch.set(digest, piece);
      size += piece.length;
      if (size >= pieceBytes || batch.size >= piecesInBatch) await member.persist(flush);
    }
    refs.push(hashes.join());
  }
  if (batch.size > 0) await member.persist(flush);
  return refs;
}

/** @returns null if a piece has been deleted. */
export async function getBlobs<T>(
  { db, member }: QueueWorker,
  repository: string,
  refs: readonly BlobRef[],
): Promise<Map<BlobRef, StoredBlob<T>> | null> {
  const wanted = new Set(refs.flatMap((ref) => ref.split(",")));
  const pieces = new Map<string, Buffer>();
  while (wanted.size > 0) {
    const values = [repository, [...wanted].slice(0, piecesInBatch)];
    const rows = await member.persist(() =>
      db.query<{ hash: string; bytes: Buffer }>(selectPieces, values),
    );
    if (rows.length === 0) return null;
    for (const row of rows) {
      pieces.set(row.hash, row.bytes);
      wanted.delete(row.hash);
    }
  }
  return new Map(
    refs.map((ref) => {
      const bytes = Buffer.concat(ref.split(",").flatMap((one) => pieces.get(one) ?? []));
      const value: T = deserialize(bytes);
      return [ref, { value, bytes: bytes.length }];
    }),
  );
}

/** Whether any worker has a working sandbox, judged by the time at which one last said so. */
export type SandboxPresence = ReturnType<typeof openPresence>;

const knownMs = 24 * 3_600_000;
const probeMs = 60_000;

export function openPresence({ db }: QueueWorker, local: Sandbox | null, waitMs: number) {
  const watchers = new Map<() => void, number>();
  let ageMs = Infinity;
  let probedAt = performance.now();

  /** A sandbox that has failed its self-test repeats it only before a job. */
  function probe(): void {
    if (performance.now() - probedAt < probeMs) return;
    probedAt = performance.now();
    void local?.run({ tree: new Map(), command: "true", limitMs: 10_000 });
  }

  return {
    /**
     * Whether new runs count on a sandbox. It outlasts restarts and outages, so that they make runs
     * wait, and never leave their verification to CI alone.
     */
    isKnown: () => ageMs < knownMs,
    /** Calls `giveUp` once no sandbox has been seen for `waitMs`. @returns a way to cancel. */
    watch(giveUp: () => void): () => void {
      watchers.set(giveUp, performance.now());
      return () => void watchers.delete(giveUp);
    },
    /** Reports this worker's sandbox and reads the others'. Rejects with OutsideError. */
    async refresh() {
      if (local?.isAvailable?.() === false) probe();
      else if (local) await db.query("update quorum.sandbox set seen = now()");
      const [row] = await db.query<{ ms: number | null }>(
        "select (1000 * extract(epoch from now() - seen))::bigint as ms from quorum.sandbox",
      );
      ageMs = row?.ms ?? Infinity;
      for (const [giveUp, since] of watchers) {
        if (Math.min(ageMs, performance.now() - since) > waitMs) giveUp();
      }
    },
  };
}
