// Reads the journals of all runs, whichever process owns them.
import type { Instant } from "../../core/kernel.ts";
import type { Event } from "../../core/run/event.ts";
import type { RunId } from "../../core/run/names.ts";
import { OutsideError, type Journal, type RunKept, type Version } from "../ports.ts";
import { NotLoaded } from "./fold.ts";

export interface JournalHead extends RunKept {
  readonly version: Version;
}

/** Both methods reject with OutsideError. */
export interface Archive {
  /** Every run, newest first. */
  heads(): Promise<readonly JournalHead[]>;
  /** @param after 0, or the number of events that earlier calls returned. */
  events(run: RunId, after: Version): Promise<readonly Event[]>;
}

/** The events of one stored record. */
export const parseRecord = (body: string): readonly Event[] => JSON.parse(body) as readonly Event[];

/** When a person started runs after an instant, newest first. Child runs do not count. */
export function startTimesOf(
  journal: Pick<Journal, "all" | "read">,
  repositoryId: number,
  actorId: number,
  since: Instant,
): readonly Instant[] {
  const times: Instant[] = [];
  for (const id of journal.all({ repositoryId })) {
    const first = id.startsWith(`${repositoryId}/`) ? firstEvent(journal, id) : undefined;
    if (first?.kind !== "started") continue;
    if (first.at <= since) break;
    if (first.by.id === actorId && !first.parent) times.push(first.at);
  }
  return times;
}

/** A damaged journal must not keep other runs from starting. */
function firstEvent(journal: Pick<Journal, "read">, id: RunId) {
  try {
    const [events] = journal.read(id);
    return events?.[0];
  } catch (error) {
    if (error instanceof OutsideError && !(error instanceof NotLoaded)) return undefined;
    throw error;
  }
}
