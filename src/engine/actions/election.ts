// The actions of an election: drawing a sample and observing a version of the code.
import type { Draw, Prompt } from "../../core/agent/prompt.ts";
import type { Answered } from "../../core/agent/reply.ts";
import { digest } from "../../core/digest.ts";
import { keyOf, type ActionOf } from "../../core/run/action.ts";
import { budgetOf } from "../../core/run/budget/limits.ts";
import type { Sum } from "../../core/run/budget/spend.ts";
import { dueIn } from "../../core/run/next.ts";
import { usesSandbox } from "../../core/run/unit/plan.ts";
import type { ActionContext, Outcome, Spending } from "./context.ts";
import { tooLong } from "../agent/agents.ts";
import { drawFor, type Drawn } from "../agent/draws.ts";
import { plus } from "../budget/headroom.ts";
import { hasRoom, hold, reserveDay, short, usd } from "../budget/limits.ts";
import { messagesOf, sumOf, tokensMax } from "../budget/tokens.ts";
import { Aborted } from "../loop/abort.ts";
import { promise, type LoadedRun } from "../loop/loaded-run.ts";
import { OutsideError, type Ports } from "../ports.ts";

/** Calls that one reservation pays for, so that not every call waits for a flush. */
const blockCalls = 32;

/**
 * Draws one sample. Throws Aborted where the run or the process stopped, and OutsideError when the
 * model said nothing, lasting when the run's money is used up. Replies are kept in memory until the
 * sample is done, so that a retry goes on where the conversation was.
 */
export async function sample(
  action: ActionOf<"sample">,
  { run, loaded, ports, agents, trees, sandbox, spending, signal: ended }: ActionContext,
): Outcome<"sample"> {
  const tree = await trees.at(run, action.onto);
  const place = { run, tree, sandbox: usesSandbox(run) ? sandbox : null };
  const { unit, attempt, task } = action;
  const key = keyOf(action);
  const drawn = drawFor(run, action, agents.models);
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

export async function observe(
  action: ActionOf<"observe">,
  { run, agents, trees, sandbox, now }: ActionContext,
): Outcome<"observe"> {
  const { unit, attempt, onto } = action;
  const tree = await trees.at(run, onto);
  const observation = await agents.observe(action, { run, tree, sandbox });
  return [{ kind: "observed", at: now(), unit, attempt, observation }];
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
