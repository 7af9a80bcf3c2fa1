// Reads the rate limits that a server announces in the headers of its responses.
import type { Allowance } from "../../engine/limits/rates-and-pauses.ts";
import { durationMsIn } from "./failure-causes.ts";

/**
 * `*` stands for `limit`, `remaining` or `reset`. Most servers use OpenAI's names. Anthropic does
 * not count what it reads from the cache.
 */
const headerNames: readonly (readonly [string, Allowance["measure"]])[] = [
  ["x-ratelimit-*-requests", "requests"],
  ["x-ratelimit-*-tokens", "tokens"],
  ["x-ratelimit-*-project-tokens", "tokens"],
  ["anthropic-ratelimit-requests-*", "requests"],
  ["anthropic-ratelimit-input-tokens-*", "uncachedTokens"],
  ["anthropic-ratelimit-output-tokens-*", "outputTokens"],
];

/**
 * A limit is taken to refill within a minute, or by its reset if that is sooner. A server with a
 * longer period refuses the call, which costs nothing and says how long to wait. So no header, and
 * no misreading of one, can hold a call back for more than a minute.
 */
export function readAllowances(headers: Headers): readonly Allowance[] {
  return headerNames.flatMap(([name, measure]) => {
    const read = (part: string): string => headers.get(name.replace("*", part)) ?? "";
    if (![read("limit"), read("remaining")].every((text) => /^\d{1,15}$/.test(text))) return [];
    const [max, left] = [Number(read("limit")), Number(read("remaining"))];
    if (max === 0 || left > max) return [];
    const resetMs = durationMsIn(read("reset"));
    const refillPerMs = Math.max(max / 60_000, resetMs > 0 ? (max - left) / resetMs : 0);
    return { measure, max, left, refillPerMs };
  });
}
