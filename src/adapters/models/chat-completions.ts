// Chat completions, as the many servers that implement them speak it. Any field may be missing.
import OpenAI from "openai";
import { z } from "zod";
import type { Turn } from "../../core/prompts/prompt.ts";
import { joinDeltas } from "./chat-deltas.ts";
import { priceFactorOf } from "./service-tiers.ts";
import {
  clientOptions,
  dataUrl,
  feedbackParts,
  namesTier,
  nativeReply,
  openingParts,
  readJson,
  replyText,
  type MessagePart,
  type ServerAccess,
  type TokenCounts,
  type Wire,
  type WireReply,
  type WireRequest,
} from "./wire.ts";

export function chatWire(access: ServerAccess): Wire {
  const client = openClient(access);
  const host = URL.parse(access.baseUrl)?.hostname ?? "";
  return {
    send: (request, signal) =>
      client.chat.completions.create(bodyOf(request, host), { signal }).asResponse(),
    assemble: assembleChunks,
    showsPromptRead: (event) => chunk.safeParse(event).success,
    read: readCompletion,
    count: countCompletion,
    shutdownDate: (model, signal) => fetchShutdownDate(client, model, signal),
  };
}

/**
 * OpenAI's own server wants `max_completion_tokens`, most compatible ones know only `max_tokens`;
 * a server that refuses the one is sent the other.
 */
function bodyOf(request: WireRequest, host: string): OpenAI.ChatCompletionCreateParams {
  const { model, prompt, draw, without, outputTokensMax: limit } = request;
  const usesNewName = (host === "api.openai.com") !== without.has("max_tokens");
  const body = {
    model,
    messages: [
      { role: "system", content: prompt.system },
      { role: "user", content: contentOf(openingParts(request), host) },
      ...(prompt.turns ?? []).flatMap((turn) => messagesOfTurn(turn, without)),
    ],
    ...(prompt.tools?.length && {
      tools: prompt.tools.map((tool) => ({ type: "function", function: tool })),
    }),
    ...(usesNewName ? { max_completion_tokens: limit } : { max_tokens: limit }),
    ...(!without.has("temperature") && { temperature: draw.temperature }),
    ...(!without.has("seed") && { seed: draw.seed }),
    ...(!without.has("effort") && draw.effort && { reasoning_effort: draw.effort }),
    ...(!without.has("service_tier") && namesTier(request) && { service_tier: "default" }),
  } satisfies OpenAI.ChatCompletionCreateParams;
  if (without.has("stream")) return body;
  const counted = !without.has("stream_options") && { stream_options: { include_usage: true } };
  return { ...body, stream: true, ...counted };
}

/**
 * One text wherever that is enough, since not every server takes parts. OpenRouter passes a cache
 * mark on to the providers that need one; other servers find a common prefix by themselves.
 */
function contentOf(parts: readonly MessagePart[], host = "") {
  const takesMarks = host === "openrouter.ai";
  const texts = parts.flatMap((part) =>
    part.kind === "text" && !(takesMarks && part.endsSharedPrefix) ? [part.text] : [],
  );
  if (texts.length === parts.length) return texts.join("");
  return parts.map((part): OpenAI.ChatCompletionContentPart => {
    if (part.kind === "image")
      return { type: "image_url", image_url: { url: dataUrl(part.image) } };
    const mark = takesMarks && part.endsSharedPrefix && { cache_control: { type: "ephemeral" } };
    return { type: "text", text: part.text, ...mark };
  });
}

const fields = z.record(z.string(), z.unknown());

/** The fields of a reply and of its calls that only its server knows, such as a signature. */
const ownFields = z.object({
  message: fields,
  calls: z.array(z.object({ call: fields, function: fields })),
});

/** For servers that refuse a user's message right after a tool's result. */
const afterResults = { role: "assistant", content: "(continuing)" } as const;

function messagesOfTurn(
  turn: Turn,
  without: WireRequest["without"],
): OpenAI.ChatCompletionMessageParam[] {
  const { calls = [], feedback } = turn;
  const told = turn.images?.length ? contentOf(feedbackParts(turn)) : feedback;
  const own = ownFields.safeParse(nativeReply(turn)).data;
  const toolCalls = calls.map(({ id, name, arguments: given }, i) => ({
    ...own?.calls[i]?.call,
    id,
    type: "function" as const,
    function: { ...own?.calls[i]?.function, name, arguments: given },
  }));
  return [
    {
      ...own?.message,
      role: "assistant",
      content: replyText(turn),
      ...(calls.length > 0 && { tool_calls: toolCalls }),
    },
    ...calls.map(({ id, result }) => ({
      role: "tool" as const,
      tool_call_id: id,
      content: result,
    })),
    ...(told !== "" && calls.length > 0 && without.has("user after tool") ? [afterResults] : []),
    ...(told === "" && calls.length > 0 ? [] : [{ role: "user" as const, content: told }]),
  ];
}

const text = z.string().catch("");
const textual = new Set(["text", "output_text"]);

/** A text, or parts of which only those of text are the answer. */
const content = z.union([
  z.string(),
  z
    .array(z.object({ type: z.string().default("text"), text }))
    .transform((parts) => parts.map((one) => (textual.has(one.type) ? one.text : "")).join("")),
]);

const toolCall = z.looseObject({
  id: text,
  function: z.looseObject({ name: text, arguments: text }).prefault({ name: "", arguments: "" }),
});

const message = z.looseObject({
  content: content.nullish().transform((given) => given ?? ""),
  refusal: text,
  tool_calls: z.array(toolCall).catch([]),
});

const noMessage = { refusal: "", tool_calls: [] };

const chunk = z.object({
  choices: z.array(
    z.object({ finish_reason: z.string().nullish(), delta: message.prefault(noMessage) }),
  ),
});
const failedChunk = z.union([
  z.looseObject({ error: z.union([z.string(), z.looseObject({})]) }),
  z.looseObject({ choices: z.tuple([z.looseObject({ error: z.looseObject({}) })], z.unknown()) }),
]);
const withUsage = z.union([
  z.object({ usage: z.looseObject({}) }),
  z.object({ x_groq: z.object({ usage: z.looseObject({}) }) }).transform((one) => one.x_groq),
]);
const withTier = z.object({ service_tier: z.string() });

function assembleChunks(events: readonly unknown[]): unknown {
  const failure = events.find((event) => failedChunk.safeParse(event).success);
  if (failure) return failure;
  const choices = events.flatMap((event) => chunk.safeParse(event).data?.choices[0] ?? []);
  const reason = choices.findLast(({ finish_reason }) => finish_reason)?.finish_reason;
  if (!reason) return null;
  const whole = joinDeltas(choices.map(({ delta }) => delta));
  const counted = events.findLast((event) => withUsage.safeParse(event).success);
  return {
    choices: [{ finish_reason: reason, message: whole }],
    usage: withUsage.safeParse(counted).data?.usage,
    ...events.flatMap((event) => withTier.safeParse(event).data ?? []).at(-1),
  };
}

const completion = z.object({
  choices: z.array(
    z.union([
      z.object({ finish_reason: z.string().nullish(), message }),
      // Cut off while thinking, before there was a message.
      z.object({ finish_reason: z.literal("length"), message: message.prefault(noMessage) }),
    ]),
  ),
});

const endings: readonly (readonly [RegExp, WireReply["ending"]])[] = [
  [/^(stop(_sequence)?|end(_turn)?|eos(_token)?|completed?|tool_calls|function_call)$/i, "stop"],
  [/^(content_filter(ed)?|safety|recitation|prohibited_content|refusal)$/i, "filter"],
  [/^(length|max_tokens)$/i, "limit"],
];

/** Reasoning before the answer, closed or cut off. */
const thoughts = /^\s*(?:<(think|thinking|thought|reasoning)>[^]*?(?:<\/\1>\s*|$))+/;
/** Some chat templates open the tag themselves. After a fence or a marker it is part of code. */
const unopened = /^(?:(?!<think>|```|=====)[^])*?(?:^|\n)<\/think>\n\s*/;

/** Null for what is no chat completion, such as an HTML page. No choice is an empty reply. */
export function readCompletion(body: unknown): WireReply | null {
  const read = completion.safeParse(body);
  if (!read.success) return null;
  const [choice] = read.data.choices;
  if (!choice) return { text: "", thought: "", refusal: null, ending: "stop", calls: [] };
  const { content: all, refusal, tool_calls: calls, ...others } = choice.message;
  const reasoning = text.parse(others["reasoning_content"]) || text.parse(others["reasoning"]);
  const answer = all.replace(thoughts.test(all) ? thoughts : unopened, "");
  return {
    text: answer,
    thought: reasoning + all.slice(0, all.length - answer.length),
    refusal: refusal || null,
    ending: endings.find(([words]) => words.test(choice.finish_reason ?? ""))?.[1] ?? "unknown",
    calls: calls.map(({ id, function: { name, arguments: given } }, i) => ({
      id: id || `call_${i}`,
      name,
      arguments: given,
    })),
    native: ownFieldsOf(choice.message),
  };
}

/** Undefined for a reply that has only the fields that every server knows. */
function ownFieldsOf(reply: z.output<typeof message>): z.output<typeof ownFields> | undefined {
  const own = {
    message: fieldsBeyond(reply, ["role", "content", "refusal", "tool_calls", "annotations"]),
    calls: reply.tool_calls.map((call) => ({
      call: fieldsBeyond(call, ["index", "id", "type", "function"]),
      function: fieldsBeyond(call.function, ["name", "arguments"]),
    })),
  };
  const all = [own.message, ...own.calls.flatMap((one) => [one.call, one.function])];
  return all.some((one) => Object.keys(one).length > 0) ? own : undefined;
}

/** Many servers list each field that they know as null. An empty text may be wanted back. */
const fieldsBeyond = (given: object, known: readonly string[]): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(given).filter(([key, value]) => !known.includes(key) && value !== null),
  );

const count = z.number().int().min(0).max(1e9);
const orNone = count.catch(0);
const counted = z.object({
  usage: z.object({
    prompt_tokens: count,
    completion_tokens: count.nullable().catch(null),
    total_tokens: count.nullable().catch(null),
    prompt_tokens_details: z
      .object({ cached_tokens: orNone, cache_write_tokens: orNone })
      .catch({ cached_tokens: 0, cache_write_tokens: 0 }),
    completion_tokens_details: z.object({ reasoning_tokens: count }).catch({ reasoning_tokens: 0 }),
    prompt_cache_hit_tokens: orNone,
    cache_read_input_tokens: orNone,
    cache_creation_input_tokens: orNone,
  }),
});

/**
 * Some gateways leave the cache out of `prompt_tokens`: those that report reads only as
 * `cache_read_input_tokens`, and those whose count of it is the larger one. Some servers count
 * thinking only in the total, and omit the completion when it was cut off before its first word.
 */
export function countCompletion(body: unknown): TokenCounts | null {
  const usage = counted.safeParse(body).data?.usage;
  if (!usage) return null;
  const { prompt_tokens: prompt, completion_tokens: written, total_tokens: total } = usage;
  const named = usage.prompt_tokens_details.cached_tokens || usage.prompt_cache_hit_tokens;
  const cacheRead = named || usage.cache_read_input_tokens;
  const cacheWrite =
    usage.prompt_tokens_details.cache_write_tokens || usage.cache_creation_input_tokens;
  const withReads = prompt + (named === 0 || named > prompt ? cacheRead : 0);
  const input = withReads + (cacheRead + cacheWrite > withReads ? cacheWrite : 0);
  const isUncounted = written === null && (total === null || total < input);
  return {
    input,
    cacheRead,
    cacheWrite,
    output: isUncounted ? null : Math.max(written ?? 0, (total ?? 0) - input),
    completion: written ?? 0,
    reasoning: usage.completion_tokens_details.reasoning_tokens,
    // Flex is never asked for here, and is no discount at every server that has it.
    priceFactor: Math.max(1, priceFactorOf(withTier.safeParse(body).data?.service_tier ?? "")),
  };
}

// The client of the `openai` package, as chat completions and the Responses API both use it.

export const openClient = (access: ServerAccess): OpenAI =>
  new OpenAI({ ...clientOptions(access), organization: null, project: null });

const date = z.string().nullish().catch(null);
/** OpenAI's name for the day, and OpenRouter's. */
const listed = z.object({
  data: z.array(z.object({ id: z.string(), shutdown_date: date, expiration_date: date })),
});

/** It reads the whole list, since many servers have no route for one model. */
export async function fetchShutdownDate(client: OpenAI, model: string, signal: AbortSignal) {
  const body = await readJson(await client.models.list({ signal }).asResponse());
  const entry = listed.safeParse(body).data?.data.find(({ id }) => id === model);
  return entry?.shutdown_date ?? entry?.expiration_date ?? null;
}
