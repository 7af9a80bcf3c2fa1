// Budgets of units, tokens and a repository's day: held before each call, told in words.
import { describe, expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { openDays } from "../../../src/adapters/sqlite/daily-spending.ts";
import type { Config } from "../../../src/core/config/settings.ts";
import type { Usage } from "../../../src/core/prompts/prompt.ts";
import { checkBudgets } from "../../../src/engine/budget/reserve-and-charge.ts";
import type { DayStore } from "../../../src/engine/stores.ts";
import { opened, planOf, stateOf } from "../../core/run/facts.ts";
import { payingForCode } from "../paying.ts";
import { stage, type Stage } from "../stage.ts";

const plan = planOf(unit("u1"), unit("u2"));
const hour = 3_600_000;

/**
 * A call costs 7 of at most 10 millionths; it has 11 tokens of at most 78.
 * @param lost what each call may have taken that brings no answer; none: all are answered.
 */
async function played(
  budget: Partial<Config["budget"]>,
  days?: DayStore,
  lost?: Usage,
): Promise<readonly [one: Stage, asked: number]> {
  let asked = 0;
  const usual = stage().started.config.budget;
  const one = stage({
    plan,
    agents: payingForCode,
    config: { budget: { ...usual, ...budget } },
    ...(days ? { days } : {}),
    model: (inner) => ({
      costMax: inner.costMax,
      sample(prompt, draw) {
        asked += 1;
        if (lost === undefined) return inner.sample(prompt, draw);
        return Promise.resolve({ kind: "failed", because: "", retryAfterMs: null, usage: lost });
      },
    }),
  });
  await one.play(hour);
  return [one, asked];
}

const causeOf = (one: Stage, i: number): string => {
  const { phase } = stateOf(one.run(), i);
  return phase.kind === "blocked" ? phase.cause : phase.kind;
};

it("counts the tokens granted to child runs against the run's budget", () => {
  const budget = { ...stage().started.config.budget, runTokens: 100 };
  const run = opened(plan, { config: { budget } });
  const call = { microUsd: 0, tokens: 10 };
  const afterGranting = (tokens: number) => () => {
    const spend = { ...run.spend, tokens: 0, granted: { microUsd: 0, tokens } };
    checkBudgets({ run: { ...run, spend }, promised: call, promisedOf: new Map() }, null, call);
  };
  expect(afterGranting(90)).not.toThrow();
  expect(afterGranting(91)).toThrow("the run's budget of 100 tokens");
});

describe("a unit's budget", () => {
  it("that is used up makes that unit alone wait for a person", async () => {
    const [one, asked] = await played({ unitUsd: 9 / 1e6 });
    expect(asked).toBe(0);
    expect(one.run().phase.kind).toBe("units");
    expect(causeOf(one, 0)).toBe(
      "the unit's budget of $0.00 may not cover the next model call ($0.00 spent)",
    );
  });

  it("lets calls wait for those in flight, which may come out cheaper", async () => {
    const [one, asked] = await played({ unitUsd: (7 + 10) / 1e6 });
    expect(asked).toBe(4);
    expect(one.run().phase.kind).toBe("done");
  });

  it("is given again by a retry, which keeps the election", async () => {
    const [one, asked] = await played({ unitUsd: 10 / 1e6 });
    expect(asked).toBe(2);
    expect(stateOf(one.run(), 0)).toMatchObject({ spend: { microUsd: 7, tokens: 11 } });
    const at = one.time.now();
    const told = one.engine().tell(one.started.run, { kind: "retried", at, by: one.started.by });
    expect(stateOf(one.run(), 0)).toMatchObject({ spend: { microUsd: 0 }, attempt: 1 });
    expect(stateOf(one.run(), 0).phase.kind).toBe("voting");
    await one.play(hour);
    expect(await told).toBe(true);
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, spend: { calls: 4 } });
  });

  it("counts tokens as well", async () => {
    const [one, asked] = await played({ unitTokens: 78 + 10 });
    expect(asked).toBe(2);
    expect(causeOf(one, 0)).toMatch(
      /^the unit's budget of 88 tokens may not cover the next model call \(11 taken\)$/,
    );
    const [enough] = await played({ unitTokens: 78 + 11 });
    expect(enough.run().phase.kind).toBe("done");
  });
});

describe("a run's budget of tokens", () => {
  it("stops the run before the call that could exceed it", async () => {
    const [one, asked] = await played({ runTokens: 3 * 11 + 77 });
    expect(asked).toBe(3);
    const { phase } = one.run();
    expect(phase.kind === "blocked" && phase.cause).toBe(
      "the run's budget of 110 tokens may not cover the next model call (33 taken)",
    );
    const [enough] = await played({ runTokens: 3 * 11 + 78 });
    expect(enough.run().phase.kind).toBe("done");
  });
});

describe("a repository's budget of a day", () => {
  it("is held over its runs, settled with what calls cost, and free the next day", async () => {
    const days = openDays(":memory:");
    const today = "2023-11-14 repository 1";
    await days.add(today, 3);
    await days.add("2023-11-14 repository 2", 1000);
    const [one, asked] = await played({ repositoryDayUsd: (3 + 7 + 10) / 1e6 }, days);
    expect(asked).toBe(2);
    expect(days.read(today)).toBe(3 + 7 + 7);
    const because = [...one.run().retries.values()].map((failure) => failure.because);
    expect(because).toContain(
      "today's budget of this repository, $0.00, is used up ($0.00 spent or promised to other " +
        "runs); it resets at 00:00 UTC, or raise budget.repositoryDayUsd in " +
        ".github/quorum.yml and start a new run",
    );
    await one.play(48 * hour);
    expect(one.run().phase.kind).toBe("done");
    expect(days.read("2023-11-15 repository 1")).toBe(14);
    days.close();
  });

  it("counts tokens on an account of their own", async () => {
    const days = openDays(":memory:");
    const today = "2023-11-14 repository 1 tokens";
    await days.add(today, 5);
    const [one, asked] = await played({ repositoryDayTokens: 5 + 11 + 78 }, days);
    expect(asked).toBe(2);
    expect(days.read(today)).toBe(5 + 11 + 11);
    expect(days.read("2023-11-14 repository 1")).toBe(0);
    const because = [...one.run().retries.values()].map((failure) => failure.because);
    expect(because).toContain(
      "today's budget of this repository, 94 tokens, is used up (27 tokens spent or promised to " +
        "other runs); it resets at 00:00 UTC, or raise budget.repositoryDayTokens in " +
        ".github/quorum.yml and start a new run",
    );
    days.close();
  });
});

describe("a call that brings no answer and may have been billed all the same", () => {
  const lost = { inputTokens: 60, outputTokens: 18, microUsd: 10 };

  it("counts against run, unit and day until they are used up", async () => {
    const days = openDays(":memory:");
    const [one, asked] = await played({ unitUsd: 29 / 1e6, repositoryDayUsd: 1 }, days, lost);
    expect(asked).toBe(4);
    expect(stateOf(one.run(), 0)).toMatchObject({ spend: { microUsd: 20, tokens: 156 } });
    expect(causeOf(one, 0)).toMatch(
      /^the unit's budget of \$0\.00 may not cover the next model call/,
    );
    expect(one.run().spend).toMatchObject({ spent: 40, tokens: 312, calls: 4 });
    expect(days.read("2023-11-14 repository 1")).toBe(40);
    days.close();
  });
});
