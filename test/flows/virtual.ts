// The whole app and the forge under a virtual clock, which stands still while either is at work.
import { Transform } from "node:stream";
import { Inflate } from "node:zlib";
import { onTestFinished, vi } from "vitest";
import { schedule } from "../../lab/simulate/schedule.ts";
import { stage, type Scene, type Stage } from "./stage.ts";

export const minute = 60_000;

export interface VirtualStage extends Stage {
  /** Lets so much time pass. */
  pass(ms: number): Promise<void>;
  /** Lets time pass until something is so. Throws if that takes longer than `limitMs`. */
  within(limitMs: number, so: () => boolean | Promise<boolean>): Promise<void>;
  /** Every request that the app has sent, as its method and path. */
  sent(): readonly string[];
}

/** @param delivered resolves when the forge has done all that a request set off. */
export function virtualTime(delivered: () => Promise<void>) {
  const working = new Set<Promise<unknown>>();
  const track = <T>(job: Promise<T>): Promise<T> => {
    const end = (): Promise<void> => delivered().finally(() => working.delete(counted));
    const counted: Promise<void> = job.then(end, end);
    working.add(counted);
    return job;
  };
  const start = Date.now();
  const clock = schedule(start, () => (working.size > 0 ? Promise.all(working) : null));
  // A JWT takes its time from Date, and is signed in another thread.
  const { subtle } = crypto;
  const [sign, importKey] = [subtle.sign.bind(subtle), subtle.importKey.bind(subtle)];
  const spies = [
    vi.spyOn(Date, "now").mockImplementation(clock.now),
    vi.spyOn(subtle, "sign").mockImplementation((...all) => track(sign(...all))),
    vi.spyOn(subtle, "importKey").mockImplementation((...all) => track(importKey(...all))),
    // So are the objects of a pack unpacked.
    vi.spyOn(Inflate.prototype, "end").mockImplementation(function (this: Inflate, ...all) {
      void track(new Promise((closed) => this.once("close", closed)));
      Reflect.apply(Transform.prototype.end, this, all);
      return this;
    }),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const send = (job: () => Promise<Response>) => track(job().then(buffered));
  const pass = async (ms: number): Promise<void> => {
    const end = clock.now() + ms;
    clock.at(end, () => undefined);
    await track(Promise.resolve());
    await clock.run(() => false, end - start);
  };
  return {
    clock,
    send,
    pass,
    async within(limitMs: number, so: () => boolean | Promise<boolean>): Promise<void> {
      const end = clock.now() + limitMs;
      while (!(await so())) {
        if (clock.now() >= end) throw new Error(`not within ${limitMs} ms: ${so.toString()}`);
        await pass(Math.min(limitMs / 10, 10_000));
      }
    },
  };
}

export async function virtualStage(scene: Scene = {}): Promise<VirtualStage> {
  let delivered = (): Promise<void> => Promise.resolve();
  const { clock, send, ...time } = virtualTime(() => delivered());
  const s = await stage({ ...scene, time: { clock, send } });
  const { admin } = s.forge;
  delivered = () => admin.settled();
  return {
    ...s,
    ...time,
    sent: () =>
      admin
        .requests()
        .filter(({ by }) => by === "quorum")
        .map(({ method, path }) => `${method} ${path}`),
  };
}

/** The response with its whole body in memory. */
async function buffered(response: Response): Promise<Response> {
  await response.clone().arrayBuffer();
  return response;
}
