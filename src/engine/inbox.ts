// The durable inbox of webhook deliveries: a delivery is acknowledged once it is in here.
import type { Instant } from "../core/kernel.ts";

/** As the time of the next try: the delivery waits until the inbox is opened again. */
export const parkedUntil: Instant = Number.MAX_SAFE_INTEGER;

export interface IncomingDelivery {
  /** GitHub's delivery GUID; unsigned, so it alone does not make a delivery new. */
  readonly delivery: string;
  readonly event: string;
  /** Made from the signed body: the same fact under another GUID has the same key. */
  readonly semanticKey: string;
  /** The body as it was signed. */
  readonly payload: string;
  readonly at: Instant;
}

export interface Delivery extends Omit<IncomingDelivery, "semanticKey"> {
  /** How often it was claimed, this time included. */
  readonly tries: number;
}

export interface InboxFigures {
  readonly waiting: number;
  readonly dead: number;
}

export interface Inbox {
  /**
   * Resolves when the delivery survives a power cut. `duplicate` when its id or its semantic key
   * is there already; a dead letter delivered again becomes new. Rejects when it cannot be kept.
   */
  put(incoming: IncomingDelivery): Promise<"new" | "duplicate">;
  /** The next delivery that is due and not claimed, from each repository in turn; or null. */
  claim(now: Instant): Delivery | null;
  done(delivery: string): void;
  /** Puts it back until `again`, at once; null makes it a dead letter. */
  failed(delivery: string, because: string, again: Instant | null): void;
  /** When the next waiting delivery becomes due; null when none waits. */
  dueAt(): Instant | null;
  /** Whether a delivery with this id was ever put. */
  holds(delivery: string): boolean | Promise<boolean>;
  /**
   * Whether something whose semantic key starts like this was put at or after an instant; dead
   * letters do not count, for they may be handled when they come again.
   */
  seen(semanticPrefix: string, since: Instant): boolean | Promise<boolean>;
  /** Forgets what came before an instant and waits no more: done, or given up. */
  prune(before: Instant): void | Promise<void>;
  figures(): InboxFigures | Promise<InboxFigures>;
}

export interface QueuedDelivery {
  /** 0 for a delivery about the app or an installation. */
  readonly repository: number;
  readonly due: Instant;
}

/** A fair queue of waiting deliveries: one repository after the other, and each by due time. */
export class InboxQueue<T extends QueuedDelivery> {
  /** By repository; the one that is served next comes first. */
  readonly #queues = new Map<number, T[]>();

  add(one: T): void {
    const queue = this.#queues.get(one.repository) ?? [];
    queue.splice(queue.findLastIndex(({ due }) => due <= one.due) + 1, 0, one);
    this.#queues.set(one.repository, queue);
  }

  /** Removes the next one that is due; its repository then goes behind all others. */
  take(now: Instant): T | null {
    for (const [repository, queue] of this.#queues) {
      const [first] = queue;
      if (!first || first.due > now) continue;
      queue.shift();
      this.#queues.delete(repository);
      if (queue.length > 0) this.#queues.set(repository, queue);
      return first;
    }
    return null;
  }

  dueAt(): Instant | null {
    let soonest = Infinity;
    for (const [first] of this.#queues.values())
      soonest = Math.min(soonest, first?.due ?? Infinity);
    return soonest === Infinity ? null : soonest;
  }

  /** @returns what waited for the repositories. */
  remove(wanted: (repository: number) => boolean): T[] {
    const queues = [...this.#queues].filter(([repository]) => wanted(repository));
    for (const [repository] of queues) this.#queues.delete(repository);
    return queues.flatMap(([, queue]) => queue);
  }
}
