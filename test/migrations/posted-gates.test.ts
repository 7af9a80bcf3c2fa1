// Format 3 packed a posted gate into text. An upgraded run must neither repeat nor skip a gate.
import { expect, it } from "vitest";
import { sha } from "../../src/core/kernel.ts";
import { pullRequestActions } from "../../src/core/pull-request/next.ts";
import { stepsIn } from "../../src/engine/journal/edge.ts";
import { fromFormat3 } from "../../src/migrations/format3.ts";
import { storedEventsOf } from "../golden/golden.ts";

const head = sha("a".repeat(40));

it.each([
  [`${head}:passed`, { head, standing: "passed" }],
  [`${head}:opposed:0bf83e26`, { head, standing: "opposed", changes: "0bf83e26" }],
  [`${head}:unjudged`, { head, standing: "unknown" }],
])("unpacks the final gate %s", (stored, gate) => {
  const event = { kind: "finalGated", at: 1, described: 2 } as const;
  const today = { ...event, kind: "finalGatePosted", gate };
  expect(fromFormat3({ ...event, gate: stored })).toStrictEqual(today);
});

it.each([
  [{}, {}],
  [{ gated: head }, { gate: { head, standing: "waiting" } }],
  [{ gated: head, standing: "unapproved" }, { gate: { head, standing: "unapproved" } }],
])("reads the gate of a draft from %j", (stored, today) => {
  const event = { kind: "finalOpened", at: 1, pull: 9, draft: true } as const;
  expect(fromFormat3({ ...event, ...stored })).toStrictEqual({ ...event, ...today });
});

it("finds each recorded gate due before it was posted, and not afterwards", () => {
  const steps = [...stepsIn(storedEventsOf("waived"))];
  // The verdict of a gate that waits may have changed while it was being posted.
  const gated = steps.filter(
    ({ event }) => event.kind === "finalGatePosted" && event.gate.standing !== "waiting",
  );
  expect(gated.length).toBeGreaterThan(1);
  for (const { before, run } of gated) {
    const [due, dueAfter] = [before ?? run, run].map((one) =>
      pullRequestActions(one, "final").flatMap(([action]) =>
        action.kind === "gateFinal" ? action.gate : [],
      ),
    );
    expect([due, dueAfter]).toEqual([[run.final.ready?.gate], []]);
  }
});
