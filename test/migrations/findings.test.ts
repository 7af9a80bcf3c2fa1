// What the observations of versions give a ballot to judge.
import { expect, it } from "vitest";
import { unsteady } from "../../src/core/comparison/script-output.ts";
import { todayKey } from "../../src/core/election/election.ts";
import { findingsOf } from "../../src/migrations/format2/findings.ts";
import { patch } from "../core/run/answers.ts";

it.each([
  ["that stays needs a verdict in an example", 0, "1", "1", [{ required: true }]],
  ["that stays needs none in a script", 1, "1", "1", [{ required: false }]],
  ["that becomes unsteady is judged", 1, "1", null, [{ required: true, result: unsteady }]],
  ["that stays unsteady is ignored", 1, null, null, []],
  ["that is unsteady is ignored where today's code throws", 1, "throws", null, []],
  ["that is unsteady is ignored where today's code panics", 1, "panics", null, []],
])("a result %s", (_, script, today, after, expected) => {
  const observations = [todayKey, "new"].map((of, i) => {
    return { of, cells: [{ script, input: "f()", result: i ? after : today }], suites: [] };
  });
  const findings = findingsOf({ samples: [], observations }, [patch("new")], false);
  expect(findings.filter(({ kind }) => kind === "result")).toMatchObject(expected);
});

it("a failing case is judged for each value, wherever the stacks point", () => {
  const errors = ["got 1\n    at f (a.js:1:1)", "got 2", "got 1\n    at g (a.js:7:1)"];
  const observations = errors.map((error, n) => {
    const failed = [{ name: "a case", error }];
    return { of: `v${n}`, cells: [], suites: [{ suite: "t", passed: [], failed }] };
  });
  const versions = observations.map(({ of }) => patch(of));
  const findings = findingsOf({ samples: [], observations }, versions, false);
  expect(findings.filter(({ kind }) => kind === "case")).toMatchObject([
    { versions: ["v0", "v2"] },
    { versions: ["v1"] },
  ]);
});
