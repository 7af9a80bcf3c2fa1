// What ended runs teach: the weights of models, and what a unit takes.
import { describe, expect, it } from "vitest";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { readPast } from "../../../src/features/cost-estimate/engine.ts";
import { firstEstimateOf } from "../../../src/features/cost-estimate/run/forecast.ts";
import { modelTerms, unitCostsOf } from "../../../src/features/cost-estimate/run/past-runs.ts";
import { compared } from "../../core/run/answers.ts";
import * as facts from "../../core/run/facts.ts";
import { storedEventsOf } from "../../golden/golden.ts";

const pastOf = (chunks: readonly (readonly Event[])[]) =>
  readPast({ read: () => chunks }, facts.startedWith().run);

const { called, commit, planOf, unit } = facts;
const names = ["big", "small"];
const head = commit("a");

/** The small model dissents once; the units take three calls and one. */
const unmerged = facts
  .journalOf([
    facts.startedWith({ models: names.map((name) => ({ name, weight: 1 })) }),
    called(null, 1000),
    ...facts.briefed(planOf(unit("u1"), unit("u2"))),
    facts.branchOpened,
    ...[0, 0, 0, 1].map((i) => called(i, 10)),
    ...["wrong", "right", "right", "right"].map((key, n) => {
      const sample = {
        role: "code",
        round: 0,
        n,
        model: n === 0 ? 1 : 0,
        answer: facts.code(key),
      } as const;
      return { kind: "answered", at: 0, unit: 0, attempt: 1, sample } as const;
    }),
    ...facts
      .elect(0, 1, {}, { comparison: compared({ worse: [{ key: "wrong", line: "It differs." }] }) })
      .filter((one) => one.kind === "answered" && one.sample.role !== "code"),
    ...facts.readyUnit(0, head),
  ])
  .map(([event]) => event);
const events = [...unmerged, facts.merged(0, head, commit("b"))];
const past = pastOf([events]);

describe("a run that corrects the findings of a check", () => {
  it("teaches nothing about the cost of a unit", () => {
    expect(pastOf([storedEventsOf("corrected-pull")])).toMatchObject([{ unitCost: null }]);
  });

  it("is not warned of what solving would cost", () => {
    const cost = { microUsd: 1e6, tokens: 1e6 };
    const terms = {
      solutionCosts: { fix: cost, feature: cost },
    } as const;
    const corrects = { base: head, files: ["a.js"], tests: [] };
    const estimates = [terms, { ...terms, corrects }].map((one) =>
      firstEstimateOf(evolve(null, facts.startedWith(one)), "microUsd"),
    );
    expect(estimates).toEqual([{ fix: 4.5e6, feature: 4.5e6 }, null]);
  });
});

describe("the past", () => {
  it("counts votes for and against what was merged, by the model that answered", () => {
    expect(past[0]?.models).toEqual([
      { name: "big", right: 3, wrong: 0 },
      { name: "small", right: 0, wrong: 1 },
    ]);
    expect(modelTerms(pastOf([unmerged]), names)).toEqual(modelTerms([], names));
  });

  it("is the same however its events are cut", () => {
    expect(pastOf(events.map((event) => [event]))).toEqual(past);
  });

  it("weighs models, and leaves one out that is mostly wrong over many runs", () => {
    expect(modelTerms(past, names)[1]?.weight).toBeLessThan(1);
    const long = Array.from({ length: 30 }, () => past).flat();
    expect(modelTerms(long, names)).toEqual([{ name: "big", weight: 1 }]);
  });

  it("takes no cost from a run that is not done", () => {
    expect(unitCostsOf(past, names)).toEqual([]);
  });

  it("goes by the newest 50 runs that asked the same models, and by no others", () => {
    const costs = Array.from({ length: 60 }, (_, tokens) => ({ microUsd: 1, tokens, units: 1 }));
    const runs = costs.map((unitCost) => ({ models: names.map((name) => ({ name })), unitCost }));
    expect(unitCostsOf(runs, names.toReversed())).toEqual(costs.slice(0, 50));
    expect(unitCostsOf(runs, ["big"])).toEqual([]);
  });

  it("learns nothing from format 1, whose calls did other work", () => {
    expect(pastOf([storedEventsOf("format1/done")])).toMatchObject([{ unitCost: null }]);
  });
});
