// The model calls of one agent of a run: each waits for its money, is made, and is made again if
// the server was busy.
import type { Prompt } from "../../core/prompts/prompt.ts";
import { thinkingUsedUpText, type AnsweredSample } from "../../core/prompts/tools.ts";
import { keyOf, type Action } from "../../core/run/action.ts";
import { isLongWait } from "../../core/prompts/call-waits.ts";
import { dueActionsIn } from "../../core/run/next.ts";
import { moneyLeftFor } from "../../features/cost-estimate/run/fit-to-budget.ts";
import type { CallModel } from "../agents/agents.ts";
import { needsRaisedLimit, withRaisedLimit } from "../agents/temperature-and-reasoning.ts";
import { recordWait } from "../limits/wait-reports.ts";
import { Aborted } from "../loop/loaded-run.ts";
import { OutsideError } from "../ports.ts";
import {
  callModel,
  maxCostOf,
  mustWaitForHeadroom,
  serverIsBusy,
  type Caller,
} from "./reserve-and-charge.ts";

interface Agent extends Caller {
  readonly action: Action;
  readonly modelName: string;
}

/** With waits that double from a second, these outlast a limit per minute. */
const refusalsMax = 6;

/**
 * A failed action loses its workspace, and after two failures its model and cache. So an agent that
 * is under way waits for a busy server here.
 */
export function openPaidCalls(agent: Agent): CallModel {
  let hasProgressed = false;
  return async (prompt) => {
    for (let refusals = 0; ; refusals += 1) {
      try {
        const reply = await callWithinBudget(prompt, agent);
        hasProgressed = true;
        return reply;
      } catch (error) {
        if (!(error instanceof OutsideError)) throw error;
        const isBusy = error.cause === serverIsBusy;
        if (isLongWait(error)) recordWait("retry", agent);
        if (!isBusy || !prompt.turns?.length || refusals >= refusalsMax || isLongWait(error)) {
          error.followsProgress = hasProgressed && error.model !== null;
          throw error;
        }
        // The model's limit holds calls back for as long as the server asked, in their order.
        if (error.retryAfterMs !== null) continue;
        agent.onWait("refused");
        await sleep(1000 * 2 ** refusals, agent);
      } finally {
        agent.onWait(null);
      }
    }
  };
}

/** @param maySqueeze whether the call may do without room for reasoning, if only that fits. */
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
  if (maySqueeze && lacksReasoningRoom(sent(), agent)) {
    const reply = await callModel({ ...sent(), hasNoReasoningRoom: true }, agent);
    // That is no fault of the agent. The full call stops the run, and is made after a raise.
    const isCutOff = reply.kind === "answered" && reply.finish === "length";
    return isCutOff ? callWithinBudget(prompt, agent, false) : reply;
  }
  const wasRaised = loaded.raisedLimits.has(drawn.model);
  const reply = await callModel(sent(), agent);
  if (wasRaised || !needsRaisedLimit(prompt, reply)) return reply;
  loaded.raisedLimits.add(drawn.model);
  const cause = `${agent.modelName}: ${thinkingUsedUpText(prompt.outputTokensMax)}`;
  throw new OutsideError(`${cause}; it is now ${sent().outputTokensMax}`, { outcome: "none" });
}

function requireDue({ action, loaded, unit }: Agent): void {
  const key = keyOf(action);
  if (!dueActionsIn(loaded.run, unit ?? "run").some((one) => one.key === key)) throw new Aborted();
}

const lacksReasoningRoom = (prompt: Prompt, { drawn, ports, loaded, unit }: Agent): boolean =>
  ports.model.thinking?.(drawn.how).isOptional === true &&
  maxCostOf(prompt, drawn.how, ports).microUsd > moneyLeftFor(loaded.run, unit);

async function sleep(ms: number, { ports: { clock }, signal }: Agent): Promise<void> {
  signal.throwIfAborted();
  const { promise, resolve } = Promise.withResolvers<void>();
  const wake = (): void => resolve();
  const cancel = clock.at(clock.now() + ms, wake);
  signal.addEventListener("abort", wake);
  await promise;
  cancel();
  signal.removeEventListener("abort", wake);
  signal.throwIfAborted();
}
