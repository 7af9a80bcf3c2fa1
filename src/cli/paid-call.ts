// Model calls of commands that have no run, within the budget that a run would have.
import { setTimeout as sleep } from "node:timers/promises";
import type { Draw } from "../core/prompts/prompt.ts";
import type { Config } from "../core/config/config.ts";
import { dollars } from "../core/report/numbers.ts";
import type { Sum } from "../core/run/spend.ts";
import { selectModels } from "../core/run/models.ts";
import { tooLong, type Call } from "../engine/agents/agents.ts";
import { temperatureOf } from "../engine/agents/draws.ts";
import { sumOf, tokensMax } from "../engine/budget/tokens.ts";
import { OutsideError, type Model } from "../engine/ports.ts";
import type { Budget } from "../features/setup-agent/engine/agent.ts";
import { Refusal } from "./verb.ts";

export interface Spent {
  microUsd: number;
  tokens: number;
  calls: number;
}

interface Caller {
  readonly who: string;
  /** Of the command line, if one sets the dollars. */
  readonly option?: string;
  readonly model: Model;
  readonly draw: Draw;
  readonly stop: AbortSignal;
}

const callTriesMax = 5;

export function addCall(spent: Spent, { microUsd, tokens }: Sum): void {
  spent.microUsd += microUsd;
  spent.tokens += tokens;
  spent.calls += 1;
}

/** @param n the number of the conversation, from 0. Without a wanted model, they take turns. */
export function drawFor(
  config: Config,
  models: readonly string[],
  wanted?: string | null,
  n = 0,
): Draw {
  const selected = selectModels(config, models);
  const name = selected.find((one) => one === wanted) ?? selected[n % selected.length] ?? "";
  const model = models.indexOf(name);
  return { model, variant: 0, temperature: temperatureOf(n, 0), seed: n + 1, effort: "medium" };
}

/** Adds each call's cost to `spent`. Throws Refusal where the model fails or the budget ends. */
export function paidCall(
  { who, option, model, draw, stop }: Caller,
  { runUsd, runTokens }: Budget,
  spent: Spent,
  onSpent?: (cost: Sum) => void,
): Call {
  return async (prompt) => {
    for (let tries = 1; ; tries += 1) {
      const exceedsUsd = spent.microUsd + model.costMax(prompt, draw) > runUsd * 1e6;
      if (exceedsUsd || spent.tokens + tokensMax(prompt) > (runTokens ?? Infinity)) {
        throw new Refusal(
          `${who} has spent ${dollars(spent.microUsd)}, and its next call could exceed ` +
            `budget.${exceedsUsd ? "runUsd" : "runTokens"}. Raise that ` +
            (option && exceedsUsd ? `with ${option}.` : "in .github/quorum.yml."),
        );
      }
      const sample = await model.sample(prompt, draw, stop);
      if (sample.usage) {
        addCall(spent, sumOf(sample.usage));
        onSpent?.(sumOf(sample.usage));
      }
      if (sample.kind !== "faltered") return sample;
      stop.throwIfAborted();
      if (sample.tooLong)
        throw new OutsideError(sample.because, { outcome: "none", cause: tooLong });
      if (sample.lasting || tries === callTriesMax) {
        throw new Refusal(`${who}'s model failed: ${sample.because}`);
      }
      await sleep(sample.retryAfterMs ?? 1000 * 2 ** tries, null, { signal: stop }).catch(() =>
        stop.throwIfAborted(),
      );
    }
  };
}
