// A worker's lease on its row in the database. All that it holds there is freed with that row.
// A connection's lock would not do: a worker that is cut off loses its connection while it still
// runs, so it needs time to stop.
import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { OutsideError, passingError } from "../../engine/ports.ts";
import type { Database } from "./database.ts";

export interface Member {
  /** Never used again: a process that loses its lease joins with a new id. */
  readonly id: string;
  /** Aborted, with an OutsideError, when the lease is lost or given up. */
  readonly lost: AbortSignal;
  /** Throws that error unless the lease holds now. Call it right before an outside effect. */
  check(): void;
  /** Repeats a query that is safe to repeat until it succeeds. Rejects once the lease is lost. */
  persist<T>(work: () => Promise<T>): Promise<T>;
  /** Deletes the row. Never rejects. */
  leave(): Promise<void>;
}

/** After this long without a renewal, others delete a worker's row. */
const defaultLeaseMs = 10_000;
/** The worker stops earlier by its own monotonic clock, so that no clocks need to agree. */
const safeShare = 0.8;
const renewalsInLease = 10;

/** Rejects with OutsideError. */
export async function joinWorkers(
  db: Database,
  role: string,
  leaseMs = defaultLeaseMs,
): Promise<Member> {
  const id = randomUUID();
  const end = new AbortController();
  const until = `now() + interval '${leaseMs} milliseconds'`;
  const stepMs = leaseMs / renewalsInLease;
  let safeUntil = performance.now() + leaseMs * safeShare;
  let isRenewing = false;
  await db.urgent(`insert into quorum.worker values ($1, $2, $3, ${until})`, [
    id,
    role,
    hostname(),
  ]);

  function lose(because: string): void {
    clearInterval(timer);
    end.abort(passingError(`this worker's lease has ended: ${because}`));
  }

  function holds(): boolean {
    if (performance.now() >= safeUntil) lose(`it was not renewed in the database ${db.name}`);
    return !end.signal.aborted;
  }

  async function renew(): Promise<void> {
    const sent = performance.now();
    const sql = `update quorum.worker set until = ${until} where id = $1 returning id`;
    if ((await db.urgent(sql, [id])).length === 0) return lose("its row was deleted");
    if (holds()) safeUntil = sent + leaseMs * safeShare;
    void db.query(deleteExpiredWorkers).catch(() => {});
  }

  const timer = setInterval(() => {
    if (!holds() || isRenewing) return;
    isRenewing = true;
    void renew()
      .catch(() => {})
      .finally(() => (isRenewing = false));
  }, stepMs);

  const check = (): void => {
    if (!holds()) end.signal.throwIfAborted();
  };
  return {
    id,
    lost: end.signal,
    check,
    persist: (work) => persist(work, check, stepMs / 4),
    async leave() {
      lose("it has left");
      await db.urgent("delete from quorum.worker where id = $1", [id]).catch(() => {});
    },
  };
}

const deleteExpiredWorkers =
  "delete from quorum.worker where id in " +
  "(select id from quorum.worker where until < now() for update skip locked)";

async function persist<T>(work: () => Promise<T>, check: () => void, pauseMs: number): Promise<T> {
  for (;;) {
    check();
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof OutsideError) || error.lasting) throw error;
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }
}
