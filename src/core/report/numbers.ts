// Formats money, durations, times of day and votes.
import type { Winner } from "../election/outcome.ts";
import type { Instant } from "../kernel.ts";
import type { CallsSpend } from "../run/spend.ts";

/** `$0.12`, or four digits below a cent. @param microUsd millionths of a dollar. */
export function dollars(microUsd: number): string {
  const usd = microUsd / 1e6;
  return `$${usd.toFixed(usd > 0 && usd < 0.01 ? 4 : 2)}`;
}

export const tokensText = (n: number): string => `${n.toLocaleString("en-US")} tokens`;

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
export const utcTimeText = (instant: Instant): string =>
  new Date(instant).toUTCString().slice(-12).replace("GMT", "UTC");

/** `3–1`: the votes for the winner and against it. Some winners of earlier releases had none. */
export function scoreText({ votes, runnerUp, examined }: Winner): string {
  if (examined?.isVotedOn === false) return "not needed";
  return votes + runnerUp === 0 ? "unopposed" : `${votes}–${runnerUp}`;
}

export const electedText = (won: Winner): string =>
  `elected ${won.examined?.isVotedOn === false ? "without a vote" : scoreText(won)}`;

/** `1 unit`, `3 units`. */
export const many = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? "" : "s"}`;

/** The text with a capital letter first; for our own words only, never for a name in code. */
export const capitalize = (text: string): string => text.slice(0, 1).toUpperCase() + text.slice(1);

/** What a setup agent took. */
export const setupCostText = ({ microUsd, tokens, calls }: CallsSpend): string =>
  `${dollars(microUsd)} for ${tokens} tokens in ${many(calls, "call")}`;

/** The first of the lines, and how many others there are. */
export function firstActivities(lines: readonly string[], max = 6): readonly string[] {
  if (lines.length <= max) return lines;
  return [...lines.slice(0, max - 1), `and ${many(lines.length - max + 1, "other step")}`];
}
