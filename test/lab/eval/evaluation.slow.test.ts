// The simulation is reproducible, fair to its baselines, and notices a weakened rule.
import { describe, expect, it } from "vitest";
import { evaluate } from "../../../lab/eval/evaluation.ts";
import { meanOf, shareOf } from "../../../lab/eval/figures.ts";
import { defaultWorld, drawIssue, type World } from "../../../lab/eval/world.ts";
import { random } from "../../../lab/simulate/random.ts";
import { defaultConfig, type Config } from "../../../src/core/config/settings.ts";

const slowMs = 120_000;
const options = (
  seeds: number,
  world: Partial<World> = {},
  vote: Partial<Config["vote"]> = {},
) => ({
  from: 1,
  seeds,
  world: { ...defaultWorld, ...world },
  config: { ...defaultConfig, vote: { ...defaultConfig.vote, ...vote } },
});

describe("the simulation", { timeout: slowMs }, () => {
  it("gives the same figures for the same seed, and others for another", () => {
    const first = evaluate(0.5, options(1));
    expect(evaluate(0.5, options(1))).toEqual(first);
    expect(evaluate(0.5, { ...options(1), from: 2 })).not.toEqual(first);
  });

  it.each([0.4, 0.9])("draws issues whose mean accuracy is %d", (p) => {
    const chance = random("issues");
    const issues = Array.from({ length: 5000 }, () => drawIssue(defaultWorld, p, chance));
    expect(Math.abs(meanOf(issues.map((one) => 1 - one.difficulty)).mean - p)).toBeLessThan(0.015);
  });

  it("gives the sampling baselines at least Quorum's model calls", () => {
    const { quorum, others } = evaluate(0.6, options(1));
    expect(others.slice(1).map(({ calls }) => calls.mean >= quorum.calls.mean)).toEqual([
      true,
      true,
    ]);
  });

  it("lets agents that never err solve everything, despite harmless differences", () => {
    const world = { sharedRegression: 0, harmless: 1, outdated: 1 };
    const { quorum, others } = evaluate(1, options(1, world));
    expect([quorum, ...others].map(({ solved }) => solved.share)).toEqual([1, 1, 1, 1]);
  });

  it("corrects a regression that all agents share where a probe shows it; sampling cannot", () => {
    const { quorum, others } = evaluate(1, options(1, { sharedRegression: 1, scriptHits: 1 }));
    expect(quorum.solved.share).toBe(1);
    expect(others.slice(1).map(({ wrong }) => wrong.share)).toEqual([1, 1]);
  });

  it("counts a regression that was found and not corrected as asked", () => {
    const ballots = { overlooks: 0, objects: 0, misleading: 0, wrongExample: 0 };
    const world = { ...ballots, sharedRegression: 1, scriptHits: 1, scriptHitsDifference: 1 };
    const { quorum } = evaluate(0.4, options(2, world));
    expect(quorum.wrong.count).toBe(0);
    expect(quorum.asked.count).toBeGreaterThan(0);
  });
});

describe("a weakened rule", { timeout: slowMs }, () => {
  let standard: number | undefined;
  it.each([
    ["no probes", { scriptHits: 0, scriptHitsDifference: 0 }, {}],
    ["a single vote", {}, { unanimous: 1, lead: 1, strataMin: 1 }],
  ])("merges more wrong code with %s", (_, world, vote) => {
    standard ??= evaluate(0.6, options(25)).quorum.wrong.count;
    expect(evaluate(0.6, options(25, world, vote)).quorum.wrong.count).toBeGreaterThan(
      1.1 * standard,
    );
  });
});

describe("intervals", () => {
  it("are Clopper–Pearson's for shares", () => {
    expect(shareOf(5, 100).low).toBeCloseTo(0.0164, 4);
    expect(shareOf(5, 100).high).toBeCloseTo(0.1128, 4);
  });

  it("are normal for means", () => {
    expect(meanOf([1, 3])).toEqual({ mean: 2, low: 2 - 1.96, high: 2 + 1.96 });
  });
});
