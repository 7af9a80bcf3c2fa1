// Recovery from journal errors: all runs are unloaded and, after a pause, resumed as after a crash.
import type { Log } from "../log.ts";
import { passingError, type Clock, type Journal, type OutsideError } from "../ports.ts";

/** How long the journal is left alone after it failed. */
const pauseMs = 5000;
const remedy = "check where it is stored; the runs resume automatically from the journal";

/**
 * @param unloadAll forgets all runs.
 * @param resume resumes the live ones; called after the pause, and again while it fails.
 */
export function openRecovery(
  journal: Journal,
  clock: Clock,
  log: Log,
  unloadAll: () => void,
  resume: () => void,
) {
  let paused = false;

  /** Unloads all runs, because memory may hold events that the journal lost. */
  function pause(error: unknown): void {
    const because = error instanceof Error ? error.message : String(error);
    log.error({ because, pauseMs, remedy }, "the journal cannot be used; runs are paused");
    unloadAll();
    if (paused) return;
    paused = true;
    clock.at(clock.now() + pauseMs, () => {
      paused = false;
      guarded(resume);
    });
  }

  /** Does work on the journal that may fail; then the runs are paused. */
  function guarded(work: () => void): void {
    try {
      work();
    } catch (error) {
      pause(error);
    }
  }

  return {
    /** The journal, whose failed flushes pause the runs. */
    journal: {
      ...journal,
      async flush() {
        try {
          await journal.flush();
        } catch (error) {
          pause(error);
          throw error;
        }
      },
    },
    guarded,
    pause,
  };
}

/** Thrown to a caller whose fact or reservation is in no journal. */
export const notRecordedError = (): OutsideError =>
  passingError("the journal could not be written; nothing was done");
