// Limits that hold over all workers: a slot is a row, and instants are those of the database.
import { randomUUID } from "node:crypto";
import { assert, type Instant } from "../../core/kernel.ts";
import { WaitingCallers, type Waiter } from "../../engine/limits/local.ts";
import {
  freshPace,
  limitsOf,
  Pace,
  type Admission,
  type Allowance,
  type Limit,
  type LimitRule,
  type Limits,
  type LimitView,
  type PaceState,
  type SlotRequest,
} from "../../engine/limits/rates-and-pauses.ts";
import { causeOf } from "../../engine/log.ts";
import type { Database, Query } from "./database.ts";
import type { Member } from "./worker-lease.ts";

/**
 * Callers wait while the database is unavailable, until the member's lease ends. Its slots are
 * freed after that, so whoever holds one must stop when `member.lost` is aborted.
 */
export function postgresLimits(db: Database, member: Member): Limits {
  const opened = new Map<string, SharedLimit>();
  const moveAll = (): void => opened.forEach((limit) => limit.move());
  const stop = db.listen(limitChannel, (payload) => {
    if (payload === null) return moveAll();
    const [to, ...name] = payload.split(" ");
    if (to === everybody || to === member.id) opened.get(name.join(" "))?.move();
  });
  member.lost.addEventListener("abort", () => {
    stop();
    moveAll();
  });
  return limitsOf((name, rule) => {
    const limit = new SharedLimit(db, member, name, rule);
    opened.set(name, limit);
    return limit;
  });
}

class SharedLimit implements Limit {
  readonly known: Promise<void>;
  readonly #db: Database;
  readonly #member: Member;
  readonly #slots = new Map<string, HeldSlot>();
  readonly #own: WorkerSide;
  /** As of the latest step. */
  #state: PaceState = freshPace();
  /** The database's clock minus `performance.now()`. It only orders callers and serves `view`. */
  #offsetMs = 0;
  #isStepping = false;
  #isDue = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(db: Database, member: Member, name: string, rule: LimitRule) {
    [this.#db, this.#member] = [db, member];
    const queues = { waiting: new WaitingCallers(), heirs: new WaitingCallers() };
    this.#own = { name, rule, worker: member.id, slots: this.#slots, pausedUntil: 0, ...queues };
    this.#isStepping = true;
    this.known = this.#step();
    void this.known.then(() => this.#stepWhileDue());
  }

  async enter(ask: SlotRequest): Promise<Admission> {
    await this.known;
    const waitIn = (queue: WaitingCallers) => queue.wait(ask, this.#now(), () => this.move());
    const inherited = ask.slot === undefined ? null : await waitIn(this.#own.heirs);
    return inherited?.kind === "slot" ? inherited : await waitIn(this.#own.waiting);
  }

  pause(ms: number): void {
    this.#own.pausedUntil = Math.max(this.#own.pausedUntil, performance.now() + ms);
    this.move();
  }

  announce(allowances: readonly Allowance[]): void {
    this.#own.announced = allowances;
    this.move();
  }

  view(): LimitView {
    const { name, rule, waiting, pausedUntil } = this.#own;
    const pace = new Pace({ ...this.#state }, rule, this.#now());
    if (pausedUntil > 0) pace.pause(pausedUntil - performance.now());
    const running = [...this.#slots.values()].filter((slot) => slot.usedTokens === undefined);
    return { name, running: running.length, waiting: waiting.size, ...pace.view() };
  }

  /** Whatever changes during a step is served by one more. */
  move(): void {
    this.#isDue = true;
    if (!this.#isStepping) void this.#stepWhileDue();
  }

  #now(): number {
    return performance.now() + this.#offsetMs;
  }

  async #stepWhileDue(): Promise<void> {
    this.#isStepping = true;
    while (this.#isDue) {
      this.#isDue = false;
      await this.#step();
    }
    this.#isStepping = false;
  }

  async #step(): Promise<void> {
    const own = this.#own;
    const { waiting, heirs } = own;
    clearTimeout(this.#timer);
    try {
      let { pausedUntil } = own;
      const done = await this.#member.persist(() => {
        pausedUntil = own.pausedUntil;
        return this.#db.transaction((query) => stepLimit(query, own, pausedUntil));
      });
      this.#member.check();
      if (own.pausedUntil === pausedUntil) own.pausedUntil = 0;
      if (own.announced === done.announced) own.announced = undefined;
      [this.#state, this.#offsetMs] = [done.state, done.offsetMs];
      for (const id of done.left) this.#slots.delete(id);
      for (const { waiter, id } of done.given) this.#give(waiting, waiter, id, done.now);
      for (const { waiter, id } of done.inherited) {
        if (id === null) heirs.dismiss(waiter, { kind: "ended", because: "the slot is gone" });
        else this.#give(heirs, waiter, id, done.now);
      }
      for (const { waiter, waitMs } of done.refused) {
        waiting.dismiss(waiter, { kind: "tooFar", waitMs: Math.ceil(waitMs) });
      }
      waiting.explain(done.cause);
      if (waiting.size + heirs.size === 0) return;
      const waitMs = Math.min(pollMs, Math.ceil(done.wakeAt - this.#now()));
      this.#timer = setTimeout(() => this.move(), Math.max(1, waitMs));
    } catch (error) {
      const ended: Admission = { kind: "ended", because: causeOf(error) };
      for (const queue of [heirs, waiting]) queue.all().forEach((one) => queue.dismiss(one, ended));
    }
  }

  #give(queue: WaitingCallers, waiter: Waiter, id: string, at: number): void {
    // Its caller gave up during the step, so the next one frees the row.
    if (!queue.serve(waiter, at)) return;
    const slot: HeldSlot = { at, givenAt: performance.now() };
    this.#slots.set(id, slot);
    const leave = (usedTokens = waiter.tokens ?? 0): void => {
      if (slot.usedTokens !== undefined) return;
      slot.usedTokens = usedTokens;
      this.move();
    };
    waiter.resolve({ kind: "slot", id, leave });
  }
}

// One step of a worker on a limit: a transaction under the lock of its row, safe to repeat.

/** Its payload is a worker's id or `everybody`, a space, and the limit's name. */
const limitChannel = "quorum_limit";
const everybody = "all";
/** A worker with waiting calls steps at least this often, because a death sends no notification. */
const pollMs = 1000;
/** A worker that has not stepped for this long is not waited for. */
const claimMs = 3 * pollMs;

interface HeldSlot {
  /** When it was counted, by the database's clock. */
  readonly at: Instant;
  /** When its caller got it, by `performance.now()`. */
  readonly givenAt: number;
  /** Set when its caller has left. */
  usedTokens?: number;
}

/** What a worker brings to a step, which changes none of it. */
interface WorkerSide {
  readonly name: string;
  readonly rule: LimitRule;
  readonly worker: string;
  readonly waiting: WaitingCallers;
  /** Callers that want to take over a slot. */
  readonly heirs: WaitingCallers;
  readonly slots: ReadonlyMap<string, HeldSlot>;
  /** The end of a pause that this worker was asked for, by `performance.now()`. */
  pausedUntil: number;
  /** What a server has announced to this worker since its last step. */
  announced?: readonly Allowance[] | undefined;
}

interface LimitState extends PaceState {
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

async function stepLimit(query: Query, own: WorkerSide, pausedUntil: number) {
  const { name, rule, worker } = own;
  const began = performance.now();
  const left = new Map([...own.slots].filter(([, slot]) => slot.usedTokens !== undefined));
  const held = [...own.slots.keys()].filter((id) => !left.has(id));
  const fresh = JSON.stringify({ ...freshPace(), claims: [] });
  const { state, now } = onlyRow(
    await query<{ state: LimitState; now: Instant }>(sql.lock, [name, fresh]),
  );
  const offsetMs = now - performance.now();
  const pace = new Pace(state, rule, now);
  const isNewPause = pausedUntil > began;
  if (isNewPause) pace.pause(pausedUntil - began);

  type Freed = { freed: { id: string; tokens: number }[]; before: number };
  const { freed, before } = onlyRow(await query<Freed>(sql.free, [name, worker, held]));
  for (const { id, tokens } of freed) {
    const slot = left.get(id);
    pace.giveBack(tokens, slot?.usedTokens ?? 0);
    if (slot) pace.postpone(slot.at, now - (began - slot.givenAt));
  }
  const isPaused = state.pausedUntil > now;
  const inherited = isPaused ? [] : await inheritSlots(query, own);

  const rivals = state.claims.filter((one) => one.worker !== worker && one.at > now - claimMs);
  const [rival] = rivals.toSorted((a, b) => a.since - b.since);
  const running = before - freed.length;
  // A call that arrived during the queries above may have come with an announcement.
  const { announced } = own;
  if (announced) pace.announce(announced);
  const { since, refused, againAt, admitted, cause } = own.waiting.decide(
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
  const slotChanges = { left: [...left.keys()], given, inherited, refused };
  return { ...slotChanges, state, now, offsetMs, wakeAt, cause, announced };
}

function onlyRow<Row>([row]: readonly Row[]): Row {
  assert(row !== undefined, "the statement returns a row");
  return row;
}

/** A slot gets a new id, so that its first holder can no longer free it. Null: it is gone. */
async function inheritSlots(query: Query, { name, worker, heirs }: WorkerSide) {
  const inherited: { readonly waiter: Waiter; readonly id: string | null }[] = [];
  for (const waiter of heirs.all()) {
    const values = [name, worker, randomUUID(), waiter.slot];
    const [row] = await query<{ id: string }>(sql.inherit, values);
    inherited.push({ waiter, id: row?.id ?? null });
  }
  return inherited;
}
