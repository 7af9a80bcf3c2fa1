// Daily spending in money and tokens, for the operator's limits and for each repository's.
import type { Instant } from "../../core/kernel.ts";
import type { SpendSum } from "../../core/run/spend.ts";
import { OutsideError } from "../ports.ts";
import { dayOf, untilTomorrowMs, type DayStore } from "../stores.ts";

/** Limits for one UTC day. A measure whose limit is null is not counted. */
export type DayLimits = Readonly<Record<keyof SpendSum, number | null>>;

export interface Reservation {
  readonly kind: "reserved";
  /** Call once: replaces the reservation with the actual cost, on the day it was made. */
  readonly settle: (spent: SpendSum) => void;
}

interface OverLimit {
  readonly kind: "overLimit";
  readonly measure: keyof SpendSum;
  readonly limit: number;
  readonly retryAfterMs: number;
}

const measures = ["microUsd", "tokens"] as const;
/** One write reserves a block for this many calls, so that not every call waits for the disk. */
const blockCalls = 32;
/** The largest share of a limit that a block may take. */
const blockShare = 0.02;

/**
 * Never reserves beyond a limit, even when processes share the store. After a crash or a failed
 * write, reservations stay counted. `reserve`, `today` and `left` can fail with OutsideError.
 */
export class DayLedger {
  readonly #store: DayStore;
  readonly #limits: DayLimits;
  readonly #now: () => Instant;
  readonly #repository: number | null;
  /** What is left of the blocks, by store key: counted there, but not reserved for any call. */
  readonly #unused = new Map<string, number>();
  /** Reservations are made one at a time, so that calls that arrive together share one block. */
  #lock: Promise<unknown> | null = null;
  /** What the reservations that wait for the lock ask for. */
  readonly #queued = new Set<{ readonly most: SpendSum }>();
  readonly #writes = new Set<Promise<unknown>>();

  /**
   * @param repository null for the operator's ledger. A repository's ledger holds no blocks and
   * needs no `release`, because each of its runs opens it with limits of its own.
   */
  constructor(
    store: DayStore,
    limits: DayLimits,
    now: () => Instant,
    repository: number | null = null,
  ) {
    this.#store = store;
    this.#limits = limits;
    this.#now = now;
    this.#repository = repository;
  }

  /**
   * Durably reserves a call's maximum cost in both measures, or in neither. `left` counts it from
   * the moment of this call.
   */
  async reserve(most: SpendSum): Promise<Reservation | OverLimit> {
    const place = { most };
    this.#queued.add(place);
    while (this.#lock) await this.#lock;
    this.#queued.delete(place);
    const reserving = this.#reserve(most);
    const next = (): null => (this.#lock = null);
    this.#lock = reserving.then(next, next);
    return await reserving;
  }

  async #reserve(most: SpendSum): Promise<Reservation | OverLimit> {
    const held = new Map<keyof SpendSum, string>();
    const settle = (spent: SpendSum): void => {
      for (const [measure, key] of held) this.#refund(key, most[measure] - spent[measure]);
      if (!this.#holdsBlocks()) this.#returnBlocks();
    };
    const outcomes = await Promise.allSettled(
      measures.map(async (measure): Promise<OverLimit | null> => {
        const [key, limit] = [this.#key(measure), this.#limits[measure]];
        if (limit === null) return null;
        if (!(await this.#take(key, most[measure], limit))) {
          return { kind: "overLimit", measure, limit, retryAfterMs: untilTomorrowMs(this.#now()) };
        }
        held.set(measure, key);
        return null;
      }),
    );
    for (const outcome of outcomes) {
      if (outcome.status === "fulfilled" && outcome.value === null) continue;
      settle({ microUsd: 0, tokens: 0 });
      if (outcome.status === "rejected") throw outcome.reason;
      if (outcome.value) return outcome.value;
    }
    return { kind: "reserved", settle };
  }

  /** What is spent or reserved today. */
  today(measure: keyof SpendSum): number {
    if (this.#limits[measure] === null) return 0;
    const key = this.#key(measure);
    const counted = this.#store.read(key) - (this.#unused.get(key) ?? 0);
    return [...this.#queued].reduce((sum, { most }) => sum + most[measure], counted);
  }

  /** What can still be reserved today; Infinity without a limit. */
  left(): SpendSum {
    const left = (measure: keyof SpendSum) =>
      (this.#limits[measure] ?? Infinity) - this.today(measure);
    return { microUsd: left("microUsd"), tokens: left("tokens") };
  }

  /** Returns the unused part of every block to the store. Call it before the process ends. */
  async release(): Promise<void> {
    this.#returnBlocks();
    await Promise.all(this.#writes);
  }

  #holdsBlocks(): boolean {
    return this.#repository === null && !this.#store.isRemote;
  }

  #returnBlocks(): void {
    for (const [key, unused] of this.#unused) this.#add(key, -unused);
    this.#unused.clear();
  }

  async #take(key: string, amount: number, limit: number): Promise<boolean> {
    const current = measures.map((measure) => this.#key(measure));
    if ([...this.#unused.keys()].some((held) => !current.includes(held))) this.#returnBlocks();
    const own = Math.min(amount, this.#unused.get(key) ?? 0);
    const lacking = amount - own;
    this.#credit(key, -own);
    if (lacking <= 0) return true;
    const block = this.#holdsBlocks() ? Math.min(amount * blockCalls, limit * blockShare) : 0;
    let credit = own;
    try {
      for (const size of (block > lacking ? [block, lacking] : [lacking]).map(Math.ceil)) {
        if (!(await this.#store.reserve(key, size, limit))) continue;
        credit = size - lacking;
        return true;
      }
      return false;
    } finally {
      this.#credit(key, credit);
    }
  }

  /** @param amount negative when a call cost more than its reservation. */
  #refund(key: string, amount: number): void {
    const overrun = Math.max(0, Math.ceil(-amount - (this.#unused.get(key) ?? 0)));
    this.#add(key, overrun);
    this.#credit(key, amount + overrun);
  }

  #credit(key: string, amount: number): void {
    this.#unused.set(key, (this.#unused.get(key) ?? 0) + amount);
  }

  #add(key: string, amount: number): void {
    if (amount === 0) return;
    const write = this.#store
      .add(key, amount)
      .catch((error: unknown) => error instanceof OutsideError || Promise.reject(error))
      .finally(() => this.#writes.delete(write));
    this.#writes.add(write);
  }

  /** These keys are stored, so their format is fixed. */
  #key(measure: keyof SpendSum): string {
    const scope = this.#repository === null ? "" : ` repository ${this.#repository}`;
    return `${dayOf(this.#now())}${scope}${measure === "tokens" ? " tokens" : ""}`;
  }
}
