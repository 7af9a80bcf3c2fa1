// The time limit of a measurement, and its figures for answers that can be counted by hand.
import { expect, it } from "vitest";
import type { Kept, Measurement } from "../../../../lab/hanoi/served/kept.ts";
import { measure } from "../../../../lab/hanoi/served/measure.ts";
import { answerText } from "../../../../lab/hanoi/served/prompt.ts";
import { reportOf } from "../../../../lab/hanoi/served/report.ts";
import { stepsUpTo } from "../../../../lab/hanoi/served/step.ts";
import { reportText } from "../../../../lab/hanoi/served/text.ts";
import type { Sample } from "../../../../src/core/prompts/prompt.ts";
import { manualClock } from "../../../adapters/models/manual-clock.ts";

const terms = { model: "small", prompt: "", k: 2, calls: 4, temperature: 0.5, seed: 1 };
const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
const illegal = "move = [3,1,1]\nnext_state = [[1,2,3],[],[]]";

/** Each call takes 10 seconds. */
async function measured(from: Measurement, minutes: number, sample: Sample) {
  const clock = manualClock();
  const model = { costMax: () => 0, sample: async () => (clock.advance(10_000), sample) };
  const outside = { model, clock, keep: () => undefined, say: () => undefined };
  return await measure(from, { disks: 20, minutes }, outside);
}

it("finishes the step in which time runs out, and counts earlier processes", async () => {
  const sample = { kind: "answered", text: illegal, finish: "stop", usage } as const;
  const first = await measured({ terms, answers: [] }, 0.5, sample);
  expect(reportOf(first)).toMatchObject({ seconds: 40, all: { steps: 2, calls: 4 } });
  expect(await measured(first, 0.5, sample)).toEqual(first);
  expect(reportOf(await measured(first, 1, sample))).toMatchObject({ all: { steps: 3 } });
});

it("gives up on a server that keeps failing, and says why", async () => {
  const model = {
    costMax: () => 0,
    sample: async () => ({ kind: "failed", because: "it is down", retryAfterMs: null }) as const,
  };
  const waits: number[] = [];
  const at = (when: number, wake: () => void) => (waits.push(when), wake(), () => undefined);
  const outside = { model, clock: { now: () => 0, at }, say: () => undefined };
  const from = { terms: { ...terms, k: 1 }, answers: [] };
  const keep = () => expect.fail("a failed call is no answer");
  await expect(measure(from, { disks: 3, minutes: 1 }, { ...outside, keep })).rejects.toThrow(
    "it is down. The same command resumes.",
  );
  expect(waits).toEqual([1000, 2000, 4000, 8000, 16_000, 32_000, 64_000]);
});

/** One word a step, one letter an answer: right, wrong, bad form, or right but too long. */
function answersOf(...words: readonly string[]): readonly Kept[] {
  return [...stepsUpTo(3)].flatMap((step, i) =>
    (words[i] ?? "").split("").map((letter, n) => ({
      disks: 3,
      step: step.number,
      n,
      seconds: 0,
      finish: letter === "l" ? "length" : "stop",
      text: letter === "w" ? illegal : letter === "f" ? "Hello" : answerText(step.right),
    })),
  );
}

it("counts errors, calls and what the formula foretells, in any order of arrival", () => {
  const answers = answersOf("rr", "wrrr", "lww", "frw", "r").toReversed();
  const { all } = reportOf({ terms, answers });
  expect(all).toMatchObject({ steps: 4, calls: 12, flaggedForLength: 1, flaggedForForm: 1 });
  expect(all).toMatchObject({ wrongAlone: 2, wrongAfterFlags: 2, stepsWithVote: 4 });
  expect(all).toMatchObject({ right: 2, wrong: 1, noWinner: 1 });
  expect(all).toMatchObject({ stepsNeverRight: 1, stepsMostlyRight: 2 });
  expect(all).toMatchObject({ firstErrorAlone: 2, firstErrorVoted: 3 });
  expect(all.withRuleCheck).toMatchObject({ wrongAfterFlags: 0, right: 2, wrong: 0, noWinner: 2 });
  // At p = 1/2, k² votes, and 10 of 12 calls are votes. The steps' own p are 1, 3/4, 0 and 1/2.
  expect(all.foretold?.byMean.errors).toBeCloseTo(0.5);
  expect(all.foretold?.byMean.calls).toBeCloseTo(4 * 1.2);
  expect(all.foretold?.byOwn.errors).toBeCloseTo((0 + 0.1 + 1 + 0.5) / 4);
  expect(all.foretold?.byOwn.calls).toBeCloseTo(((2 + 3.2 + 2 + 4) / 4) * 1.2);
});

it.each([[[]], [["fff"]]])("foretells nothing without a valid vote: %j", (words) => {
  const text = reportText(reportOf({ terms, answers: answersOf(...words) }));
  expect(text).toContain("| Errors foretold from the mean p | – |");
  expect(text).not.toContain("NaN");
});
