// The inbox on PostgreSQL. Any process stores deliveries; a worker fetches those of its shards
// ahead, a few for each repository.
import { z } from "zod";
import {
  InboxQueue,
  parkedUntil,
  type Delivery,
  type Inbox,
  type IncomingDelivery,
  type QueuedDelivery,
} from "../../engine/inbox.ts";
import { makeSharedReads } from "../../engine/limits/queues.ts";
import { OutsideError } from "../../engine/ports.ts";
import { redact } from "../../engine/secrets.ts";
import type { Database } from "./database.ts";
import { shardOf, shards } from "./schema.ts";
import type { ShardedStore, ShardParts } from "./shards.ts";

type Fetched = Delivery & QueuedDelivery;

export interface WorkerInbox extends Inbox, ShardedStore {
  /** Fetches what has arrived, then calls `arrived` if there was something. Never rejects. */
  refresh(): Promise<void>;
}

/** For each repository, at most this many deliveries that were never tried are in memory. */
const aheadMax = 32;
/** So that one query stays within its time limit. Each repository's first delivery goes first. */
const aheadInAllMax = 1000;

const inShards = `state = 'new' and repository % ${shards} = any($1)`;
const selectNext = `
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

  async function fetchNext(): Promise<void> {
    const before = drops;
    const rows = await db.query<Fetched>(selectNext, [
      [...owned.uses.keys()],
      [...tried],
      [...fresh],
    ]);
    // Another worker may have had one of the shards in the meantime.
    if (drops !== before) return;
    for (const row of rows) {
      fresh.add(row.delivery);
      queue.add(row);
    }
    if (rows.length > 0) arrived();
  }
  const share = makeSharedReads<void>();
  /** A failure waits for the next call. */
  const refresh = () => share("inbox", fetchNext).catch(() => {});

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
      const reason = withoutNul(redact(because).slice(0, 1000));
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

// The part of the inbox that needs no lease: storing a delivery, and questions about all of them.

type Intake = Pick<Inbox, "put" | "holds" | "seen" | "prune" | "figures">;

export const inboxChannel = "quorum_inbox";

/** GitHub waits 10 s for the response to a webhook. */
const patienceMs = 7000;
const pauseMs = 250;

const insertDelivery = `
  with revived as (
    update quorum.inbox set state = 'new', tries = 0, due = $5, payload = $4
    where semantic = $2 and state = 'dead' returning repository
  ), added as (
    insert into quorum.inbox (delivery, semantic, event, payload, at, due, repository)
    values ($1, $2, $3, $4, $5, $5, $6) on conflict do nothing returning repository
  )
  select pg_notify('${inboxChannel}', repository::text)
  from (table revived union table added) as new`;
const selectSeen =
  "select from quorum.inbox where semantic >= $1 and semantic < $1 || chr(1114111) " +
  "and at >= $2 and state <> 'dead' limit 1";
/** So that one statement stays within its time limit. */
const prunedAtOnce = 10_000;
const deleteOld = `
  delete from quorum.inbox where state <> 'new' and delivery = any(array(
    select delivery from quorum.inbox where state <> 'new' and at < $1 limit ${prunedAtOnce}
  )) returning 1`;
const selectFigures =
  "select count(*) filter (where state = 'new') as waiting, " +
  "count(*) filter (where state = 'dead') as dead from quorum.inbox where state <> 'done'";

/** PostgreSQL's text cannot hold NUL. */
export const withoutNul = (text: string): string => text.replaceAll("\0", "\uFFFD");

const payloadShape = z.object({ repository: z.object({ id: z.int().nonnegative() }) });
export const repositoryIn = (payload: string): number =>
  payloadShape.safeParse(JSON.parse(payload)).data?.repository.id ?? 0;

export function openIntake(db: Database): Intake {
  const finds = async (sql: string, ...values: unknown[]): Promise<boolean> =>
    (await db.query(sql, values)).length > 0;

  async function keep({ delivery, semanticKey, event, payload, at }: IncomingDelivery) {
    const values = [delivery, withoutNul(semanticKey), event, payload, at, repositoryIn(payload)];
    const until = performance.now() + patienceMs;
    for (;;) {
      try {
        return (await finds(insertDelivery, ...values)) ? "new" : "duplicate";
      } catch (error) {
        const mayPass = error instanceof OutsideError && !error.lasting;
        if (!mayPass || performance.now() > until) throw error;
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
      }
    }
  }

  return {
    put: keep,
    holds: (delivery) => finds("select from quorum.inbox where delivery = $1", delivery),
    seen: (prefix, since) => finds(selectSeen, withoutNul(prefix), since),
    async prune(before) {
      for (let count = prunedAtOnce; count === prunedAtOnce;) {
        count = (await db.query(deleteOld, [before])).length;
      }
    },
    async figures() {
      const [row] = await db.query<{ waiting: number; dead: number }>(selectFigures);
      return row ?? { waiting: 0, dead: 0 };
    },
  };
}
