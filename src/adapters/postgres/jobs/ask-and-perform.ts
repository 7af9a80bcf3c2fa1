// Both sides of a queued job: the worker that performs it, and the worker that asks for it. A job
// runs only while its row names its performer.
import { randomUUID } from "node:crypto";
import { deserialize, serialize } from "node:v8";
import type { JobSignal } from "../../../core/verify/sandbox-port.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import { causeOf } from "../../../engine/log.ts";
import { OutsideError } from "../../../engine/ports.ts";
import {
  jobChannel,
  type JobRef,
  type JobReply,
  type NewJob,
  type Queue,
  type QueueName,
  type QueueWorker,
} from "./queue.ts";

export interface Performer<Request> {
  readonly queue: QueueName;
  /** How many jobs it can perform at once now. */
  capacity(): number;
  /** The most that one fetch takes, so that other workers get their share. */
  readonly batch: number;
  /** Resolves soon after `signal` is aborted. */
  perform(request: Request, signal: AbortSignal): Promise<unknown>;
}

const selectAssigned = `
  select id, aborted or asker is null as unwanted from quorum.job
  where performer = $1 and queue = $2 and result is null`;

const selectRequest = `
  select request from quorum.job where id = $1 and performer = $2 and result is null`;

const storeResult = `
  update quorum.job set result = $3, request = '' where id = $1 and performer = $2
  returning pg_notify('${jobChannel}', asker)`;

/** @returns a function that takes no more jobs, interrupts the running ones and reports them. */
export function serveQueue<Request>(queue: Queue, performer: Performer<Request>, pollMs: number) {
  const { db, member, log } = queue;
  const running = new Map<string, { readonly end: AbortController; ended: Promise<void> }>();
  let isClosing = false;

  /** What to run is read back before more is taken, so a fetch without an answer strands no job. */
  async function step(): Promise<void> {
    const known = new Set(running.keys());
    const values = [member.id, performer.queue];
    const rows = await db.query<{ id: string; unwanted: boolean }>(selectAssigned, values);
    for (const { id } of rows) if (!known.has(id)) start(id);
    const wanted = new Set(rows.flatMap(({ id, unwanted }) => (unwanted ? [] : [id])));
    for (const [id, { end }] of running) if (!wanted.has(id)) end.abort();
    const free = Math.min(performer.batch, performer.capacity() - running.size);
    if (free > 0 && (await queue.take(performer.queue, free))) loop.wake();
  }

  function start(id: string): void {
    const end = new AbortController();
    const ended = perform(id, AbortSignal.any([end.signal, member.lost]))
      .catch((error: unknown) => {
        if (!member.lost.aborted) log.error({ because: causeOf(error) }, "a job was not stored");
      })
      .finally(() => {
        running.delete(id);
        loop.wake();
      });
    running.set(id, { end, ended });
  }

  async function perform(id: string, signal: AbortSignal): Promise<void> {
    const [row] = await member.persist(() =>
      db.query<{ request: Buffer }>(selectRequest, [id, member.id]),
    );
    if (!row) return;
    member.check();
    const started = performance.now();
    const reply = await replyTo(row.request, signal);
    const ms = Math.round(performance.now() - started);
    log.debug({ queue: performer.queue, job: id, ms }, "performed a job");
    const result = serialize(reply);
    await member.persist(() => db.query(storeResult, [id, member.id, result]));
  }

  async function replyTo(request: Buffer, signal: AbortSignal): Promise<JobReply<unknown>> {
    try {
      const value = await performer.perform(deserialize(request), signal);
      return { kind: "done", value, isInterrupted: isClosing || performer.capacity() === 0 };
    } catch (error) {
      return { kind: "failed", because: causeOf(error) };
    }
  }

  const loop = openLoop(queue, { everyMs: pollMs, payloads: [performer.queue, member.id] }, step);
  loop.wake();
  return async (): Promise<void> => {
    isClosing = true;
    await loop.stop();
    for (const { end } of running.values()) end.abort();
    await Promise.all([...running.values()].map(({ ended }) => ended));
  };
}

/**
 * Repeats a step when it is woken and at intervals, one at a time, while the lease holds.
 * @param payloads the notifications that wake it.
 */
export function openLoop(
  { db, member, log }: QueueWorker,
  { everyMs, payloads = [] }: { readonly everyMs: number; readonly payloads?: readonly string[] },
  step: () => Promise<void>,
) {
  let running: Promise<void> | null = null;
  let [isWoken, isStopped] = [false, false];

  function logFailure(error: unknown): void {
    const isOutage = error instanceof OutsideError && !error.lasting;
    log[isOutage ? "debug" : "error"]({ because: causeOf(error) }, "the job queue failed");
  }

  /** The step begins once more after this call. */
  function wake(): void {
    isWoken = running !== null;
    if (isWoken || isStopped) return;
    running = Promise.resolve()
      .then(step)
      .catch(logFailure)
      .then(() => {
        running = null;
        if (isWoken) wake();
      });
  }

  const timer = setInterval(wake, everyMs).unref();
  const unlisten = db.listen(jobChannel, (payload) => {
    if (payload === null || payloads.includes(payload)) wake();
  });

  /** Resolves when the last step has ended. */
  async function stop(): Promise<void> {
    isStopped = true;
    clearInterval(timer);
    unlisten();
    await running;
  }

  member.lost.addEventListener("abort", () => void stop());
  return { wake, stop };
}

// The asking side: sends a job, waits for its result, and removes it from the database.

type Answer<T> =
  | JobReply<T>
  /** Its performer is gone or did not answer an abort in time. The work may have been done. */
  | { readonly kind: "lost" }
  /** No worker has begun it, and none will. */
  | { readonly kind: "withdrawn" };

/** Never rejects. Once `signal` is aborted, it resolves within `abortMs`. */
export type AskWorker = <T>(
  job: Pick<NewJob, "queue" | "repository" | "performer">,
  request: unknown,
  signal?: JobSignal,
) => Promise<Answer<T>>;

interface OpenJob {
  stage: "waiting" | "sending" | "sent";
  isAborted: boolean;
  settle(answer: Answer<never>): void;
}

interface AskedRow extends JobRef {
  readonly state: "open" | "aborting" | "done" | "lost" | "withdrawn";
}

const selectAsked = `
  select id, queue, case
    when result is not null then 'done' when taken and performer is null then 'lost'
    when not aborted then 'open' when taken then 'aborting' else 'withdrawn' end as state
  from quorum.job where asker = $1`;

const markAborted = `
  update quorum.job set aborted = true where id = any($1) and not aborted
  returning pg_notify('${jobChannel}', performer)`;

/** Values travel in V8's format, which keeps bytes, NUL characters and lone surrogates. */
export function openAsking(queue: Queue, pollMs: number, abortMs: number) {
  const { db, member } = queue;
  const open = new Map<string, OpenJob>();
  /** One send at a time for each repository keeps the fair queue exact and connections free. */
  const inTurn = openKeyedLock();
  let hasRows = false;

  async function collect(): Promise<void> {
    if (open.size === 0 && !hasRows) return;
    const sent = new Map([...open].filter(([, job]) => job.stage === "sent"));
    const aborted = [...sent].flatMap(([id, job]) => (job.isAborted ? [id] : []));
    if (aborted.length > 0) await db.query(markAborted, [aborted]);
    const rows = await db.query<AskedRow>(selectAsked, [member.id]);
    hasRows = rows.length > 0;
    const states = new Map(rows.map((row) => [row.id, row.state]));
    for (const [id, job] of sent) {
      const state = states.get(id) ?? "lost";
      if (state === "done") job.settle(await resultOf(id));
      if (state === "lost" || state === "withdrawn") job.settle({ kind: state });
    }
    await queue.remove(rows.filter(({ id }) => !open.has(id)));
  }

  async function resultOf(id: string): Promise<Answer<never>> {
    const sql = "select result from quorum.job where id = $1";
    const [row] = await db.query<{ result: Buffer }>(sql, [id]);
    return row ? deserialize(row.result) : { kind: "lost" };
  }

  const loop = openLoop(queue, { everyMs: pollMs, payloads: [member.id] }, collect);

  async function send(
    job: OpenJob,
    fields: Omit<NewJob, "request">,
    request: unknown,
  ): Promise<void> {
    await inTurn(`${fields.queue} ${fields.repository}`, () =>
      member.persist(async () => {
        if (!open.has(fields.id)) return;
        job.stage = "sending";
        await queue.send({ ...fields, request: serialize(request) });
        [job.stage, hasRows] = ["sent", true];
        loop.wake();
      }),
    ).catch((error: unknown) => job.settle({ kind: "failed", because: causeOf(error) }));
  }

  const ask: AskWorker = (fields, request, signal) =>
    new Promise((resolve) => {
      if (signal?.aborted || member.lost.aborted) return resolve({ kind: "withdrawn" });
      const id = randomUUID();
      let timer: NodeJS.Timeout | undefined;
      const onAbort = (): void => {
        job.isAborted = true;
        if (job.stage === "waiting") return giveUp(job);
        timer = setTimeout(giveUp, abortMs, job);
        loop.wake();
      };
      const settle = (answer: Answer<never>): void => {
        open.delete(id);
        clearTimeout(timer);
        signal?.removeEventListener("abort", onAbort);
        resolve(answer);
      };
      const job: OpenJob = { stage: "waiting", isAborted: false, settle };
      open.set(id, job);
      signal?.addEventListener("abort", onAbort);
      void send(job, { id, ...fields }, request);
    });

  member.lost.addEventListener("abort", () => open.forEach(giveUp));
  return { ask, stop: loop.stop };
}

const giveUp = (job: OpenJob): void =>
  job.settle({ kind: job.stage === "waiting" ? "withdrawn" : "lost" });
