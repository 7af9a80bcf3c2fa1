// What every API has in common: one request, the reply that it brought, and the counts of both.
import { hash } from "node:crypto";
import type { Draw, Image, Prompt, ToolCall, Turn } from "../../core/prompts/prompt.ts";
import type { Endpoint } from "./endpoint.ts";

/**
 * What a server may refuse, and is not sent again once it did. `max_tokens` is then sent under its
 * other name, `responses` stands for that API, and `root` for an address without `/v1`. Without
 * `tools`, agents use them in plain text.
 */
const requestFields = [
  "temperature",
  "seed",
  "effort",
  "cache",
  "stream_options",
  "stream",
  "max_tokens",
  "tools",
  "responses",
  "root",
] as const;

/** Images are refused by the set, so that one broken file does not hide those of other issues. */
export type Field = (typeof requestFields)[number] | `images ${string}`;

export const isImagesField = (text: string): boolean => text.startsWith("images ");

export const isField = (text: string): text is Field =>
  isImagesField(text) || requestFields.some((field) => field === text);

export const imagesField = (images: readonly Image[]): Field =>
  `images ${hash("sha256", images.map(({ base64 }) => base64).join())}`;

export interface Request {
  /** As the server calls it. */
  readonly model: string;
  readonly prompt: Prompt;
  readonly draw: Draw;
  /** The limit that is sent: the prompt's, and room for reasoning where that counts toward it. */
  readonly outputTokensMax: number;
  readonly without: ReadonlySet<Field>;
  /** The prompt's images, or none if they were refused. */
  readonly images: readonly Image[];
}

export interface Counts {
  /** All input, also what was read from the cache or written to it. */
  readonly input: number;
  readonly cacheRead: number;
  readonly cacheWrite: number;
  /** All that is billed as output; null where the server does not say. */
  readonly output: number | null;
  /** Of that, what the server reported as the completion, to which its limit applies. */
  readonly completion: number;
  readonly reasoning: number;
}

export interface Reply {
  readonly text: string;
  /** Reasoning that the server showed. */
  readonly thought: string;
  readonly refusal: string | null;
  /** `limit`: the output limit was reached. `unknown`: it may be incomplete for another reason. */
  readonly ending: "stop" | "limit" | "filter" | "unknown";
  readonly calls: readonly ToolCall[];
  /** The reply in the API's own form, where the model needs it back with the results of calls. */
  readonly native?: unknown;
}

export interface Wire {
  /** Resolves with the headers of a successful response. Throws the `openai` package's errors. */
  send(request: Request, signal: AbortSignal): Promise<Response>;
  /** The body that the events of a stream add up to; null for a stream that broke off. */
  assemble(events: readonly unknown[]): unknown;
  /** Whether this event shows that the prompt was read, and so is in the cache. */
  showsPromptRead(event: unknown): boolean;
  /** Null where the body is no reply of this API. */
  read(body: unknown): Reply | null;
  count(body: unknown): Counts | null;
  /** The day on which the server says that the model ends, if it does. Throws like `send`. */
  shutdownDate(model: string, signal: AbortSignal): Promise<string | null>;
}

export interface Access extends Endpoint {
  readonly apiKey: string;
}

export type Part =
  | { readonly kind: "text"; readonly text: string; readonly endsSharedPrefix?: true }
  | { readonly kind: "image"; readonly image: Image };

/** The user's first message: each image after its name, then the text, cut at its cache mark. */
export function openingParts({ prompt, images, without }: Request): readonly Part[] {
  const { user, sharedChars = 0 } = prompt;
  const pictures = (prompt.images ?? []).flatMap((image): Part[] =>
    images.length > 0
      ? [
          { kind: "text", text: `Image ${image.name}:\n` },
          { kind: "image", image },
        ]
      : [{ kind: "text", text: `Image ${image.name} cannot be shown to you.\n` }],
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

/** The turn's reply as its model wrote it; null for another model's, which would be refused. */
export const nativeReply = ({ native }: Turn, model: string): unknown =>
  native?.model === model ? JSON.parse(native.json) : null;
