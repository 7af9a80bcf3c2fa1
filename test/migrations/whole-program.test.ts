// Runs of earlier releases that verified a whole program, or had a plan of modules.
import { expect, it } from "vitest";
import { assert } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { allDueActions } from "../../src/core/run/next.ts";
import { raiseFormat, runAfter } from "../../src/engine/journal/edge.ts";
import { linesToAccept } from "../../src/features/measurements/run.ts";
import { briefOf } from "../../src/migrations/modules.ts";
import type { Round } from "../../src/migrations/whole-program/stored.ts";
import { unit } from "../core/run/facts.ts";
import { asStored, storedEventsOf } from "../golden/golden.ts";

const events = storedEventsOf("whole-program-with-readme");
const isRound = (event: Event): boolean => JSON.stringify(event).includes('"kind":"round"');
const upgraded = (stored: readonly Event[]) =>
  runAfter([...stored, raiseFormat(stored.at(-1)?.at ?? 0)]);

it.each(["whole-program", "whole-program-with-readme"])(
  "has work to do wherever an upgrade interrupts %s",
  (name) => {
    const all = storedEventsOf(name);
    const idle = all.flatMap((_, n) => {
      const run = upgraded(all.slice(0, n + 1));
      const isBusy = allDueActions(run).some(({ action }) => action.kind !== "publish");
      return isBusy || run.phase.kind === "done" ? [] : n;
    });
    expect(idle).toEqual([]);
  },
);

it("gives an open round of conformance tests to a solver, as a unit like any other", () => {
  const run = upgraded(events.slice(0, events.findIndex(isRound)));
  const i = run.plan.units.findIndex(({ title }) => title === "Add conformance tests");
  expect(run.plan.units[i]).toMatchObject({ onlyTests: true, mayFixCode: true });
  const roles = allDueActions(run).flatMap(({ action }) =>
    action.kind === "sample" && action.unit === i ? action.task.role : [],
  );
  expect(new Set(roles)).toEqual(new Set(["code"]));
});

it("keeps the question of a round whose cases still fail after three rounds of fixes", () => {
  const first = events.findIndex(isRound);
  const round = events[first];
  assert(round?.kind === "decided" && round.unit !== null, "the journal has a round");
  const { unit: i } = round;
  const stored = events.slice(0, first);
  for (let attempt = 1; attempt <= 4; attempt += 1) {
    const change = { of: "unit", unit: i, attempt, phase: "voting" } as const;
    stored.push({ kind: "restored", at: round.at, change }, asStored({ ...round, attempt }));
  }
  const run = upgraded(stored);
  expect(run.plan.units.filter(({ title }) => title.startsWith("Fix"))).toHaveLength(3);
  expect(run.units[i]?.phase).toMatchObject({
    kind: "blocked",
    question: { text: expect.stringContaining("still fail") },
  });
});

it.each([
  ["nobody", [], false],
  ["a person", [null], true],
])("asks %s to accept a round, by whether all sections got tests", (_, more, isAsked) => {
  const last = events.findLastIndex(isRound);
  const round = events[last];
  assert(round?.kind === "decided" && round.unit !== null, "the journal has a round");
  const { suites } = round.outcome as unknown as Round;
  const outcome = { ...round.outcome, suites: [...suites, ...more] };
  const run = upgraded([...events.slice(0, last), asStored({ ...round, outcome })]);
  expect(linesToAccept(run, round.unit).length > 0).toBe(isAsked);
});

it("shows the agents of a module its interface and the design", () => {
  const module = { ...unit("u1"), interface: "a.ts\nexport const a: number;" };
  const design = [{ topic: "errors", says: "Throw RangeError." }];
  const brief = briefOf({ kind: "change", requirements: [], units: [module], design });
  assert(brief.kind === "change", "a plan stays a plan");
  expect(brief.units[0]?.facts).toMatch(/errors => Throw RangeError[^]*export const a: number/u);
});
