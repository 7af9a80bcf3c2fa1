// Drawing one sample: a conversation in which money is set aside before each model call.
import type { Draw, Prompt } from "../../core/agent/prompt.ts";
import type { Answered } from "../../core/agent/reply.ts";
import { digest } from "../../core/digest.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import { budgetOf } from "../../core/run/budget/limits.ts";
import type { Event } from "../../core/run/event.ts";
import { dueIn } from "../../core/run/next.ts";
import type { Sum } from "../../core/run/budget/spend.ts";
import { Aborted } from "../loop/abort.ts";
import { tooLong, type Agents, type Workplace } from "../agent/agents.ts";
import { hasRoom, hold, reserveDay, short, usd } from "../budget/limits.ts";
import { drawFor, type Drawn } from "../agent/draws.ts";
import { plus } from "../budget/headroom.ts";
import { promise, type LoadedRun } from "../loop/loaded-run.ts";
import { OutsideError, type Ports } from "../ports.ts";
import { messagesOf, sumOf, tokensMax } from "../budget/tokens.ts";

/** Calls that one reservation pays for, so that not every call waits for a flush. */
const blockCalls = 32;

/** The run's money in the loop's hands: it records what is set aside and what is gone. */
export interface Spending {
  /** Sets money aside durably before a call may spend it; appends the event. */
  reserve(loaded: LoadedRun, microUsd: number): void;
  /** Records what an action has taken while it is still under way. */
  charge(loaded: LoadedRun, event: Event): void;
}

/**
 * Draws one sample. Throws Aborted where the run or the process stopped, and OutsideError when the
 * model said nothing, lasting when the run's money is used up. Replies are kept in memory until the
 * sample is done, so that a retry goes on where the conversation was.
 */
export async function draw(
  action: ActionOf<"sample">,
  place: Workplace,
  loaded: LoadedRun,
  ports: Ports,
  agents: Agents,
  spending: Spending,
  ended: AbortSignal,
): Promise<readonly Event[]> {
  const { unit, attempt, task } = action;
  const key = keyOf(action);
  const drawn = drawFor(place.run, action, agents.models);
  const replies = loaded.replies.get(key) ?? new Map<string, Answered>();
  loaded.replies.set(key, replies);
  const answer = await agents.sample(action, place, async (prompt) => {
    ended.throwIfAborted();
    const asked = digest(JSON.stringify([drawn.model, messagesOf(prompt)]));
    // Nothing is awaited between this check and the reservation in `call`.
    while (!replies.has(asked) && mustWait(prompt, drawn.how, unit, loaded, ports)) {
      await loaded.headroom.released(ended);
      ended.throwIfAborted();
    }
    if (!dueIn(loaded.run, unit ?? "run").some((one) => one.key === key)) throw new Aborted();
    const reply =
      replies.get(asked) ?? (await call(prompt, drawn, unit, loaded, ports, spending, ended));
    replies.set(asked, reply);
    return reply;
  });
  loaded.replies.delete(key);
  const sample = { role: task.role, round: task.round, n: task.n, model: drawn.model, answer };
  return [{ kind: "answered", at: ports.clock.now(), unit, attempt, sample }];
}

async function call(
  prompt: Prompt,
  { how, model }: Drawn,
  unit: number | null,
  loaded: LoadedRun,
  ports: Ports,
  spending: Spending,
  ended: AbortSignal,
): Promise<Answered> {
  const most = mostOf(prompt, how, ports);
  const thinking = ports.model.thinking?.(how);
  const release = thinking && loaded.headroom.hold(thinking.headroom, unit);
  promise(loaded, unit, most);
  let taken: Sum = { microUsd: 0, tokens: 0 };
  let settle: (taken: Sum) => void = () => {};
  try {
    hold(loaded, unit, most);
    settle = reserveDay(loaded, most, ports);
    if (most.microUsd > 0) {
      cover(loaded, most.microUsd, spending);
      await (loaded.covered ??= ports.journal.flush());
    }
    ended.throwIfAborted();
    const sample = await ports.model.sample(prompt, how, ended);
    if (sample.usage) {
      taken = sumOf(sample.usage);
      spending.charge(loaded, { kind: "called", at: ports.clock.now(), unit, ...sample.usage });
    }
    if (sample.kind !== "faltered") return sample;
    ended.throwIfAborted();
    const { because, retryAfterMs, lasting = false } = sample;
    const cause = sample.tooLong ? tooLong : undefined;
    throw new OutsideError(because, { outcome: "none", retryAfterMs, lasting, model, cause });
  } finally {
    promise(loaded, unit, {
      microUsd: taken.microUsd - most.microUsd,
      tokens: taken.tokens - most.tokens,
    });
    release?.();
    settle(taken);
  }
}

const mostOf = (prompt: Prompt, how: Draw, { model }: Ports): Sum => ({
  microUsd: model.costMax(prompt, how),
  tokens: tokensMax(prompt) + (model.thinking?.(how).reservedTokens ?? 0),
});

/** Whether this call and those in flight could together exceed a budget by thinking. */
function mustWait(prompt: Prompt, how: Draw, unit: number | null, loaded: LoadedRun, ports: Ports) {
  const thinking = ports.model.thinking?.(how);
  if (!thinking) return false;
  return !hasRoom(loaded, unit, plus(mostOf(prompt, how, ports), thinking.headroom), ports);
}

/**
 * Sets more aside when what is promised, this call's cost included, exceeds what is free. Calls
 * that were in flight when a process died may have been billed unrecorded: by so much at most can
 * the bill exceed the cap.
 */
function cover(loaded: LoadedRun, cost: number, spending: Spending): void {
  const { spend } = loaded.run;
  const lacking = loaded.promised.microUsd - (spend.reserved - spend.spent);
  if (lacking <= 0) return;
  const budget = budgetOf(loaded.run).runUsd * 1e6;
  const left = budget - spend.granted.microUsd - spend.reserved;
  if (left < lacking) {
    const inFlight = loaded.promised.microUsd - cost >= 1;
    const name = `the run's budget of $${usd(budget)}`;
    const others = spend.granted.microUsd;
    const granted = others === 0 ? "" : `, $${usd(others)} set aside for child runs`;
    throw short(inFlight, name, `$${usd(spend.spent)} spent${granted}`, "runUsd");
  }
  loaded.covered = null;
  spending.reserve(loaded, Math.max(lacking, Math.min(left, cost * blockCalls)));
}
