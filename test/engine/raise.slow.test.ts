// A raised budget lets a run continue, and nothing that was finished is paid for again.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { defaultConfig, type Config } from "../../src/core/config/settings.ts";
import { blockingBudget, raiseProblem } from "../../src/core/report/budget.ts";
import { asksOf } from "../../src/core/report/headline.ts";
import type { Event } from "../../src/core/run/event.ts";
import { evolve } from "../../src/core/run/evolve.ts";
import type { BudgetLimit } from "../../src/core/run/spend.ts";
import type { Run } from "../../src/core/run/state.ts";
import { maintainer as by, planOf, stateOf } from "../core/run/facts.ts";
import { childPart, inner, parted, planning } from "../features/child-runs/parted.ts";
import { eventsOf } from "../golden/golden.ts";
import { payingForCode } from "./paying.ts";
import { minute, stage, type Play, type Stage } from "./stage.ts";

async function played(budget: Partial<Config["budget"]>, play: Play = {}): Promise<Stage> {
  const config = { budget: { ...defaultConfig.budget, ...budget } };
  const plan = planOf(unit("u1"), unit("u2"));
  const one = stage({ plan, agents: payingForCode, config, ...play });
  await one.play(30 * minute);
  return one;
}

const raise = (limit: BudgetLimit, amount: number) =>
  ({ kind: "budgetRaised", at: 0, by, key: `${amount}`, limit, amount }) as const;

async function tell(one: Stage, event: Event): Promise<void> {
  const told = one.engine().tell(one.started.run, { ...event, at: one.time.now() });
  await one.play(30 * minute);
  expect(await told).toBe(true);
}

const fold = (events: readonly Event[]) => events.reduce<Run | null>(evolve, null);
const cost = (one: Stage): number => one.run().spend.spent + one.run().spend.children.microUsd;

it.each([
  ["runUsd", 20e-6, "1"],
  ["runTokens", 110, "220 tokens"],
  ["unitUsd", 10e-6, "1 per unit"],
  ["unitTokens", 88, "176 tokens per unit"],
] as const)("a run blocked by %s costs no more once it is raised", async (limit, low, typed) => {
  const one = await played({ [limit]: low });
  expect(cost(one)).toBeGreaterThan(0);
  expect(asksOf(one.run())[0]?.ask).toContain(`\`/quorum budget ${typed}\``);
  await tell(one, raise(limit, Number.parseInt(typed)));
  expect(one.run().phase.kind).toBe("done");
  expect(cost(one)).toBe(cost(await played({})));
});

it("the new limit is enforced, and a repeated or lower one changes nothing", async () => {
  const one = await played({ runUsd: 10e-6 });
  await tell(one, raise("runUsd", 20e-6));
  const run = one.run();
  expect([cost(one), blockingBudget(run)]).toEqual([14, "runUsd"]);
  for (const event of [raise("runUsd", 20e-6), raise("runUsd", 15e-6), raise("runTokens", 9)]) {
    expect(evolve(run, event)).toBe(run);
    expect(raiseProblem(run, event)).toMatch(/is already|has no `budget.runTokens`/);
  }
});

it("a stop, another limit and another cause in the same words all stay", async () => {
  const run = (await played({ runTokens: 110 })).run();
  expect(evolve(run, raise("runUsd", 10)).phase).toBe(run.phase);
  const because = "the run's budget of $5.00 is used up";
  const how = { outcome: "none", retryAfterMs: null, lasting: true } as const;
  for (const event of [
    { kind: "stopped", at: 0, by },
    { kind: "actionFailed", at: 0, key: "sample/0/1/code.0/9", model: 0, because, ...how },
  ] as const) {
    const held = evolve(run, event);
    expect(evolve(held, raise("runTokens", 999)).phase).toBe(held.phase);
  }
});

it("the repository's daily limit still applies", async () => {
  const one = await played({ runUsd: 10e-6, repositoryDayUsd: 20e-6 });
  await tell(one, raise("runUsd", 10));
  expect([cost(one), blockingBudget(one.run())]).toEqual([14, null]);
});

it("a run continues whose journal names no limit", () => {
  expect(fold(eventsOf("no-money"))?.phase.kind).toBe("blocked");
  expect(fold([...eventsOf("no-money"), raise("runUsd", 1)])?.phase.kind).toBe("briefing");
});

it("a sample that finishes after its unit was blocked is kept", () => {
  const events = eventsOf("plain");
  const i = events.findIndex((event) => event.kind === "answered" && event.unit === 0);
  const how = { outcome: "none", retryAfterMs: null, lasting: true, budget: "unitUsd" } as const;
  const block: Event = { kind: "actionFailed", at: 0, key: "k", because: "", unit: 0, ...how };
  const upTo = events.slice(0, i + 1);
  const [usual, blocked] = [fold(upTo), fold(upTo.toSpliced(i, 0, block))];
  expect(blocked && stateOf(blocked, 0).phase).toMatchObject({
    paused: { phase: usual && stateOf(usual, 0).phase },
  });
});

it.each([
  ["runUsd", 20e-6],
  ["runTokens", 100],
  ["unitUsd", 10e-6],
] as const)("a higher %s reaches a child run's own child", async (limit, low) => {
  const plan = planOf(childPart("u1"));
  const nested = planning(({ depth }) => (depth < 2 ? plan : inner));
  const play: Play = { plan, agents: (usual) => payingForCode(nested(usual)) };
  const one = await played({ [limit]: low }, play);
  expect(blockingBudget(one.run())).toBe(limit);
  const deepest = one.child(one.github.issues[1]?.number ?? 0);
  expect(deepest && asksOf(deepest)[0]?.ask).toMatch(/`\/quorum budget AMOUNT.*` on #7 /);
  expect(deepest && raiseProblem(deepest, raise(limit, 999))).toContain("#7; raise it there");
  await tell(one, raise(limit, low * 2));
  const { phase, spend } = one.run();
  expect(phase.kind).toBe("done");
  expect(spend.granted).toEqual(spend.children);
  expect(cost(one)).toBe(cost(await played({}, play)));
});

it("a child run that starts later has a share of the higher budget", async () => {
  const one = await played({ runUsd: 0 }, { plan: parted, inner });
  await tell(one, raise("runUsd", 1));
  expect(one.run().phase.kind).toBe("done");
});
