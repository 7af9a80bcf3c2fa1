// Runs whose journal records no outcomes, taken up by today's engine.
import { describe, expect, it } from "vitest";
import { sampleKey } from "../../src/core/run/action.ts";
import type { Event } from "../../src/core/run/event.ts";
import { dueActionsIn } from "../../src/core/run/next.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { raiseFormat, runAfter } from "../../src/engine/journal/edge.ts";
import { spoiled } from "../core/run/answers.ts";
import {
  answered,
  briefed,
  code,
  electByBallot,
  branchOpened,
  planOf,
  startedWith,
  stateOf,
  unit,
} from "../core/run/facts.ts";
import { inFormat, storedEventsOf } from "../golden/golden.ts";
import { takenUp } from "../golden/taken-up.ts";

const raised = raiseFormat(0);
const fold = (...events: readonly (Event | readonly Event[])[]) => runAfter(events.flat());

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
      { key: "beginAhead/1" },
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

it("an early run gave a unit one new brief if its winner was too large", () => {
  const two = planOf(unit("u1"), unit("u2"));
  const large = { flags: ["large"] };
  const started = startedWith({ vote: { replan: true } });
  const events = [
    inFormat(2, started),
    ...briefed(two),
    branchOpened,
    ...electByBallot(0, 1, large),
  ];
  const run = runAfter(events);
  expect([stateOf(run, 0).phase.kind, run.spend.noAgreement]).toEqual(["briefing", 0]);
  const unusable = [0, 1, 2].map((n) => answered({ unit: 0, attempt: 1 }, "brief", n, spoiled()));
  expect(stateOf(fold(events, unusable), 0).phase).toMatchObject({ won: large });
  const twice = fold(events, briefed(two, { unit: 0 }), electByBallot(0, 2, large));
  expect(stateOf(twice, 0).phase).toMatchObject({ won: large });
});

it("an early run wrote its solutions again after a person's choice", () => {
  const events = storedEventsOf("chosen-among-solutions");
  const chosen = events.slice(0, events.findIndex(({ kind }) => kind === "chosen") + 1);
  const again = answered({ unit: 0, attempt: 2 }, "code", 0, code("anew"));
  expect(stateOf(fold(chosen), 0).phase).toHaveProperty("election.samples.length", 4);
  expect(stateOf(fold(chosen, again), 0).phase).toHaveProperty("election.samples", [again.sample]);
});
