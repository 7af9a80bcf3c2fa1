// Sends spans to the collector in batches. No run waits for it, and its queue is bounded.
// OpenTelemetry's SDK would add 11 packages and 25 MB to every install, for this one request.
import type { Instant } from "../../core/kernel.ts";
import { causeOf, type Log } from "../../engine/log.ts";
import { httpFetch } from "../http.ts";
import { version } from "./observer.ts";
import type { TraceSettings } from "./trace-settings.ts";

const batchMax = 512;
const goodbyeMs = 2000;
/** Source: OTLP specification, "Retryable Response Codes". */
const retryable = [429, 502, 503, 504];

export function openExporter(settings: TraceSettings, resource: Attributes, log: Log) {
  const queue: Span[] = [];
  const end = new AbortController();
  let sending: Promise<void> | null = null;
  let [isFailing, dropped] = [false, 0];

  /** @returns why the batch was not accepted, and whether to send it again; null if it was. */
  async function post(batch: readonly Span[]): Promise<readonly [string, boolean] | null> {
    try {
      const response = await httpFetch(settings.url, {
        method: "POST",
        headers: [...Object.entries(settings.headers), ["content-type", "application/json"]],
        body: encodeSpans(resource, batch),
        redirect: "manual",
        signal: AbortSignal.any([end.signal, AbortSignal.timeout(settings.timeoutMs)]),
      });
      await response.body?.cancel();
      const { ok, status } = response;
      return ok ? null : [`the collector answered ${status}`, retryable.includes(status)];
    } catch (error) {
      return [causeOf((error instanceof Error && error.cause) || error), true];
    }
  }

  async function sendAll(): Promise<void> {
    if (dropped > 0 && !isFailing) {
      log.warn({ dropped }, "spans were dropped: their queue was full");
      dropped = 0;
    }
    while (queue.length > 0) {
      const batch = queue.slice(0, batchMax);
      const [because, isRetryable] = (await post(batch)) ?? [null, false];
      if (because !== null && !isFailing) log.warn({ because }, "traces cannot be exported");
      isFailing = because !== null;
      if (isRetryable) return;
      queue.splice(0, batch.length);
      if (batch.length < batchMax) return;
    }
  }

  const send = (): Promise<void> => (sending ??= sendAll().finally(() => (sending = null)));
  const timer = setInterval(() => void send(), settings.delayMs).unref();

  return {
    add(span: Span) {
      if (queue.length >= settings.spansMax) dropped += 1;
      else if (queue.push(span) >= batchMax && !isFailing) void send();
    },
    /** Tries once more to send what waits. Never rejects. */
    async close() {
      clearInterval(timer);
      const late = setTimeout(() => end.abort(), goodbyeMs);
      await sending;
      await send();
      clearTimeout(late);
    },
  };
}

// Spans in the JSON encoding of OTLP. Source: OTLP specification, "JSON Protobuf Encoding".

type Value = string | number | readonly string[];
export type Attributes = Readonly<Record<string, Value | undefined>>;

export interface Span {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string | undefined;
  readonly name: string;
  /** It waits for another service. */
  readonly isClient?: boolean;
  readonly start: Instant;
  readonly end: Instant;
  /** With `error.type`, the span's status is an error. */
  readonly attributes: Attributes;
}

const [internal, client] = [1, 3];
const [unset, error] = [0, 2];

/** The body of one export request. */
function encodeSpans(resource: Attributes, spans: readonly Span[]): string {
  const scope = { name: "quorum", version };
  const scopeSpans = [{ scope, spans: spans.map(spanOf) }];
  return JSON.stringify({
    resourceSpans: [{ resource: { attributes: listOf(resource) }, scopeSpans }],
  });
}

const spanOf = ({ isClient, start, end, attributes, ...names }: Span) => ({
  ...names,
  kind: isClient ? client : internal,
  startTimeUnixNano: nanosOf(start),
  endTimeUnixNano: nanosOf(Math.max(start, end)),
  attributes: listOf(attributes),
  status: { code: attributes["error.type"] === undefined ? unset : error },
});

const nanosOf = (at: Instant): string => `${Math.round(at)}000000`;

const listOf = (attributes: Attributes) =>
  Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [{ key, value: valueOf(value) }],
  );

function valueOf(value: Value): object {
  if (typeof value === "string") return { stringValue: value };
  if (typeof value !== "number") return { arrayValue: { values: value.map(valueOf) } };
  return Number.isSafeInteger(value) ? { intValue: value } : { doubleValue: value };
}
