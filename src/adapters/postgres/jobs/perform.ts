// The performing side of one queue. A job runs only while its row names this worker.
import { deserialize, serialize } from "node:v8";
import { causeOf } from "../../../engine/log.ts";
import { openLoop } from "./loop.ts";
import { channel, type Queue, type QueueName, type Reply } from "./queue.ts";

export interface Performer<Request> {
  readonly queue: QueueName;
  /** How many jobs it can perform at once now. */
  capacity(): number;
  /** The most that one fetch takes, so that other workers get their share. */
  readonly batch: number;
  /** Resolves soon after `signal` is aborted. */
  perform(request: Request, signal: AbortSignal): Promise<unknown>;
}

const mine = `
  select id, aborted or asker is null as unwanted from quorum.job
  where performer = $1 and queue = $2 and result is null`;

const load = `
  select request from quorum.job where id = $1 and performer = $2 and result is null`;

const store = `
  update quorum.job set result = $3, request = '' where id = $1 and performer = $2
  returning pg_notify('${channel}', asker)`;

/** @returns a function that takes no more jobs, interrupts the running ones and reports them. */
export function serve<Request>(queue: Queue, performer: Performer<Request>, pollMs: number) {
  const { db, member, log } = queue;
  const running = new Map<string, { readonly end: AbortController; ended: Promise<void> }>();
  let isClosing = false;

  /** What to run is read back before more is taken, so a fetch without an answer strands no job. */
  async function step(): Promise<void> {
    const known = new Set(running.keys());
    const values = [member.id, performer.queue];
    const rows = await db.query<{ id: string; unwanted: boolean }>(mine, values);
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
    const [row] = await member.persist(() => db.query<{ request: Buffer }>(load, [id, member.id]));
    if (!row) return;
    member.check();
    const started = performance.now();
    const reply = await replyTo(row.request, signal);
    const ms = Math.round(performance.now() - started);
    log.debug({ queue: performer.queue, job: id, ms }, "performed a job");
    const result = serialize(reply);
    await member.persist(() => db.query(store, [id, member.id, result]));
  }

  async function replyTo(request: Buffer, signal: AbortSignal): Promise<Reply<unknown>> {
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
