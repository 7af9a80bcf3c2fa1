// An election ends with the event that records its outcome, and with nothing else.
import { expect, it } from "vitest";
import { blockElection } from "../../../src/core/election/election.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { Event, EventOf } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { dueActionsIn } from "../../../src/core/run/next.ts";
import { journalFormat } from "../../../src/core/run/started.ts";
import { runAfter } from "../../../src/engine/journal/edge.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { winnerOf } from "../../../src/core/run/unit/state.ts";
import { elect, maintainer, opened, planOf, startedWith, stateOf, unit } from "./facts.ts";

const begun = opened(planOf(unit("u1"), unit("u2", ["u1"])));
const complete = elect(0).reduce(evolve, begun);

function outcomeDueIn(run: Run): EventOf<"decided"> {
  const [due] = dueActionsIn(run, 0);
  assert(due?.action.kind === "decide", `${due?.key} is due`);
  return { ...due.action, kind: "decided", at: 0 };
}

it("stays open after its last sample, until the outcome is recorded", () => {
  expect(stateOf(complete, 0).phase.kind).toBe("voting");
  expect(winnerOf(stateOf(evolve(complete, outcomeDueIn(complete)), 0))?.key).toBe("right");
});

it("takes a recorded winner without counting the samples", () => {
  expect(winnerOf(stateOf(evolve(begun, outcomeDueIn(complete)), 0))?.key).toBe("right");
});

it("ignores an outcome that is repeated, or belongs to another election", () => {
  const event = outcomeDueIn(complete);
  const after = evolve(complete, event);
  expect(evolve(after, event)).toBe(after);
  expect(evolve(complete, { ...event, attempt: 2 })).toBe(complete);
  const ofBrief = { ...event, of: "brief", outcome: blockElection("no") } as const;
  for (const i of [0, null]) expect(evolve(complete, { ...ofBrief, unit: i })).toBe(complete);
});

const failure = { at: 0, key: "sample", because: "no money", retryAfterMs: null, lasting: true };

it.each<Event>([
  { kind: "stopped", at: 0, by: maintainer },
  { kind: "actionFailed", ...failure, outcome: "none", unit: 0, budget: "unitUsd" },
])("is decided by samples that arrive after the event $kind", (halt) => {
  const run = [halt, ...elect(0)].reduce(evolve, begun);
  expect(stateOf(evolve(run, outcomeDueIn(run)), 0).phase.kind).toBe("elected");
});

it("is not decided in a run that has failed", () => {
  expect(dueActionsIn(evolve(complete, { kind: "failed", at: 0, because: "bug" }), 0)).toEqual([]);
});

it.each([
  [[], startedWith()],
  [[startedWith()], { kind: "formatRaised", at: 0 }],
])("is not read from a journal of a later format: %#", (earlier, event) => {
  const later: Event = JSON.parse(JSON.stringify({ ...event, format: journalFormat + 1 }));
  expect(() => runAfter([...earlier, later])).toThrow("a newer version wrote it, in format 5");
});

it("keeps the loss of access as the cause, when a request that was under way is refused", () => {
  const refusals = [
    { key: "access", because: "the app was removed" },
    { key: "publish", because: "the app lacks a permission" },
  ].map((one): Event => ({ kind: "actionFailed", ...failure, outcome: "none", ...one }));
  expect(refusals.reduce(evolve, begun).phase).toMatchObject({ cause: "the app was removed" });
});
