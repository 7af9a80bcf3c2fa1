// What a run is expected to cost and what it did cost, its brief and child runs included.
import { interruptedCost } from "../../core/report/budget.ts";
import { dollars, many } from "../../core/report/numbers.ts";
import {
  actualSpend,
  allInterrupted,
  type RunForecast,
  type SpendSum,
} from "../../core/run/spend.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import { budgetOf } from "../child-runs/run/budget.ts";

const tokensText = (n: number): string => `${n.toLocaleString("en-US")} tokens`;
const roughTokensText = (n: number): string => tokensText(Number(n.toPrecision(2)));

/** Paragraphs for the status comment; none before there is a brief. */
export function estimateMarkdown(run: Run): readonly string[] {
  if (run.forecast === null) return [];
  if (isOver(run)) return [costMarkdown(run)];
  return [
    `**Estimated cost:** ${forecastText(run.forecast)} So far: ${actualCostText(run)}.`,
    ...budgetWarnings(run, run.forecast).map((warning) => `**Warning:** ${warning}`),
  ];
}

/** Lines for the terminal; none before there is a brief. */
export function estimateLines(run: Run): readonly string[] {
  if (run.forecast === null) return [];
  return [
    `estimated cost: ${forecastText(run.forecast)}`,
    ...budgetWarnings(run, run.forecast).map((warning) => `warning: ${warning}`),
  ];
}

/** One paragraph: the actual cost, beside the estimate where there was one. */
export function costMarkdown(run: Run): string {
  const estimate = run.forecast ? ` The estimate was: ${rangeText(run.forecast)}.` : "";
  return `**Cost:** ${actualCostText(run)}.${estimate}`;
}

function rangeText(forecast: RunForecast): string {
  const { median, p90 } = forecast.microUsd ?? forecast.tokens;
  const shown = forecast.microUsd ? dollars : roughTokensText;
  return `usually ${shown(median)}, at most ${shown(p90)} in nine of ten runs`;
}

function forecastText(forecast: RunForecast): string {
  const { children, unitsPerChild, runs, microUsd } = forecast;
  return [
    `${rangeText(forecast)}.`,
    runs > 0
      ? `Based on ${many(runs, "finished run")} with the same models.`
      : "This is a rough default from Quorum's evaluation: no run with these models is on record.",
    ...(children > 0 ? [`Assumes ${many(children, "child run")} of ${unitsPerChild} units.`] : []),
    ...(microUsd ? [] : ["The model counts as free, so only a budget in tokens limits it."]),
  ].join(" ");
}

function budgetWarnings(run: Run, forecast: RunForecast): readonly string[] {
  const { runUsd, runTokens } = budgetOf(run);
  const above = (key: keyof SpendSum, limit: number | null, shown: typeof dollars) => {
    const [cost, lost] = [forecast[key], allInterrupted(run.spend)[key]];
    if (cost === null || limit === null || cost.p90 + lost <= limit) return [];
    const verb = cost.median + lost > limit ? "will probably" : "may";
    return [`this run ${verb} reach its budget of ${shown(limit)} before it is done.`];
  };
  return [...above("microUsd", runUsd * 1e6, dollars), ...above("tokens", runTokens, tokensText)];
}

/** Three significant digits below a dollar, where rounding to cents can be off by over 1%. */
const exactDollars = (microUsd: number): string =>
  microUsd >= 1e6 || microUsd % 10_000 === 0
    ? dollars(microUsd)
    : `$${(microUsd / 1e6).toPrecision(3)}`;

function actualCostText(run: Run): string {
  const spend = actualSpend(run.spend);
  const { children } = spend;
  const microUsd = spend.spent + children.microUsd;
  const used = tokensText(spend.tokens + children.tokens);
  const all = microUsd > 0 ? `${exactDollars(microUsd)} for ${used}` : used;
  if (children.tokens === 0 && children.microUsd === 0) return all + interruptedCost(run.spend);
  const theirs = microUsd > 0 ? exactDollars(children.microUsd) : tokensText(children.tokens);
  return `${all}, including ${theirs} in child runs${interruptedCost(run.spend)}`;
}
