// What the entry points can ask of the engine.
import type { Instant } from "../core/kernel.ts";
import type { LiveStatus } from "../core/report/activity.ts";
import type { Event } from "../core/run/event.ts";
import type { RunId } from "../core/run/names.ts";
import type { GitHubNews, RunSnapshot } from "../core/run/snapshot.ts";
import type { Started } from "../core/run/started.ts";
import type { Run } from "../core/run/state.ts";

export interface WorkingRun {
  readonly run: Run;
  /** One line for each thing that it is doing, without secrets or control characters. */
  readonly activities: readonly string[];
}

export interface WakeScope {
  readonly repositoryId: number;
  readonly issue?: number;
}

export interface Engine {
  /** Begins a run, durably; `exists` when the journal knows it already. */
  start(event: Started): Promise<"started" | "exists">;
  /**
   * Records an outside event, durably. False: no live run. After an OutsideError, call it again.
   */
  tell(run: RunId, event: Event): Promise<boolean>;
  /** Polls for these runs, or for all: everything at once, or soon what `news` concerns. */
  wake(scope?: WakeScope, news?: GitHubNews): void;
  /** The same. It resolves once these polls are durably recorded, and so never after a stop. */
  hear(scope?: WakeScope, news?: GitHubNews): Promise<void>;
  /** Resumes every live run of the journal. */
  resume(): void;
  /** Unloads the runs of these repositories, unless one is busy. @returns whether it did. */
  release(wanted: (repository: number) => boolean): boolean;
  /** Every write of the previous owner can be read by now, so only runs with a due gate wait. */
  adopt(): void;
  /** When work is due next; Infinity where only people or CI are awaited. */
  workAt(): Instant;
  /** The run's state, from memory or folded from the journal; null when unknown. */
  read(run: RunId): Run | null;
  /** The same as people see it, with the work that this process has in progress. */
  status(run: RunId): LiveStatus | null;
  /** Why the run's journal cannot be read to its end; null when it can. */
  unreadable(run: RunId): string | null;
  /** The open runs in memory: all of them, unless the ports have a `loadedMax`. */
  live(): readonly Run[];
  /** All open runs, or those of one repository, whether they are in memory or not. */
  snapshots(repository?: number): readonly RunSnapshot[];
  /** The runs that are doing something other than waiting for CI or for people. */
  working(): readonly WorkingRun[];
  /**
   * Stops starting actions, aborts model calls and sandbox jobs at once, waits up to 5 s for the
   * rest, flushes. The next process repeats what was not finished.
   */
  stop(): Promise<void>;
}
