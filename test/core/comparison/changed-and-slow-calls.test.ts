// Which rows count as different.
import { expect, it } from "vitest";
import { findDifferences } from "../../../src/core/comparison/changed-and-slow-calls.ts";
import { shellHarness } from "../../../src/core/comparison/harness.ts";
import { notReached } from "../../../src/core/comparison/script-output.ts";
import { timedOutText } from "../../../src/languages/scripts.ts";

const run = (result: string, ms = 1) => [{ input: "f()", result, ms }];
const [one, two, late] = [run("1"), run("2"), [{ input: "f()", result: timedOutText }]];
const slower = expect.stringContaining("ten times");

it.each([
  ["a result that differs twice", one, one, two, two, ["2"]],
  ["no result that is unsteady on the base", one, run("3"), two, two, []],
  ["no result that differs once", one, one, two, one, []],
  ["a row that is no longer reached", one, one, [], [], [notReached]],
  ["no row that one run reached", one, one, [], one, []],
  ["a failure of changing kind", one, one, late, run("throws A"), [timedOutText]],
  ["a hang", one, one, late, late, [timedOutText]],
  ["no timeout of a call that was nearly as slow", run("1", 2500), run("1", 2500), late, late, []],
  ["a tenfold slowdown", one, one, run("1", 900), run("1", 800), [slower]],
  ["no slowdown of one run", one, one, run("1", 900), one, []],
  ["no slowdown that nobody notices", one, one, run("1", 90), run("1", 90), []],
])("finds %s", (_, base, baseAgain, head, headAgain, expected) => {
  const probe = { harness: shellHarness, script: "" };
  const found = findDifferences(probe, [base, baseAgain], [head, headAgain]);
  expect(found.map(({ after }) => after)).toEqual(expected);
});
