// Runs whose journal records no outcomes, taken up by today's engine.
import { describe, expect, it } from "vitest";
import { sampleKey } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { dueActionsIn } from "../../src/core/run/next.ts";
import { electionPhaseOf, winnerOf } from "../../src/core/run/unit/state.ts";
import { answered, code, fold, stateOf, tests } from "../core/run/facts.ts";
import { storedEventsOf } from "../golden/golden.ts";
import { takenUp } from "../golden/taken-up.ts";

const raised: Event = { kind: "formatRaised", at: 0, format: 4 };

const solutionsIn = (events: readonly Event[]): readonly string[] =>
  events.flatMap((one) =>
    one.kind === "answered" && one.sample.role === "code" ? sampleKey(one, one.sample) : [],
  );

describe.each(["plain", "judges-by-issue"])("the run %s", (name) => {
  const events = storedEventsOf(name);
  const beforePush = events.slice(
    0,
    events.findIndex(({ kind }) => kind === "pushed"),
  );
  const cuts = beforePush.flatMap(({ kind }, i) =>
    ["answered", "observed"].includes(kind) ? i + 1 : [],
  );

  it.each(cuts)("goes on from event %d to its end, and buys no solution again", async (cut) => {
    const one = await takenUp([events.slice(0, cut)]);
    await one.play();
    const journal = [...one.journal.read(one.started.run)].flat();
    expect(one.run().phase.kind).toBe("done");
    expect(journal.slice(0, cut)).toEqual(events.slice(0, cut));
    expect(journal.flatMap(({ kind }, i) => (kind === "formatRaised" ? i : []))).toEqual([cut]);
    expect(solutionsIn(journal)).toEqual([...new Set(solutionsIn(journal))]);
  });
});

describe("under rules that have changed since", () => {
  const events = storedEventsOf("without-judges-by-issue");

  it("a winner stays", () => {
    const won = winnerOf(stateOf(fold(events), 0));
    expect(won).not.toBeNull();
    expect(winnerOf(stateOf(fold(events, raised), 0))).toEqual(won);
  });

  it("an open election hands its solutions to an examiner", () => {
    const run = fold(events.slice(0, -1), raised, events.slice(-1));
    const written = events.flatMap((one) =>
      one.kind === "answered" && one.sample.answer.kind === "code" ? one.sample.answer.key : [],
    );
    const versions = [...new Set(written)].map((key) => ({ key }));
    expect(dueActionsIn(run, 0)).toMatchObject([
      { key: "sample/0/1/examine.0/0", action: { task: { versions } } },
    ]);
  });

  it("an open election hands its repair to the examiner too", () => {
    const repaired = storedEventsOf("repaired");
    const at = repaired.findIndex((one) => one.kind === "answered" && one.sample.role === "repair");
    const versions = [{ key: "regression" }, { key: "right" }];
    expect(dueActionsIn(fold(repaired.slice(0, at + 1), raised), 0)).toMatchObject([
      { action: { task: { role: "examine", versions } } },
    ]);
  });
});

it.each([
  ["without-puts-faults-first", ["review", "repair"]],
  ["with-puts-faults-first", ["review", "repair", "review", "amend"]],
])("keeps later judgments of an open election only under the same rules: %s", (name, kept) => {
  const events = storedEventsOf(name);
  const ref = { unit: 0, attempt: 1 };
  const ballot = answered(ref, "review", 0, { kind: "review", marks: [] });
  const run = fold(
    events.slice(0, events.findIndex(({ kind }) => kind === "lineOpened") + 1),
    ballot,
    answered(ref, "repair", 0, code("better")),
    { ...ballot, sample: { ...ballot.sample, round: 1 } },
    answered(ref, "amend", 0, tests("corrected")),
    raised,
  );
  expect(electionPhaseOf(stateOf(run, 0))?.election.samples.map(({ role }) => role)).toEqual(kept);
  expect(run.started).not.toHaveProperty("judgesByIssue");
});
