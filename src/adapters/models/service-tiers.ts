// Service tiers: what each costs, and why OpenAI's cheaper Flex tier has refused a call.
import { z } from "zod";

/** What the Flex tier costs, as a multiple of the standard prices. */
export const flexFactor = 0.5;
/** What OpenAI and Anthropic charge for processing within one region, likewise. */
export const regionFactor = 1.1;

/** OpenAI has renamed `priority` to `fast`, and replies with either. */
const tierFactors = new Map([
  ["flex", flexFactor],
  ["priority", 2],
  ["fast", 2],
  ["ultrafast", 6],
]);

/** @param tier as a reply of OpenAI's names it. */
export const priceFactorOf = (tier: string): number => tierFactors.get(tier) ?? 1;

/** `busy` passes within seconds, and `lacking` never. */
export type FlexRefusal = "busy" | "lacking" | "other";

const text = z.string().catch("");
const refusal = z.preprocess(
  (error) => (typeof error === "string" ? { message: error } : error),
  z.object({ code: text, type: text, param: text, message: text }),
);
const busyCode = /(flex|resource).unavailable/i;

/**
 * Words count only beside a status or code, because a busy tier's message names the field too.
 * @param status undefined for an error inside a stream.
 */
export function flexRefusalOf(status: number | undefined, error: unknown): FlexRefusal {
  const { code = "", type = "", param = "", message = "" } = refusal.safeParse(error).data ?? {};
  if (busyCode.test(`${code} ${type}`)) return "busy";
  // Gateways drop the code, or put the status there.
  if (status === 429 && /^\d*$/.test(code) && /\bflex\b|unavailable/i.test(message)) return "busy";
  const isInvalid = status ? status === 400 || status === 422 : type === "invalid_request_error";
  return isInvalid && /service.?tier|\bflex\s/i.test(param || message) ? "lacking" : "other";
}
