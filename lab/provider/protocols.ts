// How the scripted provider reads a request and streams a reply, in each of the three APIs.
import { z } from "zod";
import type { Api } from "../../src/adapters/models/providers.ts";
import type { ToolCall } from "../../src/core/prompts/prompt.ts";

export type Tokens = Readonly<Record<"cacheRead" | "cacheWrite" | "output", number>>;

const message = z.looseObject({ content: z.unknown().optional() });
const request = z.object({
  system: z.string().optional(),
  instructions: z.string().optional(),
  tools: z.unknown().optional(),
  messages: z.array(message).default([]),
  input: z.array(message).default([]),
  max_tokens: z.number().default(Infinity),
  max_output_tokens: z.number().default(Infinity),
  prompt_cache_key: z.string().default(""),
  service_tier: z.string().default("auto"),
  reasoning: z.unknown().optional(),
  output_config: z.unknown().optional(),
});
const parts = z.array(z.looseObject({}));

/** A part of a request, after which a cache entry can end. */
interface Block {
  readonly text: string;
  readonly isMarked: boolean;
}

function blocksOf({ content, ...head }: z.output<typeof message>): readonly Block[] {
  return (parts.safeParse(content).data ?? [{ content }]).map(
    (part: Record<string, unknown>, i) => {
      const { cache_control: control, prompt_cache_breakpoint: breakpoint, ...rest } = part;
      const text = JSON.stringify(i === 0 ? { ...head, ...rest } : rest);
      return { text, isMarked: Boolean(control ?? breakpoint) };
    },
  );
}

/** `blocks` are in the order in which a cache matches them: tools, system text, then messages. */
export function readRequest(json: unknown) {
  const body = request.parse(JSON.parse(z.string().parse(json)));
  const system = JSON.stringify(body.system ?? body.instructions ?? "");
  const messages = [...body.messages, ...body.input];
  return {
    blocks: [
      { text: JSON.stringify(body.tools ?? []) + system, isMarked: false },
      ...messages.flatMap(blocksOf),
    ],
    /** Requests that differ in this share no cache entry. */
    cacheKey: JSON.stringify([
      body.prompt_cache_key,
      body.reasoning,
      body.output_config,
      body.service_tier,
    ]),
    tier: body.service_tier,
    hasTools: body.tools !== undefined,
    messages: messages.map((one) => JSON.stringify(one)),
    system,
    outputMax: Math.min(body.max_tokens, body.max_output_tokens),
  };
}

export type Request = ReturnType<typeof readRequest>;

/** A call of a tool, or plain text. Null if the reply was cut off. */
export type Reply = ToolCall | string | null;

/** The first event shows that the prompt was read. */
type EventsOf = (reply: Reply, tokens: Tokens, tier: string) => readonly object[];

const itemOf = (reply: ToolCall | string) =>
  typeof reply === "string"
    ? { type: "message", content: [{ type: "output_text", text: reply }] }
    : { type: "function_call", call_id: reply.id, ...reply };

function blockEventsOf(reply: ToolCall | string) {
  const [block, delta] =
    typeof reply === "string"
      ? [{ type: "text", text: "" }, { text: reply }]
      : [
          { type: "tool_use", id: reply.id, name: reply.name, input: {} },
          { partial_json: reply.arguments },
        ];
  return [
    { type: "content_block_start", index: 0, content_block: block },
    { type: "content_block_delta", index: 0, delta },
  ];
}

function deltaOf(reply: ToolCall | string) {
  if (typeof reply === "string") return { delta: { content: reply }, finish_reason: "stop" };
  const { id, ...called } = reply;
  return {
    delta: { tool_calls: [{ index: 0, id, function: called }] },
    finish_reason: "tool_calls",
  };
}

export const eventsOfReply: Readonly<Record<Api, EventsOf>> = {
  responses(reply, { cacheRead, cacheWrite, output }, tier) {
    const response = {
      status: reply ? "completed" : "incomplete",
      incomplete_details: reply ? null : { reason: "max_output_tokens" },
      output: reply ? [itemOf(reply)] : [],
      service_tier: tier,
      usage: {
        input_tokens: cacheRead + cacheWrite,
        input_tokens_details: { cached_tokens: cacheRead, cache_write_tokens: cacheWrite },
        output_tokens: output,
      },
    };
    return [
      { type: "response.output_item.added" },
      { type: `response.${response.status}`, response },
    ];
  },
  anthropic(reply, { cacheRead, cacheWrite, output }) {
    const usage = {
      input_tokens: 0,
      cache_read_input_tokens: cacheRead,
      cache_creation_input_tokens: cacheWrite,
      output_tokens: 1,
    };
    const ending = typeof reply === "string" ? "end_turn" : "tool_use";
    const delta = { stop_reason: reply ? ending : "max_tokens" };
    return [
      { type: "message_start", message: { usage } },
      ...blockEventsOf(reply ?? ""),
      { type: "message_delta", delta, usage: { output_tokens: output } },
      { type: "message_stop" },
    ];
  },
  chat(reply, { cacheRead, cacheWrite, output }, tier) {
    const usage = {
      prompt_tokens: cacheRead + cacheWrite,
      prompt_tokens_details: { cached_tokens: cacheRead, cache_write_tokens: cacheWrite },
      completion_tokens: output,
    };
    return [
      { choices: [{ delta: { role: "assistant" } }] },
      { choices: [reply ? deltaOf(reply) : { delta: {}, finish_reason: "length" }] },
      { choices: [], usage, service_tier: tier },
    ];
  },
};
