// A judge reads each new decision, without knowing which reading the patch takes.
import { assert, expect, it } from "vitest";
import { ask, examining, patchOf, right, swap, votingOn, workplace } from "./workplace.ts";

const [kept, lost] = ["Zero keeps its sign.", "Zero loses its sign."];

function judge(says: string, verdict: string, lines = 100) {
  const task = examining({ ...patchOf(swap(right)), lines });
  const listed = `ANSWER as it is\ndecision: ${says}\nor: ${says === kept ? lost : kept}`;
  return ask(workplace(), task, listed, `ANSWER\n${verdict}`);
}

const [, question = ""] = (await judge(kept, "1: a b ordinary")).seen;
const letterOf = (reading: string): string => (question.includes(`a: ${reading}`) ? "a" : "b");

it("gets the same question whichever reading the patch takes, and none of the patch", async () => {
  expect((await judge(lost, "1: a b ordinary")).seen[1]).toBe(question);
  expect(question).toContain(kept);
  expect(question).not.toContain(right);
});

it.each([
  "1: a b ordinary",
  "**1.** A, B: rare",
  `1: ${letterOf(kept)} (b or a would do for some)`,
  `1: ${letterOf(lost)} rare`,
  "I cannot say.",
])("keeps a decision after the verdict %j", async (verdict) => {
  expect((await judge(kept, verdict)).answer).toMatchObject({
    examination: { decisions: [{ says: kept }], findings: [] },
  });
});

it("makes a fault of a result that no user could want", async () => {
  expect((await judge(lost, `1: ${letterOf(kept)}`)).answer).toMatchObject({
    examination: { decisions: [], findings: [{ says: lost, should: kept, status: "blocking" }] },
  });
});

it("makes a fault of a choice between two wrong results", async () => {
  expect((await judge(lost, "1: none. Zero is refused.")).answer).toMatchObject({
    examination: {
      decisions: [],
      findings: [{ says: lost, should: "Zero is refused.", status: "blocking" }],
    },
  });
});

it("is not asked about a reading that a maintainer has approved", async () => {
  const place = workplace();
  const topic = "What is the sign of zero?";
  const units = place.run.plan.units.map((one) => ({
    ...one,
    open: [topic],
    readings: [{ topic, options: [lost, kept] }],
  }));
  const answeredQuestions = [
    { by: "ann", question: topic, answer: lost, isApproved: true as const },
  ];
  const run = { ...place.run, plan: { units }, answeredQuestions };
  const task = examining({ ...patchOf(swap(right)), lines: 100 });
  const listed = `ANSWER as it is\ndecision: Zero is unsigned.\nor: ${kept}\npoint: 1a`;
  const { answer, prompts } = await ask({ ...place, run }, task, listed);
  expect(prompts).toHaveLength(1);
  expect(answer).toMatchObject({ examination: { decisions: [{ point: "1a" }], findings: [] } });
});

it("is not asked again after a voter who adds no decision", async () => {
  const { answer } = await judge(kept, "1: a b ordinary");
  assert(answer.kind === "code");
  const task = votingOn({ ...answer, lines: 100 });
  const voted = await ask(workplace(), task, "ANSWER\napprove\ntask: Rounded a price.");
  expect(voted.answer).toMatchObject({ examination: { decisions: [{ says: kept }] } });
  expect(voted.prompts).toHaveLength(1);
});

it("is not asked about a small fix", async () => {
  expect((await judge(lost, "1: a", 40)).prompts).toHaveLength(1);
});

it("reads the earlier issues of a backlog, which define the terms, to their end", async () => {
  const text = `Amounts\nA half is exactly 0.5.\n${"More.\n".repeat(1500)}Zero has no sign.`;
  const place = { ...workplace(), earlier: [{ number: 6, text, points: [] }] };
  const task = examining({ ...patchOf(swap(right)), lines: 100 });
  const listed = `ANSWER as it is\ndecision: ${kept}\nor: ${lost}`;
  const { seen, told } = await ask(place, task, listed, "READ #6", "ANSWER\n1: a b ordinary");
  expect(seen[1]).toContain("A half is exactly 0.5.");
  expect(told[0]).toContain("Zero has no sign.");
});
