// What a run is expected to cost and what it did cost, its brief and child runs included.
import { tokensMax, usdMax } from "../../core/config/settings.ts";
import { interruptedCost, savingsOf, usageText } from "../../core/report/budget.ts";
import { fenced } from "../../core/report/markdown.ts";
import { dollars, many, tokensText } from "../../core/report/numbers.ts";
import {
  actualSpend,
  allInterrupted,
  totalSpendOf,
  type RunForecast,
  type SpendSum,
} from "../../core/run/spend.ts";
import { budgetOf, isOver, projectNames, type Run } from "../../core/run/state.ts";
import { activeRevisionOf } from "../../core/run/unit/revision.ts";
import { budgetMeasures } from "../child-runs/run/budget.ts";
import { backlogForecastOf, firstEstimateOf, publicCostsOf } from "./run/forecast.ts";

const roughTokensText = (n: number): string => tokensText(Number(n.toPrecision(2)));

/** Paragraphs on a budget that may not do, and on what the run did without. */
export function budgetNotes(run: Run): readonly string[] {
  if (run.forecast === null) return firstWarnings(run).map((one) => `**Warning:** ${one}`);
  return [
    ...(isOver(run) ? [] : budgetWarnings(run, run.forecast)).map((one) => `**Warning:** ${one}`),
    ...(run.phase.kind === "approval" ? [budgetOffer(run).text ?? []].flat() : []),
    ...savingsOf(run).map((one) => `**Note:** ${one}`),
  ];
}

/** For the plan. */
export function estimateSentence({ forecast }: Run): string {
  if (forecast === null) return "Quorum could not estimate the cost.";
  const { median, p90 } = forecast.microUsd ?? forecast.tokens;
  const shown = forecast.microUsd ? dollars : roughTokensText;
  if (forecast.runs === 0)
    return `A first guess at the cost: ${shown(median)}, rarely more than ${shown(p90)}.`;
  return `It will cost roughly ${shown(median)}, and rarely more than ${shown(p90)}.`;
}

/** A paragraph with the estimate, what it rests on, and the cost so far; none without a brief. */
export function estimateMarkdown(run: Run): readonly string[] {
  if (run.forecast === null) return [];
  if (isOver(run)) return [costMarkdown(run)];
  return [`**Estimated cost:** ${forecastText(run, run.forecast)} So far: ${actualCostText(run)}.`];
}

/** Lines for the terminal; only warnings before there is a brief. */
export function estimateLines(run: Run): readonly string[] {
  if (run.forecast === null) return firstWarnings(run).map((one) => `warning: ${one}`);
  return [
    `estimated cost: ${forecastText(run, run.forecast)}`,
    ...budgetWarnings(run, run.forecast).map((warning) => `warning: ${warning}`),
    ...savingsOf(run).map((one) => `note: ${one}`),
  ];
}

/** One paragraph: the actual cost, beside the estimate where there was one. */
function costMarkdown(run: Run): string {
  const estimate = run.forecast ? ` The estimate was: ${rangeText(run.forecast)}.` : "";
  return `**Cost:** ${actualCostText(run)}.${estimate}`;
}

/** For the full evidence of the whole run. */
export const costAndUsage = (run: Run, unit?: number): readonly string[] =>
  unit === undefined ? [`${costMarkdown(run)} ${usageText(run.spend)}.`] : [];

function rangeText(forecast: RunForecast): string {
  const { median, p90 } = forecast.microUsd ?? forecast.tokens;
  const shown = forecast.microUsd ? dollars : roughTokensText;
  return `usually ${shown(median)}, at most ${shown(p90)} in nine of ten runs`;
}

function forecastText(run: Run, forecast: RunForecast): string {
  const source = publicCostsOf(run) ? "public benchmarks" : "Quorum's evaluation";
  const { children, unitsPerChild, runs, microUsd } = forecast;
  return [
    `${rangeText(forecast)}.`,
    runs > 0
      ? `Based on ${many(runs, "finished run")} with the same models.`
      : `This is a rough default from ${source}: no run with these models is on record.`,
    ...(run.started.backlog
      ? ["The size of each issue is guessed from its length."]
      : children > 0 && !run.plan.units.some(({ newIssue }) => newIssue)
        ? [`Assumes ${many(children, "child run")} of ${unitsPerChild} units.`]
        : []),
    ...(microUsd || run.started.backlog
      ? []
      : ["The model counts as free, so only a budget in tokens limits it."]),
  ].join(" ");
}

/** They are known when the run starts, before it has spent anything. */
function firstWarnings(run: Run): readonly string[] {
  if (run.phase.kind !== "briefing" || run.started.parent) return [];
  const { runUsd, runTokens } = budgetOf(run);
  const above = (key: keyof SpendSum, limit: number, shown: typeof dollars) => {
    const { fix = 0, feature = null } = firstEstimateOf(run, key) ?? {};
    if ((feature ?? fix) <= limit) return [];
    const large = feature === null ? "" : `, and a large feature ${shown(feature)}`;
    const purpose = fix > limit ? "" : " for a large feature";
    return [
      `the budget of ${shown(limit)} will probably not do${purpose}. ` +
        `With these models, a fix usually takes about ${shown(fix)}${large}.`,
    ];
  };
  return [
    ...above("microUsd", runUsd * 1e6, dollars),
    ...above("tokens", runTokens ?? Infinity, roughTokensText),
  ];
}

/** The limits that the run may reach, each with a round total that would do. */
function shortBudgets(run: Run, forecast: RunForecast) {
  // The forecast is mostly the cost of elections, and says nothing about a correction.
  const areElected = run.units.every(({ phase }, i) => "won" in phase || activeRevisionOf(run, i));
  if (run.units.length > 0 && areElected) return [];
  const { runUsd, runTokens } = budgetOf(run);
  return budgetMeasures.flatMap((key) => {
    const [limit, step] = key === "tokens" ? [runTokens, 1000] : [runUsd * 1e6, 1e6];
    const cost = backlogForecastOf(run, key) ?? forecast[key];
    const lost = allInterrupted(run.spend)[key];
    if (cost === null || limit === null || cost.p90 + lost <= limit) return [];
    const enough = Math.ceil((cost.p90 + lost) / step) * step;
    return { key, limit, enough, isLikely: cost.median + lost > limit };
  });
}

const budgetWarnings = (run: Run, forecast: RunForecast): readonly string[] =>
  shortBudgets(run, forecast).map(({ key, limit, isLikely }) => {
    const verb = isLikely ? "will probably" : "may";
    const shown = key === "tokens" ? tokensText : dollars;
    return `this run ${verb} reach its budget of ${shown(limit)} before it is done.`;
  });

/** The command that approves a plan with enough budget, and a paragraph that offers it. */
export function budgetOffer(run: Run): { readonly command?: string; readonly text?: string } {
  const short = run.forecast && !run.started.parent ? shortBudgets(run, run.forecast) : [];
  if (short.length === 0) return {};
  if (short.some(({ key, enough }) => enough > (key === "tokens" ? tokensMax : usdMax * 1e6)))
    return { text: "That is more than any run may spend, so split the work." };
  const raises = short.map(({ key, enough }) =>
    key === "tokens" ? `budget ${enough / 1000}k tokens` : `budget ${enough / 1e6}`,
  );
  const command = [`/quorum ${raises.join(" and ")} and approve`, ...projectNames(run)].join(" ");
  const lead = "To approve with enough, comment this line. It raises no daily limit.";
  return { command, text: `${lead}\n\n${fenced(command)}` };
}

/** Three significant digits below a dollar, where rounding to cents can be off by over 1%. */
const exactDollars = (microUsd: number): string =>
  microUsd >= 1e6 || microUsd % 10_000 === 0
    ? dollars(microUsd)
    : `$${(microUsd / 1e6).toPrecision(3)}`;

function actualCostText(run: Run): string {
  const { microUsd, tokens } = totalSpendOf(run.spend);
  const { children } = actualSpend(run.spend);
  const used = tokensText(tokens);
  const all = microUsd > 0 ? `${exactDollars(microUsd)} for ${used}` : used;
  if (children.tokens === 0 && children.microUsd === 0) return all + interruptedCost(run.spend);
  const theirs = microUsd > 0 ? exactDollars(children.microUsd) : tokensText(children.tokens);
  return `${all}, including ${theirs} in child runs${interruptedCost(run.spend)}`;
}
