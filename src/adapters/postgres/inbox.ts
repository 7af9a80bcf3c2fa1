// The inbox of a worker's shards: the next deliveries of each repository are fetched ahead.
import { InboxQueue, type Queued } from "../../engine/inbox-queue.ts";
import { parkedUntil, type Delivery, type Inbox } from "../../engine/inbox.ts";
import { redact } from "../../engine/secrets.ts";
import { openIntake, storable } from "./intake.ts";
import { shardOf, shards } from "./schema.ts";
import type { Sharded, ShardParts } from "./shards.ts";

type Fetched = Delivery & Queued;

export interface WorkerInbox extends Inbox, Sharded {
  /** Fetches what has arrived, then calls `arrived` if there was something. Never rejects. */
  refresh(): Promise<void>;
}

/** For each repository, at most this many deliveries that were never tried are in memory. */
const aheadMax = 32;
/** So that one query stays within its time limit. Each repository's first delivery goes first. */
const aheadInAllMax = 1000;

const inShards = `state = 'new' and repository % ${shards} = any($1)`;
const next = `
  select delivery, event, payload, at, tries, due, repository from quorum.inbox
  where delivery <> all($3) and delivery in (
    select delivery from (
      select delivery, due,
        row_number() over (partition by repository order by due, number) as place
      from quorum.inbox where ${inShards} and due < ${parkedUntil} and delivery <> all($2)
    ) as waiting where place <= ${aheadMax} order by place, due, delivery limit ${aheadInAllMax}
  ) order by due, number`;
const unpark = `
  update quorum.inbox set due = at, tries = 0 where ${inShards} and due = ${parkedUntil}`;

export function openInbox(parts: ShardParts, arrived: () => void): WorkerInbox {
  const { db, writer, owned } = parts;
  const intake = openIntake(db);
  const queue = new InboxQueue<Fetched>();
  const claimed = new Map<string, { readonly one: Fetched; readonly release: () => void }>();
  /** What is in memory, until its last mark is committed. */
  const [fresh, tried] = [new Set<string>(), new Set<string>()];
  let drops = 0;

  const refresh = coalesced(async () => {
    const before = drops;
    const rows = await db.query<Fetched>(next, [[...owned.uses.keys()], [...tried], [...fresh]]);
    // Another worker may have had one of the shards in the meantime.
    if (drops !== before) return;
    for (const row of rows) {
      fresh.add(row.delivery);
      queue.add(row);
    }
    if (rows.length > 0) arrived();
  });

  const mark = (delivery: string, change: string, ...values: unknown[]): void =>
    writer.write(`update quorum.inbox set ${change} where delivery = $1`, [delivery, ...values]);

  function settle(delivery: string, again: number | null): void {
    const held = claimed.get(delivery);
    claimed.delete(delivery);
    held?.release();
    if (held && again !== null && again !== parkedUntil) queue.add({ ...held.one, due: again });
    else void forget(delivery).catch(() => {});
  }

  async function forget(delivery: string): Promise<void> {
    await writer.flush();
    tried.delete(delivery);
    await refresh();
  }

  return {
    ...intake,
    refresh,
    put: (incoming) => intake.put(incoming).finally(refresh),
    claim(now) {
      const first = queue.take(now);
      if (!first) return null;
      const one = { ...first, tries: first.tries + 1 };
      fresh.delete(one.delivery);
      tried.add(one.delivery);
      claimed.set(one.delivery, { one, release: owned.hold(one.repository) });
      mark(one.delivery, "tries = tries + 1");
      return one;
    },
    done(delivery) {
      mark(delivery, "state = 'done', payload = ''");
      settle(delivery, null);
    },
    failed(delivery, because, again) {
      const reason = storable(redact(because).slice(0, 1000));
      if (again === null) mark(delivery, "state = 'dead', because = $2", reason);
      else mark(delivery, "due = $3, because = $2", reason, Math.ceil(again));
      settle(delivery, again);
    },
    dueAt: () => queue.dueAt(),
    load: (shard) => db.query(unpark, [[shard]]).then(() => () => void refresh()),
    drop(shard) {
      drops += 1;
      for (const { delivery } of queue.remove((repository) => shardOf(repository) === shard)) {
        fresh.delete(delivery);
        tried.delete(delivery);
      }
    },
  };
}

/** Calls that come while the job runs share the one after it. A failure waits for the next call. */
function coalesced(job: () => Promise<void>): () => Promise<void> {
  let current = Promise.resolve();
  let following: Promise<void> | null = null;
  return () =>
    (following ??= current.then(() => {
      following = null;
      return (current = job().catch(() => {}));
    }));
}
