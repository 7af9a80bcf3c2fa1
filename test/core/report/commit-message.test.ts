// A commit has a subject and a short reason, in which nothing acts.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import type { Run } from "../../../src/core/run/state.ts";
import type { UnitState } from "../../../src/core/run/unit/state.ts";
import type { Path } from "../../../src/core/tree.ts";
import { conventionsIn } from "../../../src/core/conventions/model/find.ts";
import type { Remark } from "../../../src/core/review-comments/prompts.ts";
import { livingLine } from "../../injection/published.ts";
import * as story from "./story.ts";

const unscanned = story.told(story.inReview);
const run = {
  ...unscanned,
  started: { ...unscanned.started, conventions: { pastesTitles: false } },
};
const trailers = "Quorum-Run: 42/7-k3fa\nQuorum-Unit: u1";

/** @param later the unit's state, if another patch was pushed before. */
function elected(summary: string, lines = 10, later?: Partial<UnitState>): Run {
  const units = run.units.map((state) => {
    if (state.phase.kind !== "elected" || !state.phase.won) return state;
    const won = { ...state.phase.won, summary, lines };
    const pushedWon = later ? { ...won, diff: "another" } : won;
    return { ...state, ...later, pushedWon, phase: { ...state.phase, won } };
  });
  return { ...run, units };
}

it("gives the author's reason, with its punctuation", () => {
  const summary =
    "Cells that differ in case weren't equal; joins lost them. `keyOf` gives both one key";
  expect(commitMessage(elected(summary), 0)).toBe(`Add keyOf

Cells that differ in case weren't equal; joins lost them. \`keyOf\` gives
both one key.

${trailers}`);
});

it("has no shell syntax in a run of an earlier release, which did not scan the workflows", () => {
  expect(commitMessage(unscanned, 0)).toContain("Export keyOf(cell).");
});

it("does not say the subject twice", () => {
  expect(commitMessage(elected("Add `keyOf`."), 0)).toBe(`Add keyOf\n\n${trailers}`);
});

it.each([
  [40, 46],
  [41, 96],
])("ends with a whole sentence: %i changed lines get %i words", (lines, words) => {
  const message = commitMessage(
    elected("It is e.g. `a. b` and so on for all. ".repeat(20), lines),
    0,
  );
  expect(message.split(/\s+/)).toHaveLength(words);
  expect(message).toContain(`all.\n\n${trailers}`);
});

it.each<[Partial<Remark>, string]>([
  [{ text: "> n = 1\n\nRename `n`" }, "ann asked: Rename `n`."],
  [
    {
      text: "```suggestion\nx\n```",
      thread: { id: 1, path: "a.js", line: 1, hunk: "", earlier: [] },
    },
    "ann suggested a change in a.js.",
  ],
  [
    { answers: [{ decision: "Halves go up.", answer: "down" }] },
    "ann decided: down. Before: Halves go up.",
  ],
  [
    {
      answers: [
        ...["A", "B", "C", "D"].map((decision) => ({ decision, answer: "no" })),
        { decision: "E", answer: "E", isKept: true as const },
      ],
    },
    "ann overruled 4 decisions.",
  ],
])("says what was asked: %j", (remark, reason) => {
  const round = {
    pull: 12,
    state: "working" as const,
    unit: 0,
    before: { won: null, phase: null },
    remarks: [{ key: "k", by: "ann", text: "", ...remark }],
  };
  const remarks = { seen: [], gathering: [], rounds: [round] };
  expect(commitMessage({ ...elected("All.", 10, {}), remarks }, 0).split("\n\n")[1]).toBe(reason);
});

it("says what failed", () => {
  const failed = [
    { name: "test", app: "ci", url: null, status: "completed", conclusion: "failure", summary: "" },
  ] as const;
  const pullPolled = { ...story.pullPolled(0, story.commit("b"), "red", ""), failed };
  const red = story.told([...story.inReview, pullPolled]);
  const { evidence = [], ciEvidence = [] } = red.units[0] ?? {};
  const repaired = { ...elected("All.", 10, { evidence, ciEvidence }), ci: red.ci };
  expect(commitMessage(repaired, 0)).toBe(
    `Fix the failing checks\n\n\`test\` failed on the previous commit.\n\n${trailers}`,
  );
});

it("stays short and harmless wherever its lines break", async () => {
  const piece = fc.constantFrom(
    ..."Co-authored-by: skip-checks: Quorum-Unit: @ann /approve --- End. a words \n\n".split(" "),
    "fixes #3",
    "[skip ci]",
    "BREAKING CHANGE: all",
    `${"x".repeat(72)}/stop`,
  );
  const text = fc.array(piece, { maxLength: 60, size: "max" }).map((all) => all.join(" "));
  await fc.assert(
    fc.property(text, text, (title, summary) => {
      const plan = { ...run.plan, units: run.plan.units.map((unit) => ({ ...unit, title })) };
      const message = commitMessage({ ...elected(summary), plan }, 0);
      expect(livingLine(message)).toEqual([]);
      const body = message.split("\n").slice(1, -2);
      expect(body.filter((line) => /^(?:Quorum-Unit:|BREAKING|#|---|.{73})/.test(line))).toEqual(
        [],
      );
    }),
  );
});

it("shortens a long subject between words", () => {
  const title = "Expand the macros of a preamble, and convert images, containers, numbers and more";
  const units = run.plan.units.map((unit) => ({ ...unit, title }));
  expect(commitMessage({ ...run, plan: { units } }, 0)).toMatch(/^Expand .* containers…\n/u);
});

it("gives a later commit the subject that its corrector wrote", () => {
  const cause = "CI was red";
  const repaired = elected("It joins.", 10, { evidence: [cause], ciEvidence: [cause] });
  const units = repaired.units.map((state) => {
    if (state.phase.kind !== "elected" || !state.phase.won) return state;
    const won = { ...state.phase.won, stated: { commit: "Add the licence line" } };
    return { ...state, phase: { ...state.phase, won } };
  });
  expect(commitMessage({ ...repaired, units }, 0)).toMatch(/^Add the licence line\n\nCI failed/u);
});

it.each([
  ["Add keyOf", "src/key.js", "feat: add keyOf"],
  ["refactor: move keyOf", "src/key.js", "refactor: move keyOf"],
  ["Describe keyOf", "README.md", "docs: describe keyOf"],
])("gives the step %j its own type", (subject, path, title) => {
  const history = ["feat", "fix", "docs", "refactor"].flatMap((type) =>
    ["a", "b", "c"].map((one) => ({
      message: `${type}: do ${one}`,
      author: "ann",
      isMerge: false,
    })),
  );
  const started = { ...run.started, conventions: conventionsIn(new Map(), history).found };
  const step = { subject, body: "", paths: [path as Path] };
  expect(commitMessage({ ...run, started }, 0, step).split("\n")[0]).toBe(title);
});
