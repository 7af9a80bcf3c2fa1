// The asking side: sends a job, waits for its result, and removes it from the database.
import { randomUUID } from "node:crypto";
import { deserialize, serialize } from "node:v8";
import pLimit, { type LimitFunction } from "p-limit";
import type { JobSignal } from "../../../core/verify/sandbox-port.ts";
import { causeOf } from "../../../engine/log.ts";
import { openLoop } from "./loop.ts";
import { channel, type JobRef, type NewJob, type Queue, type Reply } from "./queue.ts";

type Answer<T> =
  | Reply<T>
  /** Its performer is gone or did not answer an abort in time. The work may have been done. */
  | { readonly kind: "lost" }
  /** No worker has begun it, and none will. */
  | { readonly kind: "withdrawn" };

/** Never rejects. Once `signal` is aborted, it resolves within `abortMs`. */
export type Ask = <T>(
  job: Pick<NewJob, "queue" | "repository" | "performer">,
  request: unknown,
  signal?: JobSignal,
) => Promise<Answer<T>>;

interface Open {
  stage: "waiting" | "sending" | "sent";
  isAborted: boolean;
  settle(answer: Answer<never>): void;
}

interface Row extends JobRef {
  readonly state: "open" | "aborting" | "done" | "lost" | "withdrawn";
}

const mine = `
  select id, queue, case
    when result is not null then 'done' when taken and performer is null then 'lost'
    when not aborted then 'open' when taken then 'aborting' else 'withdrawn' end as state
  from quorum.job where asker = $1`;

const abort = `
  update quorum.job set aborted = true where id = any($1) and not aborted
  returning pg_notify('${channel}', performer)`;

/** Values travel in V8's format, which keeps bytes, NUL characters and lone surrogates. */
export function openAsking(queue: Queue, pollMs: number, abortMs: number) {
  const { db, member } = queue;
  const open = new Map<string, Open>();
  /** One send at a time for each repository: turns are counted, and connections stay free. */
  const lines = new Map<string, LimitFunction>();
  let hasRows = false;

  async function collect(): Promise<void> {
    if (open.size === 0 && !hasRows) return;
    const sent = new Map([...open].filter(([, job]) => job.stage === "sent"));
    const aborted = [...sent].flatMap(([id, job]) => (job.isAborted ? [id] : []));
    if (aborted.length > 0) await db.query(abort, [aborted]);
    const rows = await db.query<Row>(mine, [member.id]);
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

  async function send(job: Open, fields: Omit<NewJob, "request">, request: unknown): Promise<void> {
    const key = `${fields.queue} ${fields.repository}`;
    const line = lines.get(key) ?? pLimit(1);
    lines.set(key, line);
    await line(() =>
      member.persist(async () => {
        if (!open.has(fields.id)) return;
        job.stage = "sending";
        await queue.send({ ...fields, request: serialize(request) });
        [job.stage, hasRows] = ["sent", true];
        loop.wake();
      }),
    ).catch((error: unknown) => job.settle({ kind: "failed", because: causeOf(error) }));
    if (line.activeCount + line.pendingCount === 0) lines.delete(key);
  }

  const ask: Ask = (fields, request, signal) =>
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
      const job: Open = { stage: "waiting", isAborted: false, settle };
      open.set(id, job);
      signal?.addEventListener("abort", onAbort);
      void send(job, { id, ...fields }, request);
    });

  member.lost.addEventListener("abort", () => open.forEach(giveUp));
  return { ask, stop: () => loop.stop() };
}

const giveUp = (job: Open): void =>
  job.settle({ kind: job.stage === "waiting" ? "withdrawn" : "lost" });
