// What commands on this machine spend on models: the daily account, and the budget of calls outside
// a run.
import { homedir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { machineClock } from "../adapters/clock.ts";
import { makeFolder } from "../adapters/make-folder.ts";
import { dayLimits, hasPrice, type ModelSettings } from "../adapters/models/settings.ts";
import { openDays } from "../adapters/sqlite/daily-spending.ts";
import { selectModels, type Config } from "../core/config/settings.ts";
import { no, ok } from "../core/kernel.ts";
import type { Draw } from "../core/prompts/prompt.ts";
import { dollars, duration } from "../core/report/numbers.ts";
import { callWaitStep, type WaitListener } from "../core/prompts/call-waits.ts";
import type { SpendSum } from "../core/run/spend.ts";
import { tooLong, type CallModel } from "../engine/agents/agents.ts";
import { temperatureOf } from "../engine/agents/temperature-and-reasoning.ts";
import { DayLedger } from "../engine/budget/daily-limits.ts";
import { sumOf, usageMaxOf } from "../engine/budget/tokens.ts";
import { OutsideError, type Model } from "../engine/ports.ts";
import type { Budget } from "../features/setup-agent/engine/agent.ts";
import { stateFolder, type Environment } from "../service/settings.ts";
import { Refusal } from "./verb.ts";

/**
 * Opens the daily account that every `demo` and `run` shares, if there is something to count.
 * @returns it and its file, or a sentence that says why no model may be called. Both are null where
 * nothing is counted. A model that seems free also works without a place for the account.
 */
export function openAccount(settings: ModelSettings, env: Environment) {
  const limits = dayLimits(settings);
  const none = ok({ account: null, file: null, close: () => undefined });
  if ((limits.microUsd ?? limits.tokens) === null) return none;
  let folder = "the state folder";
  try {
    folder = stateFolder(env, homedir());
    makeFolder(folder, 0o700);
    const file = join(folder, "days.db");
    const days = openDays(file);
    const account = new DayLedger(days, limits, machineClock.now);
    const close = (): void => {
      // SQLite has written it when this returns.
      void account.release();
      days.close();
    };
    return ok({ account, file, close });
  } catch (error) {
    if (limits.tokens === null && !settings.models.some(hasPrice)) return none;
    const because = error instanceof Error ? error.message : String(error);
    return no(
      `Today's spending cannot be saved in ${folder} (${because}), so the daily limit of ` +
        `$${settings.dayMicroUsdMax / 1e6} (QUORUM_DAY_USD) cannot be enforced. No model was ` +
        "called. Make the folder writable, or name another one with XDG_STATE_HOME.",
    );
  }
}

// Model calls of commands that have no run, within the budget that a run would have.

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
  /** Each answers when the one before it has failed. */
  readonly draws: readonly [Draw, ...Draw[]];
  readonly onStep: (step: string) => void;
  readonly stop: AbortSignal;
}

const callTriesMax = 5;

export function addCall(spent: Spent, { microUsd, tokens }: SpendSum): void {
  spent.microUsd += microUsd;
  spent.tokens += tokens;
  spent.calls += 1;
}

/**
 * @param n the number of the conversation, from 0. Without a wanted model, they alternate.
 * @param small models that failed the self-check. They answer only if the settings demand it.
 */
export function drawsFor(
  config: Config,
  models: readonly string[],
  wanted?: string | null,
  n = 0,
  small: readonly string[] = [],
  effort: Pick<Draw, "effort" | "isEffortChosen"> = { effort: "medium" },
): Caller["draws"] {
  const selected = selectModels(config, models);
  const capable = selected.filter((one) => !small.includes(one));
  const name =
    selected.find((one) => one === wanted) ?? capable[n % capable.length] ?? selected[0] ?? "";
  const how = { variant: 0, temperature: temperatureOf(n, 0), seed: n + 1 };
  const drawOf = (one: string): Draw => ({ ...how, model: models.indexOf(one), ...effort });
  return [drawOf(name), ...capable.filter((one) => one !== name).map(drawOf)];
}

/** Adds each call's cost to `spent`. Throws Refusal where all models fail or the budget ends. */
export function paidCall(
  { who, option, model, draws, onStep, stop }: Caller,
  { runUsd, runTokens }: Budget,
  spent: Spent,
  onSpent?: (cost: SpendSum) => void,
): CallModel {
  let draw = draws[0];
  const onWait: WaitListener = (cause) => {
    if (cause) onStep(callWaitStep(cause));
  };
  return async (prompt) => {
    for (let tries = 1; ; tries += 1) {
      const most = sumOf(usageMaxOf(model, prompt, draw));
      const exceedsUsd = spent.microUsd + most.microUsd > runUsd * 1e6;
      if (exceedsUsd || spent.tokens + most.tokens > (runTokens ?? Infinity)) {
        throw new Refusal(
          `${who} has spent ${dollars(spent.microUsd)}, and its next call could exceed ` +
            `budget.${exceedsUsd ? "runUsd" : "runTokens"}. Raise that ` +
            (option && exceedsUsd ? `with ${option}.` : "in .github/quorum.yml."),
        );
      }
      const sample = await model.sample(prompt, draw, stop, onWait);
      if (sample.usage) {
        addCall(spent, sumOf(sample.usage));
        onSpent?.(sumOf(sample.usage));
      }
      if (sample.kind !== "failed") return sample;
      stop.throwIfAborted();
      if (sample.tooLong)
        throw new OutsideError(sample.because, { outcome: "none", cause: tooLong });
      const isLastTry = sample.lasting || tries === callTriesMax;
      const next = draws[draws.indexOf(draw) + 1];
      // A server that says how long to wait is not down.
      if (next && (isLastTry || (tries >= 2 && sample.retryAfterMs === null))) {
        onStep(`another model answers in place of ${sample.because}`);
        [draw, tries] = [next, 0];
        continue;
      }
      if (isLastTry) throw new Refusal(`${who}'s model failed: ${sample.because}`);
      const waitMs = sample.retryAfterMs ?? 1000 * 2 ** tries;
      if (waitMs > 0) onStep(`tries again in ${duration(waitMs)} after ${sample.because}`);
      await sleep(waitMs, null, { signal: stop }).catch(() => stop.throwIfAborted());
    }
  };
}
