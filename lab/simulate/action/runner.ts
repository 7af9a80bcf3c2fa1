// GitHub Actions at its worst: events are dropped, doubled and late, the concurrency group lets
// jobs overlap, and jobs are killed, cancelled and frozen.
import { interruptions } from "../interruptions.ts";
import type { Random } from "../random.ts";
import { minute, second, type Scene, type Trigger } from "./scene.ts";

export interface Job {
  /** Resolves with how it ended; never for one that was killed. */
  readonly ended: Promise<string>;
  kill(): void;
  cancel(): void;
  freeze(ms: number): void;
}

/** @param exposed to be called where a kill hurts, as between a write's effect and its answer. */
type Start = (trigger: Trigger, number: number, exposed: () => void) => Job;

interface Runner {
  readonly trigger: (trigger: Trigger) => void;
  /** Kills the newest job, if the weather is rough. */
  readonly crash: () => void;
  /** No job is running or about to. */
  isQuiet(): boolean;
  jobs(): number;
}

/** As in the workflow file. */
const scheduleMs = 6 * 60 * minute;
/** From SIGINT to SIGKILL. */
const graceMs = 10 * second;

export function openRunner(scene: Scene, start: Start): Runner {
  const { time, weather, count } = scene;
  const chance = scene.chance.fork("runner");
  /** As on GitHub, the group holds one job, and the newest of those that wait. */
  const group: { isTaken: boolean; pending: Trigger | null } = { isTaken: false, pending: null };
  let [jobs, active] = [0, 0];
  let killNewest = (): void => {};

  const run = (trigger: Trigger, leave: () => void): void => {
    active += 1;
    time.at(time.now() + chance.between(3 * second, 20 * second), () => {
      jobs += 1;
      const begin = (exposed: () => void): Job => start(trigger, jobs, exposed);
      const slot = { leave, end: () => (active -= 1) };
      killNewest = supervise(scene, chance.fork(`${jobs}`), begin, slot);
    });
  };
  const next = (): void => {
    const { pending } = group;
    [group.isTaken, group.pending] = [pending !== null, null];
    if (pending) run(pending, next);
  };
  const arrive = (trigger: Trigger): void => {
    if (group.isTaken && chance.chance(0.1)) {
      count("jobs overlapped");
      return run(trigger, () => undefined);
    }
    if (group.pending) count("pending job replaced");
    group.pending = trigger;
    if (!group.isTaken) next();
  };
  const tick = (): void => {
    count("schedule");
    arrive({ name: "schedule", payload: {} });
    time.at(time.now() + scheduleMs, tick);
  };
  if (weather.isRough) time.at(time.now() + chance.between(minute, scheduleMs), tick);

  return {
    trigger(trigger) {
      for (const delayMs of delaysOf(scene, chance)) {
        active += 1;
        time.at(time.now() + delayMs, () => {
          active -= 1;
          arrive(trigger);
        });
      }
    },
    crash: () => killNewest(),
    isQuiet: () => active === 0,
    jobs: () => jobs,
  };
}

/** After how long an event arrives, each time that it does. */
function delaysOf({ weather, count }: Scene, chance: Random): readonly number[] {
  const happens = (kind: string, share: number): boolean => {
    const does = chance.chance(share);
    if (does) count(kind);
    return does;
  };
  if (happens("event dropped", weather.dropped)) return [];
  return Array.from({ length: happens("event doubled", 0.1) ? 2 : 1 }, () =>
    happens("event late", 0.1) ? chance.between(minute, 10 * minute) : chance.between(50, 3000),
  );
}

interface Slot {
  /** Frees the concurrency group. */
  leave(): void;
  end(): void;
}

/** @returns a function that kills the job. */
function supervise(scene: Scene, chance: Random, begin: (exposed: () => void) => Job, slot: Slot) {
  const { time, weather, count } = scene;
  let [hasLeft, isOver] = [false, false];
  const leave = (): void => {
    if (!hasLeft) slot.leave();
    hasLeft = true;
  };
  const end = (how: string): void => {
    if (isOver) return;
    isOver = true;
    count(`job ${how}`);
    job.kill();
    leave();
    slot.end();
  };
  const job = begin(() => {
    if (weather.isRough && chance.chance(0.005)) end("killed before an answer");
  });
  void job.ended.then(end);
  if (!weather.isRough) return () => {};
  const cancel = (): void => {
    job.cancel();
    time.at(time.now() + graceMs, () => end("killed after a cancel"));
  };
  // Every job stands for an event that GitHub has delivered.
  if (scene.bug === interruptions && chance.chance(0.25))
    time.at(time.now() + chance.between(0, 20 * second), () => {
      if (isOver) return;
      const isKilled = chance.chance(0.5);
      count(`${isKilled ? "kill" : "orderly stop"} after an event`);
      if (isKilled) end("killed");
      else cancel();
    });
  time.at(time.now() + chance.between(0, 8 * minute), () => {
    if (isOver) return;
    const fate = chance();
    if (fate < 0.35) return end("killed");
    if (fate < 0.7) return cancel();
    count("job frozen");
    job.freeze(chance.between(10 * second, 10 * minute));
    // GitHub gives up on a runner that does not answer.
    leave();
  });
  return () => end("killed");
}
