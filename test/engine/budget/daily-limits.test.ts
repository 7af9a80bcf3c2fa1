// A day's account: never more reserved than the limit, whatever the order of calls.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { DayLedger, type Reservation } from "../../../src/engine/budget/daily-limits.ts";
import { memoryDays } from "../../../src/engine/stores.ts";

const money = (microUsd: number) => ({ microUsd, tokens: 0 });

describe("DayLedger", () => {
  it("never exceeds its limit when calls cost at most what was set aside", async () => {
    const step = fc.record({ cost: fc.nat(60), share: fc.double({ min: 0, max: 1, noNaN: true }) });
    const many = fc.array(step, { maxLength: 120 });
    await fc.assert(
      fc.property(fc.constantFrom(100, 2000), many, async (limit, steps) => {
        const days = memoryDays();
        const ledger = new DayLedger(days, { microUsd: limit, tokens: null }, () => 0);
        const open: { reservation: Reservation; cost: number; share: number }[] = [];
        /** Spent, and set aside for calls in progress. */
        let known = 0;
        for (const { cost, share } of steps) {
          const reservation = await ledger.reserve(money(cost));
          expect(reservation.kind === "reserved").toBe(known + cost <= limit);
          if (reservation.kind === "reserved") {
            known += cost;
            open.push({ reservation, cost, share });
          }
          if (open.length > 2) {
            const first = open.shift();
            const reserved = first?.cost ?? 0;
            const spent = Math.floor(reserved * (first?.share ?? 0));
            if (first) first.reservation.settle(money(spent));
            known += spent - reserved;
          }
          expect(ledger.today("microUsd")).toBe(known);
          expect(days.read("1970-01-01")).toBeGreaterThanOrEqual(known);
          expect(days.read("1970-01-01")).toBeLessThanOrEqual(limit);
        }
        await ledger.release();
        expect(days.read("1970-01-01")).toBe(known);
      }),
    );
  });

  it("begins anew at 00:00 UTC and settles on the day that was charged", async () => {
    let now = Date.UTC(2026, 10, 24, 23, 59, 59);
    const days = memoryDays();
    const ledger = new DayLedger(days, { microUsd: 100, tokens: null }, () => now);
    const late = await ledger.reserve(money(90));
    expect(await ledger.reserve(money(20))).toMatchObject({
      kind: "overLimit",
      retryAfterMs: 1000,
    });
    now += 1000;
    expect((await ledger.reserve(money(20))).kind).toBe("reserved");
    if (late.kind === "reserved") late.settle(money(10));
    await ledger.release();
    expect([days.read("2026-11-24"), days.read("2026-11-25")]).toEqual([10, 20]);
  });

  it("counts a call that cost more than was set aside for it", async () => {
    const days = memoryDays();
    const ledger = new DayLedger(days, { microUsd: 100, tokens: null }, () => 0);
    const one = await ledger.reserve(money(1));
    if (one.kind === "reserved") one.settle(money(95));
    expect(days.read("1970-01-01")).toBe(95);
    expect((await ledger.reserve(money(6))).kind).toBe("overLimit");
    expect((await ledger.reserve(money(5))).kind).toBe("reserved");
    await ledger.release();
    expect(days.read("1970-01-01")).toBe(100);
  });

  it.each([
    [null, "1970-01-01"],
    [7, "1970-01-01 repository 7"],
  ])("reserves both measures or neither (repository %s)", async (repository, key) => {
    const days = memoryDays();
    const ledger = new DayLedger(days, { microUsd: 1000, tokens: 10 }, () => 0, repository);
    await ledger.reserve({ microUsd: 5, tokens: 6 });
    expect(await ledger.reserve({ microUsd: 5, tokens: 6 })).toMatchObject({ measure: "tokens" });
    if (repository === null) await ledger.release();
    expect([days.read(key), days.read(`${key} tokens`)]).toEqual([5, 6]);
  });

  it("writes once for a block of calls, not twice for each", async () => {
    const days = memoryDays();
    let writes = 0;
    const add = (day: string, microUsd: number): Promise<void> => {
      writes += 1;
      return days.add(day, microUsd);
    };
    const reserve: typeof days.reserve = (day, microUsd, limit) => {
      writes += 1;
      return days.reserve(day, microUsd, limit);
    };
    const ledger = new DayLedger(
      { ...days, add, reserve },
      { microUsd: 1_000_000, tokens: null },
      () => 0,
    );
    for (let call = 0; call < 320; call += 1) {
      const reservation = await ledger.reserve(money(100));
      if (reservation.kind === "reserved") reservation.settle(money(100));
    }
    expect([writes, days.read("1970-01-01")]).toEqual([10, 32_000]);
  });
});
