// Spans in the JSON encoding of OTLP. Source: OTLP specification, "JSON Protobuf Encoding".
import type { Instant } from "../../core/kernel.ts";
import { version } from "./identity.ts";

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
export function encoded(resource: Attributes, spans: readonly Span[]): string {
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
