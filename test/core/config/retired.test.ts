// Settings that the first release accepted stay accepted, and say when they do nothing.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseConfig } from "../../../src/core/config/parse.ts";
import { defaultConfig, retiredSettings } from "../../../src/core/config/settings.ts";

const between = (min: number, max: number) => fc.integer({ min, max });
const optional = { requiredKeys: [] };

const vote = fc
  .record(
    {
      unanimous: between(1, 50),
      lead: between(1, 100),
      votesMax: between(1, 500),
      samplesMax: between(1, 1000),
      proposals: between(1, 20),
      places: fc.nat(30),
      strataMin: between(1, 8),
      scatterMax: fc.nat(50),
      discardsFrom: fc.nat(100),
      runoff: fc.nat(6),
      replan: fc.boolean(),
      failuresDissent: fc.boolean(),
      wrongMax: fc.constantFrom(0, 0.005, 0.5),
      probes: fc.nat(9),
      shadowPercent: fc.nat(100),
    },
    optional,
  )
  .filter(
    ({ unanimous = 3, lead = 5, votesMax = 40, samplesMax = 100 }) =>
      unanimous <= lead && lead <= votesMax && votesMax <= samplesMax,
  );
const limits = fc.record(
  {
    stepsPerUnitMax: between(1, 200),
    planDepthMax: fc.nat(6),
    outputTokensMax: between(100, 32_000),
  },
  optional,
);

it("accepts whatever the first release did, and keeps its values", () => {
  fc.assert(
    fc.property(fc.record({ vote, limits }), (given) => {
      expect(parseConfig(JSON.stringify(given))).toMatchObject({ ok: true, value: given });
    }),
    { numRuns: 500 },
  );
});

it("names the retired settings that are set, and no others", () => {
  const read = parseConfig(
    "vote: { runoff: 0, lead: 6 }\nlimits: { planDepthMax: 1 }\n" +
      "redFlags: { scope: spoil, signature: person, untraced: spoil, stub: warn }",
  );
  expect(read.ok && retiredSettings(read.value)).toEqual([
    "vote.runoff",
    "limits.planDepthMax",
    "redFlags.scope",
    "redFlags.signature",
    "redFlags.untraced",
  ]);
  expect(retiredSettings(defaultConfig)).toEqual([]);
});
