// Remembers the results of pure functions that are asked about every file, for every change.

/** Each result is kept for as long as its argument. */
export function memoizeWeakly<Key extends object, Value>(compute: (key: Key) => Value) {
  const known = new WeakMap<Key, Value>();
  return (key: Key): Value => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}

/** Above the 50,000 files of the largest repository, whose paths would otherwise never stay. */
const pathsMax = 60_000;

/** All results are dropped when there are too many. */
export function memoizeByPath<Value extends object | string | boolean | null>(
  compute: (path: string) => Value,
) {
  const known = new Map<string, Value>();
  return (path: string): Value => {
    const found = known.get(path);
    if (found !== undefined) return found;
    if (known.size >= pathsMax) known.clear();
    const value = compute(path);
    known.set(path, value);
    return value;
  };
}
