// The reader ranks the decisions. The first are open, the others folded, and none is dropped.
import { describe, expect, it } from "vitest";
import { rankKey, readRanking } from "../../../src/core/decisions/model/ranking.ts";
import { restatementOf, resultKey } from "../../../src/core/decisions/model/reading.ts";
import { decisionsSection } from "../../../src/core/decisions/report.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { assert } from "../../../src/core/kernel.ts";
import { onGitHub } from "../../../src/core/report/medium.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { decision } from "../run/answers.ts";
import { plus } from "../run/facts.ts";
import { choose, even, minute, revision, single } from "./facts.ts";

const guesses = ["A.", "B.", "C.", "D.", "E."].map((says) =>
  decision(says, { others: ["No."], call: null }),
);

const byNumber = new Map(guesses.map((one, i) => [i + 1, one]));

describe("an answer", () => {
  const read = (answer: string) => {
    const { groups = [], open } = readRanking(answer, byNumber) ?? {};
    const saysOf = (key: string) => guesses.find((one) => rankKey(one) === key)?.says[0];
    return `${open} of ${groups.map((group) => group.map(saysOf).join("+")).join(" ")}`;
  };

  it.each([
    ["open: 4+2 because 3 rules use it\nopen: 1\nfolded: 5 3", "2 of D+B A E C"],
    ["- **Open:** 4 + 2, 1\nfolded: 4 9", "2 of D+B A C E"],
    ["open: none", "0 of A B C D E"],
    ["The fourth matters most.", "undefined of "],
  ])("%j gives %s", (answer, expected) => {
    expect(read(answer)).toBe(expected);
  });
});

function ranked(givesNumbers: boolean) {
  const ranking = readRanking("open: 4+2\nopen: 1\nopen: 3", byNumber);
  assert(ranking !== null, "the answer is in the form");
  const text = { work: "", parts: [], told: [] };
  const description = { ...text, ranking: { ...ranking, ...(givesNumbers && { givesNumbers }) } };
  const described = { kind: "described", at: 0, unit: 0, description } as const;
  return plus(single({ decisions: guesses }), described);
}

const outline = (section: readonly string[]) =>
  section.join().match(/^\d\. .*|^<!-- -->|(?<=<summary>)[^<]+/gmu);

it("numbers the decisions by their rank, and folds those that another stands for", () => {
  expect(outline(decisionsSection(ranked(true), undefined, onGitHub, 300))).toEqual([
    "1. D.",
    "2. A.",
    "3. C.",
    "2 more decisions",
    "4. B. It has the same cause as 1.",
    "5. E.",
  ]);
});

it("keeps numbers that people have seen", () => {
  const section = decisionsSection(ranked(false), undefined, onGitHub, 300);
  expect(outline(section)?.slice(0, 5)).toEqual([
    "4. D.",
    "<!-- -->",
    "1. A.",
    "<!-- -->",
    "3. C.",
  ]);
});

it("folds open ones for which the description has no room", () => {
  expect(outline(decisionsSection(ranked(true), undefined, onGitHub, 0))).toContain(
    "3 more decisions",
  );
});

it("takes an answer by the number that is shown, also for a folded decision", () => {
  const pending = listedDecisions(choose(ranked(true), "4b")).filter((one) => one.pending);
  expect(pending).toMatchObject([{ says: "B.", pending: "No." }]);
});

describe("what the reader has restated", () => {
  function restated(run: Run, says: string): Run {
    const now = { ...restatementOf(minute), says, others: ["A month."] };
    const reading = { restated: [{ key: resultKey(minute), was: minute.says, now }], added: [] };
    const description = { work: "", parts: [], told: [], reading };
    return plus(run, { kind: "described", at: 0, unit: 0, description });
  }

  it("hides no result that a later correction gives", () => {
    const run = choose(restated(single(), minute.says), "1b");
    expect(listedDecisions(run)[0]).toMatchObject({ pending: "A month." });
    const call = minute.call && { ...minute.call, result: "1" };
    const after = plus(run, revision(run, 0, [{ ...minute, call, isOutdated: true }, even]));
    expect(listedDecisions(after)[0]).toMatchObject({ call: { result: "1" }, isOutdated: true });
  });

  it("does not replace a sentence that a person has answered meanwhile", () => {
    expect(listedDecisions(restated(single(), "Other."))[0]?.says).toBe("Other.");
    expect(listedDecisions(restated(choose(single(), "1b"), "Other."))[0]).toMatchObject({
      says: minute.says,
      pending: "one month",
    });
  });
});
