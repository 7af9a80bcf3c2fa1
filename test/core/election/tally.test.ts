// The tally: counting, spoiled ballots, struck classes, independence of order.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { castVote, emptyTally } from "../../../src/core/election/tally-and-margins.ts";
import { anyWeighted, samplesOf, spoiled, struck, tallyOf, vote } from "./elections.ts";

describe("a tally", () => {
  it("counts votes, strata and the first sample number of every class", () => {
    expect(tallyOf(samplesOf("ABA-AC", 3))).toEqual({
      counts: [
        { class: "A", votes: 3, weight: 3, strata: 0b111, first: 0 },
        { class: "B", votes: 1, weight: 1, strata: 0b010, first: 1 },
        { class: "C", votes: 1, weight: 1, strata: 0b100, first: 5 },
      ],
      valid: 5,
      spoiled: 1,
      struck: 0,
    });
  });

  it("leaves the tally that it was given as it was", () => {
    const before = tallyOf(samplesOf("AB"));
    const copy = structuredClone(before);
    castVote(before, 2, 0, vote("A"));
    castVote(before, 2, 0, struck);
    expect(before).toEqual(copy);
  });

  it("raises only `spoiled` for a spoiled ballot", () => {
    const before = tallyOf(samplesOf("AAB"));
    expect(castVote(before, 3, 1, spoiled)).toEqual({ ...before, spoiled: 1 });
  });

  it("holds 31 strata and refuses a 32nd", () => {
    const last = castVote(emptyTally, 0, 30, vote("A"));
    expect(last.counts[0]?.strata).toBe(2 ** 30);
    expect(() => castVote(emptyTally, 0, 31, vote("A"))).toThrow("stratum 31");
  });

  it("sums weights exactly, keeps votes whole, and refuses a weight that it could not sum", () => {
    const light = castVote(emptyTally, 0, 0, vote("A"), 1 / 1024);
    expect(castVote(light, 1, 0, vote("A")).counts).toMatchObject([
      { votes: 2, weight: 1025 / 1024 },
    ]);
    expect(castVote(emptyTally, 0, 0, spoiled, 0.5)).toEqual({ ...emptyTally, spoiled: 1 });
    for (const weight of [0, -1, 1 + 1 / 1024, 0.3, NaN]) {
      expect(() => castVote(emptyTally, 0, 0, vote("A"), weight)).toThrow("weight");
    }
  });

  it("is the same in whatever order the ballots came", async () => {
    await fc.assert(
      fc.property(
        anyWeighted,
        fc.iterator(fc.nat(), { minLength: Infinity }),
        (samples, chance) => {
          const left = samples.map((sample, n) => ({ ...sample, n }));
          let tally = emptyTally;
          while (left.length > 0) {
            const [next] = left.splice((chance.next().value ?? 0) % left.length, 1);
            if (next) tally = castVote(tally, next.n, next.stratum, next.ballot, next.weight);
          }
          expect(tally).toEqual(tallyOf(samples));
        },
      ),
    );
  });
});
