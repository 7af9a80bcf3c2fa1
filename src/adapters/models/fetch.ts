// HTTP for model servers: bounded bodies, and no redirects, which could leak the key.
import { createParser } from "eventsource-parser";
import { httpFetch } from "../http.ts";
import type { Access } from "./wire.ts";

/** The server sent more than the cap; nothing of it is kept. */
export class AnswerTooLarge extends Error {
  override readonly name = "AnswerTooLarge";
}

const answerBytesMax = 1_048_576;
/** A stream wraps each token in an event of some hundred bytes, and lists of models are long. */
const streamBytesMax = 32 * answerBytesMax;

/** Quorum does the waiting and the retrying, so the clients' own limit is only a fallback. */
export const clientOptions = ({ apiKey, baseUrl, query }: Access) =>
  ({
    apiKey,
    baseURL: baseUrl,
    defaultQuery: query,
    maxRetries: 0,
    timeout: 86_400_000,
    logLevel: "off",
    fetch: fetchWithoutRedirects,
  }) as const;

/** The clients read the body of a failed response themselves, so it is cut here. */
async function fetchWithoutRedirects(url: string | URL | Request, init?: RequestInit) {
  const response = await httpFetch(url, { ...init, redirect: "manual" });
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

export function parsedOrText(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
