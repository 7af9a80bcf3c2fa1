// The fields of `started` that only a migration sets. Each stays because a journal needs it.
import { expect, it } from "vitest";
import { gatheredDoubts } from "../../src/core/pull-request/doubts.ts";
import type { Event } from "../../src/core/run/event.ts";
import { runAfter } from "../../src/engine/journal/edge.ts";
import { closingUnits } from "../../src/features/whole-program/run/closing-units.ts";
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

it.each([
  [true, ["conformance"]],
  [undefined, ["conformance", "readme"]],
])(
  "a program that was begun with reviewsStructure: %s closes with %j",
  (reviewsStructure, duties) => {
    const events = storedEventsOf("whole-program");
    const { started } = runAfter(withStart(events.slice(0, 1), { reviewsStructure }));
    const run = runAfter(events);
    const plan = { ...run.plan, units: run.plan.units.filter(({ duty }) => !duty) };
    expect(closingUnits({ ...run, started, plan }).map(({ duty }) => duty?.kind)).toEqual(duties);
  },
);
