// Basics shared by all modules: results, brands, instants, assertions, memoizing and digests.
import { hash } from "node:crypto";

declare const brand: unique symbol;

/** A value that only its parser can make. */
export type Brand<T, Name extends string> = T & { readonly [brand]: Name };

/** Milliseconds since 1970-01-01T00:00:00Z; comes from the Clock port, never from the machine. */
export type Instant = number;

/** A git object id, 40 lowercase hex digits. */
export type Sha = Brand<string, "Sha">;

export type Result<T, E> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: E };

export const ok = <T>(value: T): { readonly ok: true; readonly value: T } => ({ ok: true, value });

export const no = <E>(error: E): { readonly ok: false; readonly error: E } => ({
  ok: false,
  error,
});

/** Throws when an invariant is broken. Never used for outside errors. */
export function assert(truth: boolean, what: string): asserts truth {
  if (!truth) throw new Error(`A bug in Quorum: ${what}`);
}

/** The end of a switch over a union: compiles only when every member was matched. */
export function unreachable(value: never): never {
  throw new Error(`A bug in Quorum: unexpected ${JSON.stringify(value)}`);
}

/** @returns the sha, or null when the text is not 40 lowercase hex digits. */
export function parseSha(text: string): Sha | null {
  return /^[0-9a-f]{40}$/.test(text) ? (text as Sha) : null;
}

/** For an id that comes from git or GitHub itself. Throws if it is not a sha. */
export function sha(text: string): Sha {
  const parsed = parseSha(text);
  assert(parsed !== null, `not a sha: ${text.slice(0, 60)}`);
  return parsed;
}

/** A commit as people read it. */
export const shortSha = (sha: string): string => sha.slice(0, 12);

/** Remembers the results of a pure function, each for as long as its argument lives. */
export function memoizeWeakly<Key extends object, Value>(compute: (key: Key) => Value) {
  const known = new WeakMap<Key, Value>();
  return (key: Key): Value => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}

/** Of the items with the same key, only the first. */
export const firstOfEach = <T>(items: readonly T[], keyOf: (item: T) => unknown): T[] =>
  [...Map.groupBy(items, keyOf).values()].flatMap((same) => same.slice(0, 1));

/** More than the 50,000 paths of the largest repository, so that all of them fit. */
const textsMax = 60_000;

/** Remembers the results of a pure function of a text, and drops them all when it is full. */
export function memoizeByText<Value extends object | string | boolean | null>(
  compute: (text: string) => Value,
) {
  const known = new Map<string, Value>();
  return (text: string): Value => {
    const found = known.get(text);
    if (found !== undefined) return found;
    if (known.size >= textsMax) known.clear();
    const value = compute(text);
    known.set(text, value);
    return value;
  };
}

/** SHA-256 (FIPS 180-4) of the text's UTF-8 bytes. @returns 64 lowercase hex digits. */
export const digest = (text: string): string => hash("sha256", text);

/** What the work returns, or the fallback if it throws. */
export function orElse<T, U>(work: () => T, fallback: U): T | U {
  try {
    return work();
  } catch {
    return fallback;
  }
}

/** The fields that have a value, for a type whose optional fields may not be `undefined`. */
export const definedFields = <T extends object>(fields: T) =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as {
    [Key in keyof T]?: Exclude<T[Key], undefined>;
  };

/** The largest whole number up to `high` that fits, as all below it do; `low` if no other does. */
export function largestFitting(low: number, high: number, fits: (n: number) => boolean): number {
  if (low >= high) return low;
  const middle = Math.ceil((low + high) / 2);
  return fits(middle) ? largestFitting(middle, high, fits) : largestFitting(low, middle - 1, fits);
}

/** The items that are not among `others`, in a time that suits the names of a whole suite. */
export function without<T>(items: readonly T[], others: readonly T[]): readonly T[] {
  const excluded = new Set(others);
  return items.filter((one) => !excluded.has(one));
}

/** The first item of each list, then the second of each, and so on. */
export function inTurns<T>(lists: readonly (readonly T[])[]): readonly T[] {
  const length = Math.max(0, ...lists.map((one) => one.length));
  return Array.from({ length }, (_, i) => lists.flatMap((one) => one.slice(i, i + 1))).flat();
}
