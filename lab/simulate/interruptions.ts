// Bugs in `evolve`, and stops that are aimed at accepted webhooks. Neither may lose a request or
// leave a gate passed.
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { RunId } from "../../src/core/run/names.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Hub } from "./hub.ts";
import { random } from "./random.ts";
import { shownPass } from "./requests.ts";
import type { Schedule } from "./schedule.ts";

/** Unlike the planted bugs, these must lead to no violation. */
export const interruptions = "interruptions";

/** What a person hears whose command a run refuses, because such a bug is still there. */
export const unreadableReply = /Nothing was done: the journal .*planted in evolve/u;

const minute = 60_000;
const asking: readonly Event["kind"][] = ["fixRequested", "reviewsSeen", "remarksRead", "chosen"];

interface World {
  readonly seed: number;
  readonly time: Schedule;
  count(kind: string): void;
}

/** It throws at one run's events from an instant on, whenever they are folded. */
interface EvolveBug {
  readonly run: RunId;
  readonly from: number;
  /** Null for every kind, so that not even the halt can be applied. */
  readonly kind: Event["kind"] | null;
  readonly fixedAt: number;
  /** It stays in a process that began before the fix. */
  readonly needsRestart: boolean;
}

/**
 * A world has one bug that begins at any event, and most of its requests meet one.
 * @param restart is called when a fix is out.
 * @returns a function that gives the `evolve` of a new process.
 */
export function plantEvolveBugs({ seed, time, count }: World, restart: () => void) {
  const chance = random(`evolve/${seed}`);
  const bugs: EvolveBug[] = [];
  let [eventsLeft, requestsLeft] = [chance.between(5, 200), 2];
  let newestAt = 0;

  function mayPlant({ started }: Run, { kind, at }: Event): void {
    // A fold of older events is no new occasion.
    if (at < newestAt || at < time.now() - 1000) return;
    newestAt = at;
    const isAimed = asking.includes(kind) && requestsLeft > 0 && chance.chance(0.5);
    if ((eventsLeft -= 1) !== 0 && !isAimed) return;
    if (isAimed) requestsLeft -= 1;
    count(isAimed ? "bug in evolve at a request" : "bug in evolve at any event");
    const [fixedAt, needsRestart] = [at + chance.between(0, 15 * minute), chance.chance(0.5)];
    const kinds = { kind: chance.chance(0.2) ? null : kind };
    bugs.push({ run: started.run, from: at, ...kinds, fixedAt, needsRestart });
    time.at(fixedAt + 1, () => needsRestart && restart());
  }

  return (): typeof evolve => {
    const bornAt = time.now();
    return (run, event) => {
      if (run === null) return evolve(run, event);
      const isMet = (bug: EvolveBug): boolean =>
        bug.run === run.started.run &&
        event.at >= bug.from &&
        (bug.kind ?? event.kind) === event.kind &&
        (bug.needsRestart ? bornAt : time.now()) <= bug.fixedAt;
      if (!bugs.some(isMet)) mayPlant(run, event);
      if (bugs.some(isMet)) throw new TypeError("planted in evolve");
      return evolve(run, event);
    };
  };
}

/** The reviews that no run has seen, on pull requests whose gate passes. */
export const overlookedReviews = (hub: Hub, runs: readonly Run[]) =>
  hub.pulls
    .filter(({ number }) => shownPass(hub, number))
    .flatMap(({ number, reviews = [] }) => reviews.map((review) => ({ ...review, pull: number })))
    .filter(
      ({ id, deletedAt }) => !deletedAt && !runs.some((one) => one.remarks?.seen.includes(id)),
    );
