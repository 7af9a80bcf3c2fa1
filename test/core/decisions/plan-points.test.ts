// The open points of an approved plan keep their numbers and letters on the pull request.
import { issueOf } from "../../../src/engine/agents/assignment.ts";
import type { PlanAnswer } from "../../../src/core/open-points/model.ts";
import { applyPlanAnswers, withLikelyReadings } from "../../../src/core/open-points/run.ts";
import { expect, it } from "vitest";
import type { Decision } from "../../../src/core/election/examination.ts";
import { assert } from "../../../src/core/kernel.ts";
import { readClaims } from "../../../src/core/prompts/examine.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { boxName } from "../../../src/core/decisions/run/boxes.ts";
import { followUpOf } from "../../../src/core/decisions/run/follow-up.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import { readTicks } from "../../../src/core/decisions/run/ticks.ts";
import { decision } from "../run/answers.ts";
import { fold, maintainer, opened, planOf, plus, startedWith, unit } from "../run/facts.ts";
import {
  ask,
  examining,
  patchOf,
  right,
  swap,
  votingOn,
  workplace,
} from "../../engine/agents/workplace.ts";
import { choice, choose, even, minute, propose, revision } from "./facts.ts";

const readings = [
  { topic: "What zero gives.", options: ["Zero stays.", "Zero is refused."] },
  { topic: "What m means.", options: ["It is a month.", "It is a minute.", "It is a metre."] },
];

function approved(decisions: readonly Decision[], more: Partial<Run> = {}): Run {
  const open = readings.map(({ topic }) => topic);
  const run = propose(opened(planOf({ ...unit("u1"), open, readings })), 0, { decisions });
  return { ...run, started: { ...run.started, mode: "plan" }, ...more };
}

const listOf = (run: Run) => unitPull(run, 0).body.match(/^(?:\d\. | {3}- ).*/gmu);

function answerTo(run: Run, text: string) {
  const read = readOverruling(run, choice(text));
  return read?.ok ? read.value.answers?.[0]?.answer : read?.error;
}

it("lists them first, each with the reading that the examiner found", () => {
  expect(listOf(approved([even, { ...minute, call: null, point: "2b" }]))).toEqual([
    "1. What zero gives.",
    "   - **1a:** Zero stays.",
    "   - **1b:** Zero is refused.",
    "2. `1m` means one minute.",
    "   - **2a:** It is a month.",
    "   - **2c:** It is a metre.",
    expect.stringContaining("3. Ties go to even."),
    "   - **3b:** They go up.",
  ]);
});

it.each([
  ["2b", "1a", "Zero stays."],
  ["2b", "2a", "It is a month."],
  ["2b", "2b", "the change does that already"],
  ["2b", "3b", "They go up."],
  ["2", "2b", "It is a minute."],
  ["2", "2d", "the change does that already"],
  ["2", "1c", "decision 1 has no option c; its last is b"],
])("with the examiner's point %s, reads %s as %j", (point, text, answer) => {
  expect(answerTo(approved([even, { ...minute, point }]), text)).toBe(answer);
});

it("states the question before a reading that the examiner copied from the plan", () => {
  const copied = { ...minute, says: "It is a minute.", call: null, point: "2b" };
  expect(listOf(approved([copied]))).toContain("2. What m means. It is a minute.");
});

it("shows an answer from before the approval, which can still be overruled", () => {
  const answer = { by: "ann", question: "What zero gives.", answer: "Zero is refused." };
  const run = approved([], { answeredQuestions: [answer] });
  expect(listOf(run)?.slice(0, 2)).toEqual([
    "1. What zero gives. Zero is refused.",
    "   - **1a:** Zero stays.",
  ]);
  expect(answerTo(run, "1a")).toBe("Zero stays.");
});

it("keeps the numbers of a run that an earlier release began", () => {
  const run = approved([even]);
  const started = { ...run.started, numbersByRank: true } as const;
  expect(answerTo({ ...run, started }, "1b")).toBe("They go up.");
});

it("reads the point of a decision", () => {
  const { claims } = readClaims("decision: It is a minute.\npoint: `2b`\nor: It is a month.");
  expect(claims).toMatchObject([{ point: "2b", others: ["It is a month."] }]);
});

it("asks back when the tick on a point without a reading is removed", () => {
  const [listed] = listedDecisions(approved([]));
  assert(listed !== undefined, "the plan has points");
  const series = { key: "k", by: maintainer, at: 0, changed: { [boxName(listed, 0, "b")]: false } };
  const read = readTicks(
    { ...series, ticked: [] },
    [],
    [{ ...listed, answer: "Zero is refused." }],
  );
  expect([read.text, read.questions.length]).toEqual(["", 1]);
});

const version = patchOf(swap(right));

it.each([
  ["is being carried out", (run: Run) => run],
  ["is pushed", (run: Run) => plus(run, revision(run, 0, []))],
])("gives voters the later answer to a point, once it %s", async (_, advance) => {
  const answer = { by: "ann", question: "What zero gives.", answer: "Zero is refused." };
  const before = approved([], { answeredQuestions: [{ ...answer, isOfPlan: true }] });
  const run = advance(choose(before, "1a"));
  const { seen } = await ask({ ...workplace(), run }, votingOn(version), "ANSWER\napprove");
  expect(seen[0]).toMatch(/any other result is a fault: What zero gives\. Zero stays\./u);
  expect(seen[0]).not.toContain("What zero gives. Zero is refused.");
});

it("keeps a published point as it is, when a later examiner links a decision to it", async () => {
  const published = approved([]);
  async function listAfterExaminer(run: Run) {
    const reply = "ANSWER\ndecision: One m is a minute.\npoint: 2b\nor: It is a month.";
    const { answer } = await ask({ ...workplace(), run }, examining(version), reply);
    assert(answer.kind === "code" && !!answer.examination, "the examiner has answered");
    return listOf(approved(answer.examination.decisions)) ?? [];
  }
  const unpublished = { ...published, units: opened(published.plan).units };
  expect(await listAfterExaminer(unpublished)).toContain("2. One m is a minute.");
  expect(await listAfterExaminer(published)).toEqual([
    ...(listOf(published) ?? []),
    "3. One m is a minute.",
    "   - **3b:** It is a month.",
  ]);
});

it("keeps all decisions in a follow-up, where the points made them more than eight", () => {
  const open = [1, 2, 3, 4, 5, 6].map((n) => `Point ${n}.`);
  const own = [7, 8, 9, 10].map((n) => decision(`Decision ${n}.`, { others: [`Not ${n}.`] }));
  const run = approved(own, { plan: planOf({ ...unit("u1"), open }) });
  const followsUp = followUpOf(run, [], choice("10b"));
  assert(followsUp.ok, JSON.stringify(followsUp));
  const later = fold(startedWith({ followsUp: followsUp.value }));
  expect(listedDecisions(later).map(({ says }) => says)).toEqual([
    ...open,
    ...own.map(({ says }) => says),
  ]);
});

function accepting(run: Run, planAnswers: readonly PlanAnswer[] = []): Run {
  const waiting: Run = { ...run, phase: { kind: "approval" } };
  const event = { kind: "approved", at: 0, by: maintainer, planAnswers } as const;
  const { answeredQuestions } = applyPlanAnswers(waiting, withLikelyReadings(waiting, event));
  return { ...run, answeredQuestions };
}

it("takes an approval for the likely reading of each point that it does not answer", () => {
  const run = accepting(approved([]), [{ topic: "What m means.", answer: "It is a metre." }]);
  expect(issueOf(run)).toMatch(/What zero gives\.\nTheir decision: Zero stays\./u);
  expect(issueOf(run)).not.toContain("It is a month.");
  expect(listOf(run)?.slice(0, 2)).toEqual([
    "1. What zero gives. Zero stays.",
    "   - **1b:** Zero is refused.",
  ]);
});

it("says so if an agent doubts an approved reading", () => {
  const doubt = decision("Zero stays.", { point: "1a", call: null });
  expect(listOf(accepting(approved([doubt])))?.[0]).toContain("An agent doubts this");
});
