// Errors that all agents of a unit share, through the engine at default settings.
import { expect, it } from "vitest";
import { unit, type Trouble } from "../../lab/simulate/plans.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { questionOf } from "../../src/core/run/question.ts";
import { listedDecisions } from "../../src/core/decisions/run/listed.ts";
import { maintainer, planOf } from "../core/run/facts.ts";
import { minute, stage, type Stage } from "./stage.ts";

async function played(trouble: Trouble, files = 1): Promise<Stage> {
  const plan = planOf(unit("u1", [], files));
  const one = stage({
    plan,
    troubles: { "Unit u1": trouble },
    config: { vote: defaultConfig.vote },
  });
  await one.play(60 * minute);
  return one;
}

it.each([
  ["wrong tests", "amended"],
  ["misreading", "amended"],
  ["regression", "right"],
  ["unsteady", "right"],
  ["too hard", "right"],
  ["too large", "right"],
] as const)(
  "%s: right code and %s tests are proposed in one pull request",
  async (trouble, tests) => {
    const one = await played(trouble);
    expect(one.violations()).toEqual([]);
    const { pulls, files } = one.summary();
    expect(pulls).toEqual([["quorum/7-aaaa", "main", "open"]]);
    expect(Object.fromEntries(files)).toEqual({ "u1/s1.txt": "right", "test/u1.txt": tests });
  },
);

it("a single unit that is split gets a run branch", async () => {
  const one = await played("too hard", 2);
  expect(one.run()).toMatchObject({ final: { isOfOnlyUnit: false }, merged: 2 });
  expect(one.violations()).toEqual([]);
});

it("divided solutions give a finished result with a decision, and no question", async () => {
  const one = await played("ambiguous");
  expect([one.run().phase.kind, questionOf(one.run())]).toEqual(["done", null]);
  expect(listedDecisions(one.run())).toMatchObject([{ isDisputed: true }]);
  expect(one.violations()).toEqual([]);
});

it("an unclear issue asks a person, whose answer counts once", async () => {
  const one = stage({ unclear: true });
  await one.play(60 * minute);
  expect(questionOf(one.run())).toMatchObject({ unit: null });
  const chosen = {
    kind: "chosen",
    at: one.time.now(),
    by: maintainer,
    unit: null,
    key: "1",
    text: "A",
  } as const;
  await Promise.all([...[1, 2].map(() => one.engine().tell(one.started.run, chosen)), one.play()]);
  expect(one.run().answeredQuestions).toHaveLength(1);
  expect(one.violations()).toEqual([]);
});

it("an issue that is a question is answered without a branch", async () => {
  const one = stage({ plan: planOf() });
  await one.play();
  expect(one.github.comments[0]?.body).toContain("It is in the manual");
  expect([...one.github.branches().keys()]).toEqual(["main"]);
  expect(one.violations()).toEqual([]);
});
