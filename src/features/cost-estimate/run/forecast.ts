// A run's expected cost, worked out once when its brief is elected (docs/models-and-cost.md).
import { isChild, type Unit } from "../../../core/brief/brief.ts";
import { correctedPullOf } from "../../../core/run/corrected-pull.ts";
import {
  actualSpend,
  type Forecast,
  type RunForecast,
  type Spend,
  type SpendSum,
} from "../../../core/run/spend.ts";
import type { Run } from "../../../core/run/state.ts";
import { costShares, solutionsPerUnit, unitCostAt } from "./public-costs.ts";

/**
 * For runs without `solutionCosts`, and short prompts, whose agents answer in a step or two. With
 * separate authors of tests, the median unit sent 40,000 tokens to nine such agents.
 */
const defaultInputTokensPerUnit = ({ started }: Run): number =>
  started.config.vote.testAuthors > 0 ? 40_000 : 27_000;

/** The 90th percentile as a multiple of the median, while there are too few runs to rank. */
const defaultSpread = 2.5;

/** The share of a unit's cost that is left without solvers. */
const correctionShare = 1 - costShares.solutions / solutionsPerUnit;

/** An issue of a backlog costs this many times its unit, because it has a brief of its own. */
const withBrief = 1 + costShares.brief / solutionsPerUnit;
/** The fewest values whose largest covers nine of ten new ones. */
const rankedMin = 9;

/** The size of a child run is unknown until it has its own brief. */
const unitsPerChildMin = 2;
const linesPerUnit = 100;

/** How many units a part is expected to have, from the brief's estimate of its lines. */
export const expectedUnits = ({ lines, issue, newIssue }: Unit): number =>
  Math.max(issue || newIssue ? 1 : unitsPerChildMin, Math.round(lines / linesPerUnit));

/** What a unit costs in units of the usual size: every agent writes or reads all of its lines. */
const sizeOf = ({ lines }: Unit): number => Math.max(1, lines / linesPerUnit);

/**
 * The cost of the whole run: what is spent, plus the units that are not merged yet. Percentiles of
 * units add up in full, because the units of a hard issue are hard together.
 */
export function forecastOf(run: Run): RunForecast {
  const spend = actualSpend(run.spend);
  const left = run.plan.units.filter(
    ({ starter }, i) => !starter && run.units[i]?.phase.kind !== "merged",
  );
  const children = left.filter(isChild).length;
  const units = left.length - children;
  const before = { microUsd: spend.spent, tokens: spend.tokens };
  const briefShare = run.briefing.election.samples.length / Math.max(1, spend.samples);
  const inParts = left.filter(isChild).reduce((sum, part) => sum + expectedUnits(part), 0);
  const extra = left.reduce((sum, unit) => sum + (isChild(unit) ? 0 : sizeOf(unit) - 1), 0);
  const size = units + extra + inParts;
  const all = run.started.unitCosts ?? [];
  // The mean of several units varies less than one unit does.
  const alike = all.filter((cost) => (cost.units === 1) === (units + inParts === 1));
  const ranks = alike.length >= rankedMin;
  const basis = ranks ? alike : all;
  const costs = withPrices(basis, spend, defaultInputTokensPerUnit(run));
  const paidUnits = size * (correctedPullOf(run) || run.started.followsUp ? correctionShare : 1);
  const total = (key: keyof SpendSum): Forecast => {
    const values = costs.map((cost) => cost[key]);
    const published = basis.length === 0 ? publishedCostOf(run, left, key) : null;
    const each = percentiles(published === null ? values : [published / (size || 1)], ranks);
    const fixed = before[key] * (1 + children * briefShare) + spend.children[key];
    return {
      median: Math.round(fixed + paidUnits * each.median),
      p90: Math.round(fixed + paidUnits * each.p90),
    };
  };
  // A backlog is planned without a call.
  const isPriced = spend.spent > 0 || (run.started.backlog && total("microUsd").median > 0);
  return {
    units,
    ...(extra > 0 && { size: units + extra }),
    children,
    ...(children > 0 && { unitsPerChild: Math.round(inParts / children) }),
    tokens: total("tokens"),
    microUsd: isPriced ? total("microUsd") : null,
    runs: basis.length,
    before,
  };
}

/** The cost of a whole backlog, going by its merged issues; null before there are two. */
export function backlogForecastOf({ started, units }: Run, key: keyof SpendSum): Forecast | null {
  const wanted = started.backlog ? units.filter(({ omission }) => !omission) : [];
  const costs = wanted.flatMap(({ phase, child }) =>
    phase.kind === "merged" ? (child?.view?.[key] ?? []) : [],
  );
  if (costs.length < 2) return null;
  const [paid, left] = [costs.reduce((a, b) => a + b), wanted.length - costs.length];
  const { median, p90 } = percentiles(costs);
  return { median: paid + left * median, p90: paid + left * p90 };
}

/** Public figures are of agents that explore, which those with short prompts do not. */
export const publicCostsOf = ({ started }: Run) =>
  started.config.shortPrompts ? undefined : started.solutionCosts;

/** What these units have yet to cost by public figures; null where those do not apply. */
function publishedCostOf(run: Run, units: readonly Unit[], key: keyof SpendSum): number | null {
  const solutionCosts = publicCostsOf(run);
  if (!solutionCosts) return null;
  const whole = units.reduce((sum, unit) => {
    if (unit.issue || unit.newIssue)
      return sum + unitCostAt(unit.lines, solutionCosts, key) * withBrief;
    const count = isChild(unit) ? expectedUnits(unit) : 1;
    return sum + count * unitCostAt(unit.lines / count, solutionCosts, key);
  }, 0);
  // The solvers of a single unit have done part of their work beside the brief.
  const isBegun = key === "microUsd" && run.plan.units.length === 1;
  const early = Object.values((isBegun && run.briefing.solverSpend?.microUsd) || {}).reduce(
    (a, b) => a + b,
    0,
  );
  return whole - Math.min(early, (whole * costShares.solutions) / solutionsPerUnit);
}

/** What a run of one unit usually costs, before its brief says how large that is. */
export function firstEstimateOf(run: Run, key: keyof SpendSum) {
  const [costs, { unitCosts = [] }] = [publicCostsOf(run), run.started];
  if (!costs || costs.fix[key] === 0 || correctedPullOf(run) || run.started.followsUp) return null;
  if (unitCosts.length > 0) {
    return { fix: percentiles(unitCosts.map((cost) => cost[key])).median, feature: null };
  }
  const solutions = costShares.brief + solutionsPerUnit;
  return { fix: solutions * costs.fix[key], feature: solutions * costs.feature[key] };
}

/** The costs of a unit, or a default if none is known. Missing prices come from this run so far. */
function withPrices(
  costs: readonly SpendSum[],
  spend: Spend,
  inputTokens: number,
): readonly SpendSum[] {
  const withOutput = spend.inputTokens > 0 ? spend.tokens / spend.inputTokens : 1;
  const fallback = { microUsd: 0, tokens: inputTokens * withOutput };
  const price = spend.spent / Math.max(1, spend.tokens);
  return (costs.length > 0 ? costs : [fallback]).map((cost) => ({
    microUsd: cost.microUsd || cost.tokens * price,
    tokens: cost.tokens,
  }));
}

/**
 * A new value is at most the k-th smallest of n like it with probability k / (n + 1), whatever
 * their distribution.
 * @param alike false where the values come from other kinds of runs, so that ranks say too little.
 */
function percentiles(values: readonly number[], alike = true): Forecast {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const median = ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
  const ranked = alike ? sorted[Math.ceil((9 * (sorted.length + 1)) / 10) - 1] : undefined;
  return { median, p90: ranked ?? Math.max(...sorted, median * defaultSpread) };
}
