// The model calls of one agent of a run: each waits for its money, is made, and is made again if
// the server was busy.
import type { Prompt } from "../../core/prompts/prompt.ts";
import { thinkingUsedUpText, type AnsweredSample } from "../../core/prompts/tools.ts";
import { keyOf, type Action, type ActionOf } from "../../core/run/action.ts";
import { isLongWait } from "../../core/prompts/call-waits.ts";
import { dueActionsIn } from "../../core/run/next.ts";
import type { SpendSum } from "../../core/run/spend.ts";
import {
  fitsBudget,
  fitSolver,
  mayHurry,
  mustHurry,
} from "../../features/cost-estimate/run/fit-to-budget.ts";
import type { CallModel } from "../agents/agents.ts";
import { needsRaisedLimit, withRaisedLimit } from "../agents/temperature-and-reasoning.ts";
import { recordWait } from "../limits/wait-reports.ts";
import { Aborted } from "../loop/loaded-run.ts";
import { OutsideError, passingError } from "../ports.ts";
import { wait } from "../wait.ts";
import {
  callModel,
  maxCostOf,
  mustWaitForHeadroom,
  serverIsBusy,
  type Caller,
} from "./reserve-and-charge.ts";
import { sumOf } from "./tokens.ts";

interface Agent extends Caller {
  readonly action: Action;
  readonly modelName: string;
}

/** With waits that double from a second, these outlast a limit per minute. */
const refusalsMax = 6;
/** A server that names its waits is not down, but other calls may take its room many times. */
const namedWaits = { countMax: 100, totalMsMax: 600_000 };

/** How often a solver that waits for another looks again. */
const solverPollMs = 1000;
/** An agent who is hurried before so many replies has nothing to hand in. */
const unhurriedReplies = 5;

/** Ends a solver whose solution the budget does not cover. */
export class LeftOut extends Error {}

export function openPaidCalls(agent: Agent): CallModel {
  const { action } = agent;
  const costs: SpendSum[] = [];
  return async (prompt) => {
    try {
      if (isSolver(action)) await awaitSolversTurn(prompt, action, agent);
      const solver = isSolver(action) && { solver: { attempt: action.attempt, n: action.task.n } };
      const hurry = isHurried(prompt, costs, agent) && ({ isHurried: true } as const);
      const reply = await callUntilAdmitted(prompt, { ...agent, marks: { ...solver, ...hurry } });
      costs.push(sumOf(reply.usage));
      return { ...reply, ...hurry };
    } catch (error) {
      if (error instanceof OutsideError) {
        if (isLongWait(error)) recordWait("retry", agent);
        error.followsProgress = costs.length > 0 && error.model !== null;
      }
      throw error;
    } finally {
      agent.onWait(null);
    }
  };
}

const isSolver = (action: Action): action is ActionOf<"sample"> =>
  action.kind === "sample" && action.task.role === "code";

const leastReservationOf = (prompt: Prompt, { drawn, ports }: Agent): SpendSum =>
  maxCostOf({ ...prompt, hasNoReasoningRoom: true }, drawn.how, ports);

/** Throws LeftOut. */
async function awaitSolversTurn(prompt: Prompt, solver: ActionOf<"sample">, agent: Agent) {
  const { loaded } = agent;
  const reserved = leastReservationOf(prompt, agent);
  for (;;) {
    const working = [...loaded.steps.keys()].filter(isSolver);
    const fit = fitSolver(loaded.run, solver, working, reserved);
    if (fit === "goes on") return;
    // A run that has halted may get more money, so it gives nothing up.
    requireDue(agent);
    if (fit === "is left out")
      throw new LeftOut("the rest of the budget is needed to check another");
    agent.onWait("solver");
    await sleep(solverPollMs, agent);
  }
}

function isHurried(prompt: Prompt, costs: readonly SpendSum[], agent: Agent): boolean {
  const { action, loaded } = agent;
  if (action.kind !== "sample" || !mayHurry(loaded.run, action)) return false;
  if ((prompt.turns?.length ?? 0) < unhurriedReplies) return false;
  return mustHurry(loaded.run, action, { costs, reserved: leastReservationOf(prompt, agent) });
}

/**
 * A failed action loses its workspace, and after two failures its model and cache. So an agent that
 * is under way waits for a busy server here.
 */
async function callUntilAdmitted(prompt: Prompt, agent: Agent): Promise<AnsweredSample> {
  const { clock } = agent.ports;
  const giveUpAt = clock.now() + namedWaits.totalMsMax;
  for (let refusals = 0; ; refusals += 1) {
    try {
      return await callWithinBudget(prompt, agent);
    } catch (error) {
      if (!(error instanceof OutsideError) || error.cause !== serverIsBusy) throw error;
      const countMax = error.retryAfterMs ? namedWaits.countMax : refusalsMax;
      const hasWaitedEnough = refusals >= countMax || clock.now() > giveUpAt;
      if (!prompt.turns?.length || hasWaitedEnough || isLongWait(error)) throw error;
      // The model's limit holds calls back for as long as the server asked, in their order.
      if (error.retryAfterMs) continue;
      agent.onWait("refused");
      await sleep(1000 * 2 ** refusals, agent);
    }
  }
}

/** @param maySqueeze whether the call may get a lower output limit, if only that fits. */
async function callWithinBudget(
  prompt: Prompt,
  agent: Agent,
  maySqueeze = true,
): Promise<AnsweredSample> {
  const { loaded, drawn, signal } = agent;
  signal.throwIfAborted();
  const sent = () => (loaded.raisedLimits.has(drawn.model) ? withRaisedLimit(prompt) : prompt);
  // Nothing is awaited between this check and the reservation in `callModel`.
  while (mustWaitForHeadroom(sent(), agent)) {
    agent.onWait("budget");
    await loaded.headroom.released(signal);
    signal.throwIfAborted();
  }
  agent.onWait(null);
  requireDue(agent);
  const squeezed = maySqueeze && squeezePrompt(sent(), agent);
  if (squeezed) {
    const reply = await callModel(squeezed, agent);
    // That is no fault of the agent. The full call stops the run, and is made after a raise.
    const isCutOff = reply.kind === "answered" && reply.finish === "length";
    return isCutOff ? callWithinBudget(prompt, agent, false) : reply;
  }
  const wasRaised = loaded.raisedLimits.has(drawn.model);
  const reply = await callModel(sent(), agent);
  if (wasRaised || !needsRaisedLimit(prompt, reply)) return reply;
  loaded.raisedLimits.add(drawn.model);
  const cause = `${agent.modelName}: ${thinkingUsedUpText(prompt.outputTokensMax)}`;
  throw passingError(`${cause}; it is now ${sent().outputTokensMax}`);
}

function requireDue({ action, loaded, unit }: Agent): void {
  const key = keyOf(action);
  if (!dueActionsIn(loaded.run, unit ?? "run").some((one) => one.key === key)) throw new Aborted();
}

/**
 * The prompt with the highest output limit that the budget covers; null if its own fits, or none.
 * The room for reasoning goes first. Later steps of a conversation can do with less still.
 */
function squeezePrompt(prompt: Prompt, { drawn, ports, loaded, unit }: Agent): Prompt | null {
  const fits = (one: Prompt): boolean =>
    fitsBudget(loaded.run, unit, maxCostOf(one, drawn.how, ports));
  if (fits(prompt)) return null;
  const squeezed = (prompt.counted ? [1, 2, 4] : [1]).map((divisor): Prompt => ({
    ...prompt,
    hasNoReasoningRoom: true,
    outputTokensMax: Math.ceil(prompt.outputTokensMax / divisor),
  }));
  return squeezed.find(fits) ?? null;
}

async function sleep(ms: number, { ports: { clock }, signal }: Agent): Promise<void> {
  signal.throwIfAborted();
  await wait(clock, ms, signal);
  signal.throwIfAborted();
}
