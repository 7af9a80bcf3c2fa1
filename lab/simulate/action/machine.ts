// The machine of one job: its clock, its network, and what kills or freezes it.
import { OutsideError, type Clock } from "../../../src/engine/ports.ts";
import type { Random } from "../random.ts";
import type { Send } from "./archive.ts";
import { minute, second, type Scene } from "./scene.ts";

export interface Machine {
  /** Up to a second away from GitHub's. */
  readonly clock: Clock;
  readonly sleep: (ms: number) => Promise<void>;
  /** A request that has left takes its course; only its answer needs the machine. */
  readonly receive: <T>(answer: Promise<T>) => Promise<T>;
  readonly read: Send;
  readonly push: Send;
  /** When it last was frozen or could not reach GitHub. */
  readonly hinderedAt: () => number;
  kill(): void;
  freeze(ms: number): void;
}

/** @param pushed is called between a push and its answer. */
export function openMachine(scene: Scene, chance: Random, pushed: () => void): Machine {
  const { time } = scene;
  const skewMs = chance.between(-second, second);
  let [isAlive, thawAt] = [true, 0];
  const whenRunning = (what: () => void): void => {
    if (!isAlive) return;
    if (time.now() >= thawAt) what();
    else time.at(thawAt, () => whenRunning(what));
  };
  const clock: Clock = {
    now: () => time.now() + skewMs,
    at(when, wake) {
      let isWanted = true;
      time.at(when - skewMs, () => isWanted && whenRunning(() => isWanted && wake()));
      return () => void (isWanted = false);
    },
  };
  const receive = <T>(answer: Promise<T>): Promise<T> =>
    answer.finally(() => new Promise<void>(whenRunning));
  const network = openNetwork(scene, chance, pushed);
  return {
    clock,
    sleep: (ms) => new Promise((resolve) => clock.at(clock.now() + ms, resolve)),
    receive,
    read: (effect) => receive(network.read(effect)),
    push: (effect) => receive(network.push(effect)),
    hinderedAt: () => Math.max(thawAt, network.failedAt()),
    kill: () => void (isAlive = false),
    freeze: (ms) => void (thawAt = time.now() + ms),
  };
}

function openNetwork({ time, weather, count, sleep }: Scene, chance: Random, pushed: () => void) {
  let [outageUntil, failedAt] = [0, 0];
  const failure = (kind: string, outcome: "none" | "unknown"): OutsideError => {
    count(kind);
    failedAt = time.now();
    return new OutsideError(`simulated: ${kind}`, { outcome });
  };
  const read: Send = async (effect) => {
    await sleep(chance.between(50, 300));
    // The real client has tried three times by then.
    if (weather.isRough && chance.chance(0.003)) throw failure("read failed", "none");
    return effect();
  };
  const push: Send = async (effect) => {
    await sleep(chance.between(100, 600));
    if (weather.isRough && chance.chance(0.003)) {
      outageUntil = time.now() + chance.between(10 * second, 4 * minute);
      count("outage");
    }
    if (time.now() < outageUntil || chance.chance(0.01)) throw failure("save failed", "none");
    const result = effect();
    pushed();
    await sleep(chance.between(50, 300));
    if (chance.chance(0.01)) throw failure("save's answer lost", "unknown");
    return result;
  };
  return { read, push, failedAt: () => failedAt };
}
