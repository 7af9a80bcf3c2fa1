// Whole runs against the scripted provider, on a simulated clock: its limits, and the budget.
import { describe, expect, it } from "vitest";
import { runWithProvider, type Scenario } from "../../../lab/provider/run.ts";
import { apis } from "../../../src/adapters/models/providers.ts";
import { draftText } from "../../../src/core/report/delivery.ts";
import { unitPull } from "../../../src/core/report/pull-request.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { estimateLines } from "../../../src/features/cost-estimate/report.ts";
import { syntax } from "../../core/context/repository.ts";
import { maintainer } from "../../core/run/facts.ts";

/** Few steps keep the tests quick. A solution costs about $0.35, or $1.30 with `costly`. */
const workload = { steps: 14, readTokens: 2000, outputTokens: 1500 };
const costly = { steps: 16, readTokens: 2000, outputTokens: 7000 };

async function play(own: Partial<Scenario>) {
  const [comments, lines, failures] = [new Set<string>(), [] as string[], [] as string[]];
  const watch: Scenario["watch"] = (event, run) => {
    if (event.kind === "published") comments.add(statusComment(run));
    if (event.kind === "started") lines.push(...estimateLines(run));
    if (event.kind === "actionFailed") failures.push(event.because);
  };
  const usual = { api: "responses", tokensPerMinute: 1e7, atLimit: "announces" } as const;
  const ended = await runWithProvider({ ...usual, workload, budgetUsd: 20, watch, ...own }, syntax);
  const shown = { terminal: [...ended.activities].join("\n"), comment: [...comments].join("\n") };
  return { ...ended, ...shown, firstLines: lines, failures };
}

// Both APIs of OpenAI have the same headers and refusals.
it.each([
  ["anthropic", 30_000, ["announces", "refuses"]],
  ["responses", 60_000, ["announces"]],
  ["chat", 60_000, ["refuses"]],
] as const)("a run over %s keeps up with %i tokens a minute if the server %j", async (...row) => {
  const [api, tokensPerMinute, ways] = row;
  const best = await play({ api, tokensPerMinute, atLimit: "queues" });
  for (const atLimit of ways) {
    const { run, minutes, bill, terminal, comment } = await play({ api, tokensPerMinute, atLimit });
    expect(run.phase.kind).toBe("done");
    expect(bill.calls).toBe(best.bill.calls);
    expect(minutes / best.minutes).toBeLessThanOrEqual(1.2);
    const cause = atLimit === "refuses" ? "is refusing calls" : "that the model server announces";
    for (const text of [terminal, comment]) expect(text).toContain(cause);
  }
});

it.each<Partial<Scenario>>([
  ...apis.map((api) => ({ api, breakShare: 0.2 })),
  { api: "anthropic", missShare: 1 },
  { api: "responses", missShare: 1 },
  { api: "chat" },
])("a run uses but keeps its budget with %o", async (own) => {
  const { run, bill } = await play({ workload: costly, budgetUsd: 3, ...own });
  expect(run.phase).toMatchObject({ kind: "blocked", budget: "runUsd" });
  expect(bill.microUsd).toBeLessThanOrEqual(run.spend.spent);
  expect(run.spend.spent).toBeLessThanOrEqual(3e6);
  expect(run.spend.spent).toBeGreaterThanOrEqual(0.85 * 3e6);
});

it("holds the user's limit below the server's, and names it", async () => {
  const env = { QUORUM_MODEL_TOKENS_PER_MINUTE: "60000" };
  const { run, minutes, terminal, comment } = await play({ env });
  expect(run.spend.tokens).toBeLessThanOrEqual(60_000 * (minutes + 1));
  for (const text of [terminal, comment])
    expect(text).toContain("the limit in QUORUM_MODEL_TOKENS_PER_MINUTE");
});

it("backs off from a server whose refusals name a wait of zero", async () => {
  const limit = { tokensPerMinute: 60_000, atLimit: "refuses", retryAfterSeconds: 0 } as const;
  const { run, bill, terminal } = await play(limit);
  expect(run.phase.kind).toBe("done");
  expect(bill.refusals).toBeLessThan(3 * bill.calls);
  expect(terminal).toContain("is refusing calls");
});

it("outlasts any number of broken streams between replies", async () => {
  const long = { steps: 50, readTokens: 10, outputTokens: 10 };
  const { run, failures } = await play({ workload: long, breakShare: 0.3, budgetUsd: 100 });
  expect(failures.length).toBeGreaterThan(60);
  expect(run.phase.kind).toBe("done");
});

it("charges a broken stream the input that Anthropic counted, and the most output", async () => {
  const inputPrices: number[] = [];
  const watch: Scenario["watch"] = (event) => {
    if (event.kind === "called" && event.interrupted && event.inputTokens > 15_000)
      inputPrices.push((event.microUsd - 24_000 * 10) / event.inputTokens);
  };
  await play({ api: "anthropic", breakShare: 0.2, watch });
  expect(inputPrices).not.toEqual([]);
  expect(inputPrices.filter((price) => price < 0.1 || price > 0.5)).toEqual([]);
});

describe("the Flex tier", () => {
  const env = { QUORUM_MODEL_TIER: "flex" };
  const feature = { ...workload, isFeature: true };

  it("costs a feature at most 55% of the standard price", async () => {
    const before = await play({ workload: feature });
    const { run, bill } = await play({ workload: feature, env });
    expect(run.phase.kind).toBe("done");
    expect(bill.microUsd / before.bill.microUsd).toBeLessThanOrEqual(0.55);
    expect(run.spend.spent / bill.microUsd).toBeCloseTo(1, 3);
  });

  it.each<[Partial<Scenario>, number]>([
    [{ env, flexBusyAt: 20 }, 1],
    [{ env, lacksFlex: true, defaultTier: "fast" }, 0],
    [{ defaultTier: "fast" }, 0],
    [{ defaultTier: "fast", api: "chat" }, 0],
  ])("books a feature as it is billed with %j", async (own, flexShare) => {
    const usual = await play({ workload: feature, api: own.api ?? "responses" });
    const { run, bill } = await play({ workload: feature, ...own });
    expect([run.phase.kind, bill.flexCalls / bill.calls]).toEqual(["done", flexShare]);
    expect(run.spend.spent / bill.microUsd).toBeCloseTo(1, 3);
    expect(bill.microUsd / usual.bill.microUsd).toBeCloseTo(1 - flexShare / 2, 1);
  });

  it("delays a run by at most a fifth if it refuses every call", async () => {
    const [usual, refused] = [await play({}), await play({ env, flexRefusalShare: 1 })];
    expect(refused.run.phase.kind).toBe("done");
    expect(refused.minutes / usual.minutes).toBeLessThanOrEqual(1.2);
  });

  it.each([{ flexRefusalShare: 1 }, { flexRefusalShare: 0.3 }, { flexStalls: true }])(
    "keeps the budget with %o",
    async (own) => {
      const { run, bill } = await play({ workload: costly, budgetUsd: 2, env, ...own });
      expect(run.phase).toMatchObject({ kind: "blocked", budget: "runUsd" });
      expect(bill.microUsd).toBeLessThanOrEqual(run.spend.spent);
      expect(run.spend.spent).toBeLessThanOrEqual(2e6);
    },
  );
});

describe("the budget", () => {
  it("changes nothing while it is enough", async () => {
    const [enough, plenty] = [await play({ budgetUsd: 5 }), await play({ budgetUsd: 1000 })];
    expect([enough.bill, enough.minutes]).toEqual([plenty.bill, plenty.minutes]);
    expect(enough.firstLines).toEqual([]);
    expect(enough.comment).not.toMatch(/To fit|had to wait/);
  });

  it.each([
    [
      "responses",
      1,
      "$1.00 will probably not do. With these models, a fix usually takes about $1.38",
    ],
    ["anthropic", 5, "$5.00 will probably not do for a large feature."],
  ] as const)("is doubted before the first call over %s", async (api, budgetUsd, words) => {
    const { firstLines, comment } = await play({
      api,
      budgetUsd,
      workload: { ...workload, steps: 2 },
    });
    expect(firstLines).toEqual([expect.stringContaining(words)]);
    expect(comment).toContain(words);
  });

  it("costs no solution where only the estimate was too high", async () => {
    const { run, terminal } = await play({ api: "anthropic", budgetUsd: 5 });
    expect(terminal).toContain("solution 2: waits for another solver");
    expect(run.units[0]?.phase).toMatchObject({ won: { samples: 2, votes: 1 } });
  });

  it("gives a draft if it covers no whole solution, and both after a raise", async () => {
    const one = await play({ workload: costly, budgetUsd: 1.6 });
    const { run } = one;
    expect(run.phase).toMatchObject({ kind: "blocked", budget: "runUsd" });
    expect(run.delivery && draftText(run, run.delivery)).toContain(
      "a solver was asked to finish early, so its work may be incomplete",
    );
    const raise = { kind: "budgetRaised", limit: "runUsd", amount: 8 } as const;
    await one.engine.tell(run.started.run, { ...raise, at: run.at, by: maintainer, key: "raise" });
    const { run: after } = await one.play();
    expect(after.units[0]?.phase).toMatchObject({ won: { samples: 2, votes: 1 } });
  });

  it("in tokens goes to one examined solution too", async () => {
    const budgetTokens = Math.round(0.55 * (await play({ workload: costly })).run.spend.tokens);
    const { run } = await play({ workload: costly, budgetTokens });
    expect(run.spend.tokens).toBeLessThanOrEqual(budgetTokens);
    expect(run.delivery && draftText(run, run.delivery)).toMatch(
      /It was examined.*left out 1 solution/u,
    );
  });

  it("goes to one examined solution, which stays a draft until it is voted on", async () => {
    const one = await play({ workload: costly, budgetUsd: 3.6 });
    const { run } = one;
    expect(run.units[0]?.phase.kind).toBe("voting");
    expect(run.delivery && draftText(run, run.delivery)).toContain(
      "It was examined, and the budget ended before the vote was decided. " +
        "To fit the budget, this run left out 1 solution. " +
        "To fit the budget, an examiner was asked to finish early.",
    );
    const raise = { kind: "budgetRaised", limit: "runUsd", amount: 8 } as const;
    await one.engine.tell(run.started.run, { ...raise, at: run.at, by: maintainer, key: "raise" });
    const { run: after } = await one.play();
    expect(after.units[0]?.phase).toMatchObject({
      won: { samples: 1, votes: 2, examined: { isVotedOn: true } },
    });
    expect(unitPull(after, 0).body).toContain("left out 1 solution");
  });
});

describe("a solver who waits for another", () => {
  const scenario = { workload: costly, budgetUsd: 3.6, pausesAt: "waits for another solver" };
  const raise = { kind: "budgetRaised", limit: "runUsd", amount: 20, key: "raise" } as const;

  it("goes on after a raise", async () => {
    const { run, engine, play: goOn } = await play(scenario);
    await engine.tell(run.started.run, { ...raise, at: run.at, by: maintainer });
    expect((await goOn()).run.units[0]?.phase).toMatchObject({ won: { samples: 2, votes: 1 } });
  });

  it("ends its wait at a stop, and is not left out for that", async () => {
    const { run, engine, play: goOn } = await play(scenario);
    const [id, by] = [run.started.run, maintainer];
    await engine.tell(id, { kind: "stopped", at: run.at, by, key: "stop" });
    const { phase, at } = (await goOn()).run;
    expect(phase.kind).toBe("stopped");
    expect(engine.working().flatMap(({ activities }) => activities)).toEqual([]);
    await engine.tell(id, { ...raise, at, by });
    await engine.tell(id, { kind: "retried", at, by, key: "retry" });
    expect((await goOn()).run.units[0]?.phase).toMatchObject({ won: { samples: 2, votes: 1 } });
  });
});
