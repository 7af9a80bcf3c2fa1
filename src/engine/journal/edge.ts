// The edge between the stores and the core: the only place where a stored event becomes today's
// events, and meets `evolve`.
import type { Event, EventOf } from "../../core/run/event.ts";
import { evolve, isKnownEvent } from "../../core/run/evolve.ts";
import { journalFormat } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { formatNamedBy, openConversion, type StoredEvent } from "../../migrations/convert.ts";
import { conversationOf } from "../../migrations/findings.ts";
import { actionKeyOf } from "../../migrations/format3.ts";
import type { ConversationStore, Version } from "../ports.ts";
import { factsOf, hasArrived } from "./facts.ts";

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
  /** Null while the journal is of today's format. */
  private convert: ReturnType<typeof openConversion> | null = null;
  /** Ahead of `run` in the middle of a stored event. */
  private latest: Run | null = null;
  private begun: Run | null = null;
  private readonly evolve: typeof evolve;

  constructor(ownEvolve = evolve) {
    this.evolve = ownEvolve;
  }

  /** Whether `formatRaised` has to be appended before any other event. */
  get isOutdated(): boolean {
    return this.convert !== null;
  }

  /**
   * Throws if the event cannot be read. `run` and `version` then stay as they were.
   * @returns a step for each of today's events that it stands for.
   */
  add(stored: StoredEvent): readonly FoldStep[] {
    const format = formatNamedBy(stored);
    if (this.version === 0 && format !== journalFormat)
      this.convert = openConversion(
        stored,
        factsOf(() => this.latest),
      );
    const steps = this.convert
      ? Array.from(this.convert(stored), (event) => this.place(event))
      : [this.fold(stored as Event)];
    if (stored.kind === "formatRaised" && format === journalFormat) this.convert = null;
    this.run = this.latest;
    this.version += 1;
    return steps;
  }

  /**
   * Passes over an event at which `add` has thrown, if only a bug can explain that.
   * @returns false where the event may be of another version of Quorum.
   */
  skip(stored: StoredEvent): boolean {
    const isOfToday = this.run !== null && !this.convert && stored.kind !== "formatRaised";
    if (!isOfToday || !isKnownEvent(stored as Event)) return false;
    this.version += 1;
    return true;
  }

  private fold(event: Event): FoldStep {
    const before = this.latest;
    this.latest = this.evolve(before, event);
    return { before, event, run: this.latest };
  }

  private place(event: Event): FoldStep {
    const step = this.fold(event);
    this.begun ??= step.run;
    if (hasArrived(event, step.run, this.begun)) return step;
    throw new Error(`the event ${event.kind} of an earlier format has no place in the run`);
  }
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
        fold = (formatNamedBy(stored) ?? journalFormat) < journalFormat ? new JournalFold() : null;
      yield* fold?.add(stored).map(({ event }) => event) ?? [stored as Event];
    }
  }
}

/** The store of one run's conversations, with today's keys and answers. Call `keys` first. */
export function todaysConversations(store: ConversationStore): ConversationStore {
  let storedKeys = new Map<string, string>();
  return {
    keys(run) {
      storedKeys = new Map(store.keys(run).map((stored) => [actionKeyOf(stored), stored]));
      return [...storedKeys.keys()];
    },
    async load(run, key) {
      const json = await store.load(run, storedKeys.get(key) ?? key);
      return json && conversationOf(json);
    },
    save: (run, key, json) => store.save(run, storedKeys.get(key) ?? key, json),
  };
}
