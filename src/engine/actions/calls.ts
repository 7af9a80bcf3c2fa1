// The model calls of one agent in a run: which model it asks, and how each call is paid for.
import { thinkingUsedUp } from "../../core/prompts/reply.ts";
import type { ActionOf } from "../../core/run/action.ts";
import { keyOf } from "../../core/run/action-table.ts";
import { replacementsFor } from "../../core/run/models.ts";
import { dueIn } from "../../core/run/next.ts";
import type { Call } from "../agents/agents.ts";
import { drawFor } from "../agents/draws.ts";
import { needsRaisedLimit, withRaisedLimit } from "../agents/output-limit.ts";
import { call, mustWait } from "../budget/model-call.ts";
import { Aborted } from "../loop/abort.ts";
import { OutsideError } from "../ports.ts";
import type { ActionContext } from "./context.ts";

/** Whether none of the run's models is configured any more. The action must then start again. */
export function replacesModels({ loaded, ports, agents, spending }: ActionContext): boolean {
  const names = replacementsFor(loaded.run, agents.models);
  // All samples that are due get here, and start again once the first has recorded it.
  if (names && !loaded.noted.some(({ kind }) => kind === "modelsReplaced"))
    spending.charge(loaded, { kind: "modelsReplaced", at: ports.clock.now(), names });
  return names !== null;
}

/**
 * `blind` collects the models that took no images.
 * @param conversation its name, such as "ballot 2", where the action has several.
 */
export function openCalls(
  action: ActionOf<"sample" | "testBase" | "checkPull">,
  context: ActionContext,
  conversation = "",
) {
  const { loaded, ports, agents, spending, signal } = context;
  const unit = action.kind === "sample" ? action.unit : null;
  const key = keyOf(action);
  const drawn = drawFor(loaded.run, action, agents.models, conversation);
  const name = agents.models[drawn.how.model];
  const blind = new Set<string>();
  const paidCall: Call = async (prompt) => {
    signal.throwIfAborted();
    const sent = () => (loaded.raisedLimits.has(drawn.model) ? withRaisedLimit(prompt) : prompt);
    // Nothing is awaited between this check and the reservation in `call`.
    while (mustWait(sent(), drawn.how, unit, loaded, ports)) {
      await loaded.headroom.released(signal);
      signal.throwIfAborted();
    }
    if (!dueIn(loaded.run, unit ?? "run").some((one) => one.key === key)) throw new Aborted();
    const wasRaised = loaded.raisedLimits.has(drawn.model);
    const reply = await call(sent(), drawn, unit, loaded, ports, spending, signal);
    if (!wasRaised && needsRaisedLimit(prompt, reply)) {
      loaded.raisedLimits.add(drawn.model);
      const cause = `${name ?? "the model"}: ${thinkingUsedUp(prompt.outputTokensMax)}`;
      throw new OutsideError(`${cause}; it is now ${sent().outputTokensMax}`, { outcome: "none" });
    }
    if (reply.kind === "answered" && reply.imagesLeftOut) blind.add(name ?? "");
    return reply;
  };
  return {
    call: paidCall,
    model: drawn.model,
    blind,
    windowTokens: ports.model.windowTokens?.(drawn.how) ?? null,
    saved: loaded.conversations.of(conversation ? `${key}/${conversation}` : key),
    onStep: (step: string): void => {
      if (loaded.steps.has(action)) loaded.steps.set(action, step);
    },
  };
}
