// Reads what waits in the inbox, which shared limits are in use, and which workers and queued jobs
// there are, for the dashboard and the metrics.
import type { Instant } from "../../core/kernel.ts";
import type { DayLimits } from "../../engine/budget/daily-limits.ts";
import {
  dayUses,
  slotUses,
  type Backlog,
  type Health,
  type LimitUse,
  type WorkerState,
} from "../../engine/dashboard-ports.ts";
import { dayOf } from "../../engine/stores.ts";
import type { Database } from "./database.ts";

const sql = {
  backlog: `
    select repository, count(*) filter (where state = 'new') as waiting,
      count(*) filter (where state = 'dead') as dead,
      min(at) filter (where state = 'new') as since, max(because) as because
    from quorum.inbox where state <> 'done' group by repository`,
  totals: `
    select (select max(at) from quorum.inbox) as "deliveredAt",
      coalesce((select micro from quorum.day where day = $1), 0) as "microUsd",
      coalesce((select micro from quorum.day where day = $1 || ' tokens'), 0) as tokens,
      (select count(*) from quorum.shard s left join quorum.worker w on w.id = s.worker
        where w.until is null or w.until < now()) as orphans`,
  slots: `
    select name, coalesce(running, 0) as running,
      greatest(0, (state ->> 'pausedUntil')::float8 - extract(epoch from now())::float8 * 1000)
        as "pausedMs"
    from quorum.rate_limit
      left join (select name, count(*) as running from quorum.slot group by name) s using (name)`,
  jobs: `
    select initcap(queue) || ' jobs' as name, 'slots' as unit, null as "limit",
      count(*) filter (where taken and result is null) as used,
      count(*) filter (where not taken) as waiting
    from quorum.job group by queue order by queue`,
  workers: `
    select id, role, host, until > now() as "isAlive",
      (select count(*) from quorum.shard where worker = w.id) as shards
    from quorum.worker w order by host, id`,
};

interface Totals {
  readonly deliveredAt: Instant | null;
  readonly microUsd: number;
  readonly tokens: number;
  readonly orphans: number;
}

/** Rejects with OutsideError. @param day null in the role `web`, which has no model settings. */
export async function readHealth(
  db: Database,
  day: DayLimits | null,
  now: Instant,
): Promise<Health> {
  const backlog = await db.query<Backlog>(sql.backlog);
  const workers = await db.query<WorkerState>(sql.workers);
  const [totals] = await db.query<Totals>(sql.totals, [dayOf(now)]);
  const { deliveredAt = null, microUsd = 0, tokens = 0, orphans = 0 } = totals ?? {};
  const limits = [
    ...dayUses({ microUsd, tokens }, day),
    ...(await db.query<LimitUse>(sql.jobs)),
    ...slotUses(await db.query<{ name: string; running: number; pausedMs: number }>(sql.slots)),
  ];
  return { backlog, deliveredAt, workers, orphans, limits };
}

/** A dead worker's row stays until another worker deletes it, so its lease is what counts. */
const countWorkers = `
  with live as (select id from quorum.worker where until > now())
  select (select count(*) from live) as workers, count(*) as "shardsUnowned"
  from quorum.shard where not exists (select from live where live.id = shard.worker)`;

const countJobs = `
  select queue, count(*) filter (where not taken and not aborted) as waiting,
    count(*) filter (where performer is not null and result is null) as running
  from quorum.job group by queue`;

/**
 * Counts the workers, the shards that none of them has, and the jobs. Rejects with OutsideError.
 */
export async function takeCensus(db: Database) {
  const [[counts], queues] = await Promise.all([
    db.query<{ workers: number; shardsUnowned: number }>(countWorkers),
    db.query<{ queue: string; waiting: number; running: number }>(countJobs),
  ]);
  return { workers: 0, shardsUnowned: 0, ...counts, jobs: queues };
}
