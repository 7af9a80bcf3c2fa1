// The whole app and the forge under a virtual clock, which stands still while either is at work.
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

export async function virtualStage(scene: Scene = {}): Promise<VirtualStage> {
  const working = new Set<Promise<unknown>>();
  let delivered = (): Promise<void> => Promise.resolve();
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
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const send = (job: () => Promise<Response>) => track(job().then(buffered));
  const s = await stage({ ...scene, time: { clock, send } });
  const { admin } = s.forge;
  delivered = () => admin.settled();
  const pass = async (ms: number): Promise<void> => {
    const end = clock.now() + ms;
    clock.at(end, () => undefined);
    await track(Promise.resolve());
    await clock.run(() => false, end - start);
  };
  return {
    ...s,
    pass,
    async within(limitMs, so) {
      const end = clock.now() + limitMs;
      while (!(await so())) {
        if (clock.now() >= end) throw new Error(`not within ${limitMs} ms: ${so.toString()}`);
        await pass(Math.min(limitMs / 10, 10_000));
      }
    },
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
