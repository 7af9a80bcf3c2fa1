// What work costs with a hosted model according to public figures (lab/bench/README.md), for
// estimates that have no finished run to learn from.
import type { SolutionCosts, SpendSum } from "../../../core/run/spend.ts";

/** Millionths of a dollar for a token. */
export type TokenPrices = Readonly<Record<"cacheRead" | "cacheWrite" | "output", number>>;

/** One agent's tokens for a feature, and the share of them that a fix takes. */
const profiles = {
  claude: { cacheRead: 9_150_000, cacheWrite: 150_000, output: 51_000, fixShare: 0.31 },
  other: { cacheRead: 1_410_000, cacheWrite: 90_000, output: 26_000, fixShare: 0.49 },
} as const;

const [fixLines, featureLines] = [30, 600];

/** What the parts of a run cost, as multiples of one solution. */
export const costShares = { brief: 0.3, solutions: 2, examination: 1.2, vote: 1 } as const;
export const solutionsPerUnit = costShares.solutions + costShares.examination + costShares.vote;

/** The mean over models that take turns. */
export function solutionCostsOf(
  models: readonly { readonly name: string; readonly prices: TokenPrices }[],
): SolutionCosts {
  const meanOf = (size: keyof SolutionCosts): SpendSum => {
    let [microUsd, tokens] = [0, 0];
    for (const { name, prices } of models) {
      const profile = /claude/i.test(name) ? profiles.claude : profiles.other;
      const weight = (size === "fix" ? profile.fixShare : 1) / models.length;
      for (const kind of ["cacheRead", "cacheWrite", "output"] as const) {
        tokens += weight * profile[kind];
        microUsd += weight * profile[kind] * prices[kind];
      }
    }
    return { microUsd: Math.round(microUsd), tokens: Math.round(tokens) };
  };
  return { fix: meanOf("fix"), feature: meanOf("feature") };
}

/**
 * An agent reads far more than it writes, so cost grows much more slowly than lines. This is the
 * power law through a fix and a feature.
 */
export function unitCostAt(lines: number, costs: SolutionCosts, key: keyof SpendSum): number {
  const [fix, feature] = [costs.fix[key], costs.feature[key]];
  const position = Math.log(Math.max(1, lines) / fixLines) / Math.log(featureLines / fixLines);
  return fix === 0 ? 0 : solutionsPerUnit * fix * (feature / fix) ** position;
}
