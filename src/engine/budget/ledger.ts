// Daily spending in money and tokens, for the operator's limits and for each repository's.
import type { Instant } from "../../core/kernel.ts";
import type { Sum } from "../../core/run/budget/spend.ts";
import { dayOf, untilTomorrowMs, type DayStore } from "../day-store.ts";
import { OutsideError } from "../ports.ts";

/** Limits for one UTC day. A measure whose limit is null is not counted. */
export type DayLimits = Readonly<Record<keyof Sum, number | null>>;

export interface Reservation {
  readonly kind: "reserved";
  /** Call once: replaces the reservation with the actual cost, on the day it was made. */
  readonly settle: (spent: Sum) => void;
}

interface OverLimit {
  readonly kind: "overLimit";
  readonly measure: keyof Sum;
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
 * write, reservations stay counted. `reserve`, `today` and `left` throw the store's OutsideError.
 */
export class DayLedger {
  readonly #store: DayStore;
  readonly #limits: DayLimits;
  readonly #now: () => Instant;
  readonly #repository: number | null;
  /** What is left of the blocks, by store key: counted there, but not reserved for any call. */
  readonly #unused = new Map<string, number>();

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

  /** Durably reserves a call's maximum cost in both measures, or in neither. */
  reserve(most: Sum): Reservation | OverLimit {
    const held = new Map<keyof Sum, string>();
    const settle = (spent: Sum): void => {
      for (const [measure, key] of held) this.#refund(key, most[measure] - spent[measure]);
      if (this.#repository !== null) this.release();
    };
    let reserved = false;
    try {
      for (const measure of measures) {
        const limit = this.#limits[measure];
        if (limit === null) continue;
        const key = this.#key(measure);
        if (!this.#take(key, most[measure], limit)) {
          return { kind: "overLimit", measure, limit, retryAfterMs: untilTomorrowMs(this.#now()) };
        }
        held.set(measure, key);
      }
      reserved = true;
      return { kind: "reserved", settle };
    } finally {
      if (!reserved) settle({ microUsd: 0, tokens: 0 });
    }
  }

  /** What is spent or reserved today. */
  today(measure: keyof Sum): number {
    if (this.#limits[measure] === null) return 0;
    const key = this.#key(measure);
    return this.#store.read(key) - (this.#unused.get(key) ?? 0);
  }

  /** What can still be reserved today; Infinity without a limit. */
  left(): Sum {
    const left = (measure: keyof Sum) => (this.#limits[measure] ?? Infinity) - this.today(measure);
    return { microUsd: left("microUsd"), tokens: left("tokens") };
  }

  /** Returns the unused part of every block to the store. Call it before the process ends. */
  release(): void {
    for (const [key, unused] of this.#unused) this.#tryAdd(key, -unused);
    this.#unused.clear();
  }

  #take(key: string, amount: number, limit: number): boolean {
    const current = measures.map((measure) => this.#key(measure));
    if ([...this.#unused.keys()].some((held) => !current.includes(held))) this.release();
    const lacking = amount - (this.#unused.get(key) ?? 0);
    const block = this.#repository === null ? Math.min(amount * blockCalls, limit * blockShare) : 0;
    const sizes = (block > lacking ? [block, lacking] : [lacking]).map(Math.ceil);
    const taken = lacking > 0 ? sizes.find((size) => this.#store.reserve(key, size, limit)) : 0;
    if (taken === undefined) return false;
    this.#unused.set(key, taken - lacking);
    return true;
  }

  /** @param amount negative when a call cost more than its reservation. */
  #refund(key: string, amount: number): void {
    const unused = (this.#unused.get(key) ?? 0) + amount;
    const overrun = Math.max(0, Math.ceil(-unused));
    if (this.#tryAdd(key, overrun)) this.#unused.set(key, unused + overrun);
  }

  #tryAdd(key: string, amount: number): boolean {
    try {
      if (amount !== 0) this.#store.add(key, amount);
      return true;
    } catch (error) {
      if (error instanceof OutsideError) return false;
      throw error;
    }
  }

  /** These keys are stored, so their format is fixed. */
  #key(measure: keyof Sum): string {
    const scope = this.#repository === null ? "" : ` repository ${this.#repository}`;
    return `${dayOf(this.#now())}${scope}${measure === "tokens" ? " tokens" : ""}`;
  }
}
