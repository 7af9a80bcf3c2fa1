// A virtual clock for the whole app and the forge, which stands still while either is at work.
import { Transform } from "node:stream";
import { Inflate } from "node:zlib";
import { schedule } from "./schedule.ts";

/**
 * Replaces `Date.now` in this process until `close` is called.
 * @param delivered resolves when the forge has done all that a request set off.
 */
export function openVirtualTime(delivered: () => Promise<void>, start = Date.now()) {
  const working = new Set<Promise<unknown>>();
  const track = <T>(job: Promise<T>): Promise<T> => {
    const end = (): Promise<void> => delivered().finally(() => working.delete(counted));
    const counted: Promise<void> = job.then(end, end);
    working.add(counted);
    return job;
  };
  const clock = schedule(start, () => (working.size > 0 ? Promise.all(working) : null));
  // A JWT takes its time from Date, and is signed in another thread.
  const { subtle } = crypto;
  const [sign, importKey] = [subtle.sign.bind(subtle), subtle.importKey.bind(subtle)];
  const restores = [
    replace(Date, "now", clock.now),
    replace(subtle, "sign", (...all: Parameters<typeof sign>) => track(sign(...all))),
    replace(subtle, "importKey", (...all: Parameters<typeof importKey>) =>
      track(importKey(...all)),
    ),
    // So are the objects of a pack unpacked.
    replace(Inflate.prototype, "end", function (this: Inflate, ...all: unknown[]) {
      void track(new Promise((closed) => this.once("close", closed)));
      Reflect.apply(Transform.prototype.end, this, all);
      return this;
    }),
  ];
  const pass = async (ms: number): Promise<void> => {
    const end = clock.now() + ms;
    clock.at(end, () => undefined);
    await track(Promise.resolve());
    await clock.run(() => false, end - start);
  };
  return {
    clock,
    /** Stops the clock until a real job has ended. */
    track,
    send: (job: () => Promise<Response>) => track(job().then(buffered)),
    pass,
    /** Lets time pass until something is so. Throws if that takes longer than `limitMs`. */
    async within(limitMs: number, so: () => boolean | Promise<boolean>): Promise<void> {
      const end = clock.now() + limitMs;
      while (!(await so())) {
        if (clock.now() >= end) throw new Error(`not within ${limitMs} ms: ${so.toString()}`);
        await pass(Math.min(limitMs / 10, 10_000));
      }
    },
    close: (): void => restores.splice(0).forEach((restore) => restore()),
  };
}

/** @returns a function that puts back what was there. */
function replace<T extends object>(of: T, key: keyof T, value: unknown): () => void {
  const own = Object.getOwnPropertyDescriptor(of, key);
  Object.defineProperty(of, key, { value, configurable: true, writable: true });
  return () => {
    if (own) Object.defineProperty(of, key, own);
    else Reflect.deleteProperty(of, key);
  };
}

/** The response with its whole body in memory. */
async function buffered(response: Response): Promise<Response> {
  await response.clone().arrayBuffer();
  return response;
}
