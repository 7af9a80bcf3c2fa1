// One reply with reasoning, text and a tool call in each API, typed by that API's SDK.
import type Anthropic from "@anthropic-ai/sdk";
import type OpenAI from "openai";

/** The fields of an SDK's type that matter here, at any depth; none may be misspelled. */
type Some<T> = T extends readonly (infer Item)[]
  ? readonly Some<Item>[]
  : T extends object
    ? { readonly [Key in keyof T]?: Some<T[Key]> }
    : T;

export const call = { id: "call_1", name: "shell", arguments: '{"command":"ls"}' };

export const responseItems = [
  { type: "reasoning", id: "rs_1", summary: [], encrypted_content: "sealed" },
  {
    type: "message",
    id: "msg_1",
    role: "assistant",
    status: "completed",
    content: [{ type: "output_text", text: "Look first.", annotations: [] }],
  },
  {
    type: "function_call",
    id: "fc_1",
    call_id: call.id,
    name: call.name,
    arguments: call.arguments,
  },
] satisfies OpenAI.Responses.ResponseOutputItem[];

export const response = {
  object: "response",
  status: "completed",
  error: null,
  incomplete_details: null,
  output: responseItems,
  usage: {
    input_tokens: 1000,
    input_tokens_details: { cached_tokens: 600, cache_write_tokens: 300 },
    output_tokens: 50,
    output_tokens_details: { reasoning_tokens: 30 },
    total_tokens: 1050,
  },
} satisfies Some<OpenAI.Responses.Response>;

export const responseEvents = [
  { type: "response.created", response: { status: "in_progress", output: [] } },
  { type: "response.output_item.added", output_index: 0, item: { type: "reasoning" } },
  { type: "response.output_text.delta", delta: "Look first." },
  { type: "response.completed", response },
] satisfies Some<OpenAI.Responses.ResponseStreamEvent>[];

export const messageBlocks = [
  { type: "thinking", thinking: "Hm, so.", signature: "sealed" },
  { type: "text", text: "Look first." },
  { type: "tool_use", id: call.id, name: call.name, input: { command: "ls" } },
] satisfies Anthropic.ContentBlockParam[];

const input = { input_tokens: 100, cache_read_input_tokens: 600, cache_creation_input_tokens: 300 };

export const message = {
  type: "message",
  role: "assistant",
  content: messageBlocks,
  stop_reason: "tool_use",
  usage: { ...input, output_tokens: 50 },
} satisfies Some<Anthropic.Message>;

const delta = (index: number, more: Anthropic.RawContentBlockDelta) =>
  ({ type: "content_block_delta", index, delta: more }) as const;

export const messageEvents = [
  { type: "message_start", message: { content: [], usage: { ...input, output_tokens: 1 } } },
  { type: "content_block_start", index: 0, content_block: { type: "thinking", thinking: "" } },
  delta(0, { type: "thinking_delta", thinking: "Hm, " }),
  delta(0, { type: "thinking_delta", thinking: "so." }),
  delta(0, { type: "signature_delta", signature: "sealed" }),
  { type: "content_block_stop", index: 0 },
  { type: "content_block_start", index: 1, content_block: { type: "text", text: "" } },
  delta(1, { type: "text_delta", text: "Look " }),
  delta(1, { type: "text_delta", text: "first." }),
  {
    type: "content_block_start",
    index: 2,
    content_block: { type: "tool_use", id: call.id, name: call.name, input: {} },
  },
  delta(2, { type: "input_json_delta", partial_json: '{"command":' }),
  delta(2, { type: "input_json_delta", partial_json: ' "ls"}' }),
  {
    type: "message_delta",
    delta: { stop_reason: "tool_use" },
    usage: { output_tokens: 50, input_tokens: null },
  },
  { type: "message_stop" },
] satisfies Some<Anthropic.RawMessageStreamEvent>[];

const usage = {
  prompt_tokens: 1000,
  prompt_tokens_details: { cached_tokens: 600, cache_write_tokens: 300 },
  completion_tokens: 50,
  total_tokens: 1050,
} satisfies OpenAI.CompletionUsage;

export const toolCall = {
  id: call.id,
  type: "function",
  function: { name: call.name, arguments: call.arguments },
} satisfies OpenAI.ChatCompletionMessageToolCall;

export const chatCompletion = {
  choices: [
    { finish_reason: "tool_calls", message: { content: "Look first.", tool_calls: [toolCall] } },
  ],
  usage,
} satisfies Some<OpenAI.ChatCompletion>;

const piece = (more: OpenAI.ChatCompletionChunk.Choice.Delta) => ({
  choices: [{ index: 0, delta: more, finish_reason: null }],
  usage: null,
});

export const chatChunks = [
  piece({ role: "assistant", content: "Look " }),
  piece({ content: "first." }),
  piece({ tool_calls: [{ index: 0, id: call.id, function: { name: call.name, arguments: "" } }] }),
  piece({ tool_calls: [{ index: 0, function: { arguments: '{"command":' } }] }),
  piece({ tool_calls: [{ index: 0, function: { arguments: '"ls"}' } }] }),
  { choices: [{ index: 0, delta: {}, finish_reason: "tool_calls" }] },
  { choices: [], usage },
] satisfies Some<OpenAI.ChatCompletionChunk>[];

export const eventStream = { "content-type": "text/event-stream; charset=utf-8" };

export const asStream = (events: readonly object[]): string =>
  events.map((event) => `: alive\ndata: ${JSON.stringify(event)}\n\n`).join("");
