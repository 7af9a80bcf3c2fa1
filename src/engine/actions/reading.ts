// Pays for the calls of a reader or the editor. A model that refuses them never blocks the run.
import { no, type Result, type Sha } from "../../core/kernel.ts";
import { keyOf, type AgentAction } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import type { CallModel, Workplace } from "../agents/agents.ts";
import { OutsideError } from "../ports.ts";
import type { ActionContext } from "./context.ts";
import { openCalls } from "./election.ts";

/** A person waits for a reply or a pull request, so a failing model is given up early. */
const [retriesMax, waitMsMax] = [3, 120_000];

export type Asking<T> = (
  place: Workplace,
  call: CallModel,
) => Promise<Result<T, string> | undefined> | undefined;

/**
 * @param commit the code that the reader may look up; by default the run branch.
 * @param conversation tells it from the action's own.
 */
export async function askWithoutBlocking<T>(
  action: AgentAction,
  context: ActionContext,
  ask: Asking<T>,
  commit?: Sha | null,
  conversation?: string,
): Promise<Result<T, string>> {
  const { run, trees } = context;
  try {
    const tree = await trees.at(run, commit ?? run.branch.head ?? run.started.base.head);
    const { call, ...own } = openCalls(action, context, conversation);
    const read = await ask({ ...own, run, tree, sandbox: null }, call);
    return read ?? no("no model reads comments here");
  } catch (error) {
    const mayPass = error instanceof OutsideError && !error.lasting;
    if (action.kind === "findNeeds" && mayPass) throw error;
    return ifGivenUp(run, action, no)(error);
  }
}

/** For `catch`: turns an outside error into a value, unless another try may soon help. */
export const ifGivenUp =
  <T>(run: Run, action: AgentAction, leaveOut: (because: string) => T) =>
  (error: unknown): T => {
    if (!(error instanceof OutsideError)) throw error;
    const { message, lasting, retryAfterMs, budget } = error;
    if ((run.retries.get(keyOf(action))?.times ?? 0) >= retriesMax) return leaveOut(message);
    // A child run has only a share of the budget, and its parent adds to that if it can.
    if (run.started.parent && (budget === "runUsd" || budget === "runTokens"))
      throw new OutsideError(message, { outcome: "none", budget });
    if (!lasting && (retryAfterMs ?? 0) <= waitMsMax) throw error;
    return leaveOut(message);
  };
