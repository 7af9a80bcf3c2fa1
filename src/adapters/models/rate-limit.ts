// Tells a rate limit that passes from a quota that is used up, and reads how long to wait.
import type { Instant } from "../../core/kernel.ts";

export const perMinuteWords = /per.?(min|sec)|\b[RT]PM\b/i;
const quotaWords = /insufficient_quota|current quota|billing|spend(ing)?.limit|credit|balance/i;
/** How a spent balance or a cap on spending is worded in a status 400 or 403. */
export const spentWords =
  /credit balance|usage limits?\b|spend(ing)?.limit|key limit exceeded|budget.{0,20}exceeded/i;

/** Many rate limits also mention quota and billing, so those words alone do not decide. */
export function isQuotaUsedUp(message: string, waitMs: number | null): boolean {
  // Gemini suggests a wait of seconds even for a daily quota, or a model outside the plan.
  if (/\blimit: 0\b|PerDay/.test(message)) return true;
  if (perMinuteWords.test(message) || isUnnamedWindow(message)) return false;
  if (/insufficient_quota/.test(message)) return true;
  return waitMs === null && quotaWords.test(message);
}

/** Gemini uses OpenAI's words for a used-up quota for its limits per minute, too. */
const isUnnamedWindow = (message: string): boolean =>
  message.includes("RESOURCE_EXHAUSTED") && message.includes("current quota");

const waitMax = 86_400_000;

/** From `retry-after-ms`, `Retry-After` (RFC 9110 §10.2.3) or the message; null when absent. */
export function retryAfter(
  headers: Headers | undefined,
  message: string,
  now: Instant,
): number | null {
  const ms = Number.parseFloat(headers?.get("retry-after-ms") ?? "");
  const text = headers?.get("retry-after") ?? "";
  const seconds = /^\s*\d+(\.\d+)?\s*$/.test(text) ? Number(text) : Number.NaN;
  const date = Date.parse(headers?.get("date") ?? "");
  const until = Date.parse(text) - (Number.isNaN(date) ? now : date);
  const wait = [ms, seconds * 1000, until, waitIn(message)].find((value) => !Number.isNaN(value));
  return wait === undefined ? null : Math.min(waitMax, Math.max(0, Math.ceil(wait)));
}

const unitMs: Readonly<Record<string, number>> = {
  ms: 1,
  mil: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
};

/** "try again in 1m4.5s", "retry after 7 seconds", `"retryDelay":"33s"`; otherwise NaN. */
function waitIn(message: string): number {
  const found = /(?:try (?:again )?(?:in|after) |retryDelay\W+)((?:[\d.]+ ?[a-z]+ ?){1,3})/i.exec(
    message,
  );
  const parts = [...(found?.[1] ?? "").matchAll(/(\d[\d.]*) ?(ms|mil|[smh])/g)];
  if (parts.length === 0) return Number.NaN;
  return parts.reduce((sum, [, count, unit = ""]) => sum + Number(count) * (unitMs[unit] ?? 0), 0);
}
