// A refactoring is optional, so nothing that stops it may stop the run.
import { expect, it } from "vitest";
import { evolve } from "../../../../src/core/run/evolve.ts";
import { opened, planOf, stateOf, unit } from "../facts.ts";

it.each([
  ["refactoring", "merged", "voting"],
  ["closing", "blocked", "waiting"],
] as const)("a %s unit that has used up its budget is %s, and the next %s", (kind, own, next) => {
  const plan = planOf({ ...unit("u1"), duty: { kind } }, unit("u2", ["u1"]));
  const run = opened(plan);
  const failure = { because: "no budget", outcome: "none", retryAfterMs: null } as const;
  const event = { kind: "actionFailed", at: 1, key: "sample/0", unit: 0, lasting: true } as const;
  const after = evolve(run, { ...event, ...failure });
  expect([0, 1].map((i) => stateOf(after, i).phase.kind)).toEqual([own, next]);
});
