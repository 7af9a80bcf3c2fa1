// Read access to the journals of all runs, whichever process owns them.
import type { Event } from "../../core/run/event.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Version } from "../ports.ts";

export interface Head {
  readonly run: RunId;
  readonly version: Version;
  readonly ended: boolean;
}

/** Both methods reject with OutsideError. */
export interface Archive {
  /** Every run, newest first. */
  heads(): Promise<readonly Head[]>;
  /** @param after 0, or the number of events that earlier calls returned. */
  events(run: RunId, after: Version): Promise<readonly Event[]>;
}

/** The events of one stored record. */
export const parseRecord = (body: string): readonly Event[] => JSON.parse(body) as readonly Event[];
