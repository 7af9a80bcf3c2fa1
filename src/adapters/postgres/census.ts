// Counts the workers, the shards that none of them has, and the jobs, for the metrics.
import type { Database } from "./database.ts";

/** A dead worker's row stays until another worker deletes it, so its lease is what counts. */
const workers = `
  with live as (select id from quorum.worker where until > now())
  select (select count(*) from live) as workers, count(*) as "shardsUnowned"
  from quorum.shard where not exists (select from live where live.id = shard.worker)`;

const jobs = `
  select queue, count(*) filter (where not taken and not aborted) as waiting,
    count(*) filter (where performer is not null and result is null) as running
  from quorum.job group by queue`;

/** Rejects with OutsideError. */
export async function takeCensus(db: Database) {
  const [[counts], queues] = await Promise.all([
    db.query<{ workers: number; shardsUnowned: number }>(workers),
    db.query<{ queue: string; waiting: number; running: number }>(jobs),
  ]);
  return { workers: 0, shardsUnowned: 0, ...counts, jobs: queues };
}
