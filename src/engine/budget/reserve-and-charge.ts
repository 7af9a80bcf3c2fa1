// One model call: its maximum cost is reserved in every budget first, and settled afterwards.
import type { WaitListener } from "../../core/prompts/call-waits.ts";
import type { Draw, Prompt } from "../../core/prompts/prompt.ts";
import type { AnsweredSample } from "../../core/prompts/tools.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import type { BudgetLimit, SpendSum } from "../../core/run/spend.ts";
import { budgetOf, type Run } from "../../core/run/state.ts";
import { tooLong } from "../agents/agents.ts";
import type { DrawnModel } from "../agents/draws.ts";
import { Aborted, addPromised, type LoadedRun } from "../loop/loaded-run.ts";
import { OutsideError, passingError, type Ports } from "../ports.ts";
import { DayLedger } from "./daily-limits.ts";
import { addSums } from "./reasoning-headroom.ts";
import { sumOf, usageMaxOf } from "./tokens.ts";

/** How actions record reservations and costs in the journal. */
export interface Spending {
  /** Sets money aside durably before a call may spend it; appends the event. */
  reserve(loaded: LoadedRun, microUsd: number): void;
  /** Records what an action has taken while it is still in progress. */
  charge(loaded: LoadedRun, event: Event): void;
}

/** Calls that one reservation pays for, so that not every call waits for a flush. */
const blockCalls = 32;

/** Who makes a call, and who pays for it. */
export interface Caller {
  readonly drawn: DrawnModel;
  readonly unit: number | null;
  readonly loaded: LoadedRun;
  readonly ports: Ports;
  readonly spending: Spending;
  readonly signal: AbortSignal;
  readonly onWait: WaitListener;
  /** What the journal records beside the cost. */
  readonly marks?: Pick<EventOf<"called">, "solver" | "isHurried">;
}

/** The cause of an OutsideError after which the server has to be given time. */
export const serverIsBusy = "the model server is busy";

export async function callModel(
  prompt: Prompt,
  { drawn: { how, model }, unit, loaded, ports, spending, signal, onWait, marks }: Caller,
): Promise<AnsweredSample> {
  const most = maxCostOf(prompt, how, ports);
  const thinking = ports.model.thinking?.(how);
  const release = thinking && loaded.headroom.hold(thinking.headroom, unit);
  addPromised(loaded, unit, most);
  let taken: SpendSum = { microUsd: 0, tokens: 0 };
  let settle: (taken: SpendSum) => void = () => {};
  try {
    checkBudgets(loaded, unit, most);
    if (most.microUsd > 0) reserveRunBudget(loaded, most.microUsd, spending);
    settle = await reserveDay(loaded, most, ports);
    // A free call waits too. After a failure of the journal, this shows whether it can be written.
    await (loaded.covered ??= ports.journal.flush());
    signal.throwIfAborted();
    const { repository } = loaded.run.started;
    const draw = repository === null ? how : { ...how, repository: repository.id };
    const sample = await ports.model.sample(prompt, draw, signal, onWait);
    if (sample.usage) {
      taken = sumOf(sample.usage);
      const interrupted = sample.kind === "failed" && !sample.completed;
      const usage = { ...sample.usage, ...(interrupted && { interrupted }) };
      spending.charge(loaded, { kind: "called", at: ports.clock.now(), unit, ...usage, ...marks });
    }
    if (sample.kind !== "failed") return sample;
    signal.throwIfAborted();
    if (sample.isWorkerLost) throw new Aborted();
    const { because, retryAfterMs, lasting = false } = sample;
    const cause = sample.tooLong ? tooLong : sample.isBusy && serverIsBusy;
    throw new OutsideError(because, { outcome: "none", retryAfterMs, lasting, model, cause });
  } finally {
    addPromised(loaded, unit, {
      microUsd: taken.microUsd - most.microUsd,
      tokens: taken.tokens - most.tokens,
    });
    release?.();
    settle(taken);
  }
}

export const maxCostOf = (prompt: Prompt, how: Draw, { model }: Ports): SpendSum =>
  sumOf(usageMaxOf(model, prompt, how));

/** Whether this call and those in flight could together exceed a budget by thinking. */
export function mustWaitForHeadroom(prompt: Prompt, { drawn, unit, loaded, ports }: Caller) {
  const { how } = drawn;
  const thinking = ports.model.thinking?.(how);
  if (!thinking) return false;
  return !hasRoom(loaded, unit, addSums(maxCostOf(prompt, how, ports), thinking.headroom), ports);
}

/**
 * Reserves more of the run's budget when what is promised, this call's cost included, exceeds what
 * is reserved and not spent. Calls that were in flight when a process died may have been billed
 * without a record; the reservation limits how far that can take the bill beyond the budget.
 */
function reserveRunBudget(loaded: LoadedRun, cost: number, spending: Spending): void {
  const { spend } = loaded.run;
  const lacking = loaded.promised.microUsd - (spend.reserved - spend.spent);
  if (lacking <= 0) return;
  const budget = budgetOf(loaded.run).runUsd * 1e6;
  const left = budget - spend.granted.microUsd - spend.reserved;
  if (left < lacking) {
    const inFlight = loaded.promised.microUsd - cost >= 1;
    const others = spend.granted.microUsd;
    const granted = others === 0 ? "" : `, $${microUsdText(others)} set aside for child runs`;
    const spent = `$${microUsdText(spend.spent)} spent${granted}`;
    const [name, sum] = describeRunBudget(loaded.run, `$${microUsdText(budget)}`, spent);
    throw overBudgetError(inFlight, name, sum, "runUsd");
  }
  loaded.covered = null;
  spending.reserve(loaded, Math.max(lacking, Math.min(left, cost * blockCalls)));
}

/**
 * Throws OutsideError if a call, already included in `promised`, could exceed the run's token
 * budget or a budget of its unit. The error is lasting only if no other call is in flight.
 */
export function checkBudgets(
  loaded: Pick<LoadedRun, "run" | "promised" | "promisedOf">,
  unit: number | null,
  call: SpendSum,
): void {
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
function hasRoom(loaded: LoadedRun, unit: number | null, need: SpendSum, ports: Ports): boolean {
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
const describeRunBudget = ({ started }: Run, limit: string, spent: string) =>
  started.parent
    ? ([
        `what is left of the budget of #${started.parent.root ?? started.parent.issue}`,
        `${spent} on this part`,
      ] as const)
    : ([`the run's budget of ${limit}`, spent] as const);

/** Calls in flight may come out cheaper than promised: only without any is the budget used up. */
function overBudgetError(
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
const microUsdText = (microUsd: number): string => (microUsd / 1e6).toFixed(2);

/**
 * Reserves a call's maximum cost in the repository's daily ledger. Its OutsideError is
 * retried soon while other calls of this run are in flight, and otherwise tomorrow.
 * @returns a function that settles the reservation with the actual cost.
 */
async function reserveDay(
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

// The budgets of a run, its units and its repository: held against what is spent and promised.

/** Null when the run's repository has no daily limit. */
function ledgerOf({ started }: Run, { days, clock }: Ports): DayLedger | null {
  const { repositoryDayUsd: dollars, repositoryDayTokens: tokens } = started.config.budget;
  if (!days || started.repository === null || (dollars ?? tokens) === null) return null;
  const limits = { microUsd: dollars === null ? null : dollars * 1e6, tokens };
  return new DayLedger(days, limits, () => clock.now(), started.repository.id);
}
