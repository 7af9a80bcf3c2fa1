// Shares identical reads. Nobody gets the response to a request that began before they asked.

type Share<T> = (key: string, read: () => Promise<T>) => Promise<T>;

/**
 * Callers that arrive while a read is in flight share the next one, which begins when that ends.
 * So a read after a write or a webhook is always fresh, and any number at once cost two requests.
 */
export function makeShare<T>(): Share<T> {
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
