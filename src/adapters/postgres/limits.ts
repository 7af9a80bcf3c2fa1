// Limits that hold over all workers: a slot is a row, and instants are those of the database.
import { limitsOf } from "../../engine/limits/limits.ts";
import type { Ask, Entry, Limit, Limits, LimitView, Rule } from "../../engine/limits/limits.ts";
import { freshPace, Pace, type PaceState } from "../../engine/limits/pace.ts";
import { Waiting, type Waiter } from "../../engine/limits/waiting.ts";
import { causeOf } from "../../engine/log.ts";
import type { Database } from "./database.ts";
import { everybody, limitChannel, pollMs, step, type HeldSlot, type Own } from "./limit-step.ts";
import type { Member } from "./member.ts";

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
  readonly #own: Own;
  /** As of the latest step. */
  #state: PaceState = freshPace();
  /** The database's clock minus `performance.now()`. It only orders callers and serves `view`. */
  #offsetMs = 0;
  #isStepping = false;
  #isDue = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(db: Database, member: Member, name: string, rule: Rule) {
    [this.#db, this.#member] = [db, member];
    const queues = { waiting: new Waiting(), heirs: new Waiting() };
    this.#own = { name, rule, worker: member.id, slots: this.#slots, pausedUntil: 0, ...queues };
    this.#isStepping = true;
    this.known = this.#step();
    void this.known.then(() => this.#stepWhileDue());
  }

  async enter(ask: Ask): Promise<Entry> {
    await this.known;
    const waitIn = (queue: Waiting) => queue.wait(ask, this.#now(), () => this.move());
    const inherited = ask.slot === undefined ? null : await waitIn(this.#own.heirs);
    return inherited?.kind === "slot" ? inherited : await waitIn(this.#own.waiting);
  }

  pause(ms: number): void {
    this.#own.pausedUntil = Math.max(this.#own.pausedUntil, performance.now() + ms);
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
        return this.#db.transaction((query) => step(query, { ...own, pausedUntil }));
      });
      this.#member.check();
      if (own.pausedUntil === pausedUntil) own.pausedUntil = 0;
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
      if (waiting.size + heirs.size === 0) return;
      const waitMs = Math.min(pollMs, Math.ceil(done.wakeAt - this.#now()));
      this.#timer = setTimeout(() => this.move(), Math.max(1, waitMs));
    } catch (error) {
      const ended: Entry = { kind: "ended", because: causeOf(error) };
      for (const queue of [heirs, waiting]) queue.all().forEach((one) => queue.dismiss(one, ended));
    }
  }

  #give(queue: Waiting, waiter: Waiter, id: string, at: number): void {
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
