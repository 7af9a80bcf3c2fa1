// The estimate of a run, and beside it what the run took.
import { describe, expect, it } from "vitest";
import { estimateAndActual, estimateLine } from "../../../src/core/report/estimate.ts";
import { childPart, planOf, unit } from "../run/answers.ts";
import { briefed, called, fold, opened, plus, startedWith } from "../run/facts.ts";

const plan = planOf(unit("u1"), unit("u2"));
const priced = fold(startedWith(), called(null, 10_000), briefed(plan));

describe("the estimate", () => {
  it("is none before there is a brief", () => {
    const run = fold(startedWith());
    expect([estimateLine(run), estimateAndActual(run)]).toEqual([null, null]);
  });

  it("says that it is a guess when no run has ended, and no price where none is known", () => {
    expect(estimateLine(opened(plan))).toBe(
      "**Estimate:** about 24 model calls for 2 units; nine of ten such runs take at most 40. " +
        "This is a guess until a run of these models has ended.",
    );
  });

  it("prices calls like those of the brief", () => {
    expect(estimateLine(priced)).toMatch(/24 model calls \(\$0\.24\).* 40 \(\$0\.40\)/);
  });

  it("goes by ended runs", () => {
    const experience = { runs: 3, callsPerUnit: { mean: 20, deviation: 1 }, microUsdPerCall: 5000 };
    const line = estimateLine(opened(plan, { experience }));
    expect(line).toMatch(/40 model calls \(\$0\.20\).* at most 43 .* 3 earlier runs/);
  });

  it("stands beside what the units took, without the brief", () => {
    const run = plus(priced, called(0, 30_000));
    expect(estimateLine(run)).toContain("So far: 1 model call ($0.03).");
    expect(estimateAndActual(run)).toContain("Actual: 1 model call ($0.03).");
  });

  it("counts child runs, and says so", () => {
    const line = estimateLine(opened(planOf(unit("u1"), childPart("u2"))));
    expect(line).toContain("38 model calls for 1 unit and 1 child run of about 2 units");
  });
});
