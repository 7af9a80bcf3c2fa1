// Thinking tokens in usage counts, reservations and the day's account.
import { describe, expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import { dayLimits } from "../../../src/adapters/models/settings.ts";
import { DayLedger } from "../../../src/engine/budget/daily-limits.ts";
import { memoryDays } from "../../../src/engine/stores.ts";
import { manualClock } from "./manual-clock.ts";
import { draw, prompt, saying, settings } from "./questions.ts";
import { thinkingServer } from "./thinking-server.ts";

async function stage(thinks: (nth: number) => number, more: object = {}, dayUsd = "1") {
  const { bill, env } = await thinkingServer(thinks, more);
  const clock = manualClock();
  const chosen = settings({ ...env, QUORUM_DAY_USD: dayUsd });
  const account = new DayLedger(memoryDays(), dayLimits(chosen), () => clock.now());
  return { bill, clock, account, model: openModel(chosen, clock, account) };
}

const counts = (more: object) => ({ usage: { prompt_tokens: 20, ...more } });
const thought = saying("", "stop", { reasoning_content: "Hm.".repeat(905) });

describe("output tokens", () => {
  it.each([
    ["only the total has the thinking", {}],
    ["both counts have it", counts({ completion_tokens: 905, total_tokens: 925 })],
    ["the total is missing", counts({ completion_tokens: 905 })],
    ["the total is too small", counts({ completion_tokens: 905, total_tokens: 0 })],
    ["the total is no number", counts({ completion_tokens: 905, total_tokens: "many" })],
    ["the completion count is missing", counts({ total_tokens: 925 })],
    ["the answer is cut off", { choices: [saying(null, "length")] }],
    ["it is cut off before any message", { choices: [{ finish_reason: "length" }] }],
    ["it is refused", { choices: [saying(null, "stop", { refusal: "No." })] }],
    ["it ends in an error", { error: { message: "Gone", code: 502 } }],
    ["only the reasoning text shows it", { usage: null, choices: [thought] }],
  ])("are complete when %s", async (_name, more) => {
    const { model, account } = await stage(() => 900, more);
    const { usage } = await model.sample(prompt, draw);
    expect(usage?.outputTokens).toBe(905);
    expect(account.today("microUsd")).toBe(usage?.microUsd);
  });
});

describe("the day's budget", () => {
  it("holds against 100 calls at once to a model that has not answered yet", async () => {
    const { model, account, bill } = await stage(() => 20_000);
    await Promise.all(Array.from({ length: 100 }, () => model.sample(prompt, draw)));
    expect(bill.microUsd).toBe(4 * 200_090);
    expect(account.today("microUsd")).toBe(bill.microUsd);
  });

  it("refuses no call for thinking that was only assumed", async () => {
    const { model, bill } = await stage(() => 0, {}, "0.01");
    await Promise.all(Array.from({ length: 20 }, () => model.sample(prompt, draw)));
    expect(bill.calls).toBe(20);
  });

  it("does not keep an aborted call waiting for room", async () => {
    const { model, bill } = await stage(() => 0);
    const stop = new AbortController();
    const calls = [model.sample(prompt, draw), model.sample(prompt, draw, stop.signal)];
    stop.abort();
    expect(await Promise.race(calls)).toMatchObject({ kind: "failed" });
    await Promise.all(calls);
    expect(bill.calls).toBe(1);
  });
});

describe("one outlier", () => {
  it.each(["time", "answers"])("reserves a bounded amount and expires by %s", async (by) => {
    const { model, clock } = await stage((nth) => (nth === 0 ? 900_000 : 0), {}, "10");
    const usual = model.costMax(prompt, draw);
    await model.sample(prompt, draw);
    expect(model.costMax(prompt, draw)).toBe(usual + 655_360);
    if (by === "time") clock.advance(15 * 60_000);
    else for (let count = 0; count < 32; count += 1) await model.sample(prompt, draw);
    expect(model.costMax(prompt, draw)).toBe(usual);
  });
});
