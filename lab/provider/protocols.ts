// How the scripted provider reads a request and streams a reply, in each of the three APIs.
import { z } from "zod";
import type { Api } from "../../src/adapters/models/providers.ts";
import type { ToolCall } from "../../src/core/prompts/prompt.ts";

export type Tokens = Readonly<Record<"cacheRead" | "cacheWrite" | "output", number>>;

const request = z.object({
  system: z.string().optional(),
  instructions: z.string().optional(),
  tools: z.unknown().optional(),
  messages: z.array(z.unknown()).default([]),
  input: z.array(z.unknown()).default([]),
  max_tokens: z.number().default(Infinity),
  max_output_tokens: z.number().default(Infinity),
});

/** `parts` are in the order in which a cache matches them: tools and system text, then messages. */
export function readRequest(json: unknown) {
  const body = request.parse(JSON.parse(z.string().parse(json)));
  const [system, ...messages] = [
    body.system ?? body.instructions ?? [],
    body.messages,
    body.input,
  ].flat();
  return {
    parts: [[body.tools, system], ...messages].map((part) => JSON.stringify(part)),
    outputMax: Math.min(body.max_tokens, body.max_output_tokens),
  };
}

/** The first event shows that the prompt was read. The call is null if the reply was cut off. */
type EventsOf = (call: ToolCall | null, tokens: Tokens) => readonly object[];

export const eventsOfReply: Readonly<Record<Api, EventsOf>> = {
  responses(call, { cacheRead, cacheWrite, output }) {
    const response = {
      status: call ? "completed" : "incomplete",
      incomplete_details: call ? null : { reason: "max_output_tokens" },
      output: call ? [{ type: "function_call", call_id: call.id, ...call }] : [],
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
  anthropic(call, { cacheRead, cacheWrite, output }) {
    const usage = {
      input_tokens: 0,
      cache_read_input_tokens: cacheRead,
      cache_creation_input_tokens: cacheWrite,
      output_tokens: 1,
    };
    const block = call && [
      {
        type: "content_block_start",
        index: 0,
        content_block: { type: "tool_use", id: call.id, name: call.name, input: {} },
      },
      { type: "content_block_delta", index: 0, delta: { partial_json: call.arguments } },
    ];
    const delta = { stop_reason: call ? "tool_use" : "max_tokens" };
    return [
      { type: "message_start", message: { usage } },
      ...(block ?? []),
      { type: "message_delta", delta, usage: { output_tokens: output } },
      { type: "message_stop" },
    ];
  },
  chat(call, { cacheRead, cacheWrite, output }) {
    const calls = call
      ? [{ index: 0, id: call.id, function: { name: call.name, arguments: call.arguments } }]
      : [];
    const usage = {
      prompt_tokens: cacheRead + cacheWrite,
      prompt_tokens_details: { cached_tokens: cacheRead, cache_write_tokens: cacheWrite },
      completion_tokens: output,
    };
    return [
      { choices: [{ delta: { role: "assistant" } }] },
      {
        choices: [{ delta: { tool_calls: calls }, finish_reason: call ? "tool_calls" : "length" }],
      },
      { choices: [], usage },
    ];
  },
};
