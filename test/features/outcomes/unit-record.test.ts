// What recorded journals tell of their units.
import { expect, it } from "vitest";
import type { Event } from "../../../src/core/run/event.ts";
import { stepsIn } from "../../../src/engine/journal/edge.ts";
import { runRecordOf } from "../../../src/features/outcomes/run/unit-record.ts";
import { storedEventsOf } from "../../golden/golden.ts";

const recordOf = (events: readonly Event[]) => runRecordOf(stepsIn(events));

it.each([
  ["plain", "u2", { correction: null, asked: false, vote: { lead: 2, disagreed: [] } }],
  ["much-trouble", "u4", { correction: "red CI" }],
  ["flaky", "u1", { correction: null }],
  ["followed", "u1", { correction: "red CI" }],
  ["reviewed", "u1", { correction: null }],
  ["taken-over", "u1", { correction: "a person's commit", asked: true }],
  ["chosen-for-run", "u1", { asked: true }],
  ["chosen-for-unit", "u1", { asked: true }],
  ["chosen-for-unit", "u2", { asked: false }],
  ["approved-by-button", "u1", { stoppedBy: ["large"] }],
])("%s, %s: %j", (story, id, expected) => {
  const units = recordOf(storedEventsOf(story))?.units;
  expect(units?.find((one) => one.id === id)).toMatchObject(expected);
});

it("knows the child run whose work was merged", () => {
  expect(recordOf(storedEventsOf("child-run"))?.parts).toHaveLength(1);
});

it("counts no amendment as a unit", () => {
  expect(recordOf(storedEventsOf("followed"))?.units).toHaveLength(1);
});

it("keeps the draft of a unit that a flag blocked, and what the spoiled samples cost", () => {
  const draft = "--- /dev/null\n+++ b/a.js\n@@ -0,0 +1,1 @@\n+function hook() {}";
  const answer = { kind: "spoiled", flag: "stub", cause: "it is empty", draft } as const;
  const isFailure = (one: Event) => one.kind === "answered" && one.sample.answer.kind === "spoiled";
  const events = storedEventsOf("new-brief").map((event): Event => {
    if (event.kind === "started") {
      const { config } = event;
      return { ...event, config: { ...config, vote: { ...config.vote, replan: false } } };
    }
    return event.kind === "answered" && isFailure(event)
      ? { ...event, sample: { ...event.sample, answer } }
      : event;
  });
  const record = recordOf(events.slice(0, 1 + events.findLastIndex(isFailure)));
  expect(record?.units).toMatchObject([{ asked: true, vote: null, stoppedBy: ["stub"] }]);
  expect(record?.units[0]?.diff.get("a.js")).toHaveLength(1);
  expect(record?.spoiled).toMatchObject([{ flag: "stub", samples: 4 }]);
  expect(record?.spoiled[0]?.tokens).toBeGreaterThan(0);
});
