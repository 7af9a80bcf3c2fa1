// One step of a worker on a limit: a transaction under the lock of its row, safe to repeat.
import { randomUUID } from "node:crypto";
import { assert, type Instant } from "../../core/kernel.ts";
import type { Rule } from "../../engine/limits/limits.ts";
import { freshPace, Pace, type PaceState } from "../../engine/limits/pace.ts";
import type { Waiter, Waiting } from "../../engine/limits/waiting.ts";
import type { Query } from "./database.ts";

/** Its payload is a worker's id or `everybody`, a space, and the limit's name. */
export const limitChannel = "quorum_limit";
export const everybody = "all";
/** A worker with waiting calls steps at least this often, because a death sends no notification. */
export const pollMs = 1000;
/** A worker that has not stepped for this long is not waited for. */
const claimMs = 3 * pollMs;

export interface HeldSlot {
  /** When it was counted, by the database's clock. */
  readonly at: Instant;
  /** When its caller got it, by `performance.now()`. */
  readonly givenAt: number;
  /** Set when its caller has left. */
  usedTokens?: number;
}

/** What a worker brings to a step, which changes none of it. */
export interface Own {
  readonly name: string;
  readonly rule: Rule;
  readonly worker: string;
  readonly waiting: Waiting;
  /** Callers that want to take over a slot. */
  readonly heirs: Waiting;
  readonly slots: ReadonlyMap<string, HeldSlot>;
  /** The end of a pause that this worker was asked for, by `performance.now()`. */
  pausedUntil: number;
}

interface State extends PaceState {
  /** For each worker with waiting calls: since when its next repository has waited. */
  claims: { worker: string; since: Instant; at: Instant }[];
}

const sql = {
  lock: `
    insert into quorum.rate_limit values ($1, $2) on conflict (name) do update set name = $1
    returning state, (extract(epoch from clock_timestamp()) * 1000)::float8 as now`,
  // By what is held, not by what has ended: this also frees the slots of a commit whose answer
  // was lost.
  free: `
    with freed as (
      delete from quorum.slot where name = $1 and worker = $2 and id <> all($3) returning id, tokens
    )
    select (select coalesce(json_agg(freed), '[]') from freed) as freed,
      (select count(*) from quorum.slot where name = $1) as before`,
  inherit: "update quorum.slot set worker = $2, id = $3 where name = $1 and id = $4 returning id",
  save: `
    with taken as (
      insert into quorum.slot select id, $1, $2, tokens
      from unnest($3::text[], $4::float8[]) as given (id, tokens)
    ), saved as (update quorum.rate_limit set state = $5 where name = $1)
    select pg_notify('${limitChannel}', $6::text || ' ' || $1) where $6 is not null`,
};

export async function step(query: Query, own: Own) {
  const { name, rule, worker } = own;
  const began = performance.now();
  const left = new Map([...own.slots].filter(([, slot]) => slot.usedTokens !== undefined));
  const held = [...own.slots.keys()].filter((id) => !left.has(id));
  const fresh = JSON.stringify({ ...freshPace(), claims: [] });
  const { state, now } = only(await query<{ state: State; now: Instant }>(sql.lock, [name, fresh]));
  const offsetMs = now - performance.now();
  const pace = new Pace(state, rule, now);
  const isNewPause = own.pausedUntil > began;
  if (isNewPause) pace.pause(own.pausedUntil - began);

  type Freed = { freed: { id: string; tokens: number }[]; before: number };
  const { freed, before } = only(await query<Freed>(sql.free, [name, worker, held]));
  for (const { id, tokens } of freed) {
    const slot = left.get(id);
    pace.giveBack(tokens, slot?.usedTokens ?? 0);
    if (slot) pace.postpone(slot.at, now - (began - slot.givenAt));
  }
  const isPaused = state.pausedUntil > now;
  const inherited = isPaused ? [] : await inherit(query, own);

  const rivals = state.claims.filter((one) => one.worker !== worker && one.at > now - claimMs);
  const [rival] = rivals.toSorted((a, b) => a.since - b.since);
  const running = before - freed.length;
  const { since, refused, againAt, admitted } = own.waiting.decide(
    rule,
    pace,
    running,
    rival?.since,
  );
  state.claims = since === null ? rivals : [...rivals, { worker, since, at: now }];
  const hasRoom = running + admitted.length < rule.atOnceMax;
  const next = hasRoom && rival && rival.since < (since ?? Infinity) ? rival.worker : null;
  const given = admitted.map((waiter) => ({ waiter, id: randomUUID() }));
  const slots = [given.map(({ id }) => id), admitted.map(({ tokens = 0 }) => tokens)];
  const told = isNewPause ? everybody : next;
  await query(sql.save, [name, worker, ...slots, JSON.stringify(state), told]);
  const wakeAt = Math.min(againAt, isPaused ? state.pausedUntil : Infinity);
  return { state, now, offsetMs, left: [...left.keys()], given, inherited, refused, wakeAt };
}

function only<Row>([row]: readonly Row[]): Row {
  assert(row !== undefined, "the statement returns a row");
  return row;
}

/** A slot gets a new id, so that its first holder can no longer free it. Null: it is gone. */
async function inherit(query: Query, { name, worker, heirs }: Own) {
  const inherited: { readonly waiter: Waiter; readonly id: string | null }[] = [];
  for (const waiter of heirs.all()) {
    const values = [name, worker, randomUUID(), waiter.slot];
    const [row] = await query<{ id: string }>(sql.inherit, values);
    inherited.push({ waiter, id: row?.id ?? null });
  }
  return inherited;
}
