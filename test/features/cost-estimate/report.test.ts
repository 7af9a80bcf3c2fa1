// The estimated cost of a run, and its actual cost.
import { describe, expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { parseModelSettings } from "../../../src/adapters/models/settings.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { assert } from "../../../src/core/kernel.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import type { Started } from "../../../src/core/run/started.ts";
import { childView } from "../../../src/features/child-runs/report.ts";
import { estimateLines } from "../../../src/features/cost-estimate/report.ts";
import { unitCostOf } from "../../../src/features/cost-estimate/run/past-runs.ts";
import { solutionCostsOf } from "../../../src/features/cost-estimate/run/public-costs.ts";
import { manualClock } from "../../adapters/models/manual-clock.ts";
import { childPart, planOf, unit } from "../../core/run/answers.ts";
import {
  briefed,
  called,
  elect,
  fold,
  branchOpened,
  plus,
  startedWith,
} from "../../core/run/facts.ts";

const two = planOf(unit("u1"), unit("u2"));
/** The brief takes 10,000 tokens, a fifth of them output, and costs $0.10. */
const after = (terms: Partial<Started> = {}, plan = two, microUsd = 100_000) =>
  fold(startedWith(terms), { ...called(null, microUsd, 8000), outputTokens: 2000 }, briefed(plan));
const history = (...cents: number[]) => ({
  unitCosts: cents.map((n) => ({ microUsd: n * 10_000, tokens: 5000, units: 2 })),
});

describe("the estimate", () => {
  it("is absent before there is a brief", () => {
    expect(estimateLines(fold(startedWith()))).toEqual([]);
  });

  it("prices the default like the brief, and calls it a default", () => {
    expect(statusComment(after())).toContain(
      "usually $1.10, at most $2.60 in nine of ten runs. This is a rough default",
    );
  });

  it.each([
    ["sk-proj-0123456789", "usually $2.62, at most $6.39"],
    ["sk-ant-0123456789", "usually $7.14, at most $17.70"],
  ])("of 500 lines fits the default budget with the key %s", (key, range) => {
    const read = parseModelSettings({ OPENAI_API_KEY: key }, {}, "flex");
    const prices = read.ok && openModel(read.value, manualClock(), null).prices?.(0);
    assert(read.ok && !!prices, "the default model has a price");
    const solutionCosts = solutionCostsOf([{ name: read.value.models[0].name, prices }]);
    const terms = { solutionCosts, config: defaultConfig };
    const plan = statusComment(after(terms, planOf({ ...unit("u1"), lines: 500 })));
    expect(plan).toContain(`${range} in nine of ten runs. This is a rough default from public`);
    expect(plan).not.toContain("Warning");
    expect(estimateLines(fold(startedWith(terms)))).toEqual([]);
  });

  it("is in tokens where no price is known", () => {
    expect(statusComment(after(history(10), two, 0))).toMatch(
      /usually 20,000 tokens, at most 35,000 tokens .* The model counts as free/,
    );
  });

  it.each([
    ["leaves room above few runs", [10, 10], "$0.30, at most $0.60"],
    ["covers the most expensive of few runs", [10, 90, 10], "$0.30, at most $1.90"],
    ["ranks nine runs", [9, 8, 7, 6, 5, 4, 3, 2, 1], "$0.20, at most $0.28"],
    ["ignores one outlier in 19", [900, ...Array<number>(18).fill(5)], "$0.20, at most $0.20"],
    ["prices runs that had no price", [0], "$0.20, at most $0.35"],
  ])("%s", (_, cents, range) => {
    expect(statusComment(after(history(...cents)))).toContain(
      `usually ${range} in nine of ten runs. Based on ${cents.length} finished run`,
    );
  });

  it("ranks runs of one unit apart from larger ones", () => {
    const { unitCosts } = history(...Array<number>(10).fill(10));
    const singles = Array.from({ length: 9 }, () => ({ microUsd: 300_000, tokens: 1, units: 1 }));
    const one = planOf(unit("u1"));
    expect(statusComment(after({ unitCosts }, one))).toContain("$0.20, at most $0.35");
    expect(statusComment(after({ unitCosts: [...unitCosts, ...singles] }, one))).toContain(
      "$0.40, at most $0.40 in nine of ten runs. Based on 9 finished runs",
    );
  });

  it("counts a unit of 400 lines as four of the usual size", () => {
    const run = after(history(10), planOf({ ...unit("u1"), lines: 400 }));
    expect(statusComment(run)).toContain("usually $0.50, at most $1.10");
  });

  it("counts a child run as a brief and two units", () => {
    const run = after(history(10), planOf(unit("u1"), childPart("u2")));
    expect(statusComment(run)).toMatch(/usually \$0\.50.* Assumes 1 child run of 2 units/);
  });

  it("ignores the call counts in older journals", () => {
    const old = { seed: "1", experience: { runs: 3, callsPerUnit: { mean: 2, deviation: 1 } } };
    expect(after(old).forecast).toEqual(after().forecast);
  });

  it.each([
    [{ runUsd: 3 }, undefined],
    [{ runUsd: 2 }, "may reach its budget of $2.00"],
    [{ runUsd: 1 }, "will probably reach its budget of $1.00"],
    [{ runUsd: 3, runTokens: 50_000 }, "will probably reach its budget of 50,000 tokens"],
  ])("is compared with the budget %o", (budget, warning) => {
    const { config } = startedWith();
    const run = after({ config: { ...config, budget: { ...config.budget, ...budget } } });
    for (const text of [statusComment(run), estimateLines(run).join("\n")]) {
      expect(/arning:\S* this run (.*) before/.exec(text)?.[1]).toBe(warning);
    }
  });

  it.each([
    [{ runUsd: 3 }, 10, undefined],
    [{ runUsd: 0.5 }, 10, "budget 1 and approve"],
    [{ runTokens: 20_000 }, 10, "budget 35k tokens and approve"],
    [{ runUsd: 1, runTokens: 20_000 }, 90, "budget 5 and budget 35k tokens and approve"],
    [{ runUsd: 1 }, 900_000, "more than any run may spend"],
  ])("offers a plan with the budget %o and units of %i cents: %s", (budget, cents, offer) => {
    const { config } = startedWith();
    const limits = { ...config, budget: { ...config.budget, ...budget } };
    const plan = statusComment(after({ mode: "plan", config: limits, ...history(cents) }));
    expect(/budget \d.*|more than any run may spend/u.exec(plan)?.[0]).toBe(offer);
  });

  it("warns no longer once every unit has its patch", () => {
    const { config } = startedWith();
    const run = after({ config: { ...config, budget: { ...config.budget, runUsd: 1 } } });
    const warns = (...units: number[]) =>
      estimateLines(plus(run, branchOpened, ...units.flatMap((i) => elect(i))))
        .join()
        .includes("warning");
    expect([warns(0), warns(0, 1)]).toEqual([true, false]);
  });
});

describe("the actual cost", () => {
  it("is in the evidence of a single unit, with the brief", () => {
    const run = plus(after({}, planOf(unit("u1"))), called(0, 34_200, 500));
    expect(fullEvidence(run, 0)).toContain("**Cost:** $0.134 for 10,500 tokens.");
    expect(fullEvidence(after(), 0)).not.toContain("**Cost:**");
  });

  it("is in the evidence of the whole run, with child runs", () => {
    const run = after();
    const spend = { ...run.spend, children: { microUsd: 250_000, tokens: 7000 } };
    expect(fullEvidence({ ...run, spend })).toContain(
      "**Cost:** $0.35 for 17,000 tokens, including $0.25 in child runs.",
    );
  });
});

describe("an interrupted call", () => {
  const lost = { ...called(null, 300_000, 9000), interrupted: true };
  const run = plus(after(), lost, lost);

  it("counts against the budget, and is shown apart from the actual cost", () => {
    expect(run.spend.spent).toBe(700_000);
    const note = "plus up to $0.60 for 2 interrupted calls";
    expect(statusComment(run)).toContain("· $0.10 of $5.00 · ");
    expect(statusComment(run)).toContain(`spent: $0.10 for 10000 tokens, ${note}`);
    expect(fullEvidence(run)).toContain(`$0.10 for 10,000 tokens, ${note}`);
    expect(childView(run)).toMatchObject({ microUsd: 700_000, interrupted: { microUsd: 600_000 } });
  });

  it("changes neither this run's estimate nor the history", () => {
    const paid = called(null, 100_000, 8000);
    expect(fold(startedWith(), paid, lost, briefed(two)).forecast).toEqual(
      fold(startedWith(), paid, briefed(two)).forecast,
    );
    expect(unitCostOf({ ...plus(run, paid), phase: { kind: "done" } })?.microUsd).toBe(50_000);
  });
});
