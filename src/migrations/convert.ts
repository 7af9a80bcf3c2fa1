// Turns the stored events of one run into today's. Each format is converted into the next, so only
// format3.ts knows what has changed since.
import type { Event } from "../core/run/event.ts";
import { journalFormat } from "../core/run/started.ts";
import type { Facts } from "./facts.ts";
import { openFormat1 } from "./format1/convert.ts";
import { isOfFormat1, startedOf, upgraded, type Format1Event } from "./format1/stored.ts";
import { openFormat2 } from "./format2/convert.ts";
import { fromFormat3, type Format3Event } from "./format3.ts";
import { openWholeProgram } from "./whole-program/convert.ts";

/** An event as a journal of any format holds it. */
export type StoredEvent = Event | OldEvent;

type OldEvent = Format3Event | Format1Event;

/** The format that a journal has from this event on. Format 1 does not name itself. */
export function formatNamedBy(stored: StoredEvent): number | null {
  if (stored.kind !== "started" && stored.kind !== "formatRaised") return null;
  const { format = 1 } = stored;
  if (format > journalFormat) throw new Error(`a newer version wrote it, in format ${format}`);
  return format;
}

/**
 * The converter of a journal that begins in an older format, up to and with the event that raises
 * it to today's. Each event that it yields must be folded before the next is asked for.
 */
export function openConversion(first: StoredEvent, facts: Facts) {
  if (first.kind !== "started") throw new Error(`a run begins with started, not ${first.kind}`);
  const { closing, convert } = openWholeProgram("reviewsStructure" in first ? first : {}, facts);
  let format1 = first.format === undefined ? openFormat1(first, facts) : null;
  let format2 = first.format === 2 ? openFormat2(first, facts, closing) : null;

  function toFormat3(stored: OldEvent): Iterable<Format3Event> {
    if (format1) return format1(stored);
    if (isOfFormat1(stored))
      throw new Error(`the event ${stored.kind} belongs to a run of format 1`);
    return format2 ? format2(stored) : [stored];
  }

  return function* (stored: StoredEvent): Generator<Event> {
    // A unit began without an event while one that it needs waited for a review.
    const isPaid = stored.kind === "called" || stored.kind === "answered";
    const unit = isPaid && "worksAhead" in first ? stored.unit : null;
    const on = unit !== null && facts.foundation(unit);
    if (on) yield { kind: "begunAhead", at: stored.at, unit, on };
    for (const event of toFormat3(stored as OldEvent)) yield* convert(fromFormat3(event));
    // Without an editor, a pull request was complete when it was opened.
    if (stored.kind === "opened" && !("hasEditor" in first))
      yield { kind: "restored", at: stored.at, change: { of: "description", unit: stored.unit } };
    if (stored.kind === "formatRaised") [format1, format2] = [null, null];
    if (stored.kind === "upgraded" && first.format === undefined)
      [format1, format2] = [null, openFormat2(upgraded(startedOf(first)), facts, closing)];
  };
}
