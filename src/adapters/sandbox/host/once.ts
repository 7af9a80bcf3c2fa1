// Does a piece of work once per key; work that failed is done again.

export function once<T>(): (key: string, work: () => Promise<T>) => Promise<T> {
  const started = new Map<string, Promise<T>>();
  return (key, work) => {
    const result = started.get(key) ?? work();
    started.set(key, result);
    result.catch(() => started.delete(key));
    return result;
  };
}
