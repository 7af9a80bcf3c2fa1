// A conversation that an earlier release saved can be taken up.
import { expect, it } from "vitest";
import { todaysMemory } from "../../src/migrations/conversation.ts";

it("gives a probe without results an empty list, and keeps all else", () => {
  const [bare, whole] = [{ inputs: ["f()"] }, { inputs: ["g()"], results: ["1"] }];
  const draft = { edits: [] };
  expect(todaysMemory({ draft })).toEqual({ draft });
  expect(todaysMemory({ draft, probes: { probes: [bare, whole] } })).toEqual({
    draft,
    probes: { probes: [{ ...bare, results: [] }, whole] },
  });
});
