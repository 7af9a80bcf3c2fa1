// A backlog shows the decisions that later issues build on, and follows the answers at once.
import { plus, stateOf } from "../../core/run/facts.ts";
import { advanceRounds } from "../../../src/core/review-comments/run/request-states.ts";
import { gateCheck } from "../../../src/core/pull-request/report.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import { expect, it } from "vitest";
import { decisionsBefore, listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { finalStandingOf, pullRequestOf } from "../../../src/core/pull-request/record.ts";
import { pointsOf } from "../../../src/features/memory/model.ts";
import { issues, stuckMerges, type Turn } from "../../core/assembly-line/line.ts";
import { minute } from "../../engine/stage.ts";
import { guessingBacklog } from "./story.ts";

/** Nobody merges the final pull request here. */
const awaitsMerge = ["the run of issue 7 was lost or never ended"];

const isCorrector = ({ task }: Turn) => task.role === "examine" && task.purpose === "revise";
const firstGuessIn = (turn?: Turn) =>
  pointsOf(turn?.place.earlier ?? []).find(({ says }) => says.includes("Guess 2 of u1"));

it("shows them without waiting, with the numbers of the final pull request", async () => {
  const one = guessingBacklog();
  await one.play(30 * minute);
  expect(one.status()).toContain(`1. (#${one.a}) Guess 2 of u1.`);
  expect(one.status()).not.toContain("Guess 1");
  expect(one.status()).toContain("`/quorum choose 1b`");
  await one.play(120 * minute);
  expect(one.violations()).toEqual(awaitsMerge);
  const listed = listedDecisions(one.run()).map(({ says }) => says);
  expect(listed).toHaveLength(8);
  expect(listed.slice(0, 3)).toEqual(["Guess 2 of u1.", "Guess 2 of u2.", "Guess 2 of u3."]);
  expect(one.status()).not.toContain("Guess");
});

it("lists the rare faults of all issues at the end, and warns of no packages", async () => {
  const one = guessingBacklog();
  await one.play(150 * minute);
  expect(finalPull(one.run()).body).toContain("4 rare faults not corrected");
  expect(fullEvidence(one.run())).toContain(`In issue ${one.b}: u2 overflows.`);
  expect(gateCheck(one.run(), "final").summary).not.toContain("new packages");
});

it("carries out answers with one correction, on which the later issues are built", async () => {
  const one = guessingBacklog({
    minutesOf: (turn) => (turn.task.role === "code" ? 20 : isCorrector(turn) ? 40 : 1),
  });
  await one.play(50 * minute);
  one.choose("1b 2b");
  await one.play(180 * minute);
  expect(one.violations()).toEqual(awaitsMerge);
  const { plan, units, phase } = one.run();
  expect(plan.units.map(({ carriesAnswers }) => !!carriesAnswers).join()).toBe(
    "false,false,false,false,true",
  );
  const merges = one.github.history.flatMap((step) => (step.kind === "merge" ? step.number : []));
  expect(merges.indexOf(units[4]?.pull ?? 0)).toBeLessThan(merges.indexOf(units[3]?.pull ?? 0));
  // The third issue was under way, so its examiner hears of a change that its code lacks.
  expect(firstGuessIn(one.turnsOf("u3", "examine")[0])).toMatchObject({ isComing: true });
  const told = firstGuessIn(one.turnsOf("u4", "code")[0]);
  expect([told?.by, told?.isComing]).toEqual(["maintainer", undefined]);
  expect(
    listedDecisions(one.run())
      .map(({ answer }) => answer)
      .slice(0, 3),
  ).toEqual(["No.", "No.", undefined]);
  expect(phase.kind).toBe("review");
});

it("gives answers that come during a correction the next one together", async () => {
  const one = guessingBacklog({
    minutesOf: (turn) => (turn.task.role === "code" ? 20 : isCorrector(turn) ? 40 : 1),
  });
  await one.play(50 * minute);
  for (const text of ["1b", "2b", "1: Perhaps."]) {
    one.choose(text);
    await one.play(minute);
  }
  await one.play(240 * minute);
  expect(one.violations()).toEqual(awaitsMerge);
  expect(one.run().plan.units.filter(({ carriesAnswers }) => carriesAnswers)).toHaveLength(2);
  const rounds = one.run().remarks?.rounds ?? [];
  const answersFor = (unit: number) =>
    rounds
      .filter((round) => round.unit === unit)
      .flatMap(({ remarks }) => remarks.flatMap(({ answers = [] }) => answers))
      .map(({ answer }) => answer);
  expect([answersFor(4), answersFor(5).toSorted()]).toEqual([["No."], ["No.", "Perhaps."]]);
});

it("holds the final gate if the agents keep the code as it is", async () => {
  const one = guessingBacklog({
    answer: (turn, usual) =>
      isCorrector(turn) && usual.kind === "code"
        ? { ...usual, edits: [], suite: undefined as never }
        : usual,
  });
  await one.play(30 * minute);
  one.choose("1b");
  await one.play(240 * minute);
  expect(listedDecisions(one.run())[0]?.answer).toBeUndefined();
  expect(finalStandingOf(one.run())).toBe("opposed");
  expect(one.github.comments.map(({ body }) => body).join()).toContain("The gate waits for this");
  expect(
    one.github.gates.filter(({ pull, passes }) => pull === one.run().final.number && passes),
  ).toEqual([]);
});

it("declines an answer about an issue that is dropped before its merge", async () => {
  const one = guessingBacklog({ repository: stuckMerges });
  await one.play(30 * minute);
  one.choose("1b");
  await one.play(minute);
  const run = one.run();
  const units = run.units.with(0, { ...stateOf(run, 0), skipped: "it was closed" });
  const after = advanceRounds({ ...run, units, active: run.active.slice(1) }, run);
  expect(after.remarks?.rounds).toMatchObject([{ outcome: { kind: "declined" } }]);
  expect(listedDecisions(after)[0]?.says).toBe("No longer open: Guess 2 of u1.");
});

/** The correction is pushed but never merged, and a halt opens an offer. */
async function offeredWithoutCorrection() {
  const one = guessingBacklog({
    plan: issues(3),
    repository: (usual) => ({
      ...usual,
      merge: (pass) =>
        one.run().units[3]?.pull === pass.pull ? new Promise(() => {}) : usual.merge(pass),
    }),
  });
  await one.play(50 * minute);
  one.choose("1b");
  await one.play(5 * minute);
  expect(one.run().remarks?.rounds).toMatchObject([{ outcome: { kind: "pushed" } }]);
  const run = one.run();
  const phase = { kind: "blocked", cause: "", question: null, resume: run.phase } as const;
  const offer = { kind: "finalOpened", at: run.at, pull: 200, draft: true, isOffer: true } as const;
  return plus({ ...run, phase: { ...phase, resume: { kind: "units" } } }, offer);
}

it("lets no offer pass, or show an answer as done, while its correction is unmerged", async () => {
  const run = await offeredWithoutCorrection();
  expect(pullRequestOf(run, "final").awaits).toBe("a requested change");
  expect(listedDecisions(run)[0]).toMatchObject({ pending: "No." });
  const from = run.branch.head;
  const merged = plus(run, { kind: "finalPolled", at: run.at, pull: 200, state: "merged", from });
  expect(merged.active).not.toContain(3);
  const { answer, pending } = listedDecisions(merged, undefined, true)[0] ?? {};
  expect([answer, pending]).toEqual([undefined, undefined]);
});

it("keeps the numbers that an offer has shown when an issue is left out", async () => {
  const run = await offeredWithoutCorrection();
  const without = { ...run, units: run.units.with(0, { ...stateOf(run, 0), skipped: "gone" }) };
  const [before, after] = [run, without].map((one) => listedDecisions(one).map(({ says }) => says));
  expect(after).toEqual(before?.map((says) => says.replace(/.*u1/u, "No longer open: $&")));
});

it("gives the corrector no decision of an issue that is not merged", async () => {
  const one = guessingBacklog({ repository: stuckMerges });
  await one.play(50 * minute);
  expect(listedDecisions(one.run())).toHaveLength(2);
  expect(decisionsBefore(one.run(), 4)).toEqual([]);
});
