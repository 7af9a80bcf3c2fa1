// The graph of a plan against plain definitions, on random plans.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  ancestorsOf,
  dependencyOrderOf,
  dependentsOf,
} from "../../../src/core/brief/unit-graph.ts";
import { planOf, unit } from "../run/answers.ts";

/** Needs point to earlier units only, so that every drawn graph is a DAG. */
const dags = fc
  .array(fc.array(fc.nat(), { maxLength: 4 }), { minLength: 1, maxLength: 12 })
  .map((draws) =>
    draws.map((needs, i) => [...new Set(i === 0 ? [] : needs.map((n) => `u${(n % i) + 1}`))]),
  );

const planWith = (needs: readonly (readonly string[])[]) =>
  planOf(...needs.map((list, i) => unit(`u${i + 1}`, list)));

describe("the graph of a plan", () => {
  it("orders every unit behind those that it needs", async () => {
    await fc.assert(
      fc.property(dags, (needs) => {
        const plan = planWith(needs);
        const order = dependencyOrderOf(plan) ?? [];
        const place = new Map(order.map((i, at) => [plan.units[i]?.id, at]));
        expect(place.size).toBe(plan.units.length);
        for (const u of plan.units) {
          for (const need of u.needs) expect(place.get(need)).toBeLessThan(place.get(u.id) ?? -1);
        }
      }),
    );
  });

  it("knows dependents as the needs read backwards, and ancestors as their closure", () => {
    const plan = planWith([[], ["u1"], ["u1"], ["u2", "u3"], []]);
    expect(dependentsOf(plan)).toEqual([[1, 2], [3], [3], [], []]);
    const above = ancestorsOf(plan)?.map((all) => [...all].sort((a, b) => a - b));
    expect(above).toEqual([[], [0], [0], [0, 1, 2], []]);
  });

  it("orders 300 units in a chain, and none in a circle", () => {
    const chain = Array.from({ length: 300 }, (_, i) => (i === 0 ? [] : [`u${i}`]));
    expect(dependencyOrderOf(planWith(chain))).toHaveLength(300);
    expect(ancestorsOf(planWith(chain.with(0, ["u300"])))).toBeNull();
  });
});
