// What the draft of a halted run holds.
import { expect, it } from "vitest";
import { deliverableOf } from "../../../src/core/run/delivery.ts";
import { eventsOf } from "../../golden/golden.ts";
import { fold, stateOf } from "./facts.ts";

it("leaves out a unit that is being solved on top of an unmerged one", () => {
  const events = eventsOf("solved-ahead");
  const first = events.findIndex(
    (one) => one.kind === "answered" && one.unit === 1 && one.sample.answer.kind === "code",
  );
  const run = fold(events.slice(0, first + 1));
  expect(stateOf(run, 1)).toMatchObject({ phase: { kind: "voting" }, ahead: { attempt: 1 } });
  expect(deliverableOf(run)).toBeNull();
});
