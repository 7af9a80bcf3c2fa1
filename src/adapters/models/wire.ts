// What every API has in common: a request, its reply and their counts, and the HTTP that carries
// them.
import { hash } from "node:crypto";
import { createParser } from "eventsource-parser";
import { orElse } from "../../core/kernel.ts";
import type { Draw, Image, Prompt, ToolCall, Turn } from "../../core/prompts/prompt.ts";
import { httpFetch } from "../http.ts";
import type { Api, Endpoint } from "./providers.ts";

/**
 * What a server may refuse, and is not sent again once it did. `max_tokens` is then sent under its
 * other name, `responses` stands for that API, and `root` for an address without `/v1`. Without
 * `tools`, agents use them in plain text. Without `earlier reasoning`, replies go back with only
 * their text and calls, and without `earlier turns` they are retold in the first message. Without
 * `user after tool`, a message of the assistant's stands between the two.
 */
const requestFields = [
  "temperature",
  "seed",
  "effort",
  "effort xhigh",
  "effort max",
  "cache",
  "service_tier",
  "flex",
  "stream_options",
  "stream",
  "max_tokens",
  "tools",
  "responses",
  "root",
  "earlier reasoning",
  "earlier turns",
  "user after tool",
] as const;

/**
 * Images are refused by the set, and turns by the conversation, so that one broken file or reply
 * costs other issues nothing.
 */
export type RequestField =
  (typeof requestFields)[number] | `${"images" | "reasoning" | "turns"} ${string}`;

/** Whether the field names the content of one request, by its digest. */
export const isContentField = (text: string): boolean => /^(images|reasoning|turns) /.test(text);

export const isField = (text: string): text is RequestField =>
  isContentField(text) || requestFields.some((field) => field === text);

export const imagesField = (images: readonly Image[]): RequestField =>
  `images ${hash("sha256", images.map(({ base64 }) => base64).join())}`;

export interface WireRequest {
  readonly api: Api;
  /** As the server calls it. */
  readonly model: string;
  readonly prompt: Prompt;
  readonly draw: Draw;
  /** The limit that is sent: the prompt's, and room for reasoning where that counts toward it. */
  readonly outputTokensMax: number;
  readonly without: ReadonlySet<RequestField>;
  /** It asks for OpenAI's slower tier, and otherwise names the standard one. */
  readonly isFlex?: true;
  /** The prompt's images, or none if they were refused. */
  readonly images: readonly Image[];
  readonly history: History;
}

/** Other makers' servers speak these APIs too, but refuse a tier or have other names for it. */
export const namesTier = ({ api, model }: WireRequest): boolean =>
  api === "responses" || (api === "chat" ? /(^|\/)(gpt-(?!oss)|o\d)/i : /claude/i).test(model);

export interface History {
  /** Of all that the request shows the model, and so of what the reply's reasoning follows. */
  readonly digest: string;
  /** What to leave out, in this order, if the server refuses the earlier turns. */
  readonly fallbacks: readonly RequestField[];
  /** The same, if it refuses images. */
  readonly imageFallbacks: readonly RequestField[];
  /** A note stands in place of some images of the turns. */
  readonly lacksImages: boolean;
}

export interface TokenCounts {
  /** All input, also what was read from the cache or written to it. */
  readonly input: number;
  readonly cacheRead: number;
  readonly cacheWrite: number;
  /** All that is billed as output; null where the server does not say. */
  readonly output: number | null;
  /** Of that, what the server reported as the completion, to which its limit applies. */
  readonly completion: number;
  readonly reasoning: number;
  /** What the tier or region that the reply names costs, as a multiple of the standard prices. */
  readonly priceFactor: number;
}

export interface WireReply {
  readonly text: string;
  /** Reasoning that the server showed. */
  readonly thought: string;
  readonly refusal: string | null;
  /** `limit`: the output limit was reached. `unknown`: it may be incomplete for another reason. */
  readonly ending: "stop" | "limit" | "filter" | "unknown";
  readonly calls: readonly ToolCall[];
  /** What the server wants back with this reply, in its API's own form. */
  readonly native?: unknown;
}

export interface Wire {
  /** Resolves with the headers of a successful response. Throws the `openai` package's errors. */
  send(request: WireRequest, signal: AbortSignal): Promise<Response>;
  /** The body that the events of a stream add up to; null for a stream that broke off. */
  assemble(events: readonly unknown[]): unknown;
  /** Whether this event shows that the prompt was read, and so is in the cache. */
  showsPromptRead(event: unknown): boolean;
  /** Whether this event begins a part of the output, in an API that announces each. */
  beginsOutput?(event: unknown): boolean;
  /** Null where the body is no reply of this API. */
  read(body: unknown): WireReply | null;
  count(body: unknown): TokenCounts | null;
  /** The input that an event counts before the answer, in an API that does so. */
  countEarly?(event: unknown): TokenCounts | null;
  /** The day on which the server says that the model ends, if it does. Throws like `send`. */
  shutdownDate(model: string, signal: AbortSignal): Promise<string | null>;
}

/** A source of short-lived tokens. */
export interface TokenExchange {
  /** One that is still valid. Throws OutsideError. */
  token(): Promise<string>;
  /** The next token is a new one. */
  forget(): void;
}

export interface ServerAccess extends Endpoint {
  readonly apiKey: string;
  /** With it, each request has one of its tokens as the key. */
  readonly exchange?: TokenExchange;
  readonly fetcher?: typeof fetch | undefined;
}

export type MessagePart =
  | { readonly kind: "text"; readonly text: string; readonly endsSharedPrefix?: true }
  | { readonly kind: "image"; readonly image: Image };

const imageParts = (image: Image): MessagePart[] => [
  { kind: "text", text: `Image ${image.name}:\n` },
  { kind: "image", image },
];

export const unshownNote = ({ name }: Image): string => `Image ${name} cannot be shown to you.\n`;

/** What follows a turn's tool results: each image after its name, then the feedback, if any. */
export const feedbackParts = ({ images = [], feedback }: Turn): readonly MessagePart[] => [
  ...images.flatMap(imageParts),
  ...(feedback.trim() === "" ? [] : [{ kind: "text", text: feedback } as const]),
];

/** The user's first message: each image after its name, then the text, cut at its cache mark. */
export function openingParts(request: Omit<WireRequest, "history">): readonly MessagePart[] {
  const { prompt, images, without } = request;
  const { user, sharedChars = 0 } = prompt;
  const pictures = (prompt.images ?? []).flatMap((image): MessagePart[] =>
    images.length > 0 ? imageParts(image) : [{ kind: "text", text: unshownNote(image) }],
  );
  const [shared, own] = [user.slice(0, sharedChars), user.slice(sharedChars)];
  if (without.has("cache") || shared.trim() === "" || own.trim() === "")
    return [...pictures, { kind: "text", text: user }];
  return [
    ...pictures,
    { kind: "text", text: shared, endsSharedPrefix: true },
    { kind: "text", text: own },
  ];
}

export const dataUrl = ({ mediaType, base64 }: Image): string =>
  `data:${mediaType};base64,${base64}`;

/** Some servers refuse an empty message, so an empty reply without calls is named. */
export const replyText = ({ reply, calls }: Turn): string =>
  reply.trim() !== "" ? reply : calls?.length ? "" : "(no reply)";

export const nativeReply = ({ native }: Turn): unknown => JSON.parse(native?.json ?? "null");

// HTTP for model servers: bounded bodies, and no redirects, which could leak the key.

/** The server sent more than the cap; nothing of it is kept. */
export class AnswerTooLarge extends Error {
  override readonly name = "AnswerTooLarge";
}

const answerBytesMax = 1_048_576;
/** A stream wraps each token in an event of some hundred bytes, and lists of models are long. */
const streamBytesMax = 32 * answerBytesMax;

/** Quorum does the waiting and the retrying, so the clients' own limit is only a fallback. */
export const clientOptions = ({ apiKey, baseUrl, query, fetcher = httpFetch }: ServerAccess) =>
  ({
    apiKey,
    baseURL: baseUrl,
    defaultQuery: query,
    maxRetries: 0,
    timeout: 86_400_000,
    logLevel: "off",
    fetch: fetchWithoutRedirects.bind(null, fetcher),
  }) as const;

/** The clients read the body of a failed response themselves, so it is cut here. */
async function fetchWithoutRedirects(
  fetcher: typeof fetch,
  url: string | URL | Request,
  init?: RequestInit,
) {
  const response = await fetcher(url, { ...init, redirect: "manual" });
  if (response.ok) return response;
  let text = "";
  await readText(response, answerBytesMax, (more) => (text += more)).catch((error: unknown) => {
    if (!(error instanceof AnswerTooLarge)) throw error;
  });
  const headers = new Headers(response.headers);
  headers.delete("content-length");
  headers.delete("content-encoding");
  const { status, statusText } = response;
  return new Response(text || null, { status, statusText, headers });
}

/** Many servers answer a request for a stream with one plain body. */
export const isStream = (response: Response): boolean =>
  /^text\/event-stream/i.test(response.headers.get("content-type") ?? "");

/** The parsed body, or its text where it is no JSON. Throws AnswerTooLarge. */
export async function readJson(response: Response, bytesMax = streamBytesMax): Promise<unknown> {
  let text = "";
  await readText(response, bytesMax, (more) => (text += more));
  return parsedOrText(text);
}

export const readAnswer = (response: Response): Promise<unknown> =>
  readJson(response, answerBytesMax);

/**
 * The data of all events, each also given to `onEvent` as it comes. It gets null for a comment,
 * with which gateways show that a silent model is still working. Throws AnswerTooLarge.
 */
export async function readEvents(response: Response, onEvent: (event: unknown) => void) {
  const events: unknown[] = [];
  const parser = createParser({
    onEvent({ data }) {
      events.push(parsedOrText(data));
      onEvent(events.at(-1));
    },
    onComment: () => onEvent(null),
  });
  await readText(response, streamBytesMax, (more) => parser.feed(more));
  // Some servers leave out the empty line after their last event.
  parser.feed("\n\n");
  return events;
}

async function readText(response: Response, bytesMax: number, take: (text: string) => void) {
  const decoder = new TextDecoder();
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    take(decoder.decode(chunk.subarray(0, bytesMax - bytes), { stream: true }));
    bytes += chunk.length;
    if (bytes > bytesMax) throw new AnswerTooLarge(`more than ${bytesMax} bytes`);
  }
}

export const parsedOrText = (text: string): unknown => orElse(() => JSON.parse(text), text);
