// The edge between the stores and the core: the only place where a stored event becomes today's
// events, and meets `evolve`.
import type { Event, EventOf } from "../../core/run/event.ts";
import { evolve } from "../../core/run/evolve.ts";
import { isCurrent, type StoredEvent } from "../../migrations/format1/stored.ts";
import { journalFormat } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { fromFormat3, type Format3Event } from "../../migrations/format3.ts";
import type { Version } from "../ports.ts";

/** One of today's events, with the run before and after it. */
export interface FoldStep {
  readonly before: Run | null;
  readonly event: Event;
  readonly run: Run;
}

/** Reads the stored events of one run, in their order. */
export class JournalFold {
  /** Null before the first event. */
  run: Run | null = null;
  /** How many stored events it has read. */
  version: Version = 0;
  private format: number = journalFormat;

  /** Whether `formatRaised` has to be appended before any other event. */
  get isOutdated(): boolean {
    return this.format < journalFormat;
  }

  /**
   * Throws if the event cannot be read. `run` and `version` then stay as they were.
   * @returns a step for each of today's events that it stands for.
   */
  add(stored: StoredEvent): readonly FoldStep[] {
    const format = formatAfter(stored, this.run === null ? null : this.format);
    const isOld = format < journalFormat && isCurrent(stored);
    const event = isOld ? fromFormat3(stored as Format3Event) : (stored as Event);
    const step = { before: this.run, event, run: evolve(this.run, event) };
    [this.run, this.format] = [step.run, format];
    this.version += 1;
    return [step];
  }
}

/** @param format null before the first event. Format 1 does not name itself. */
function formatAfter(stored: StoredEvent, format: number | null): number {
  const isNamed = stored.kind === "formatRaised" || (stored.kind === "started" && format === null);
  const after = isNamed ? (stored.format ?? 1) : (format ?? journalFormat);
  if (after > journalFormat) throw new Error(`a newer version wrote it, in format ${after}`);
  return after;
}

export const raiseFormat = (at: number): EventOf<"formatRaised"> => ({
  kind: "formatRaised",
  at,
  format: journalFormat,
});

/** The steps of a whole journal. Throws at an event that cannot be read. */
export function* stepsIn(stored: Iterable<StoredEvent>): Generator<FoldStep> {
  const fold = new JournalFold();
  for (const event of stored) yield* fold.add(event);
}

/** The run after a whole journal. Throws if that is empty, or cannot be read. */
export function runAfter(stored: Iterable<StoredEvent>): Run {
  const fold = new JournalFold();
  for (const event of stored) fold.add(event);
  if (fold.run === null) throw new Error("the journal is empty");
  return fold.run;
}

/** Today's events of a journal. One of today's format is not folded for that. */
export function* todaysEvents(chunks: Iterable<readonly StoredEvent[]>): Generator<Event> {
  let fold: JournalFold | null | undefined;
  for (const chunk of chunks) {
    for (const stored of chunk) {
      if (fold === undefined)
        fold = formatAfter(stored, null) < journalFormat ? new JournalFold() : null;
      yield* fold?.add(stored).map(({ event }) => event) ?? [stored as Event];
    }
  }
}
