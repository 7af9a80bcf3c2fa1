// Remembers the results of pure functions that are asked the same thing very often.

/** Each result is kept for as long as its argument. */
export function memoizeWeakly<Key extends object, Value>(compute: (key: Key) => Value) {
  const known = new WeakMap<Key, Value>();
  return (key: Key): Value => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}

/** Above the 50,000 files of the largest repository, whose paths would otherwise never stay. */
const textsMax = 60_000;

/** All results are dropped when there are too many. */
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
