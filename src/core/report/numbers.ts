// Formats money, durations, times of day, votes and usage.
import type { Winner } from "../election/winner.ts";
import type { Instant } from "../kernel.ts";
import { actualSpend, allInterrupted, type Spend } from "../run/spend.ts";
import type { UnitState } from "../run/unit/state.ts";

const dayMs = 86_400_000;

/** `$0.12`, or four digits below a cent. @param microUsd millionths of a dollar. */
export function dollars(microUsd: number): string {
  const usd = microUsd / 1e6;
  return `$${usd.toFixed(usd > 0 && usd < 0.01 ? 4 : 2)}`;
}

/** `3 min 12 s`. @param ms milliseconds, 0 or more. */
export function duration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? `${hours} h ${minutes % 60} min` : `${Math.floor(hours / 24)} days`;
}

/** `12:03:05 UTC`, the time of day. */
export function utcTimeText(instant: Instant): string {
  const seconds = Math.floor((((instant % dayMs) + dayMs) % dayMs) / 1000);
  const two = (n: number): string => String(n).padStart(2, "0");
  const [h, m, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return `${two(h)}:${two(m)}:${two(s)} UTC`;
}

/** `3–1`: the winner's votes and the runner-up's. Conformance tests have no rivals. */
export const scoreText = (won: Pick<Winner, "votes" | "runnerUp">): string =>
  won.votes === 0 ? "unopposed" : `${won.votes}–${won.runnerUp}`;

/** `1 unit`, `3 units`. */
export const many = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? "" : "s"}`;

/** The text with a capital letter first; for our own words only, never for a name in code. */
export const capitalize = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

/** The winner of a unit; null before its election ends, and where a child run did the work. */
export function winnerOf(state: UnitState | undefined): Winner | null {
  const phase = state?.phase;
  return phase && "won" in phase ? phase.won : null;
}

/** `21 model calls · 48,200 input tokens (20,100 cached) · 6 full test runs`. */
export function usageText(spend: Spend): string {
  const { calls, inputTokens, cachedInputTokens, testRuns, children } = actualSpend(spend);
  const cached = cachedInputTokens ? ` (${cachedInputTokens.toLocaleString("en-US")} cached)` : "";
  const tokens = `${inputTokens.toLocaleString("en-US")} input tokens${cached}`;
  const own = [many(calls, "model call"), tokens, many(testRuns, "full test run")].join(" · ");
  if (children.tokens === 0) return own;
  return `${own}, and ${children.tokens.toLocaleString("en-US")} tokens in child runs`;
}

/** `, plus up to $0.30 for 2 interrupted calls`, to follow a cost; empty without such calls. */
export function interruptedCost(spend: Spend): string {
  const { calls, microUsd, tokens } = allInterrupted(spend);
  const most = microUsd > 0 ? dollars(microUsd) : `${tokens.toLocaleString("en-US")} tokens`;
  return calls === 0 ? "" : `, plus up to ${most} for ${many(calls, "interrupted call")}`;
}
