// What a person has to review before a unit is merged, and what they are shown.
import { describe, expect, it } from "vitest";
import { unitPull } from "../../../src/core/report/pull.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { verdictOf } from "../../../src/core/run/unit/verdict.ts";
import {
  briefed,
  commit,
  elect,
  failing,
  line,
  looked,
  opened,
  planOf,
  plus,
  pulled,
  pushed,
  requirement,
  sandboxed,
  stateOf,
  unit,
  verified,
} from "./facts.ts";

const head = commit("a");
const plan = planOf({ ...unit("u1"), outdated: ["approved"] }, unit("u2", ["u1"]));
const [held, free] = [
  ["waiting", "open"],
  ["open", "open"],
];

/** The gate of the elected first unit, without and with an approving review. */
function gates(run: Run): readonly string[] {
  const ready = plus(run, pushed(0, head, line, stateOf(run, 0).attempt), pulled(0));
  return [[], ["ann"]].map(
    (approvedBy) => verdictOf(plus(ready, looked(0, head, "green", { approvedBy })), 0).kind,
  );
}

describe("the gate", () => {
  it.each([
    ["right", free],
    ["another", held],
  ])("with an example that expects %s is %j", (expected, kinds) => {
    const example = { setup: "", call: "f()", expected, today: "today" };
    expect(gates(plus(opened(plan, {}, [requirement("R1", { example })]), elect(0)))).toEqual(
      kinds,
    );
  });

  it.each([
    ["approved", free],
    ["another", held],
  ])("after a new brief that calls the test %s outdated is %j", (name, kinds) => {
    const brief = briefed(planOf({ ...unit("u1"), outdated: [name] }), { unit: 0 });
    const run = plus(opened(plan, { vote: { replan: true } }), failing(0), brief, elect(0, 2));
    expect(gates(run)).toEqual(kinds);
  });

  it("waits where no test and no result shows what was asked for", () => {
    const events = elect(0).map((event): Event => {
      if (event.kind !== "answered" || event.sample.answer.kind !== "review") return event;
      const marks = event.sample.answer.marks.map((one) => ({ ...one, verdict: "fine" }) as const);
      return { ...event, sample: { ...event.sample, answer: { kind: "review", marks } } };
    });
    expect(gates(plus(opened(plan), events))).toEqual(held);
  });
});

describe("a verification", () => {
  const run = plus(opened(plan, { ...sandboxed, limits: { attemptsMax: 1 } }), elect(0));

  it("that fails the last attempt keeps the winner as the draft", () => {
    expect(stateOf(plus(run, verified(0, "failed")), 0).phase).toMatchObject({
      kind: "blocked",
      draft: "+right",
    });
  });

  it("names tests that are red on the base in the pull request, and not as passed", () => {
    const { body } = unitPull(plus(run, verified(0, "passed", { red: ["needs a network"] })), 0);
    expect(body).toContain("needs a network");
    expect(body).not.toContain("3 named tests passed");
  });
});
