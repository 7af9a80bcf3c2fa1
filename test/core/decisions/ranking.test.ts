// One agent ranks the decisions. The first are open, the others folded, and none is dropped.
import { describe, expect, it } from "vitest";
import { rankKey, readRanking } from "../../../src/core/decisions/model/ranking.ts";
import { decisionsSection } from "../../../src/core/decisions/report.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { assert } from "../../../src/core/kernel.ts";
import { onGitHub } from "../../../src/core/report/medium.ts";
import { decision } from "../run/answers.ts";
import { plus } from "../run/facts.ts";
import { choose, single } from "./facts.ts";

const guesses = ["A.", "B.", "C.", "D.", "E."].map((says) =>
  decision(says, { others: ["No."], call: null }),
);

describe("an answer", () => {
  const read = (answer: string) => {
    const { groups = [], open } = readRanking(answer, guesses) ?? {};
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
  const ranking = readRanking("open: 4+2\nopen: 1\nopen: 3", guesses);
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
