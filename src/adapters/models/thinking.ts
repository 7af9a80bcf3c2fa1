// Estimates the thinking tokens that a server bills beyond a request's output limit.
import type { Thought } from "../../engine/learned.ts";
import type { Clock, Thinking } from "../../engine/ports.ts";

/** Assumed possible until enough answers are known, and the most that one answer can reserve. */
const assumedTokens = 65_536;
/** More than a self-check makes: its trivial question says little about real ones. */
const answersMin = 8;
const answersMax = 32;
/** Answers also expire by age, because a model that no budget admits gives no new ones. */
const keptMs = 15 * 60_000;

export interface ThinkingLog {
  record(tokens: number): void;
  /** Adds the answers of another log that this one lacks. @returns all, oldest first. */
  merge(others: readonly Thought[]): readonly Thought[];
  estimate(): Thinking;
}

/** @param priceOut millionths of a dollar for one output token. */
export function thinkingLog(priceOut: number, clock: Clock): ThinkingLog {
  let answers: readonly Thought[] = [];
  return {
    record(tokens) {
      answers = [...answers, { at: clock.now(), tokens }].slice(-answersMax);
    },
    merge(others) {
      const isNew = ({ at, tokens }: Thought): boolean =>
        !answers.some((one) => one.at === at && one.tokens === tokens);
      answers = [...answers, ...others.filter(isNew)]
        .sort((a, b) => a.at - b.at)
        .slice(-answersMax);
      return answers;
    },
    estimate() {
      const since = clock.now() - keptMs;
      const recent = answers.filter((one) => one.at > since).map((one) => one.tokens);
      const [largest = 0, second = 0] = recent.toSorted((a, b) => b - a);
      const reservedTokens = Math.max(second, Math.min(largest, assumedTokens));
      const possible = Math.max(2 * largest, recent.length < answersMin ? assumedTokens : 0);
      const tokens = possible - reservedTokens;
      return { reservedTokens, headroom: { tokens, microUsd: Math.ceil(tokens * priceOut) } };
    },
  };
}
