// A worker's writes: committed in order, in batches, exactly once, and only under its lease.
import { causeOf, type Log } from "../../engine/log.ts";
import { lastingError } from "../../engine/ports.ts";
import type { Database, Query } from "./database.ts";
import type { Member } from "./worker-lease.ts";

/** Writes many rows with few statements. */
type Statement<Row> = (query: Query, rows: readonly Row[]) => Promise<unknown>;

export type Writer = Awaited<ReturnType<typeof openWriter>>;

interface Batch {
  /** The rows of each table, in the order of each table's first row. */
  readonly parts: Map<unknown, (query: Query) => Promise<unknown>>;
  readonly committed: PromiseWithResolvers<void>;
  bytes: number;
}

/** What nobody waits for is gathered this long. */
const gatherMs = 20;
/** So that the backlog of an outage fits the time limit of a query. */
const batchBytesMax = 8_000_000;

/**
 * The row in quorum.writer counts the batches. It tells whether a commit with an unknown outcome
 * happened, and its lock keeps the worker from being deleted in the middle of one.
 */
export async function openWriter(db: Database, member: Member, log: Log) {
  const create = "insert into quorum.writer values ($1, 0) on conflict do nothing";
  await member.persist(() => db.query(create, [member.id]));
  const waiting: Batch[] = [];
  let last = Promise.resolve();
  let timer: NodeJS.Timeout | undefined;
  let [count, isSending] = [0, false];

  function open(): Batch {
    const newest = waiting.at(-1);
    if (newest && newest.bytes < batchBytesMax) return newest;
    const batch: Batch = { parts: new Map(), committed: Promise.withResolvers(), bytes: 0 };
    waiting.push(batch);
    last = batch.committed.promise;
    last.catch(() => {});
    timer ??= setTimeout(() => void send(), gatherMs);
    return batch;
  }

  /** A full disk lets leases be renewed, so nothing else would say why all work waits. */
  function store(number: number, parts: Batch["parts"]): Promise<void> {
    let isLogged = false;
    const failed = (error: unknown): never => {
      if (!isLogged) log.warn({ because: causeOf(error) }, "a write to the database failed");
      isLogged = true;
      throw error;
    };
    const attempt = () => db.transaction((query) => commit(query, member, number, parts));
    return member.persist(() => attempt().catch(failed));
  }

  async function send(): Promise<void> {
    clearTimeout(timer);
    timer = undefined;
    if (isSending) return;
    isSending = true;
    for (let batch = waiting.shift(); batch; batch = waiting.shift()) {
      const { parts, committed } = batch;
      try {
        await store((count += 1), parts);
        committed.resolve();
      } catch (error) {
        if (!member.lost.aborted) log.error({ because: causeOf(error) }, "a write was refused");
        void member.leave();
        committed.reject(error);
      }
    }
    isSending = false;
  }

  return {
    /** @returns a function that queues one row for the statement. */
    table: <Row>(statement: Statement<Row>) => tableOf(open, statement),
    /** Queues a single statement. */
    write: (sql: string, values: readonly unknown[]): void =>
      void open().parts.set({}, (query) => query(sql, values)),
    /** Resolves when all that was queued is committed. Rejects once the lease is lost. */
    flush() {
      // One batch takes the writes of this turn of the event loop.
      if (waiting.length > 0) setImmediate(() => void send());
      return last;
    },
  };
}

function tableOf<Row>(open: () => Batch, statement: Statement<Row>) {
  const rowsOf = new WeakMap<Batch, Row[]>();
  return (row: Row, bytes = 0): void => {
    const batch = open();
    const rows = rowsOf.get(batch) ?? [];
    rowsOf.set(batch, rows);
    rows.push(row);
    batch.bytes += bytes;
    batch.parts.set(statement, (query) => statement(query, rows));
  };
}

async function commit(query: Query, member: Member, number: number, parts: Batch["parts"]) {
  const advance =
    "update quorum.writer set batch = $2 where worker = $1 and batch < $2 returning 1";
  if ((await query(advance, [member.id, number])).length > 0) {
    for (const part of parts.values()) await part(query);
  } else if ((await query("select from quorum.writer where worker = $1", [member.id])).length < 1) {
    throw lastingError("this worker's lease has ended");
  }
}
