// Whole runs against a model server that bills thinking: the cost shown, and the budgets.
import { describe, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { openModel } from "../../src/adapters/models/model.ts";
import type { Config } from "../../src/core/config/settings.ts";
import { statusLine } from "../../src/core/report/headline.ts";
import { memoryDays } from "../../src/engine/stores.ts";
import { manualClock } from "../adapters/models/manual-clock.ts";
import { settings } from "../adapters/models/questions.ts";
import { thinkingServer } from "../adapters/models/thinking-server.ts";
import { planOf } from "../core/run/facts.ts";
import { payingForCode } from "./paying.ts";
import { stage } from "./stage.ts";

async function played(budget: Partial<Config["budget"]>, thinks: (nth: number) => number) {
  const { bill, env } = await thinkingServer(thinks);
  const model = openModel(settings(env), manualClock(), null);
  const calls = new Set<Promise<unknown>>();
  let concurrent = 0;
  const one = stage({
    plan: planOf(...Array.from({ length: 8 }, (_, i) => unit(`u${i + 1}`))),
    agents: payingForCode,
    config: { budget: { ...stage().started.config.budget, runUsd: 100, ...budget } },
    days: memoryDays(),
    busy: () => (calls.size > 0 ? Promise.all(calls) : null),
    model: () => ({
      ...model,
      sample(...asked) {
        const call = model.sample(...asked);
        concurrent = Math.max(concurrent, calls.add(call).size);
        return call.finally(() => calls.delete(call));
      },
    }),
  });
  await one.play(3_600_000);
  return { run: one.run(), bill, concurrent };
}

describe("a run with a thinking model", () => {
  it("shows a cost within 1 % of the server's bill", async () => {
    const { run, bill } = await played({ runUsd: 5 }, (nth) => 5000 + ((nth * 7919) % 20_000));
    expect(run.phase.kind).toBe("done");
    const shown = Number(/\$([\d.]+) of \$5/.exec(statusLine(run))?.[1]) * 1e6;
    expect(Math.abs(shown / bill.microUsd - 1)).toBeLessThan(0.01);
    expect(run.spend).toMatchObject({ spent: bill.microUsd, tokens: bill.tokens });
  });

  it.each([
    [{ runUsd: 1 }, 4],
    [{ runTokens: 100_000 }, 4],
    [{ repositoryDayUsd: 1 }, 4],
    [{ repositoryDayTokens: 100_000 }, 4],
    [{ unitUsd: 0.3 }, 8],
    [{ unitTokens: 30_000 }, 8],
  ])("stays within %j from the first call on", async (budget, calls) => {
    const { bill } = await played(budget, () => 20_000);
    expect(bill.microUsd).toBe(calls * 200_090);
  });

  it("does not trust a first answer that needed no thinking", async () => {
    const { bill } = await played({ runUsd: 1 }, (nth) => (nth === 0 ? 0 : 20_000));
    expect(bill.calls).toBe(5);
  });

  it("finishes after one answer took most of its budget", async () => {
    const { run } = await played({ runUsd: 5 }, (nth) => (nth === 0 ? 300_000 : 1000));
    expect(run.phase.kind).toBe("done");
  });

  it("delays no call where the budget has room", async () => {
    expect((await played({}, () => 20_000)).concurrent).toBe(16);
  });
});
