// Promised and real errors, and which flags are named as costly.
import { expect, it } from "vitest";
import { stepOdds } from "../../../lab/odds/step.ts";
import { runId } from "../../../src/core/run/names.ts";
import { outcomesText } from "../../../lab/odds/outcomes-text.ts";
import { costlyFlagParagraphs } from "../../../src/features/outcomes/report.ts";
import {
  countsOf,
  intervalOf,
  outcomesOf,
  subjectsOf,
  type UnitOutcome,
} from "../../../src/features/outcomes/run/counts.ts";
import { day, outcomes, reverted, run, unit } from "./facts.ts";

const now = 40 * day;
const report = (all: readonly UnitOutcome[], runs = [run]) => ({
  ...outcomesOf(runs, all, now),
  gaps: [],
});

it("promises what the vote formula does", () => {
  const { wrong } = stepOdds(0.8, { unanimous: 3, lead: 3 });
  expect(countsOf(outcomes(10), 0.8, now).promised).toBeCloseTo(10 * wrong, 12);
});

it("gives Wilson's interval", () => {
  const { low, high } = intervalOf(2, 20);
  expect([low.toFixed(4), high.toFixed(4)]).toEqual(["0.0279", "0.3010"]);
});

it.each([
  [5, 4, 0.9, "too few"],
  [17, 3, 0.9, "more than promised"],
  [20, 0, 0.9, "no clear difference"],
  [40, 0, 0.6, "fewer than promised"],
])("%i right and %i wrong at p = %d: %s", (right, wrong, p, verdict) => {
  const all = [...outcomes(right), ...outcomes(wrong, {}, reverted)];
  expect(countsOf(all, p, now).verdict).toBe(verdict);
});

it("counts a young revert, but judges neither it nor a merge that the history lacks", () => {
  const young = outcomes(1, {}, { ...reverted, mergedAt: 39 * day });
  const all = [...young, ...outcomes(2, {}, { isSeen: false }), ...outcomes(3)];
  const expected = { merged: 6, reverted: 1, tooEarly: 1, unchecked: 2, judged: 3, wrong: 0 };
  expect(countsOf(all, 0.9, now)).toMatchObject(expected);
});

const stopped = (flag: string, n: number, fate = {}) =>
  outcomes(n, { flags: [flag], stoppedBy: [flag] }, fate);

it.each([
  ["too few", stopped("large", 9)],
  ["too few", stopped("large", 30, { mergedAt: 39 * day })],
  ["too few", stopped("large", 30, { mergedAt: null, isSeen: false })],
  ["undecided", stopped("large", 15)],
  ["costly", stopped("large", 16)],
  ["undecided", [...stopped("large", 16), ...stopped("large", 1, reverted)]],
  ["useful", [...stopped("large", 5), ...stopped("large", 5, { mergedAt: null })]],
])("calls a flag %s (%#)", (verdict, all) => {
  expect(report(all).flagCosts).toMatchObject([{ flag: "large", verdict }]);
});

it("names no setting for a flag that cannot be lowered", () => {
  expect(costlyFlagParagraphs(report(stopped("capability", 16))).join()).toContain(
    "cannot be lowered",
  );
});

it("gives the units of a child run the merge of the run that a person started", () => {
  const id = runId({ installation: 1, id: 7, owner: "", name: "" }, 5, "bbbb");
  const child = { ...run, run: id, parent: run.run, units: [unit] };
  const root = { ...run, parts: [id] };
  expect(subjectsOf([child, root])).toEqual([{ unit, run: child, root }]);
  expect(subjectsOf([child, run]), "a later attempt replaced it").toEqual([]);
  expect(subjectsOf([child])).toEqual([]);
});

it("tells it all, and holds agreement with a wrong winner against a model", () => {
  const vote = { lead: 2, agreed: ["b", "b", "b"], disagreed: ["a"] };
  const contested = { vote, kinds: ["contested"] };
  const all = [
    ...stopped("suppression", 16),
    ...outcomes(1, contested, reverted),
    ...outcomes(1, { ...contested, correction: "review", asked: true }),
  ];
  const spoiled = [{ flag: "stub", samples: 3, microUsd: 20_000, tokens: 900 }];
  expect(outcomesText(report(all, [{ ...run, spoiled }]))).toMatchInlineSnapshot(`
    "18 units in 1 run: 18 merged, 1 asked a person.
    Of the merged: 1 reverted, 0 fixed later, 1 corrected before the merge.
    The votes promised <0.1% wrong (p = 0.947). Really wrong: 2 of 18, 95% interval 3–33%: more than promised.

    \`suppression\` costs more than it catches: 16 of the 16 units that it stopped were merged unchanged and stayed, so fewer than 1 in 5 stops is right. To lower it, set \`redFlags: { suppression: warn }\` in .github/quorum.yml.

    By kind of unit
      Kind       Units  Asked  Merged  Reverted  Fixed  Corrected  Promised    Wrong  Interval  Errors
      unanimous     16      0      16         0      0          0     <0.1%  0 of 16     0–20%  no clear difference
      contested      2      1       2         1      0          1      0.3%   2 of 2   34–100%  too few

    By model that voted for the winner
      Model  Units  Asked  Merged  Reverted  Fixed  Corrected  Promised    Wrong  Interval  Errors
      a         16      0      16         0      0          0     <0.1%  0 of 16     0–20%  no clear difference
      b          2      1       2         1      0          1      0.3%   2 of 2   34–100%  too few
      a voted against 2 judged winners, of which 2 proved wrong.

    By flag on the winner
      Flag         Units  Asked  Merged  Reverted  Fixed  Corrected  Promised    Wrong  Interval  Errors
      suppression     16      0      16         0      0          0     <0.1%  0 of 16     0–20%  no clear difference

    What red flags cost
      Flag         Spoiled  Est. cost  Stopped  Needless  Caught  Verdict
      suppression        0          -       16        16       0  costly
      stub               3      $0.02        0         0       0  unknown
      Spoiled samples are never run, so what a flag caught among them cannot be known.

    Wrong units
      7/1-aaaa u1 Add: reverted by aaaaaaaaaaaa Revert "Add"
      7/1-aaaa u1 Add: corrected after review

    Wrong means reverted, fixed or corrected. Errors that nobody found are missing, and a change of mind counts as an error. This report changes no setting."
  `);
});
