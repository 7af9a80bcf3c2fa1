// One model call: its maximum cost is reserved in every budget first, and settled afterwards.
import type { WaitListener } from "../../core/prompts/call-waits.ts";
import type { Draw, Prompt } from "../../core/prompts/prompt.ts";
import type { AnsweredSample } from "../../core/prompts/tools.ts";
import type { Event, EventOf } from "../../core/run/event.ts";
import type { SpendSum } from "../../core/run/spend.ts";
import { budgetOf } from "../../core/run/state.ts";
import { tooLong } from "../agents/agents.ts";
import type { DrawnModel } from "../agents/draws.ts";
import { Aborted, addPromised, type LoadedRun } from "../loop/loaded-run.ts";
import { OutsideError, type Ports } from "../ports.ts";
import { addSums } from "./reasoning-headroom.ts";
import {
  checkBudgets,
  describeRunBudget,
  hasRoom,
  microUsdText,
  overBudgetError,
  reserveDay,
} from "./run-and-unit-budgets.ts";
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
    if (most.microUsd > 0) await (loaded.covered ??= ports.journal.flush());
    signal.throwIfAborted();
    const { repository } = loaded.run.started;
    const draw = repository === null ? how : { ...how, repository: repository.id };
    const sample = await ports.model.sample(prompt, draw, signal, onWait);
    if (sample.usage) {
      taken = sumOf(sample.usage);
      const interrupted = sample.kind === "faltered" && !sample.completed;
      const usage = { ...sample.usage, ...(interrupted && { interrupted }) };
      spending.charge(loaded, { kind: "called", at: ports.clock.now(), unit, ...usage, ...marks });
    }
    if (sample.kind !== "faltered") return sample;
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
