// What a run has used, which budget blocks it, and how a person raises that.
import { tokensMax, usdMax } from "../config/settings.ts";
import { leftOutFlag } from "../election/solutions.ts";
import {
  actualSpend,
  allInterrupted,
  type BudgetAmount,
  type BudgetLimit,
  type Spend,
} from "../run/spend.ts";
import { takesBudget } from "../run/commands.ts";
import { budgetOf, type Run } from "../run/state.ts";
import { dollars, many, tokensText } from "./numbers.ts";

const limitFormats = {
  runUsd: { isMoney: true, suffix: "" },
  runTokens: { isMoney: false, suffix: " tokens" },
  unitUsd: { isMoney: true, suffix: " per unit" },
  unitTokens: { isMoney: false, suffix: " tokens per unit" },
} as const;

/** The limit that blocks the run, one of its units or a child run; null where none does. */
export function blockingBudget({ phase, active, units }: Run): BudgetLimit | null {
  if (phase.kind === "blocked") return phase.budget ?? null;
  if (phase.kind !== "units") return null;
  const limits = active.flatMap((i) => {
    const state = units[i];
    if (state?.phase.kind === "blocked") return state.phase.paused?.budget ?? [];
    const view = state?.child?.view;
    return view?.standing === "waiting" ? (view.budget ?? []) : [];
  });
  return limits[0] ?? null;
}

/** `$10.00`, `5000 tokens per unit`. */
export const budgetText = ({ limit, amount }: BudgetAmount): string =>
  `${limitFormats[limit].isMoney ? dollars(amount * 1e6) : amount}${limitFormats[limit].suffix}`;

/** What to type to double a limit, rounded up to a whole number. */
export function doubledBudgetText(run: Run, limit: BudgetLimit): string {
  const { isMoney, suffix } = limitFormats[limit];
  const twice = Math.max(1, Math.ceil(2 * (budgetOf(run)[limit] ?? 0)));
  return `${Math.min(twice, isMoney ? usdMax : tokensMax)}${suffix}`;
}

/** The command that raises a limit, in Markdown. A child run does not know the total. */
export function budgetAsk(run: Run, limit: BudgetLimit): string {
  const { parent } = run.started;
  const command = parent
    ? `\`/quorum budget AMOUNT${limitFormats[limit].suffix}\` on #${parent.root ?? parent.issue}`
    : `\`/quorum budget ${doubledBudgetText(run, limit)}\``;
  return `Comment ${command} to raise the budget to that total; finished work is kept.`;
}

/** Why an amount would change nothing; null where it becomes the limit. */
export function raiseProblem(run: Run, { limit, amount }: BudgetAmount): string | null {
  const { parent } = run.started;
  if (parent) {
    return `this run has a share of the budget of #${parent.root ?? parent.issue}; raise it there`;
  }
  const now = budgetOf(run)[limit];
  if (now === null) return `the run has no \`budget.${limit}\` limit to raise`;
  // A line that raises and approves is pasted again after a mistake in its answers.
  const isRepeated = amount === now && run.phase.kind === "approval";
  if (isRepeated || takesBudget(run, { limit, amount })) return null;
  const words = budgetText({ limit, amount: now });
  return (
    `the budget is already ${words}. Give a higher total, ` +
    `such as \`${doubledBudgetText(run, limit)}\``
  );
}

/** `21 model calls · 48,200 input tokens (20,100 cached) · 6 full test runs`. */
export function usageText(spend: Spend): string {
  const { calls, inputTokens, cachedInputTokens, testRuns, children } = actualSpend(spend);
  const cached = cachedInputTokens ? ` (${cachedInputTokens.toLocaleString("en-US")} cached)` : "";
  const tokens = `${inputTokens.toLocaleString("en-US")} input tokens${cached}`;
  const own = [many(calls, "model call"), tokens, many(testRuns, "full test run")].join(" · ");
  if (children.tokens === 0) return own;
  const inChildren = `${tokensText(children.tokens)} in child runs`;
  return calls === 0 ? inChildren : `${own}, and ${inChildren}`;
}

/** `, plus up to $0.30 for 2 interrupted calls`, to follow a cost; empty without such calls. */
export function interruptedCost(spend: Spend): string {
  const { calls, microUsd, tokens } = allInterrupted(spend);
  const most = microUsd > 0 ? dollars(microUsd) : tokensText(tokens);
  return calls === 0 ? "" : `, plus up to ${most} for ${many(calls, "interrupted call")}`;
}

/** Sentences about what the run did without, so that its budget would last. */
export function savingsOf({ spend }: Run): readonly string[] {
  const leftOut = spend.spoiled[leftOutFlag] ?? 0;
  return [
    ...(leftOut > 0 ? [`To fit the budget, this run left out ${many(leftOut, "solution")}.`] : []),
    ...(spend.wasSolverHurried
      ? ["To fit the budget, a solver was asked to finish early, so its work may be incomplete."]
      : []),
    ...(spend.wasExaminerHurried
      ? ["To fit the budget, an examiner was asked to finish early."]
      : []),
  ];
}
