// Takes back the passes of a run that a bug may keep from knowing a request. This is no action,
// because it must work even if `evolve` or the search for due actions is what throws. So it leaves
// no event, and each new owner of the run does it once more.
import type { Instant } from "../../core/kernel.ts";
import { gatedHeads } from "../../core/pull-request/held-gates.ts";
import { postsGate } from "../../core/pull-request/next.ts";
import { retryAt, whyGatesAreHeld } from "../../core/run/failed-action-retries.ts";
import type { RunId } from "../../core/run/names.ts";
import { holdGate } from "../actions/gate.ts";
import { causeOf, type Log } from "../log.ts";
import { OutsideError, type Ports } from "../ports.ts";
import { wait } from "../wait.ts";
import type { LoadedRun } from "./loaded-run.ts";

/** No gate is posted while this lane is busy, or the hold could land after it. */
export const holdLane = "holdGates";

const lookMs = 500;

/** Why its gates are held; undefined if they are not. */
export const bugOf = ({ run, stuckFor }: LoadedRun) => stuckFor ?? whyGatesAreHeld(run);

interface HoldParts {
  readonly ports: Ports;
  readonly log: Log;
  /** False once the run is unloaded, or the engine stops. */
  isOurs(loaded: LoadedRun): boolean;
  /** The lane is free again. */
  ended(loaded: LoadedRun): void;
}

/** @returns a function that holds a run's gates if that is needed and not yet done. */
export function openGateHolds({ ports, log, isOurs, ended }: HoldParts) {
  const { clock } = ports;
  /** With the handover after which it was done. */
  const held = new Map<RunId, Instant>();

  async function write({ run }: LoadedRun, bug: string): Promise<void> {
    // Only the recorded failure makes the run post its gates again.
    await ports.journal.flush();
    const { repository } = run.started;
    for (const { place, head } of gatedHeads(run))
      if (repository)
        await holdGate({ run, github: ports.repository(repository) }, place, head, bug);
  }

  async function hold(loaded: LoadedRun): Promise<void> {
    const { run: id, pace } = loaded.run.started;
    const done = (): void => void held.set(id, loaded.resumedAt);
    let [times, from] = [0, 0];
    for (let bug = bugOf(loaded); bug !== undefined && isOurs(loaded); bug = bugOf(loaded)) {
      if (clock.now() < from || mayPassLater(loaded, clock.now())) {
        await wait(clock, lookMs);
        continue;
      }
      try {
        await write(loaded, bug);
        return done();
      } catch (error) {
        log.error({ run: id, because: causeOf(error) }, "a halted run's gate was not replaced");
        if (!(error instanceof OutsideError) || error.lasting) return done();
        const { message: because, outcome, retryAfterMs, lasting } = error;
        const failure = { at: clock.now(), because, outcome, retryAfterMs, lasting };
        from = retryAt({ ...failure, times: (times += 1), model: 0 }, pace.quietMs);
      }
    }
  }

  return (loaded: LoadedRun): void => {
    const id = loaded.run.started.run;
    if (bugOf(loaded) === undefined) return void held.delete(id);
    if (held.get(id) === loaded.resumedAt || loaded.inFlight.has(holdLane)) return;
    loaded.inFlight.add(holdLane);
    void hold(loaded).finally(() => {
      loaded.inFlight.delete(holdLane);
      ended(loaded);
    });
  };
}

/** Whether a write of this owner or the last may be on its way, and land after the hold. */
function mayPassLater({ run, steps, resumedAt }: LoadedRun, now: Instant): boolean {
  const unsure = [...run.retries.values()].filter(({ outcome }) => outcome === "unknown");
  const since = Math.max(resumedAt, ...unsure.map(({ at }) => at));
  return (
    now < since + run.started.pace.quietMs ||
    [...steps.keys()].some((action) => postsGate({ action }))
  );
}
