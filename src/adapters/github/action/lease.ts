// A job's exclusive hold on a repository's journal. Every save is a compare-and-swap that renews
// the lease, and nothing is written or bought without a recent one, so two jobs never act at once.
import type { Instant } from "../../../core/kernel.ts";
import { causeOf, type Log } from "../../../engine/log.ts";
import { OutsideError, type Clock } from "../../../engine/ports.ts";
import type { Addition, Snapshot } from "./objects.ts";
import type { JournalRef } from "./journal-ref.ts";
import type { RunFiles } from "./journal-files.ts";
import { stateFile, type State } from "./state.ts";
import { wait } from "../waiting.ts";
import { leaseMs, type JobTimes } from "./times.ts";

export interface Lease {
  /** Resolves when all changes so far are in the ref. Rejects with OutsideError. */
  readonly flush: () => Promise<void>;
  /** Resolves at once while the lease is recent, else after renewing it. Rejects like `flush`. */
  readonly held: () => Promise<void>;
  /** Sends a write to GitHub under the lease. Rejects like `flush`, and then sends nothing. */
  readonly fence: <T>(send: () => Promise<T>) => Promise<T>;
  /** The last save: the next job may act as soon as this one's writes can be read. */
  release(): Promise<void>;
  /** Null while it can be renewed. `moved`: somebody else has written the ref. */
  lost(): "moved" | OutsideError | null;
}

interface Parts {
  readonly ref: JournalRef;
  readonly clock: Clock;
  readonly log: Log;
  readonly times: JobTimes;
  readonly job: string;
  readonly snapshot: Snapshot | null;
  readonly files: Pick<RunFiles, "takeUnsaved" | "hasUnsaved">;
  readonly state: () => Omit<State, "lease">;
}

/** About two minutes, in waits of at most 4 s: a cancelled job must get one more try. */
const triesMax = 34;

/** The first `flush` takes the lease; from then on it is renewed on a timer. */
export function openLease(parts: Parts): Lease {
  const { clock, times } = parts;
  const saver = makeSaver(parts, () => until());
  const writes = { inFlight: 0, visibleAt: 0 };
  let isReleased = false;

  function until(): Instant {
    if (!isReleased) return clock.now() + leaseMs(times);
    return writes.inFlight > 0 ? clock.now() + times.requestMs + times.lagMs : writes.visibleAt;
  }

  const isRecent = (): boolean => clock.now() < saver.savedAt() + times.holdMs;
  const check = (): void => {
    if (isReleased || saver.lost() !== null) throw notHeld();
  };
  const held = async (): Promise<void> => {
    for (check(); !isRecent(); check()) await saver.save();
  };

  return {
    held,
    async flush() {
      check();
      if (saver.isBehind()) await saver.save();
      await held();
    },
    async fence(send) {
      await held();
      check();
      writes.inFlight += 1;
      try {
        return await send();
      } finally {
        writes.inFlight -= 1;
        writes.visibleAt = clock.now() + times.lagMs;
      }
    },
    release() {
      isReleased = true;
      saver.stopRenewing();
      return saver.save();
    },
    lost: saver.lost,
  };
}

const notHeld = (): OutsideError =>
  new OutsideError("This job no longer holds the journal. The next job continues.", {
    outcome: "none",
  });

/** One save at a time; all who ask during a save share the next one. */
function makeSaver(parts: Parts, until: () => Instant) {
  const { clock, times, files } = parts;
  let parent = parts.snapshot;
  let saved = { at: -Infinity, state: "" };
  let lost: ReturnType<Lease["lost"]> = null;
  let [running, next]: (Promise<void> | null)[] = [null, null];
  let cancel: (() => void) | null = () => undefined;

  const once = async (): Promise<void> => {
    if (lost !== null) throw notHeld();
    const [at, state] = [clock.now(), parts.state()];
    const text = JSON.stringify(state);
    const lease = { job: parts.job, until: until() };
    const changed = new Map([...files.takeUnsaved(), stateFile({ ...state, lease })]);
    const written = await writeWithRetries(parts, { parent, changed, at });
    if (written === "moved" || written instanceof OutsideError) {
      lost = written;
      throw written === "moved" ? notHeld() : written;
    }
    [parent, saved] = [written, { at, state: text }];
    cancel?.();
    // A failure is reported by `lost`.
    cancel &&= clock.at(at + times.saveMs, () => void save().catch(() => undefined));
  };
  const start = (): Promise<void> => {
    next = null;
    return (running = once().finally(() => (running = null)));
  };
  const save = (): Promise<void> =>
    next ?? (running ? (next = running.then(start, start)) : start());

  return {
    save,
    savedAt: () => saved.at,
    isBehind: () =>
      files.hasUnsaved() || !!running || JSON.stringify(parts.state()) !== saved.state,
    lost: () => lost,
    stopRenewing() {
      cancel?.();
      cancel = null;
    },
  };
}

/** Sends the very same commit again, which finds an earlier try that arrived after all. */
async function writeWithRetries({ ref, clock, log, times }: Parts, addition: Addition) {
  for (let tries = 1; ; tries += 1) {
    try {
      const written = await ref.write(addition);
      return written.ok ? written.value : written.error;
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
      if (error.lasting || tries >= triesMax) return error;
      log.warn({ tries, because: causeOf(error) }, "saving the journal will be retried");
      await wait(clock, times.idleMs * 2 ** Math.min(tries, 3));
    }
  }
}
