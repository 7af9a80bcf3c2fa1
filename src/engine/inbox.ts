// The durable inbox of webhook deliveries: a delivery is acknowledged once it is in here.
import type { Instant } from "../core/kernel.ts";

/** As the time of the next try: the delivery waits until the inbox is opened again. */
export const parkedUntil: Instant = Number.MAX_SAFE_INTEGER;

export interface Incoming {
  /** GitHub's delivery GUID; unsigned, so it alone does not make a delivery new. */
  readonly delivery: string;
  readonly event: string;
  /** Made from the signed body: the same fact under another GUID has the same key. */
  readonly semanticKey: string;
  /** The body as it was signed. */
  readonly payload: string;
  readonly at: Instant;
}

export interface Delivery {
  readonly delivery: string;
  readonly event: string;
  readonly payload: string;
  readonly at: Instant;
  /** How often it was claimed, this time included. */
  readonly tries: number;
}

export interface Figures {
  readonly waiting: number;
  readonly dead: number;
}

export interface Inbox {
  /**
   * Resolves when the delivery survives a power cut. `duplicate` when its id or its semantic key
   * is there already; a dead letter delivered again becomes new. Rejects when it cannot be kept.
   */
  put(incoming: Incoming): Promise<"new" | "duplicate">;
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
  figures(): Figures | Promise<Figures>;
}

// § The order in which waiting deliveries are handled: repositories in turn, each by due time.

export interface Queued {
  /** 0 for a delivery about the app or an installation. */
  readonly repository: number;
  readonly due: Instant;
}

export class InboxQueue<T extends Queued> {
  /** In the order of their turns. */
  readonly #lines = new Map<number, T[]>();

  add(one: T): void {
    const line = this.#lines.get(one.repository) ?? [];
    line.splice(line.findLastIndex(({ due }) => due <= one.due) + 1, 0, one);
    this.#lines.set(one.repository, line);
  }

  /** Removes the next one that is due; its repository's next turn comes after all others'. */
  take(now: Instant): T | null {
    for (const [repository, line] of this.#lines) {
      const [first] = line;
      if (!first || first.due > now) continue;
      line.shift();
      this.#lines.delete(repository);
      if (line.length > 0) this.#lines.set(repository, line);
      return first;
    }
    return null;
  }

  dueAt(): Instant | null {
    let soonest = Infinity;
    for (const [first] of this.#lines.values()) soonest = Math.min(soonest, first?.due ?? Infinity);
    return soonest === Infinity ? null : soonest;
  }

  /** @returns what waited for the repositories. */
  remove(wanted: (repository: number) => boolean): T[] {
    const lines = [...this.#lines].filter(([repository]) => wanted(repository));
    for (const [repository] of lines) this.#lines.delete(repository);
    return lines.flatMap(([, line]) => line);
  }
}
