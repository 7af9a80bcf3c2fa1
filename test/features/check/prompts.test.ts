// How the answers of a check's agents are read.
import { expect, it } from "vitest";
import { shellHarness } from "../../../src/core/comparison/harness.ts";
import { readBallot, readProbes } from "../../../src/features/check/prompts.ts";

it("reads a ballot, in which an objection prevails over a range", () => {
  const text = "asked: 1-4 - 2 digits now\n- **Regression:** [3], 2 – src/a.js:12 – it throws";
  expect(readBallot(text, 4)).toEqual({
    ok: true,
    value: [
      {
        kind: "regression",
        about: [2, 1],
        place: { path: "src/a.js", line: 12 },
        reason: "it throws",
      },
      { kind: "asked", about: [0, 3], place: null, reason: "2 digits now" },
    ],
  });
});

it.each([
  ["asked: 1\nregression: none", "No verdict was given on 2."],
  ["asked: 1-99999999999", "The numbers are 1 to 2."],
  ["regression: 1 2", "A regression needs its reason."],
])("refuses the ballot %j", (text, error) => {
  expect(readBallot(text, 2)).toEqual({ ok: false, error });
});

it.each([
  ["", 0],
  ["py", 0],
  ["js", 1],
  ["JavaScript", 1],
  ["bash", 2],
  ["sh", 2],
])("runs a block with the tag %j in its language", (tag, harness) => {
  const all = ["Python", "JavaScript", "shell"].map((language) => ({ ...shellHarness, language }));
  expect(readProbes(`\`\`\`${tag}\nx\n\`\`\``, all)).toEqual([{ harness, script: "x" }]);
});
