// The budgets of a run, its units and its repository: held against what is spent and promised.
import type { BudgetLimit, SpendSum } from "../../core/run/spend.ts";
import { budgetOf, type Run } from "../../core/run/state.ts";
import type { LoadedRun } from "../loop/loaded-run.ts";
import { OutsideError, passingError, type Ports } from "../ports.ts";
import { DayLedger } from "./daily-limits.ts";
import { addSums } from "./reasoning-headroom.ts";

/**
 * Throws OutsideError if a call, already included in `promised`, could exceed the run's token
 * budget or a budget of its unit. The error is lasting only if no other call is in flight.
 */
export function checkBudgets(loaded: LoadedRun, unit: number | null, call: SpendSum): void {
  const { run, promised } = loaded;
  const { runTokens, unitUsd, unitTokens } = budgetOf(run);
  const taken = run.spend.tokens + run.spend.granted.tokens;
  if (runTokens !== null && taken + promised.tokens > runTokens) {
    const [name, sum] = describeRunBudget(run, `${runTokens} tokens`, `${taken} taken`);
    throw overBudgetError(promised.tokens - call.tokens >= 1, name, sum, "runTokens");
  }
  const spent = unit === null ? undefined : run.units[unit]?.spend;
  if (unit === null || !spent) return;
  const ofUnit = loaded.promisedOf.get(unit) ?? call;
  if (unitUsd !== null && spent.microUsd + ofUnit.microUsd > unitUsd * 1e6) {
    const name = `the unit's budget of $${microUsdText(unitUsd * 1e6)}`;
    const sum = `$${microUsdText(spent.microUsd)} spent`;
    throw overBudgetError(ofUnit.microUsd - call.microUsd >= 1, name, sum, "unitUsd", unit);
  }
  if (unitTokens !== null && spent.tokens + ofUnit.tokens > unitTokens) {
    const [name, sum] = [`the unit's budget of ${unitTokens} tokens`, `${spent.tokens} taken`];
    throw overBudgetError(ofUnit.tokens - call.tokens >= 1, name, sum, "unitTokens", unit);
  }
}

/** Whether every budget has room for a call that may take `need`, beside the run's other calls. */
export function hasRoom(
  loaded: LoadedRun,
  unit: number | null,
  need: SpendSum,
  ports: Ports,
): boolean {
  const { run, headroom } = loaded;
  const { spend } = run;
  const budget = budgetOf(run);
  const free = (dollars: number | null, tokens: number | null, used: SpendSum): SpendSum => ({
    microUsd: (dollars ?? Infinity) * 1e6 - used.microUsd,
    tokens: (tokens ?? Infinity) - used.tokens,
  });
  const spent = { microUsd: spend.spent, tokens: spend.tokens };
  const ofRun = addSums(addSums(spent, spend.granted), loaded.promised);
  if (!headroom.allows(need, free(budget.runUsd, budget.runTokens, ofRun))) return false;
  const state = unit === null ? undefined : run.units[unit];
  if (unit !== null && state) {
    const ofUnit = addSums(state.spend, loaded.promisedOf.get(unit) ?? { microUsd: 0, tokens: 0 });
    if (!headroom.allows(need, free(budget.unitUsd, budget.unitTokens, ofUnit), unit)) return false;
  }
  const ledger = ledgerOf(run, ports);
  return ledger === null || headroom.allows(need, ledger.left());
}

/** A child run has only a share, which nobody has set, so it names no amount. */
export const describeRunBudget = ({ started }: Run, limit: string, spent: string) =>
  started.parent
    ? ([
        `what is left of the budget of #${started.parent.root ?? started.parent.issue}`,
        `${spent} on this part`,
      ] as const)
    : ([`the run's budget of ${limit}`, spent] as const);

/** Calls in flight may come out cheaper than promised: only without any is the budget used up. */
export function overBudgetError(
  inFlight: boolean,
  name: string,
  spent: string,
  budget: BudgetLimit,
  unit: number | null = null,
): OutsideError {
  const because = inFlight
    ? `${name} is promised to calls in flight`
    : `${name} may not cover the next model call (${spent})`;
  return new OutsideError(because, { outcome: "none", lasting: !inFlight, unit, budget });
}

/** Dollars with two digits. @param microUsd millionths of a dollar. */
export const microUsdText = (microUsd: number): string => (microUsd / 1e6).toFixed(2);

/**
 * Reserves a call's maximum cost in the repository's daily ledger. Its OutsideError is
 * retried soon while other calls of this run are in flight, and otherwise tomorrow.
 * @returns a function that settles the reservation with the actual cost.
 */
export async function reserveDay(
  { run, promised }: LoadedRun,
  most: SpendSum,
  ports: Ports,
): Promise<(taken: SpendSum) => void> {
  const ledger = ledgerOf(run, ports);
  if (ledger === null) return () => {};
  // Calls that end while the store answers give their reservations back only afterwards.
  const inFlight = { ...promised };
  const result = await ledger.reserve(most);
  if (result.kind === "reserved") return result.settle;
  const { measure, limit, retryAfterMs } = result;
  const format = (sum: number) =>
    measure === "tokens" ? `${sum} tokens` : `$${microUsdText(sum)}`;
  const name = `today's budget of this repository, ${format(limit)},`;
  if (inFlight[measure] - most[measure] >= 1) {
    throw passingError(`${name} is promised to calls in flight`);
  }
  const key = measure === "tokens" ? "repositoryDayTokens" : "repositoryDayUsd";
  const because =
    `${name} is used up (${format(ledger.today(measure))} spent or promised to other runs); it ` +
    `resets at 00:00 UTC, or raise budget.${key} in .github/quorum.yml and start a new run`;
  throw new OutsideError(because, { outcome: "none", retryAfterMs });
}

/** Null when the run's repository has no daily limit. */
function ledgerOf({ started }: Run, { days, clock }: Ports): DayLedger | null {
  const { repositoryDayUsd: dollars, repositoryDayTokens: tokens } = started.config.budget;
  if (!days || started.repository === null || (dollars ?? tokens) === null) return null;
  const limits = { microUsd: dollars === null ? null : dollars * 1e6, tokens };
  return new DayLedger(days, limits, () => clock.now(), started.repository.id);
}
