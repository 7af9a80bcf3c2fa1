// The tests of a requirement: which are asked for, and how many the table names.
import { expect, it } from "vitest";
import { withFeatureState } from "../../../src/core/run/state.ts";
import { wholeReading } from "../../../src/features/specification/prompts.ts";
import { coverageDocument } from "../../../src/features/specification/report.ts";
import { testDuties } from "../../../src/features/specification/run.ts";
import * as story from "../../core/report/story.ts";
import { unit } from "../../core/run/facts.ts";

const unread = { id: "1", title: "Title", path: "a.md", line: 1, text: "Months have two digits." };
const spec = { paths: ["a.md"], sections: [{ ...unread, reading: wholeReading(unread) }] };
const run = withFeatureState(story.told(story.finished), "specification", spec);

it("names three tests of a requirement and counts the rest", () => {
  const own = [1, 2, 3, 4, 5].map((n) => `case ${n} (spec 1a)`);
  const units = run.units.map(({ phase, ...state }) => ({
    ...state,
    phase: phase.kind === "merged" ? { ...phase, proof: { tests: 5, runs: 1, own } } : phase,
  }));
  expect(coverageDocument({ ...run, units })).toContain("case 3 (spec 1a) and 2 more |");
});

it("lets test authors skip what their unit cannot show", () => {
  expect(testDuties(run, { ...unit("u1"), sections: ["1"] })?.rule).toContain("do not cite");
});
