// Runs with a model whose thinking uses up the output limit, which is 10 tokens here.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { planOf } from "../../core/run/facts.ts";
import { payingForCode } from "../paying.ts";
import { stage } from "../stage.ts";

/** A token costs one cent. */
async function played(needs: number, runUsd: number) {
  const limits: number[] = [];
  const one = stage({
    plan: planOf(unit("u1")),
    agents: payingForCode,
    config: { budget: { ...stage().started.config.budget, runUsd } },
    model: () => ({
      costMax: (prompt) => prompt.outputTokensMax * 10_000,
      sample({ outputTokensMax: limit }) {
        limits.push(limit);
        const usage = { inputTokens: 0, outputTokens: limit, microUsd: limit * 10_000 };
        const cut =
          limit < needs && ({ text: "", finish: "length", thinkingCutAt: limit } as const);
        return Promise.resolve({ kind: "answered", text: "right", finish: "stop", usage, ...cut });
      },
    }),
  });
  await one.play(3_600_000);
  return { run: one.run(), limits };
}

it("raises the limit for the rest of the run, and charges the replies that were cut", async () => {
  const { run, limits } = await played(30, 100);
  expect(run.phase.kind).toBe("done");
  expect(limits.join(" ")).toMatch(/^(10 )+(40 ?)+$/);
  expect(run.spend.tokens).toBe(limits.reduce((sum, one) => sum + one));
});

it("raises it only once", async () => {
  expect(new Set((await played(1000, 100)).limits)).toEqual(new Set([10, 40]));
});

it("makes no call at a raised limit that the budget does not cover", async () => {
  const { run, limits } = await played(30, 0.45);
  expect(new Set(limits)).toEqual(new Set([10]));
  expect(JSON.stringify(run.phase)).toContain("the run's budget of $0.45");
});
