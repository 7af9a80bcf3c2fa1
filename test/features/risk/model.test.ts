// When a history gives a model, and the figures in it.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import {
  aucOf,
  percentileOf,
  riskFromHistory,
  similarTo,
  type HistoryCut,
  type PastChange,
} from "../../../src/features/risk/model.ts";
import { model } from "./models.ts";

const day = 86_400_000;

/** One change a day up to day 1000, newest first, of 1 to 10 lines. */
function learned(
  count: number,
  fixDay: (size: number, age: number) => number | null,
  cut?: HistoryCut,
) {
  const changes = Array.from({ length: count }, (_, age): PastChange => {
    const [at, size] = [(1000 - age) * day, 1 + (age % 10)];
    const days = fixDay(size, age);
    return { at, size, fixedAt: days === null ? null : at + days * day };
  });
  return riskFromHistory(
    { changes, newestAt: 1000 * day, cut: cut ?? null },
    (at) => `day ${at / day}`,
  );
}

const large = (size: number) => (size > 7 ? 180 : null);

it("leaves out the last 180 days, and is measured on the newer half of the rest", () => {
  const quality = { auc: 1, changes: 100, fixed: 30, until: "day 820" };
  expect(learned(380, large)).toMatchObject({ kind: "model", quality });
});

it("has no model below 200 changes, and names what cut the history short", () => {
  expect(learned(379, large)).toEqual({ kind: "none", cause: "few changes", changes: 199 });
  expect(learned(379, large, "shallow")).toEqual({ kind: "none", cause: "shallow" });
  expect(learned(0, large, "limit")).toEqual({ kind: "none", cause: "limit" });
  expect(learned(380, large, "limit").kind).toBe("model");
});

it("counts no fix after 180 days", () => {
  expect(learned(380, () => 181)).toMatchObject({ cause: "few outcomes", changes: 100, fixed: 0 });
});

it("has no model where size was telling only in the older half", () => {
  const risk = learned(380, (size, age) => (age < 280 ? (size % 9 === 1 ? 1 : null) : large(size)));
  expect(risk).toMatchObject({ cause: "weak", quality: { auc: 0.5 } });
});

it("computes the AUC as the share of pairs in the right order", async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 6 }), { minLength: 1 });
  await fc.assert(
    fc.property(sizes, sizes, (fixed, others) => {
      const pairs = fixed.flatMap((a) => others.map((b) => (Math.sign(a - b) + 1) / 2));
      const changes = [
        ...fixed.map((size) => ({ at: 0, size, fixedAt: 1 })),
        ...others.map((size) => ({ at: 0, size, fixedAt: null })),
      ];
      expect(aucOf(changes)).toBeCloseTo(pairs.reduce((a, b) => a + b) / pairs.length);
    }),
  );
});

it("places a size among past changes, and finds those that are like it", () => {
  expect([1, 2, 20, 21, 81].map((size) => percentileOf(model, size))).toEqual([0, 25, 50, 75, 99]);
  expect(similarTo(model, 45)).toEqual({ changes: 100, fixed: 40, from: 80, to: 80 });
});
