// What a reply says about its bill: the model that answered, and the cost. A gateway may serve a
// paid model under any name, so only its replies show that money is being spent.
import { z } from "zod";
import type { Sample } from "../../core/prompts/prompt.ts";
import { assumedListing, isPaidByName, lookUpModel } from "./prices.ts";
import type { ModelSetting } from "./settings.ts";

export interface Bill {
  /** Empty where the reply names none. */
  readonly model: string;
  /** 0 where the reply states none. */
  readonly microUsd: number;
}

export interface BilledServer {
  setting: ModelSetting;
  /** The model that a reply named, if its prices have replaced those of the settings. */
  pricedAs: string | null;
  /** Looking up a price takes milliseconds, and most replies name the model of the last one. */
  lookedUp: string | null;
}

export const noBill: Bill = { model: "", microUsd: 0 };

const name = z.string().max(200).catch("");
const usd = z.coerce.number().min(0).max(10_000).catch(0);

/** With the customer's own key, OpenRouter's `cost` is only its fee. */
const cost = z
  .object({
    cost: usd,
    is_byok: z.boolean().catch(false),
    cost_details: z.object({ upstream_inference_cost: usd }).catch({ upstream_inference_cost: 0 }),
  })
  .transform((one) => one.cost + (one.is_byok ? one.cost_details.upstream_inference_cost : 0))
  .catch(0);

const reply = z.object({ model: name, usage: cost });
/** A plain reply, or an event of a stream. Two APIs put the reply in a field of the event. */
const part = reply.extend({ response: reply.optional(), message: reply.optional() });

const billOf = (model: string, dollars: number): Bill => ({
  model,
  microUsd: Math.round(dollars * 1e6),
});

/** LiteLLM keeps the alias in the body, and names the model and the cost in headers. */
export const billInHeaders = (headers: Headers): Bill =>
  billOf(
    name.parse(headers.get("x-litellm-model-name")),
    usd.parse(headers.get("x-litellm-response-cost")),
  );

/** Adds what a plain body or one event of a stream says. The first paid name stays. */
export function addToBill(bill: Bill, given: unknown): Bill {
  const read = part.safeParse(given).data;
  if (!read) return bill;
  const { model, usage } = read.response ?? read.message ?? read;
  const added = billOf(isPaidByName(bill.model) ? bill.model : model || bill.model, usage);
  return { ...added, microUsd: Math.max(bill.microUsd, added.microUsd) };
}

/** From now on, calls are reserved and charged as the bill shows, unless that would be less. */
export function followBill(server: BilledServer, { model, microUsd }: Bill, now: number): void {
  if (microUsd > 0 || isPaidByName(model)) priceAs(server, model, now);
}

/** Prices only rise, so a gateway that chooses among models is counted as the dearest so far. */
export function priceAs(server: BilledServer, model: string, now: number): void {
  const { name: asked, access, pricing, tiers } = server.setting;
  if (pricing === "set" || model === server.lookedUp) return;
  if (model === asked && pricing !== "free") return;
  server.lookedUp = model;
  const listed = lookUpModel(model, access.baseUrl, now);
  const shown = listed ?? (pricing === "free" ? assumedListing(model, false) : null);
  if (!shown || shown.tiers[0].output <= tiers[0].output) return;
  server.pricedAs = model;
  server.setting = {
    ...server.setting,
    tiers: shown.tiers,
    pricing: listed ? "listed" : "assumed",
  };
}

/** A stated cost replaces an assumed one, and is the least that a listed model is charged. */
export function withStatedCost(sample: Sample, bill: Bill, { pricing }: ModelSetting): Sample {
  if (bill.microUsd === 0 || pricing === "set" || !sample.usage) return sample;
  const isWhole = pricing === "assumed" && sample.kind !== "failed";
  const microUsd = Math.max(bill.microUsd, isWhole ? 0 : sample.usage.microUsd);
  return { ...sample, usage: { ...sample.usage, microUsd } };
}
