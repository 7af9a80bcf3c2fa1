// An OTLP/HTTP collector on loopback that keeps what it is sent.
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { z } from "zod";
import { openServer } from "../../../src/service/http-server.ts";

const attributes = z
  .array(z.object({ key: z.string(), value: z.record(z.string(), z.unknown()) }))
  .transform((all) =>
    Object.fromEntries(all.map(({ key, value }) => [key, Object.values(value)[0]])),
  );

const span = z.object({
  traceId: z.string().regex(/^[0-9a-f]{32}$/),
  spanId: z.string().regex(/^[0-9a-f]{16}$/),
  parentSpanId: z.string().optional(),
  name: z.string(),
  kind: z.int(),
  startTimeUnixNano: z.string().regex(/^\d{19}$/),
  endTimeUnixNano: z.string().regex(/^\d{19}$/),
  status: z.object({ code: z.int() }),
  attributes,
});

const batch = z.object({
  resource: z.object({ attributes }),
  scopeSpans: z.array(z.object({ spans: z.array(span) })),
});

/** @param statusOf the response to the n-th request, counted from 1. */
export async function openCollector(statusOf: (n: number) => number = () => 200) {
  const requests: { url: unknown; headers: object; body: string; status: number }[] = [];
  const server = await openServer(
    (request, response) =>
      void text(request).then(
        (body) => {
          const status = statusOf(requests.length + 1);
          requests.push({ url: request.url, headers: request.headers, body, status });
          return response.writeHead(status).end("{}");
        },
        () => response.destroy(),
      ),
    "127.0.0.1",
    0,
  );
  onTestFinished(() => server.close());
  const spans = () =>
    requests
      .filter(({ status }) => status === 200)
      .flatMap(({ body }) => z.array(batch).parse(JSON.parse(body).resourceSpans))
      .flatMap(({ resource, scopeSpans }) =>
        scopeSpans.flatMap((scope) =>
          scope.spans.map((one) => ({ ...one, resource: resource.attributes })),
        ),
      );
  /** Each span as the names from the root down to it; `?` is a parent that never arrived. */
  function paths(): readonly string[] {
    const byId = new Map(spans().map((one) => [one.spanId, one]));
    const pathOf = (id: string): string => {
      const { name = "?", parentSpanId } = byId.get(id) ?? {};
      return parentSpanId ? `${pathOf(parentSpanId)} > ${name}` : name;
    };
    return spans().map(({ spanId }) => pathOf(spanId));
  }
  return { url: server.url, requests, spans, paths };
}
