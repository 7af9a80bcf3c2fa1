// Limits in one process: order, concurrency, and never more a minute than allowed.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { localLimits } from "../../../src/engine/limits/local.ts";
import type { Limit, LimitRule } from "../../../src/engine/limits/rates-and-pauses.ts";
import { manualClock, type ManualClock } from "../../adapters/models/manual-clock.ts";

const wide = { atOnceMax: 1000, requestsPerMinute: 1e6, tokensPerMinute: 1e9 };

/** Lets promises that are resolved already run on. */
const settled = (): Promise<void> => new Promise((done) => setImmediate(done));

const limitOf = (rule: LimitRule, clock: ManualClock) => localLimits(clock).open("test", rule);

interface Entered {
  readonly at: number;
  readonly tokens: number;
  leave(): void;
}

function enterAll(limit: Limit, clock: ManualClock, tokens: readonly number[]): Entered[] {
  const entered: Entered[] = [];
  for (const amount of tokens) {
    void limit.enter({ tokens: amount }).then((entry) => {
      if (entry.kind === "slot") entered.push({ at: clock.now(), tokens: amount, ...entry });
      return null;
    });
  }
  return entered;
}

describe("a local limit", () => {
  it("lets in as many as may be under way, the next when one leaves, in order", async () => {
    const clock = manualClock();
    const limit = limitOf({ ...wide, atOnceMax: 2 }, clock);
    const entered = enterAll(limit, clock, [1, 2, 3]);
    await settled();
    expect(entered.map((e) => e.tokens)).toEqual([1, 2]);
    entered[0]?.leave();
    entered[0]?.leave();
    await settled();
    expect(entered.map((e) => e.tokens)).toEqual([1, 2, 3]);
    expect(clock.waiting()).toBe(0);
  });

  it("spreads requests beyond the first minute's worth evenly", async () => {
    const clock = manualClock(0);
    const limit = limitOf({ ...wide, requestsPerMinute: 2 }, clock);
    const entered = enterAll(limit, clock, [1, 1, 1, 1]);
    for (let i = 0; i < 10; i += 1) {
      await settled();
      clock.advance(10_000);
    }
    expect(entered.map((e) => e.at)).toEqual([0, 0, 30_000, 60_000]);
  });

  it("lets a call pass that alone is above the limit, once the minute is free", async () => {
    const clock = manualClock(0);
    const limit = limitOf({ ...wide, tokensPerMinute: 1000 }, clock);
    const entered = enterAll(limit, clock, [500, 5000]);
    await settled();
    clock.advance(30_000);
    await settled();
    expect(entered.map((e) => e.at)).toEqual([0, 30_000]);
  });

  it("starts nothing during a pause", async () => {
    const clock = manualClock(0);
    const limit = limitOf(wide, clock);
    limit.pause(5000);
    const entered = enterAll(limit, clock, [1]);
    await settled();
    expect(entered).toEqual([]);
    clock.advance(5000);
    await settled();
    expect(entered.map((e) => e.at)).toEqual([5000]);
  });

  it("lets nobody wait any more who is told to leave, and starts nothing for them", async () => {
    const clock = manualClock(0);
    const limit = limitOf({ ...wide, atOnceMax: 1, requestsPerMinute: 1 }, clock);
    const ended = new AbortController();
    const first = await limit.enter({});
    const waits = [1, 2].map(() => limit.enter({ signal: ended.signal }));
    if (first.kind === "slot") first.leave();
    expect(clock.waiting()).toBe(1);
    ended.abort();
    const entries = await Promise.all([...waits, limit.enter({ signal: ended.signal })]);
    expect(entries.map(({ kind }) => kind)).toEqual(["ended", "ended", "ended"]);
    expect(clock.waiting()).toBe(0);
    clock.advance(60_000);
    expect(enterAll(limit, clock, [7])).toEqual([]);
    await settled();
    expect(clock.waiting()).toBe(0);
  });

  it("lets all in, in any minute no more tokens than two minutes' worth", async () => {
    const load = fc.array(fc.integer({ min: 1, max: 1000 }), { minLength: 1, maxLength: 20 });
    await fc.assert(
      fc.property(load, async (tokens) => {
        const clock = manualClock(0);
        const limit = limitOf({ ...wide, tokensPerMinute: 1000 }, clock);
        const entered = enterAll(limit, clock, tokens);
        for (let i = 0; i < 25 && entered.length < tokens.length; i += 1) {
          await settled();
          clock.advance(60_000);
        }
        await settled();
        expect(entered.map((e) => e.tokens)).toEqual(tokens);
        for (const { at } of entered) {
          const within = entered.filter((e) => e.at > at - 60_000 && e.at <= at);
          expect(within.reduce((sum, e) => sum + e.tokens, 0)).toBeLessThanOrEqual(2000);
        }
      }),
      { numRuns: 50 },
    );
  });
});
