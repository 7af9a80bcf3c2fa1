// OpenAI's Responses API, also on Azure. No response is stored: each call carries its turns.
import type OpenAI from "openai";
import { z } from "zod";
import { digest } from "../../core/kernel.ts";
import type { Turn } from "../../core/prompts/prompt.ts";
import { fetchShutdownDate, openClient } from "./chat-completions.ts";
import { priceFactorOf } from "./service-tiers.ts";
import {
  dataUrl,
  feedbackParts,
  nativeReply,
  openingParts,
  replyText,
  type MessagePart,
  type ServerAccess,
  type TokenCounts,
  type Wire,
  type WireReply,
  type WireRequest,
} from "./wire.ts";

type Item = OpenAI.Responses.ResponseInputItem;

export function responsesWire(access: ServerAccess): Wire {
  const client = openClient(access);
  return {
    send: (request, signal) => client.responses.create(bodyOf(request), { signal }).asResponse(),
    assemble: assembleEvents,
    showsPromptRead: beginsOutput,
    beginsOutput,
    read: readResponse,
    count: countResponse,
    shutdownDate: (model, signal) => fetchShutdownDate(client, model, signal),
  };
}

/** Models that reason refuse a temperature, so it is sent only without an effort. */
function bodyOf(request: WireRequest): OpenAI.Responses.ResponseCreateParams {
  const { model, prompt, draw, without } = request;
  const effort = without.has("effort") ? undefined : draw.effort;
  const tools = (prompt.tools ?? []).map((tool): OpenAI.Responses.FunctionTool => ({
    type: "function",
    ...tool,
    strict: false,
  }));
  const shared = prompt.system + prompt.user.slice(0, prompt.sharedChars);
  const body = {
    model,
    instructions: prompt.system,
    input: [
      { role: "user", content: openingParts(request).map(contentOf) },
      ...(prompt.turns ?? []).flatMap(itemsOfTurn),
    ],
    max_output_tokens: request.outputTokensMax,
    store: false,
    // Without it, the project's setting may choose Fast mode.
    ...(!without.has("service_tier") && { service_tier: request.isFlex ? "flex" : "default" }),
    ...(tools.length > 0 && { tools }),
    ...(effort && { reasoning: { effort } }),
    ...(effort && tools.length > 0 && { include: ["reasoning.encrypted_content" as const] }),
    ...(!effort && !without.has("temperature") && { temperature: draw.temperature }),
    // Calls with one key are routed to one cache.
    ...(!without.has("cache") && { prompt_cache_key: digest(shared).slice(0, 32) }),
  } satisfies OpenAI.Responses.ResponseCreateParams;
  return without.has("stream") ? body : { ...body, stream: true };
}

/** The server sets a second breakpoint at the end, which serves the conversation's next call. */
function contentOf(part: MessagePart): OpenAI.Responses.ResponseInputContent {
  if (part.kind === "image")
    return { type: "input_image", image_url: dataUrl(part.image), detail: "high" };
  const mark = part.endsSharedPrefix && { prompt_cache_breakpoint: { mode: "explicit" as const } };
  return { type: "input_text", text: part.text, ...mark };
}

const ownItems = z.array(z.custom<Item>());

function itemsOfTurn(turn: Turn): readonly Item[] {
  const { calls = [], feedback } = turn;
  const text = replyText(turn);
  const told = turn.images?.length ? feedbackParts(turn).map(contentOf) : feedback;
  const reply = ownItems.safeParse(nativeReply(turn)).data ?? [
    ...(text === "" ? [] : [{ role: "assistant", content: text } as const]),
    ...calls.map(({ id, name, arguments: given }): Item => ({
      type: "function_call",
      call_id: id,
      name,
      arguments: given,
    })),
  ];
  return [
    ...reply,
    ...calls.map(({ id, result }): Item => ({
      type: "function_call_output",
      call_id: id,
      output: result,
    })),
    ...(told === "" && calls.length > 0 ? [] : [{ role: "user", content: told } as const]),
  ];
}

const event = z.looseObject({ type: z.string() });
const gatewayError = z.object({ error: z.looseObject({}) });
const typeOf = (given: unknown): string => event.safeParse(given).data?.type ?? "";
const beginsOutput = (given: unknown): boolean =>
  /output_item\.added$|\.delta$/.test(typeOf(given));

/** The last event repeats the whole response, but tells less than an error, which some wrap. */
function assembleEvents(events: readonly unknown[]): unknown {
  const last =
    events.findLast((one) => typeOf(one) === "response.completed") ??
    events.find((one) => typeOf(one) === "error") ??
    events.findLast((one) => /^response\.(incomplete|failed)$/.test(typeOf(one)));
  const read = event.safeParse(last).data;
  if (!read) return events.find((one) => gatewayError.safeParse(one).success) ?? null;
  return read.type === "error" ? { error: read["error"] ?? read } : read["response"];
}

const text = z.string().catch("");
const response = z.object({
  status: z.string().nullish(),
  incomplete_details: z.object({ reason: text }).nullish(),
  output: z.array(z.looseObject({ type: z.string() })),
});
const message = z.object({
  type: z.literal("message"),
  phase: text,
  content: z.array(z.object({ text, refusal: text })),
});
const functionCall = z.object({
  type: z.literal("function_call"),
  call_id: z.string(),
  name: z.string(),
  arguments: z.string(),
});

const endings: Readonly<Record<string, WireReply["ending"]>> = {
  completed: "stop",
  max_output_tokens: "limit",
  content_filter: "filter",
};

function readResponse(body: unknown): WireReply | null {
  const read = response.safeParse(body).data;
  if (!read) return null;
  const { status, incomplete_details: incomplete, output } = read;
  const messages = output.flatMap((item) => message.safeParse(item).data ?? []);
  // Commentary is what a model says while it works, and counts only where it said nothing else.
  const final = messages.filter(({ phase }) => phase !== "commentary");
  const said = (final.length > 0 ? final : messages).map(({ content }) => content);
  const calls = output.flatMap((item) => functionCall.safeParse(item).data ?? []);
  return {
    text: said.map((parts) => parts.map((part) => part.text).join("")).join("\n"),
    thought: "",
    refusal: said.flat().find(({ refusal }) => refusal)?.refusal ?? null,
    ending: endings[incomplete?.reason ?? status ?? ""] ?? "unknown",
    calls: calls.map(({ call_id: id, name, arguments: given }) => ({ id, name, arguments: given })),
    native: output,
  };
}

const count = z.number().int().min(0).max(1e9);
const counted = z.object({
  service_tier: text,
  usage: z.object({
    input_tokens: count,
    output_tokens: count,
    input_tokens_details: z
      .object({ cached_tokens: count.catch(0), cache_write_tokens: count.catch(0) })
      .catch({ cached_tokens: 0, cache_write_tokens: 0 }),
    output_tokens_details: z.object({ reasoning_tokens: count }).catch({ reasoning_tokens: 0 }),
  }),
});

function countResponse(body: unknown): TokenCounts | null {
  const { usage, service_tier: tier } = counted.safeParse(body).data ?? {};
  if (!usage) return null;
  const { cached_tokens: cacheRead, cache_write_tokens: cacheWrite } = usage.input_tokens_details;
  return {
    input: Math.max(usage.input_tokens, cacheRead + cacheWrite),
    cacheRead,
    cacheWrite,
    output: usage.output_tokens,
    completion: usage.output_tokens,
    reasoning: usage.output_tokens_details.reasoning_tokens,
    priceFactor: priceFactorOf(tier ?? ""),
  };
}
