// Three ways to wait by key: a lock, a read that callers share, and a queue that is fair to all.

/** Work with the same key runs one at a time; work with different keys runs at once. */
export type KeyedLock = <T>(key: string, work: () => Promise<T>) => Promise<T>;

export function openKeyedLock(): KeyedLock {
  const tails = new Map<string, Promise<unknown>>();
  return (key, work) => {
    const mine = (tails.get(key) ?? Promise.resolve()).then(work);
    const tail = mine
      .catch(() => undefined)
      .finally(() => {
        if (tails.get(key) === tail) tails.delete(key);
      });
    tails.set(key, tail);
    return mine;
  };
}

type SharedRead<T> = (key: string, read: () => Promise<T>) => Promise<T>;

/**
 * Shares identical reads. Nobody gets the response to a request that began before they asked.
 * Callers that arrive while a read is in flight share the next one, which begins when that ends.
 * So a read after a write or a webhook is always fresh, and any number at once cost two requests.
 */
export function makeSharedReads<T>(): SharedRead<T> {
  const inFlight = new Map<string, Promise<unknown>>();
  const waiting = new Map<string, Promise<T>>();

  const next = async (key: string, read: () => Promise<T>): Promise<T> => {
    await Promise.allSettled([inFlight.get(key)]);
    waiting.delete(key);
    const response = read();
    inFlight.set(key, response);
    try {
      return await response;
    } finally {
      inFlight.delete(key);
    }
  };

  return (key, read) => {
    const shared = waiting.get(key) ?? next(key, read);
    waiting.set(key, shared);
    return shared;
  };
}

type Key = string | number | undefined;

/** Serves one key after the other, and the items of one key in order. */
export class FairQueue<T> {
  /** The key that is served next comes first. `since` is when it arrived or was last served. */
  readonly #lines = new Map<Key, { readonly items: Set<T>; readonly since: number }>();
  readonly #keys = new Map<T, Key>();

  get size(): number {
    return this.#keys.size;
  }

  add(key: Key, item: T, now = 0): void {
    const line = this.#lines.get(key) ?? { items: new Set<T>(), since: now };
    this.#lines.set(key, line);
    line.items.add(item);
    this.#keys.set(item, key);
  }

  /** Removes an item and leaves its key in its place. @returns whether it was there. */
  remove(item: T): boolean {
    const key = this.#keys.get(item);
    const items = this.#lines.get(key)?.items;
    if (!items?.delete(item)) return false;
    this.#keys.delete(item);
    if (items.size === 0) this.#lines.delete(key);
    return true;
  }

  /** Removes an item and puts its key last. @returns whether it was there. */
  serve(item: T, now = 0): boolean {
    const key = this.#keys.get(item);
    if (!this.remove(item)) return false;
    const line = this.#lines.get(key);
    this.#lines.delete(key);
    if (line) this.#lines.set(key, { items: line.items, since: now });
    return true;
  }

  /** Every item, in the order in which they would be served now. Change nothing meanwhile. */
  *inTurn(now = 0): Generator<{ readonly item: T; readonly since: number }> {
    const later: Iterator<T>[] = [];
    for (const { items, since } of this.#lines.values()) {
      const rest = items.values();
      const first = rest.next();
      if (!first.done) yield { item: first.value, since };
      later.push(rest);
    }
    for (const rest of later) {
      const next = rest.next();
      if (next.done) continue;
      yield { item: next.value, since: now };
      later.push(rest);
    }
  }
}
