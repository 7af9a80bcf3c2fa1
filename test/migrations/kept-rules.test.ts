// The fields of `started` that only a migration sets. Each stays because a journal needs it.
import { expect, it } from "vitest";
import { gatheredDoubts } from "../../src/core/pull-request/doubts.ts";
import type { Event } from "../../src/core/run/event.ts";
import { runAfter } from "../../src/engine/journal/edge.ts";
import { asStored, eventsOf, meaningOf, storedEventsOf } from "../golden/golden.ts";

const withStart = ([started, ...rest]: readonly Event[], fields: object): readonly Event[] => [
  asStored({ ...started, ...fields }),
  ...rest,
];

it.each([
  ["numbersByRank", "answered"],
  ["numbersByRank", "overruled-in-a-backlog"],
])("without %s, the journal %s would mean something else", (field, name) => {
  const events = eventsOf(name);
  const meaning = meaningOf(runAfter(storedEventsOf(name)));
  expect(meaningOf(runAfter(events))).toEqual(meaning);
  expect(meaningOf(runAfter(withStart(events, { [field]: undefined })))).not.toEqual(meaning);
});

it("without reviewsEachUnit, a unit that a person approved would be put to them again", () => {
  const events = eventsOf("approved-by-button");
  expect(gatheredDoubts(runAfter(events))).toEqual([]);
  const without = runAfter(withStart(events, { reviewsEachUnit: undefined }));
  expect(gatheredDoubts(without)).not.toEqual([]);
});
