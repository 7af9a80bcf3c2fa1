// Anthropic's Messages API. Its endpoint for chat completions has no prompt cache.
import type Anthropic from "@anthropic-ai/sdk";
import { APIConnectionError, APIError } from "openai";
import { z } from "zod";
import type { Turn } from "../../core/prompts/prompt.ts";
import { anthropicAddress, readEndpoint } from "./providers.ts";
import { regionFactor } from "./service-tiers.ts";
import {
  clientOptions,
  feedbackParts,
  namesTier,
  nativeReply,
  openingParts,
  parsedOrText,
  readJson,
  replyText,
  type MessagePart,
  type ServerAccess,
  type TokenCounts,
  type Wire,
  type WireReply,
  type WireRequest,
} from "./wire.ts";

type Block = Anthropic.ContentBlockParam;

export function anthropicWire(access: ServerAccess): Wire {
  return {
    // `messages.create` would print notices of deprecation between the lines of a JSON log.
    send: (request, signal) =>
      withClient(access, (client) =>
        client.post("/messages", { body: bodyOf(request), signal }).asResponse(),
      ),
    assemble: assembleEvents,
    showsPromptRead: (given) => event.safeParse(given).data?.type === "message_start",
    beginsOutput: (given) => event.safeParse(given).data?.type === "content_block_start",
    read: readMessage,
    count: countMessage,
    countEarly(given) {
      const read = event.safeParse(given).data;
      return read?.type === "message_start" ? countMessage(read.message) : null;
    },
    async shutdownDate(model, signal) {
      const response = await withClient(access, (client) =>
        client.get(`/models/${encodeURIComponent(model)}`, { signal }).asResponse(),
      );
      return retiring.safeParse(await readJson(response)).data?.retires_at.slice(0, 10) ?? null;
    },
  };
}

const retiring = z.object({ retires_at: z.string() });
const wrapped = z.object({ error: z.looseObject({}) });

/** The SDK is loaded only where it is used, and its errors take the form that all wires share. */
async function withClient(access: ServerAccess, send: (client: Anthropic) => Promise<Response>) {
  const sdk = await import("@anthropic-ai/sdk");
  try {
    const own = { openTelemetry: false, defaultHeaders: withheldHeaders(access) } as const;
    // The API takes an exchanged token only with a header that the SDK adds for `credentials`.
    const credentials = () => Promise.resolve({ token: access.apiKey, expiresAt: null });
    const exchanged = access.exchange && { apiKey: null, credentials };
    return await send(new sdk.Anthropic({ ...clientOptions(access), ...own, ...exchanged }));
  } catch (error) {
    if (error instanceof sdk.APIConnectionError) throw new APIConnectionError({ cause: error });
    if (!(error instanceof sdk.APIError)) throw error;
    const { status, headers, message } = error;
    throw new APIError(status, wrapped.safeParse(error.error).data?.error, message, headers);
  }
}

/** The SDK adds ANTHROPIC_CUSTOM_HEADERS, often a gateway's secret, whichever server it calls. */
function withheldHeaders({ baseUrl, apiKey }: ServerAccess): Record<string, string | null> {
  const { ANTHROPIC_BASE_URL: address, ANTHROPIC_CUSTOM_HEADERS: lines = "" } = process.env;
  const meant = readEndpoint(address?.trim() || anthropicAddress, "anthropic");
  if (meant.ok && meant.value.baseUrl === baseUrl) return {};
  const names = lines.split("\n").flatMap((line) => /^([^:]*):/.exec(line)?.[1]?.trim() ?? []);
  const valueOf = (name: string) => (/^authorization$/i.test(name) ? `Bearer ${apiKey}` : null);
  return Object.fromEntries(names.map((name) => [name, valueOf(name)]));
}

const cacheMark = { cache_control: { type: "ephemeral" } } as const;

/**
 * The mark on the request follows the conversation's end; the one in the first message serves the
 * other samples of the question. Current models refuse a temperature, and the API has no seed.
 */
function bodyOf(request: WireRequest): Anthropic.MessageCreateParams {
  const { model, prompt, draw, without } = request;
  const effort = without.has("effort") ? undefined : draw.effort;
  const tools = (prompt.tools ?? []).map(({ name, description, parameters }): Anthropic.Tool => ({
    name,
    description,
    input_schema: { ...parameters, type: "object" },
  }));
  const body = {
    model,
    max_tokens: request.outputTokensMax,
    system: prompt.system,
    messages: [
      { role: "user", content: openingParts(request).map(blockOf) },
      ...(prompt.turns ?? []).flatMap(messagesOfTurn),
    ],
    ...(tools.length > 0 && { tools }),
    ...(effort && { thinking: { type: "adaptive" as const }, output_config: { effort } }),
    ...(!without.has("cache") && cacheMark),
    ...(!without.has("service_tier") && namesTier(request) && { service_tier: "standard_only" }),
  } satisfies Anthropic.MessageCreateParams;
  return without.has("stream") ? body : { ...body, stream: true };
}

function blockOf(part: MessagePart): Block {
  if (part.kind === "text")
    return { type: "text", text: part.text, ...(part.endsSharedPrefix && cacheMark) };
  const { mediaType, base64 } = part.image;
  return { type: "image", source: { type: "base64", media_type: mediaType, data: base64 } };
}

const ownBlocks = z.array(z.custom<Block>());
const toolInput = z.looseObject({}).catch({});
const textBlocks = (text: string): Block[] => (text.trim() === "" ? [] : [{ type: "text", text }]);

function messagesOfTurn(turn: Turn): readonly Anthropic.MessageParam[] {
  const { calls = [] } = turn;
  const reply = ownBlocks.safeParse(nativeReply(turn)).data ?? [
    ...textBlocks(replyText(turn)),
    ...calls.map(({ id, name, arguments: given }): Block => ({
      type: "tool_use",
      id,
      name,
      input: toolInput.parse(parsedOrText(given)),
    })),
  ];
  const results = calls.map(({ id, result }): Block => ({
    type: "tool_result",
    tool_use_id: id,
    content: result,
  }));
  return [
    { role: "assistant", content: reply },
    { role: "user", content: [...results, ...feedbackParts(turn).map(blockOf)] },
  ];
}

const object = z.looseObject({});
const event = z.discriminatedUnion("type", [
  z.object({ type: z.literal("message_start"), message: z.object({ usage: object }) }),
  z.object({ type: z.literal("content_block_start"), index: z.number(), content_block: object }),
  z.object({ type: z.literal("content_block_delta"), index: z.number(), delta: object }),
  z.object({ type: z.literal("message_delta"), delta: object, usage: object.catch({}) }),
  z.object({ type: z.literal("message_stop") }),
  z.object({ type: z.literal("error"), error: object }),
]);

/** The fields of a block that grow with each delta of the same name. */
const growing = ["text", "thinking", "signature", "partial_json"] as const;
const text = z.string().catch("");

function assembleEvents(events: readonly unknown[]): unknown {
  const blocks = new Map<number, Record<string, unknown>>();
  let [ending, usage]: [object, object] = [{}, {}];
  for (const one of events.flatMap((given) => event.safeParse(given).data ?? [])) {
    switch (one.type) {
      case "message_start":
        usage = one.message.usage;
        break;
      case "content_block_start":
        blocks.set(one.index, one.content_block);
        break;
      case "content_block_delta": {
        const block = blocks.get(one.index) ?? {};
        for (const key of growing.filter((name) => name in one.delta))
          block[key] = text.parse(block[key]) + text.parse(one.delta[key]);
        break;
      }
      case "message_delta": {
        const known = Object.entries(one.usage).filter(([, value]) => value !== null);
        [ending, usage] = [one.delta, { ...usage, ...Object.fromEntries(known) }];
        break;
      }
      case "message_stop":
        return { ...ending, usage, content: [...blocks.values()].map(withParsedInput) };
      case "error":
        return one;
    }
  }
  return null;
}

const withParsedInput = ({ partial_json: json, ...block }: Record<string, unknown>) =>
  json ? { ...block, input: toolInput.parse(parsedOrText(text.parse(json))) } : block;

const message = z.object({ stop_reason: text, content: z.array(object) });
const said = z.object({ type: z.literal("text"), text: z.string() });
const thought = z.object({ type: z.literal("thinking"), thinking: z.string() });
const toolUse = z.object({
  type: z.literal("tool_use"),
  id: z.string(),
  name: z.string(),
  input: toolInput,
});

/** The type check names a reason that a later SDK adds. Until then, it counts as unknown. */
const endings: Readonly<Record<string, WireReply["ending"]>> = {
  end_turn: "stop",
  stop_sequence: "stop",
  tool_use: "stop",
  max_tokens: "limit",
  refusal: "filter",
  pause_turn: "unknown",
  model_context_window_exceeded: "unknown",
  schema_enforcement_failed: "unknown",
} satisfies Record<Anthropic.StopReason, WireReply["ending"]>;

function readMessage(body: unknown): WireReply | null {
  const read = message.safeParse(body).data;
  if (!read) return null;
  const { content, stop_reason: reason } = read;
  const uses = content.flatMap((block) => toolUse.safeParse(block).data ?? []);
  return {
    text: content.map((block) => said.safeParse(block).data?.text ?? "").join(""),
    thought: content.map((block) => thought.safeParse(block).data?.thinking ?? "").join(""),
    refusal: null,
    ending: endings[reason] ?? "unknown",
    calls: uses.map(({ id, name, input }) => ({ id, name, arguments: JSON.stringify(input) })),
    // The API refuses an empty block of text, even one that its model wrote.
    native: content.filter((block) => said.safeParse(block).data?.text.trim() !== ""),
  };
}

const count = z.number().int().min(0).max(1e9);
const counted = z.object({
  usage: z.object({
    input_tokens: count,
    output_tokens: count,
    cache_read_input_tokens: count.catch(0),
    cache_creation_input_tokens: count.catch(0),
    output_tokens_details: z.object({ thinking_tokens: count }).catch({ thinking_tokens: 0 }),
    inference_geo: text,
  }),
});

/** `input_tokens` is only what follows the last cache mark. */
function countMessage(body: unknown): TokenCounts | null {
  const usage = counted.safeParse(body).data?.usage;
  if (!usage) return null;
  const { cache_read_input_tokens: cacheRead, cache_creation_input_tokens: cacheWrite } = usage;
  return {
    input: usage.input_tokens + cacheRead + cacheWrite,
    cacheRead,
    cacheWrite,
    output: usage.output_tokens,
    completion: usage.output_tokens,
    reasoning: usage.output_tokens_details.thinking_tokens,
    priceFactor: usage.inference_geo === "us" ? regionFactor : 1,
  };
}
