// Receives webhooks from a smee channel and posts each to the app's own endpoint, which verifies it
// like any other. Anybody who knows the channel's address can write to it, so nothing is trusted.
import { createParser } from "eventsource-parser";
import { z } from "zod";
import { causeOf, type Log } from "../../../engine/log.ts";
import type { Clock } from "../../../engine/ports.ts";
import { httpFetch } from "../../http.ts";
import { bodyBytesMax, isSigned } from "../webhook-endpoint.ts";

interface RelayParts {
  readonly channel: string;
  /** The address of the app's own webhook endpoint. */
  readonly target: string;
  readonly secrets: readonly string[];
  readonly clock: Clock;
  readonly log: Log;
}

export type Relay = ReturnType<typeof openRelay>;

const connectMs = 10_000;
/** smee pings every 30 seconds. After a laptop's sleep, silence is the only sign of a dead line. */
const silenceMs = 75_000;
const pauseMsMax = 60_000;

const messageShape = z.object({
  "x-github-event": z.string().regex(/^\w+$/),
  "x-github-delivery": z.string().regex(/^[\w-]+$/),
  "x-hub-signature-256": z.string().regex(/^[\w=]+$/),
  body: z.looseObject({}),
});

/** Reconnects until it is closed. The log names only the channel's host. */
export function openRelay(parts: RelayParts) {
  const { clock, log } = parts;
  const { host } = new URL(parts.channel);
  const tried = Promise.withResolvers<void>();
  const closed = new AbortController();
  let isConnected = false;
  let pauseMs = 1000;
  let cancel = (): void => undefined;

  const connect = async (): Promise<void> => {
    const because = await listen(parts, closed.signal, () => {
      [isConnected, pauseMs] = [true, 1000];
      log.info({ host }, "webhook proxy connected");
      tried.resolve();
    }).then(() => "it closed the connection", causeOf);
    isConnected = false;
    tried.resolve();
    if (closed.signal.aborted) return;
    log.warn({ host, because, retryMs: pauseMs }, "webhook proxy not connected");
    cancel = clock.at(clock.now() + pauseMs, () => void (current = connect()));
    pauseMs = Math.min(pauseMsMax, pauseMs * 2);
  };
  let current = connect();

  return {
    /** Resolves when the first attempt to connect has succeeded or failed. */
    tried: tried.promise,
    isConnected: () => isConnected,
    close() {
      closed.abort();
      cancel();
      return current;
    },
  };
}

/** One connection, until it ends. Messages are forwarded one by one, so that they stay in order. */
async function listen(parts: RelayParts, closed: AbortSignal, connected: () => void) {
  const { clock } = parts;
  const silent = new AbortController();
  const allow = (ms: number) =>
    clock.at(clock.now() + ms, () => silent.abort(new Error("it stopped responding")));
  let cancel = allow(connectMs);
  const signal = AbortSignal.any([closed, silent.signal]);
  try {
    const headers = { accept: "text/event-stream" };
    const response = await httpFetch(parts.channel, { headers, signal });
    const isStream = response.headers.get("content-type")?.startsWith(headers.accept);
    if (!response.ok || !isStream || !response.body) {
      throw new Error(`it answered ${response.status} without events: check WEBHOOK_PROXY_URL`);
    }
    connected();
    const messages: string[] = [];
    let pending = 0;
    const parser = createParser({
      onEvent({ event = "message", data }) {
        pending = 0;
        if (event === "message") messages.push(data);
      },
    });
    for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
      cancel();
      cancel = allow(silenceMs);
      if ((pending += text.length) > 2 * bodyBytesMax) throw new Error("a message is too large");
      parser.feed(text);
      for (const data of messages.splice(0)) await forwardMessage(parts, data, signal);
    }
  } finally {
    cancel();
    silent.abort();
  }
}

async function forwardMessage(
  { target, secrets, log }: RelayParts,
  data: string,
  signal: AbortSignal,
) {
  const message = parseMessage(data);
  if (message === null) return log.warn({}, "webhook proxy: ignored a message that is no webhook");
  const { headers, json } = message;
  const signature = headers["x-hub-signature-256"];
  const body = spellingsOf(json).find((one) => isSigned(Buffer.from(one), signature, secrets));
  const response = await fetch(target, { method: "POST", headers, body: body ?? json, signal });
  const because = (await response.text()).trim();
  if (response.ok) return;
  log.warn({ delivery: headers["x-github-delivery"], because }, "webhook proxy: webhook refused");
}

function parseMessage(data: string) {
  try {
    const { body, ...headers } = messageShape.parse(JSON.parse(data));
    return { headers, json: JSON.stringify(body) };
  } catch {
    return null;
  }
}

const escapeCharacter = (char: string): string =>
  `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`;
const inUppercase = (json: string): string =>
  json.replace(/\\(?:u([\da-f]{4})|.)/g, (all, hex?: string) =>
    hex ? `\\u${hex.toUpperCase()}` : all,
  );

/**
 * smee parses the body and serializes it again, but the signature is that of GitHub's bytes. These
 * are the usual ways to write the same value; they differ in what is escaped, and in letter case.
 */
function spellingsOf(json: string): readonly string[] {
  const escapes = [/[\u2028\u2029]/g, /[<>&\u2028\u2029]/g];
  const all = [json, ...escapes.map((chars) => json.replace(chars, escapeCharacter))];
  return [...new Set([...all, ...all.map(inUppercase)])];
}
