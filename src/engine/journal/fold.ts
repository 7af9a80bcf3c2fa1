// The state of a run as its journal tells it, and how far the journal could be read.
import { blockRun } from "../../core/run/block.ts";
import type { Event } from "../../core/run/event.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Run } from "../../core/run/state.ts";
import { OutsideError, type Journal, type Ports, type Version } from "../ports.ts";
import { JournalFold, raiseFormat } from "./edge.ts";

export interface FoldedRun {
  /** Null for a run that the journal does not know, or whose first event cannot be read. */
  readonly run: Run | null;
  readonly version: Version;
  /**
   * Why the journal could not be read to its end; null if it could. `run` is then the last readable
   * state, blocked with this message, and no work is done for it.
   */
  readonly unreadable: string | null;
  /** Present if a bug is the cause: the state without the events that meet it, and its error. */
  readonly skipping?: { readonly run: Run; readonly version: Version; readonly error: unknown };
  /** Present if the journal is of an older format: the events that `formatRaised` stands for. */
  readonly raising?: readonly Event[];
}

/** Sees each of today's events with the run after it. */
export type EventVisitor = (event: Event, run: Run) => void;

/** Throws OutsideError when the store as a whole cannot be read now. */
export function foldJournal(
  journal: Pick<Journal, "read">,
  id: RunId,
  visit?: EventVisitor,
  evolve?: Ports["evolve"],
): FoldedRun {
  const fold = new JournalFold(evolve);
  let first: { readonly error: unknown; readonly folded: FoldedRun } | undefined;
  const add = (stored: Parameters<JournalFold["add"]>[0]) => {
    try {
      return fold.add(stored);
    } catch (error) {
      const folded = unreadableAt(fold, error, afterBugText);
      if (!fold.skip(stored)) throw error;
      first ??= { error, folded };
      return [];
    }
  };
  try {
    for (const chunk of journal.read(id)) {
      for (const stored of chunk) {
        for (const { event, run } of add(stored)) if (!first) visit?.(event, run);
      }
    }
    const { run, version } = fold;
    if (first && run) return { ...first.folded, skipping: { run, version, error: first.error } };
    if (!fold.isOutdated) return { run, version, unreadable: null };
    const raising = fold.add(raiseFormat(0)).map(({ event }) => event);
    return { run, version, unreadable: null, raising };
  } catch (error) {
    if (error instanceof OutsideError && !error.lasting) throw error;
    return first?.folded ?? unreadableAt(fold, error, leftAloneText);
  }
}

const leftAloneText =
  "Quorum changed nothing in it and does nothing for this run. Start the version of Quorum " +
  "that wrote it or a later one, or restore the journal from a backup; the run then resumes " +
  "automatically";

const afterBugText =
  "That is a bug in Quorum, and nothing in the journal is lost. Start a version without the bug, " +
  "and comment `/quorum retry` if the run does not resume by itself";

function unreadableAt({ run, version }: JournalFold, error: unknown, remedy: string): FoldedRun {
  const because = error instanceof Error ? error.message : String(error);
  const why = because.replace(/^A bug in Quorum: /, "").slice(0, 300);
  const what = `the journal of this run cannot be read beyond event ${version} (${why})`;
  const unreadable = `${what}. ${remedy}`;
  return { run: run === null ? null : blockRun(run, unreadable), version, unreadable };
}

/**
 * A command reads a dormant run several times and then loads it, without awaiting anything between.
 * The fold is kept until the next microtask, so that these reads share it.
 */
export function openFolds({ journal, evolve }: Ports, isDormant: (id: RunId) => boolean) {
  const fold = (id: RunId): FoldedRun => foldJournal(journal, id, undefined, evolve);
  const known = new Map<RunId, FoldedRun>();
  return {
    read(id: RunId): FoldedRun {
      if (!isDormant(id)) return fold(id);
      if (known.size === 0) queueMicrotask(() => known.clear());
      const folded = known.get(id) ?? fold(id);
      known.set(id, folded);
      return folded;
    },
    /** For a run that is about to change. */
    take(id: RunId): FoldedRun {
      const folded = known.get(id) ?? fold(id);
      known.delete(id);
      return folded;
    },
  };
}

/** The journal has begun to load the run, so the same read succeeds once `loaded` resolves. */
export class NotLoaded extends OutsideError {
  readonly loaded: Promise<void>;

  constructor(run: string, loaded: Promise<void>) {
    super(`the journal of the run ${run} is being loaded`, { outcome: "none" });
    this.loaded = loaded;
    loaded.catch(() => {});
  }
}

/** Repeats the work until all runs that it reads are loaded, so it must be safe to repeat. */
export async function retryUntilLoaded<T>(work: () => T | Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof NotLoaded)) throw error;
      await error.loaded;
    }
  }
}
