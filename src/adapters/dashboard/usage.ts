// What model calls took: of a day, a run or an election. Child runs have their own journals.
import { actualSpend, type Spend } from "../../core/run/spend.ts";

export interface Usage {
  /** Millionths of a dollar. */
  readonly microUsd: number;
  readonly calls: number;
  readonly inputTokens: number;
  /** A part of `inputTokens`. */
  readonly cachedTokens: number;
  readonly outputTokens: number;
  /** The most that calls without an answer may have cost besides. */
  readonly interruptedMicroUsd: number;
}

export const noUsage: Usage = {
  microUsd: 0,
  calls: 0,
  inputTokens: 0,
  cachedTokens: 0,
  outputTokens: 0,
  interruptedMicroUsd: 0,
};

export const addUsage = (a: Usage, b: Usage, sign: 1 | -1 = 1): Usage => ({
  microUsd: a.microUsd + sign * b.microUsd,
  calls: a.calls + sign * b.calls,
  inputTokens: a.inputTokens + sign * b.inputTokens,
  cachedTokens: a.cachedTokens + sign * b.cachedTokens,
  outputTokens: a.outputTokens + sign * b.outputTokens,
  interruptedMicroUsd: a.interruptedMicroUsd + sign * b.interruptedMicroUsd,
});

export function usageOf(spend: Spend): Usage {
  const { spent, calls, tokens, inputTokens, cachedInputTokens = 0 } = actualSpend(spend);
  return {
    microUsd: spent,
    calls,
    inputTokens,
    cachedTokens: cachedInputTokens,
    outputTokens: tokens - inputTokens,
    interruptedMicroUsd: spend.interrupted?.microUsd ?? 0,
  };
}

export const tokensOf = (usage: Usage): number => usage.inputTokens + usage.outputTokens;
