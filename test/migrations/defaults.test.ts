// Fields that today's events must have, and that stored ones may lack.
import { assert, expect, it } from "vitest";
import { sha } from "../../src/core/kernel.ts";
import { topBranchOf } from "../../src/core/run/started.ts";
import { runAfter } from "../../src/engine/journal/edge.ts";
import { fromFormat3 } from "../../src/migrations/format3.ts";
import { asStored, eventsOf, storedEventsOf } from "../golden/golden.ts";

it("a poll of the draft without reviews has found none", () => {
  const head = sha("a".repeat(40));
  const poll = { kind: "lineLooked", at: 1, head, ci: "green", because: "" } as const;
  const none = { failed: [], approvedBy: [], changesRequestedBy: [] };
  expect(fromFormat3(poll)).toMatchObject(none);
  expect(fromFormat3({ ...poll, approvedBy: ["ann"] })).toMatchObject({ approvedBy: ["ann"] });
});

it("a child run without progress has got as far as its own units", () => {
  const seen = eventsOf("child-run").findLast((one) => one.kind === "childSeen");
  assert(seen);
  const { progress: _lacking, ...view } = seen.view;
  const progress = { merged: view.merged, units: view.units, unsplit: 0, microUsd: 0, tokens: 0 };
  expect(fromFormat3({ ...seen, view })).toEqual({ ...seen, view: { ...view, progress } });
  expect(fromFormat3(seen)).toEqual(seen);
});

it("a child run that does not name the top branch takes its own base for it", () => {
  const [first] = storedEventsOf("plain");
  const startWith = (parent: object) => runAfter([asStored({ ...first, parent })]).started;
  const started = startWith({ depth: 1 });
  expect(started.parent?.base).toBe(started.base.branch);
  expect(topBranchOf(startWith({ depth: 1, base: "trunk" }))).toBe("trunk");
});
