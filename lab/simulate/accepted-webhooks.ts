// The App's real dispatcher over an inbox that outlasts its processes. Reviews and commands come
// through it, and the process is often stopped a moment after it has accepted one.
import type { Runs } from "../../src/adapters/github/runs-port.ts";
import { makeDispatcher } from "../../src/adapters/github/webhook/dispatch.ts";
import { isCommand } from "../../src/core/run/commands.ts";
import type { CommandEvent } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import { InboxQueue, type Delivery, type QueuedDelivery } from "../../src/engine/inbox.ts";
import type { Engine } from "../../src/engine/interface.ts";
import type { Clock } from "../../src/engine/ports.ts";
import { overlookedReviews } from "./interruptions.ts";
import { deliver, minute, type Life, type Scene } from "./outside.ts";
import { passesLeft } from "./requests.ts";

type Handle = (runs: Runs, keep: (effect: Promise<void>) => void) => Promise<void> | void;

/** By then, a process has at least tried to read a pull request. */
const readMs = 45_000;
/** By then, it has taken a pass back, although several requests may have failed. */
const takeBackMs = 3 * minute;

export function openAcceptedWebhooks(scene: Scene, life: () => Life) {
  const { time, github, count, flag } = scene;
  const chance = scene.chance.fork("accepted");
  const waiting = new Map<string, Handle>();
  /** By pull request: when the last webhook about its reviews was accepted. */
  const acceptedAt = new Map<number, number>();
  let accepted = 0;
  let current: ReturnType<typeof openProcess> | null = null;

  function openProcess(engine: Engine, runs: Runs, clock: Clock) {
    const queue = new InboxQueue<Delivery & QueuedDelivery>();
    const add = (delivery: string, due: number): void =>
      queue.add({ delivery, due, repository: 1, event: "", payload: "", at: due, tries: 1 });
    const dispatcher = makeDispatcher({
      inbox: {
        claim: (now) => queue.take(now),
        done(delivery) {
          if (current === self) waiting.delete(delivery);
        },
        failed: (delivery, _, again) => add(delivery, again ?? Infinity),
        dueAt: () => queue.dueAt(),
      },
      clock,
      log: scene.log,
      handle: async ({ delivery }) =>
        await waiting.get(delivery)?.(runs, (effect) => dispatcher.keep(delivery, effect)),
    });
    const self = { engine, dispatcher, add, bornAt: time.now(), readAt: new Map<number, number>() };
    return self;
  }

  function accept(handle: Handle): boolean {
    const own = current;
    if (!own) return false;
    accepted += 1;
    waiting.set(`${accepted}`, handle);
    own.add(`${accepted}`, time.now());
    const isKilled = chance.chance(0.5);
    const stop = async (): Promise<void> => {
      if (current !== own) return;
      count(`${isKilled ? "kill" : "orderly stop"} after a webhook`);
      if (!isKilled) await Promise.all([own.engine.stop(), own.dispatcher.drain()]);
      if (current === own) life().crash();
    };
    const withinMs = chance.chance(0.3) ? 5 : 3000;
    if (chance.chance(0.6)) time.at(time.now() + chance.between(0, withinMs), () => void stop());
    own.dispatcher.wake();
    return true;
  }

  function check(): void {
    time.at(time.now() + 15_000, check);
    if (!current || accepted === 0) return;
    const [{ bornAt, readAt }, now, runs] = [current, time.now(), life().runs()];
    for (const { pull, id, at } of overlookedReviews(github, runs)) {
      const since = Math.max(acceptedAt.get(pull) ?? 0, bornAt);
      const isOwed = at <= (acceptedAt.get(pull) ?? 0) && (readAt.get(pull) ?? 0) < since;
      if (isOwed && now > since + readMs) flag(`the accepted review ${id} of #${pull} was lost`);
    }
    if (now < bornAt + takeBackMs) return;
    for (const run of runs.filter(({ remarks }) => remarks))
      passesLeft(run, () => life().events(run), github, now - takeBackMs).forEach(flag);
  }
  check();

  return {
    born(engine: Engine, runs: Runs, clock: Clock): void {
      current = openProcess(engine, runs, clock);
      for (const delivery of waiting.keys()) current.add(delivery, time.now());
      current.dispatcher.wake();
    },
    died: (): void => void (current = null),
    /** The process has asked GitHub for a pull request. */
    read: (pull: number): void => void current?.readAt.set(pull, time.now()),
    review(pull: number): void {
      deliver(scene, () => {
        if (accept((runs, keep) => keep(runs.hear({ repositoryId: 1, pull }))))
          acceptedAt.set(pull, time.now());
      });
    },
    /** Unless it is refused, which the person is told, it must be in the journal for good. */
    command(run: Run, given: CommandEvent): void {
      const { key = `comment ${accepted}` } = given;
      accept(async (runs) => {
        const told = await runs.tell(run.started.run, { ...given, key, at: time.now() });
        if (!told.ok) return;
        time.at(time.now() + minute, () => {
          const events = life().events(run);
          if (!events.some((one) => isCommand(one) && one.key === key))
            flag(`the accepted command "${key}" was lost`);
        });
      });
    },
  };
}
