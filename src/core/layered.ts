// A map with a few changes, which shares everything else with the map that it was made from.

/** Null stands for a deleted key. */
type Changes<K, V> = ReadonlyMap<K, V | null>;

/** Beyond so many changes, a copy is quicker to read and hardly slower to make. */
const changesMax = 200;

/** Iterates like a copy of the base to which the changes were applied. */
class Layered<K, V extends object> implements ReadonlyMap<K, V> {
  readonly base: ReadonlyMap<K, V>;
  readonly changes: Changes<K, V>;
  readonly size: number;

  constructor(base: ReadonlyMap<K, V>, changes: Changes<K, V>) {
    [this.base, this.changes, this.size] = [base, changes, base.size];
    for (const [key, value] of changes) this.size += Number(value !== null) - Number(base.has(key));
  }

  get(key: K): V | undefined {
    const changed = this.changes.get(key);
    return changed === undefined ? this.base.get(key) : (changed ?? undefined);
  }

  has(key: K): boolean {
    return this.get(key) !== undefined;
  }

  forEach(visit: (value: V, key: K, map: ReadonlyMap<K, V>) => void): void {
    this.base.forEach((old, key) => {
      const changed = this.changes.get(key);
      if (changed !== null) visit(changed ?? old, key, this);
    });
    this.changes.forEach((value, key) => value && !this.base.has(key) && visit(value, key, this));
  }

  #list<T>(pick: (value: V, key: K) => T): ArrayIterator<T> {
    const all: T[] = [];
    this.forEach((value, key) => all.push(pick(value, key)));
    return all.values();
  }

  keys(): MapIterator<K> {
    return this.#list((_, key) => key);
  }

  values(): MapIterator<V> {
    return this.#list((value) => value);
  }

  entries(): MapIterator<[K, V]> {
    return this.#list((value, key): [K, V] => [key, value]);
  }

  [Symbol.iterator](): MapIterator<[K, V]> {
    return this.entries();
  }
}

const none: Changes<never, never> = new Map<never, never>();

/** What is known of `base` holds for the map, except at the keys of `changes`. */
export const layersOf = <K, V extends object>(
  map: ReadonlyMap<K, V>,
): { readonly base: ReadonlyMap<K, V>; readonly changes: Changes<K, V> } =>
  map instanceof Layered ? (map as Layered<K, V>) : { base: map, changes: none };

/** The map after the changes, in the order given. It must never change itself. */
export function applyChanges<K, V extends object>(
  map: ReadonlyMap<K, V>,
  more: readonly (readonly [K, V | null])[],
): ReadonlyMap<K, V> {
  const { base, changes: earlier } = layersOf(map);
  const changes = new Map(earlier);
  for (const [key, value] of more) {
    if (value === (base.get(key) ?? null)) changes.delete(key);
    else changes.set(key, value);
  }
  if (changes.size === 0) return base;
  const layered = new Layered(base, changes);
  if (changes.size <= changesMax) return layered;
  const copy = new Map<K, V>();
  layered.forEach((value, key) => copy.set(key, value));
  return copy;
}
